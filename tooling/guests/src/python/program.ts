import type { SourceFile } from "@gossip-glomers/history";

/** `python PATH` or `python -m NAME`. */
export type PythonEntry =
  { readonly kind: "script"; readonly path: string } | { readonly kind: "module"; readonly name: string };

/** One version of a file, and the instrumented code that `loader.py` expects for it. */
export interface CompiledFile {
  readonly path: string;
  readonly isRecording: boolean;
  readonly source: string | Uint8Array;
  readonly code: Uint8Array;
}

/** A built program. It survives `structuredClone`. All paths are absolute. */
export interface PythonProgram {
  readonly language: "python";
  /** The interpreter's `sys.executable`. This bypasses shims such as pyenv's, which slow down every start. */
  readonly interpreter: string;
  /** The interpreter version, such as `3.12.1`. */
  readonly version: string;
  /** The environment that the program would have as a process, including variables set by its launcher. */
  readonly environment: Readonly<Record<string, string>>;
  readonly entry: PythonEntry;
  /** The arguments after the script or the module. */
  readonly args: readonly string[];
  /** Extra environment variables for the program. */
  readonly env?: Readonly<Record<string, string>>;
  /** The user's working directory. Source locations are relative to it. */
  readonly directory: string;
  /** The nodes' working directory, if it is not `directory`. */
  readonly workingDirectory?: string;
  /** The root of the user's code. Only files under it are instrumented and shown in reports. */
  readonly root: string;
  /** A snapshot of the user's files, by path. Nodes run it even if a file is saved during the command. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /**
   * A digest of everything that a fork server reads at startup. Editing the user's files does not change it.
   * If absent, nothing is reused from an earlier version of the program.
   */
  readonly setup?: string;
  /** The files that were compiled during the build. Workers compile other files on import. */
  readonly compiledFiles?: readonly CompiledFile[];
}
