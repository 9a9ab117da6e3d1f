import { parse } from "acorn";
import { ImportType, type LexedModule } from "./lex-module.ts";

/** Lists the module's named imports from `specifier`, such as `a` in `import { a } from "x"`. */
export function listImportedNames({ code, imports }: LexedModule, specifier: string): string[] {
  const names: string[] = [];
  for (const { t: type, n: name, ss: start, se: end } of imports) {
    if (type !== ImportType.Static || name !== specifier) continue;
    const [statement] = parse(code.slice(start, end), { ecmaVersion: "latest", sourceType: "module" }).body;
    if (statement?.type !== "ImportDeclaration") continue;
    for (const binding of statement.specifiers) {
      if (binding.type === "ImportSpecifier" && binding.imported.type === "Identifier") {
        names.push(binding.imported.name);
      }
    }
  }
  return names;
}

export function mapImportedNames(source: LexedModule, specifiers: readonly string[]): Map<string, string[]> {
  return new Map(specifiers.map((specifier) => [specifier, listImportedNames(source, specifier)]));
}
