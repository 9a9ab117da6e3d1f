/**
 * Detects whether a JavaScript or TypeScript program is meant for Deno or Bun. We match patterns in its
 * source, because this must also work for a program that does not compile. Project files are only weaker
 * evidence.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { OtherRuntime } from "../run/program.ts";

/** The evidence by which we recognize one runtime. */
interface RuntimePatterns {
  readonly name: OtherRuntime["name"];
  readonly shebang: RegExp;
  /** Matches a use of the runtime's global. */
  readonly api: RegExp;
  /** Matches an import that only this runtime can resolve. */
  readonly specifier: RegExp;
  /** Matches a check for the runtime, which suggests that the program also supports others. */
  readonly featureTest: RegExp;
  readonly stdio: RegExp;
  /** The names of the runtime's config files and lockfiles. */
  readonly files: readonly string[];
  /** Matches a package.json that runs the runtime. */
  readonly inManifest: RegExp;
}

const RUNTIMES: readonly RuntimePatterns[] = [
  {
    name: "Deno",
    shebang: /^#!.*\bdeno\b/,
    api: /\bDeno\.([a-z]\w*[.(]|stdin\b|stdout\b|args\b)|\} = Deno\b/,
    specifier: /\b(from|import)\s*["'](https?|jsr|npm):/,
    featureTest: /typeof Deno|globalThis\b.{0,12}\.Deno\b(?!\.)|["']Deno["'] in|versions\??\.deno\b/,
    stdio: /\bDeno\.(stdin|stdout)\b/,
    files: ["deno.json", "deno.jsonc", "deno.lock"],
    inManifest: /"deno (run|compile) /,
  },
  {
    name: "Bun",
    shebang: /^#!.*\bbun\b/,
    api: /\bBun\.([a-z]\w*[.(]|stdin\b|stdout\b|argv\b)|\} = Bun\b|\bof console\s*\)|\bfrom\s*["']bun["']/,
    specifier: /\b(from|import)\s*["']bun:/,
    featureTest: /typeof Bun|globalThis\b.{0,12}\.Bun\b(?!\.)|["']Bun["'] in|versions\??\.bun\b|\.isBun\b/,
    stdio: /\bBun\.(stdin|stdout)\b/,
    files: ["bun.lock", "bun.lockb", "bunfig.toml"],
    inManifest: /"bun[@ ]/,
  },
];

const TYPE_IMPORT = /^import type .*/gm;

/** Also matches template literals, but only to avoid mistaking a `//` inside them for a comment. */
const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[\s\S]|[^`\\])*`/g;

/**
 * Matches the strings that help identify the runtime: import specifiers, and runtime names in feature tests.
 * `stripCommentsAndStrings` strips all other quoted strings.
 */
const MEANINGFUL_STRING = /^(`|["'](Deno|Bun|bun|(https?|jsr|npm|bun):.*|(node:)?readline.*)["']$)/;

const NODE_STDIN = /\bprocess\.stdin\b|\breadline\b/;

/**
 * Returns the program's intended runtime, or null for Node. Evidence in the code outranks project files.
 *
 * @param texts - the contents of the user's source files
 * @param folders - where to look for project files
 */
export function identifyOtherRuntime(
  texts: readonly string[],
  folders: readonly string[],
): OtherRuntime | null {
  return chooseOtherRuntime(texts.flatMap(matchRuntimePatterns), folders);
}

/** Returns the patterns that one file matches, each identified by its `RegExp.source`. */
export function matchRuntimePatterns(text: string): readonly string[] {
  const code = stripCommentsAndStrings(text);
  const inCode = RUNTIMES.flatMap(({ api, specifier, featureTest, stdio }) => [
    api,
    specifier,
    featureTest,
    stdio,
  ]);
  const matches = [
    ...RUNTIMES.map(({ shebang }) => shebang).filter((shebang) => shebang.test(text)),
    ...[...inCode, NODE_STDIN].filter((pattern) => pattern.test(code)),
  ];
  return matches.map(({ source }) => source);
}

/**
 * Like `identifyOtherRuntime`, but lets the caller cache the matches of files that several programs share.
 *
 * @param found - the results of `matchRuntimePatterns` for all of the program's files
 */
export function chooseOtherRuntime(
  found: readonly string[],
  folders: readonly string[],
): OtherRuntime | null {
  const has = ({ source }: RegExp): boolean => found.includes(source);
  for (const { name, shebang, api, specifier, featureTest } of RUNTIMES) {
    const hasFallbackForNode = has(featureTest) && has(NODE_STDIN);
    const usesApi = (has(api) && !hasFallbackForNode) || has(specifier);
    if (usesApi || has(shebang)) return { name, isRequired: true, usesApi };
  }
  const preferred = RUNTIMES.find(
    (runtime) => has(runtime.stdio) || folders.some((folder) => hasProjectFile(folder, runtime)),
  );
  return preferred === undefined ? null : { name: preferred.name, isRequired: false, usesApi: false };
}

function stripCommentsAndStrings(text: string): string {
  return text
    .replace(TYPE_IMPORT, "")
    .replace(COMMENT_OR_STRING, (match) => (MEANINGFUL_STRING.test(match) ? match : " "));
}

function hasProjectFile(folder: string, { files, inManifest }: RuntimePatterns): boolean {
  if (files.some((name) => existsSync(join(folder, name)))) return true;
  try {
    return inManifest.test(readFileSync(join(folder, "package.json"), "utf8"));
  } catch {
    return false;
  }
}
