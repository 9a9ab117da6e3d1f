/**
 * Lists the imports and exports of JavaScript code without parsing it.
 *
 * We use the minimal build of es-module-lexer. The full build requires WebAssembly SIMD, which V8 lacks on
 * CPUs without SSE4.1, such as some virtual machines.
 */
import { type ImportSpecifier, parse } from "es-module-lexer/minimal";

/** The values of `ImportSpecifier.t`, which the lexer exports only as types. */
export const ImportType = { Static: 1, Dynamic: 2, ImportMeta: 3, StarReexport: 8 } as const;

export interface LexedModule {
  readonly code: string;
  readonly hasEsSyntax: boolean;
  readonly imports: readonly ImportSpecifier[];
  readonly exportedNames: readonly string[];
}

/** Matches the start of an export list, with any comments before the brace. */
const EXPORT_LIST = /\bexport(?:\s|\/\*[^*]*\*+(?:[^*/][^*]*\*+)*\/|\/\/[^\n]*\n)*\{/g;

export function lexModule(code: string, path: string): LexedModule {
  const [imports, exports] = parse(code, path);
  const hasEsSyntax = exports.length > 0 || imports.some(needsModule) || hasExportList(code, path);
  return { code, hasEsSyntax, imports, exportedNames: exports.map(({ n }) => n) };
}

/**
 * Whether the import is a declaration, such as `import "a"`. The lexer documents `StarReexport` for
 * `export * from "a"`, but version 3.0 reports `Static`, so accept both.
 */
export function isStaticImport({ t: type }: ImportSpecifier): boolean {
  return type === ImportType.Static || type === ImportType.StarReexport;
}

/** Only a call of `import()` is also valid in CommonJS. For such a call, `d` is its position. */
function needsModule({ d: callPosition }: ImportSpecifier): boolean {
  return callPosition < 0;
}

/**
 * Detects `export {}`, for which the lexer reports nothing. Adds a name to each apparent list and lexes the
 * code again, so that matches in strings and comments do not count.
 */
function hasExportList(code: string, path: string): boolean {
  const marked = code.replace(EXPORT_LIST, "$& marker,");
  if (marked === code) return false;
  const [, exports] = parse(marked, path);
  return exports.length > 0;
}
