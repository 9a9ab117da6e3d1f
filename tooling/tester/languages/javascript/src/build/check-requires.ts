/**
 * Checks the unconditional `require` calls of a CommonJS program. A missing module gets the same error as for
 * `import`.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type { CompiledModule } from "../run/program.ts";
import { MissingImportError } from "./compile-errors.ts";

/**
 * Matches code that may change module resolution: a Node flag in a shebang, or anything that can customize
 * `require`.
 */
const CUSTOM_RESOLUTION = /^#!.* -|\bmodule\.paths\b|\brequire\(["'](node:)?module["']\)/;

const REQUIRE = /^require\(["'](.+?)["']\)/;

/**
 * @param files - the absolute path of each module
 * @throws {MissingImportError} if a module is missing, and a real Node process would not find it either
 */
export async function checkRequires(
  modules: readonly CompiledModule[],
  files: readonly string[],
): Promise<void> {
  // Skip programs with dependencies, because a package such as `module-alias` can change resolution.
  if (modules.some(({ isDependency }) => isDependency)) return;
  if (files.some((file) => CUSTOM_RESOLUTION.test(readFileSync(file, "utf8")))) return;
  // The loop also visits the modules that it adds.
  const loaded = new Set([0]);
  for (const index of loaded) {
    const module = modules[index];
    const file = files[index];
    if (module?.format !== "commonjs" || file === undefined) continue;
    for (const specifier of await listTopLevelRequires(module.script ?? "")) {
      const target = module.requires.get(specifier);
      if (target !== undefined) loaded.add(target);
      else if (!canResolve(file, specifier)) throw new MissingImportError(file, specifier);
    }
  }
}

async function listTopLevelRequires(code: string): Promise<readonly string[]> {
  const { parse } = await import("acorn");
  const specifiers: string[] = [];
  for (const statement of parse(code, { ecmaVersion: "latest", allowReturnOutsideFunction: true }).body) {
    if (statement.type !== "VariableDeclaration") continue;
    for (const { init } of statement.declarations) {
      const [, specifier] = REQUIRE.exec(code.slice(init?.start ?? 0, init?.end ?? 0)) ?? [];
      if (specifier !== undefined) specifiers.push(specifier);
    }
  }
  return specifiers;
}

/** Asks Node's resolver, which also finds built-in modules, native addons and global packages. */
function canResolve(importer: string, specifier: string): boolean {
  try {
    createRequire(importer).resolve(specifier);
    return true;
  } catch {
    return false;
  }
}
