/** Reads a JavaScript or TypeScript file, and lists its imports and exports without running it. */

import { extname } from "node:path";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { isTypeScript } from "../compile/file-kinds.ts";
import type { MappedCode } from "../compile/source-map.ts";
import { locateErrors } from "./compile-errors.ts";
import { type LexedModule, lexModule } from "./lex-module.ts";

/** A lexed file, whose `code` is JavaScript without a shebang. */
export interface SourceFile extends MappedCode, LexedModule {}

/** A file without an extension may be a script, too. */
export function isJavaScriptExtension(path: string): boolean {
  return /^(\.[cm]?[jt]s)?$/.test(extname(path));
}

/** Whether we can compile the file to a module. */
export function isModuleFile(path: string): boolean {
  return isJavaScriptExtension(path) || path.endsWith(".json");
}

export interface ReadOptions {
  /** The program's main file. The default is the file itself. */
  readonly entry?: string;
  /** Whether to follow source maps. Unnecessary for libraries, whose lines are not shown. */
  readonly followsMap?: boolean;
  /**
   * Whether the program targets Deno or Bun. These runtimes drop unused imports even if
   * `verbatimModuleSyntax` is set.
   */
  readonly isEmulatedRuntime?: boolean;
}

/** @throws {CompileError} if a syntax error prevents us from listing the file's imports */
export async function readSourceFile(path: string, options: ReadOptions = {}): Promise<SourceFile> {
  const script = await readJavaScript(path, options);
  const lexed = await locateErrors(path, options.entry, () => lexModule(script.code, path));
  return { ...script, ...lexed };
}

/** @throws {CompileError} if a TypeScript file has a syntax error */
export function readJavaScript(path: string, options: ReadOptions): Promise<MappedCode> {
  const text = stripShebang(readProgramFile(path));
  return locateErrors(path, options.entry, () => toJavaScript(text, path, options));
}

export function stripShebang(text: string): string {
  return text.replace(/^#!.*/, "");
}

/** Compiles TypeScript or follows a source map, importing each tool only when needed. */
async function toJavaScript(text: string, path: string, options: ReadOptions): Promise<MappedCode> {
  if (isTypeScript(path)) {
    const { compileTypeScript } = await import("../compile/typescript.ts");
    const overrides = options.isEmulatedRuntime ? { verbatimModuleSyntax: false } : {};
    const compiled = compileTypeScript(text, path, options.entry ?? path, overrides);
    if (compiled.map === undefined) return compiled;
    const { followCompilerMap } = await import("../compile/source-map.ts");
    return followCompilerMap(compiled, path);
  }
  if (options.followsMap !== true || !text.includes("# sourceMappingURL=")) return { code: text };
  const { followBuildMap } = await import("../compile/source-map.ts");
  return followBuildMap(text, path);
}
