/** Compiles the JavaScript of one file, without reading the disk. */

import { compileModule } from "../run/module-loader.ts";
import { ImportType } from "./lex-module.ts";
import type { SourceFile } from "./source-file.ts";
import { toCommonJs } from "./to-commonjs.ts";
import type { UncompiledModule } from "./unlinked-module.ts";

/**
 * Matches `require("…")`, even in comments and strings. A false match is harmless, because the extra module
 * is never loaded.
 */
const REQUIRE_CALL = /\brequire(?:\.resolve)?\s*\(\s*(["'`])([^"'`\n]+)\1\s*\)/g;

/** Matches other uses of `require`, which may pass a computed specifier or alias the function. */
const OTHER_REQUIRE = /\b(require(?!\.main)|createRequire)\b/;

export interface CompiledCode {
  readonly code: string;
  /** The specifiers of the apparent `require` calls. */
  readonly required: readonly string[];
  readonly mayComputeSpecifier: boolean;
}

/** @throws {SyntaxError} if we cannot parse the file, or if the running Node cannot */
export function compileCode(module: UncompiledModule, source: SourceFile): CompiledCode {
  const code = toCommonJs(source);
  // Compile the result only to check its syntax. Omit `debugInfo`, so that an error names the script as
  // usual.
  compileModule({ ...module, code, debugInfo: undefined });
  const required = [...source.code.matchAll(REQUIRE_CALL)].map(([, , specifier = ""]) => specifier);
  return { code, required, mayComputeSpecifier: mayComputeSpecifier(module, source) };
}

/**
 * Whether the file may compute an import path at run time. A false positive only wastes time loading the
 * compilers.
 */
function mayComputeSpecifier(
  { format, isDependency }: UncompiledModule,
  { code, imports }: SourceFile,
): boolean {
  const hasComputedImport = imports.some(({ t, n }) => t === ImportType.Dynamic && n === undefined);
  if (hasComputedImport) return true;
  // An ES module has no `require` until some file creates one, and large packages use the word in comments.
  if (isDependency && format === "module") return code.includes("createRequire");
  return OTHER_REQUIRE.test(code.replace(REQUIRE_CALL, ""));
}
