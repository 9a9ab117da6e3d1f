/**
 * Detects statically whether a module exports a server. Importing it would be simpler, but a plain program
 * would then start and take over the stdin and stdout of `glomers`.
 */
import { isStaticImport } from "./lex-module.ts";
import { resolveSpecifier } from "./resolve.ts";
import { isJavaScriptExtension, readSourceFile, type SourceFile } from "./source-file.ts";

const SERVER_EXPORTS: ReadonlySet<string> = new Set(["server", "createServer"]);

/** @throws {InvalidValue} if a file has a syntax error */
export async function exportsServer(path: string): Promise<boolean> {
  // The loop also visits the files that it adds.
  const files = new Set([path]);
  for (const file of files) {
    const { names, reexports } = await listExports(await readSourceFile(file, { entry: path }));
    if (names.some((name) => SERVER_EXPORTS.has(name))) return true;
    for (const specifier of reexports) {
      const target = await resolveSpecifier(file, specifier, "import", path);
      if (target !== null && isJavaScriptExtension(target)) files.add(target);
    }
  }
  return false;
}

interface Exports {
  readonly names: readonly string[];
  /** Specifiers of modules that are re-exported in full. */
  readonly reexports: readonly string[];
}

async function listExports({ code, hasEsSyntax, imports, exportedNames }: SourceFile): Promise<Exports> {
  if (hasEsSyntax) {
    const stars = imports
      .filter(isStaticImport)
      .filter(({ ss, s }) => /^export\s*\*\s*from/.test(code.slice(ss, s)));
    return { names: exportedNames, reexports: stars.map(({ n }) => n ?? "") };
  }
  // Node finds the named exports of a CommonJS module with the same lexer.
  const { init, parse } = await import("cjs-module-lexer");
  await init();
  try {
    const { exports, reexports } = parse(code);
    return { names: exports, reexports };
  } catch {
    // The file has a syntax error, which the builder reports with its line.
    return { names: [], reexports: [] };
  }
}
