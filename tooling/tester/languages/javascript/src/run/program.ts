/** A built JavaScript program: every module that it references, compiled to CommonJS. */

import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { SourceFile, SourceLocation } from "@gossip-glomers/trace";

/**
 * The directory in which a program sees its modules. Fixed, so that traces are identical on every machine.
 */
export const PROGRAM_DIRECTORY = "/app";

/**
 * The path prefix for a server's modules: `/src/a.ts` appears as `/machine/src/a.ts`. Keeping the full path
 * lets `..` reach the real parent folders.
 */
export const MACHINE_ROOT = "/machine";

export interface JavaScriptProgram extends LoadableProgram {
  readonly language: "javascript";
  /** The first module is the entry point. */
  readonly modules: readonly CompiledModule[];
  readonly args: readonly string[];
  /** The user's files, by absolute path. Build output is represented by its original sources. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /** Maps each package folder's simulated path to its real path. */
  readonly packageFolders: ReadonlyMap<string, string>;
  /**
   * Whether the program reads stdin synchronously. If so, each process needs its own thread, and runs much
   * slower.
   */
  readonly mayBlock: boolean;
  /**
   * Used to compile modules on demand. Present if the program may import a module that the build did not
   * find.
   */
  readonly lateRoot?: BuildRoot;
  /** Whether an unsupported API ends the run at once, even if the program would catch the error. */
  readonly stopsAtUnsupported?: boolean;
  /** Absent if the program is for Node. */
  readonly otherRuntime?: OtherRuntime;
  /**
   * Present if the program can read the machine's files. Each process then starts in `directory`, with
   * `variables` as its environment.
   */
  readonly machine?: {
    readonly directory: string;
    /** Overrides `PROGRAM_DIRECTORY` as the directory where the modules appear. */
    readonly programDirectory: string;
    readonly variables: Readonly<Record<string, string | undefined>>;
  };
}

/** The program-wide settings for compiling each file. All paths are absolute. */
export interface BuildRoot {
  readonly entry: string;
  /** The program's folder. */
  readonly folder: string;
  /** The user's working directory. */
  readonly directory: string;
  /** Whether the program is for Deno or Bun. */
  readonly isEmulatedRuntime: boolean;
}

/**
 * Resolves a specifier that was not resolved at build time. Always returns the same object for the same file.
 */
export type FindLateModule<Module = CompiledModule> = (
  from: CompiledModule,
  specifier: string,
  condition: "import" | "require",
) => Module | undefined;

export interface OtherRuntime {
  readonly name: "Deno" | "Bun";
  /**
   * Whether the program needs this runtime. False if our only evidence is project files or code behind a
   * feature test. Such a program may also run on Node.
   */
  readonly isRequired: boolean;
  /** Whether the code uses APIs or imports specific to Deno or Bun, without a fallback for Node. */
  readonly usesApi: boolean;
  /** Real environment variables, limited to the names that appear in user code. `env` overrides them. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface CompiledModule {
  /** Relative to the program's folder, with forward slashes. Absolute for a server's modules. */
  readonly path: string;
  /** The path that reports show, relative to the user's working directory. */
  readonly userPath: string;
  /**
   * - `module`: an ES module. It imports the `module.exports` of a CommonJS module as the default, as in Node.
   * - `transpiled`: has `import` or `export`, but is meant to be compiled to CommonJS, as by `tsc`. It also has
   *   `require`, and honours `__esModule`.
   */
  readonly format: "commonjs" | "module" | "transpiled" | "json";
  /**
   * The module compiled to a function body, with the same line numbers as `script`. It may use the
   * identifiers in `MODULE_HELPERS`.
   */
  readonly code: string;
  /** The JavaScript that we instrument when recording a run. Set only for user modules. */
  readonly script?: string | undefined;
  /** The origin of each line (0-based). Absent if the lines match the module's file. */
  readonly origins?: readonly (Origin | undefined)[] | undefined;
  /** Whether the module is library code rather than user code. */
  readonly isDependency: boolean;
  /** Whether successive processes may use the same instance of the module. If so, `code` returns its classes. */
  readonly isStateless?: boolean;
  /** The specifiers of its `import` and `export … from` statements, in order. */
  readonly staticImports: readonly string[];
  /** Maps each specifier to the resolved module's index in `modules`. Omits built-in modules. */
  readonly imports: ReadonlyMap<string, number>;
  readonly requires: ReadonlyMap<string, number>;
  /** The named imports of each specifier that is resolved only at run time. The loader checks that they exist. */
  readonly importedNames?: ReadonlyMap<string, readonly string[]>;
  /** Whether the module may import a computed name, as in `require(name)`. */
  readonly mayComputeSpecifier?: boolean;
  /** Set only under a debugger. Otherwise the script is named `path`, which is the same on every machine. */
  readonly debugInfo?: DebugInfo | undefined;
}

export interface DebugInfo {
  /** The script's name: an absolute path, which Node shows to a debugger as a `file:` URL. */
  readonly file: string;
  /** A line with an inline source map, or nothing. */
  readonly comment: string;
}

/** The original source location of a compiled line. */
export interface Origin extends SourceLocation {
  /** Whether this line is library code. A bundle can mix library lines and user lines. */
  readonly isDependency: boolean;
  /** The original names of variables on this line that a build renamed. */
  readonly names?: Readonly<Record<string, string>>;
}

/** Returns the source location of a module's line, or undefined if it is compiler-generated. */
export function findOrigin(module: CompiledModule, line: number): Origin | undefined {
  const { origins, userPath, isDependency } = module;
  if (origins === undefined) return { file: userPath, line, isDependency };
  const origin = origins[line - 1];
  return origin && isDependency ? { ...origin, isDependency } : origin;
}

/**
 * Identifiers that replace ES module syntax. To preserve column numbers, `$mport` has the same length as
 * `import`, and `$importMeta` the same as `import.meta`.
 */
export const MODULE_HELPERS = {
  exports: "$exports",
  isLinking: "$isLinking",
  staticImport: "$importStatic",
  dynamicImport: "$mport",
  importMeta: "$importMeta",
} as const;

/**
 * Markers around an ES module's imports. The semicolons are needed because Sucrase drops a comment directly
 * before an import.
 */
export const IMPORTS_START = "/* glomers:imports */;";
export const IMPORTS_END = "/* glomers:body */;";

/** Uses Node.js's wording, so that `adviseOnImport` recognises it. */
export function describeMissingExport(specifier: string, name: string): string {
  return `The requested module '${specifier}' does not provide an export named '${name}'`;
}
