/** Rewrites an ES module as the body of a function. Every statement stays on its line, so no source map is needed. */

import { transform } from "sucrase";
import { MODULE_HELPERS } from "../run/program.ts";
import { hoistExports } from "./hoist-exports.ts";
import { ImportType, isStaticImport } from "./lex-module.ts";
import type { SourceFile } from "./source-file.ts";

/**
 * Sucrase turns imports into `require` calls, but a module may declare its own `require`. We add this prefix
 * to import specifiers, so that we can find and rename the generated calls afterwards.
 */
const IMPORT_MARK = "glomers-import:";
const MARKED_REQUIRE = new RegExp(`require\\((['"])${IMPORT_MARK}`, "g");

export function toCommonJs({
  code,
  imports,
  hasEsSyntax,
}: Pick<SourceFile, "code" | "imports" | "hasEsSyntax">): string {
  let rewritten = code;
  // From the end, so that the positions of the remaining imports stay valid.
  for (const found of imports.toSorted((a, b) => b.s - a.s)) {
    const { t: type, s: start, e: end, ss: statementStart } = found;
    if (isStaticImport(found)) {
      rewritten = splice(rewritten, start, start, IMPORT_MARK);
    } else if (type === ImportType.ImportMeta) {
      rewritten = splice(rewritten, start, end, MODULE_HELPERS.importMeta);
    } else if (type === ImportType.Dynamic) {
      rewritten = splice(
        rewritten,
        statementStart,
        statementStart + "import".length,
        MODULE_HELPERS.dynamicImport,
      );
    }
  }
  if (!hasEsSyntax) return rewritten;
  const commonJs = transform(hoistExports(rewritten), {
    transforms: ["imports"],
    disableESTransforms: true,
  }).code;
  return commonJs.replace(MARKED_REQUIRE, (_, quote) => `${MODULE_HELPERS.staticImport}(${quote}`);
}

function splice(text: string, start: number, end: number, replacement: string): string {
  return text.slice(0, start) + replacement + text.slice(end);
}
