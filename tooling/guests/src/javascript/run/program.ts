/** A JavaScript program as its builder hands it over: every module that it can load, compiled to CommonJS. */

import type { SourceFile } from "@gossip-glomers/history";

/** The directory in which a program sees its modules. It is the same on every machine, as a trace must be. */
export const PROGRAM_DIRECTORY = "/app";

export interface JavaScriptProgram {
  readonly language: "javascript";
  /** The first module is the entry point. */
  readonly modules: readonly CompiledModule[];
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The author's files, by their modules' paths. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /** The folders of the modules' packages: from the path that the program sees, to the real one. */
  readonly packageFolders: ReadonlyMap<string, string>;
  /** Whether it reads stdin synchronously. Each of its processes then needs a thread, which is much slower. */
  readonly mayBlock: boolean;
}

export interface CompiledModule {
  /** Relative to the program's folder, with forward slashes. That of a server's module is absolute. */
  readonly path: string;
  /** The path that reports show, from the user's directory. */
  readonly userPath: string;
  /**
   * - `module`: an ES module. It imports the `module.exports` of a CommonJS module as the default, as in Node.
   * - `transpiled`: has `import` or `export`, but is meant to be compiled to CommonJS, as by `tsc`. It also has
   *   `require`, and honours `__esModule`.
   */
  readonly format: "commonjs" | "module" | "transpiled" | "json";
  /** The body of a function, on the same lines as the source. See `MODULE_HELPERS` for what it may refer to. */
  readonly code: string;
  /** Whether the module belongs to a library, as opposed to the program's author. */
  readonly isDependency: boolean;
  /** The specifiers of its `import` and `export … from` statements, in order. */
  readonly staticImports: readonly string[];
  /** The modules that its specifiers resolve to, as indexes in `modules`. Built-in modules are not listed. */
  readonly imports: ReadonlyMap<string, number>;
  readonly requires: ReadonlyMap<string, number>;
}

/** The identifiers that replace the syntax of ES modules. The last two keep the columns of what they replace. */
export const MODULE_HELPERS = {
  exports: "$exports",
  isLinking: "$isLinking",
  staticImport: "$importStatic",
  dynamicImport: "$mport",
  importMeta: "$importMeta",
} as const;

/** These enclose the imports of an ES module. Sucrase keeps a comment only if no import follows it directly. */
export const IMPORTS_START = "/* glomers:imports */;";
export const IMPORTS_END = "/* glomers:body */;";
