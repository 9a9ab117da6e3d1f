/** Reads a JavaScript or TypeScript file, and lists its imports and exports without running it. */
import { readFileSync } from "node:fs";
import { extname } from "node:path";
import { InvalidValue } from "@gossip-glomers/engine/data";
import { type ImportSpecifier, init, parse } from "es-module-lexer";

export interface SourceFile {
  /** JavaScript without a shebang. Removing types has kept every statement on its line. */
  readonly code: string;
  readonly hasEsSyntax: boolean;
  readonly imports: readonly ImportSpecifier[];
  readonly exportedNames: readonly string[];
}

/** A file without an extension may be a script, too. */
export function isJavaScriptExtension(path: string): boolean {
  return /^(\.[cm]?[jt]s)?$/.test(extname(path));
}

export function isTypeScript(path: string): boolean {
  return /\.[cm]?ts$/.test(path);
}

/** @throws {InvalidValue} if the file has a syntax error that hides its imports */
export async function readSourceFile(path: string): Promise<SourceFile> {
  const text = readFileSync(path, "utf8");
  try {
    return await lexModule(await toJavaScript(text, path), path);
  } catch (error) {
    throw createSyntaxError(path, error);
  }
}

export async function toJavaScript(text: string, path: string): Promise<string> {
  const code = text.replace(/^\uFEFF?(#!.*)?/, "");
  return isTypeScript(path) ? removeTypes(code) : code;
}

export async function lexModule(code: string, path: string): Promise<SourceFile> {
  await init;
  const [imports, exports, , hasEsSyntax] = parse(code, path);
  return { code, hasEsSyntax, imports, exportedNames: exports.map(({ n }) => n) };
}

export function createSyntaxError(path: string, error: unknown): InvalidValue {
  const reason = error instanceof Error ? error.message : String(error);
  return new InvalidValue(`Must be valid JavaScript or TypeScript, and ${path} is not: ${reason}`);
}

/** Matches a constructor that declares a field, as in `constructor(private node: Node)`. */
const PARAMETER_PROPERTY = /\bconstructor\s*\([^{]*?\b(private|protected|public|readonly)\s/;

/** Matches a namespace that exports a value, as opposed to one that only groups types. */
const NAMESPACE_WITH_VALUES =
  /^(?:export )?namespace (\w+) \{\n(?:(?:[ \t].*)?\n)*?[ \t]+export (?:async|class|const|enum|function|let)\b/m;

async function removeTypes(source: string): Promise<string> {
  const namespace = NAMESPACE_WITH_VALUES.exec(source)?.[1];
  if (namespace !== undefined) {
    // Sucrase would silently drop it.
    throw new Error(
      `the namespace ${namespace} has values, which needs tsc. Compile the program, and pass the result`,
    );
  }
  const { transform } = await import("sucrase");
  // A field's initializer may use a parameter property only if it is moved into the constructor, as `tsc` does.
  const disableESTransforms = !PARAMETER_PROPERTY.test(source);
  return transform(source, { transforms: ["typescript"], disableESTransforms }).code;
}
