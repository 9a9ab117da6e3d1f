/** Tells whether a JavaScript or TypeScript program is meant for Deno or Bun. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { OtherRuntime } from "../run/program.ts";

const RUNTIMES = [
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
] as const;

type Signs = (typeof RUNTIMES)[number];

const TYPE_IMPORT = /^import type .*/gm;

/** Also matches template literals, but only to avoid mistaking a `//` inside them for a comment. */
const COMMENT_OR_STRING =
  /\/\/.*|\/\*[\s\S]*?\*\/|"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`(?:\\[\s\S]|[^`\\])*`/g;

/**
 * Matches the strings that help identify the runtime: import specifiers, and runtime names in feature tests.
 * `removeProse` strips all other quoted strings.
 */
const MEANINGFUL_STRING = /^(`|["'](Deno|Bun|bun|(https?|jsr|npm|bun):.*|(node:)?readline.*)["']$)/;

const READS_AS_NODE = /\bprocess\.stdin\b|\breadline\b/;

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
  return chooseOtherRuntime(texts.flatMap(readRuntimeSigns), folders);
}

/** Returns the sources of the patterns above that one file matches. */
export function readRuntimeSigns(text: string): readonly string[] {
  const code = removeProse(text);
  const inCode = RUNTIMES.flatMap(({ api, specifier, featureTest, stdio }) => [
    api,
    specifier,
    featureTest,
    stdio,
  ]);
  const matches = [
    ...RUNTIMES.map(({ shebang }) => shebang).filter((shebang) => shebang.test(text)),
    ...[...inCode, READS_AS_NODE].filter((pattern) => pattern.test(code)),
  ];
  return matches.map(({ source }) => source);
}

/** Like `identifyOtherRuntime`, for a caller whose programs share files, and who reads each file's signs once. */
export function chooseOtherRuntime(
  found: readonly string[],
  folders: readonly string[],
): OtherRuntime | null {
  const has = ({ source }: RegExp): boolean => found.includes(source);
  for (const { name, shebang, api, specifier, featureTest } of RUNTIMES) {
    const hasFallbackForNode = has(featureTest) && has(READS_AS_NODE);
    const usesApi = (has(api) && !hasFallbackForNode) || has(specifier);
    if (usesApi || has(shebang)) return { name, isRequired: true, usesApi };
  }
  const preferred = RUNTIMES.find(
    (signs) => has(signs.stdio) || folders.some((folder) => hasProjectFile(folder, signs)),
  );
  return preferred === undefined ? null : { name: preferred.name, isRequired: false, usesApi: false };
}

function removeProse(text: string): string {
  return text
    .replace(TYPE_IMPORT, "")
    .replace(COMMENT_OR_STRING, (match) => (MEANINGFUL_STRING.test(match) ? match : " "));
}

function hasProjectFile(folder: string, { files, inManifest }: Signs): boolean {
  if (files.some((name) => existsSync(join(folder, name)))) return true;
  try {
    return inManifest.test(readFileSync(join(folder, "package.json"), "utf8"));
  } catch {
    return false;
  }
}
