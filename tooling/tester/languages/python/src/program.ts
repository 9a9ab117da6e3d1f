import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { SourceFile } from "@gossip-glomers/trace";

/** `python PATH` or `python -m NAME`. */
export type PythonEntry =
  { readonly kind: "script"; readonly path: string } | { readonly kind: "module"; readonly name: string };

/** A snapshot of a file's source, together with its instrumented code for `loader.py`. */
export interface CompiledFile {
  readonly path: string;
  readonly isRecording: boolean;
  readonly source: string | Uint8Array;
  readonly code: Uint8Array;
}

/** A built program. All paths are absolute. */
export interface PythonProgram extends LoadableProgram {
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
  /** The user's working directory. Source locations are relative to it. */
  readonly directory: string;
  /** The nodes' working directory, if it is not `directory`. */
  readonly workingDirectory?: string;
  /** The root of the user's code. Only files under it are instrumented and shown in reports. */
  readonly root: string;
  /**
   * A snapshot of the user's files, keyed by path. Nodes run this snapshot, so edits made during the command
   * do not affect them.
   */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /**
   * A hash of everything that a fork server reads at startup. Edits to the user's files do not affect the
   * hash. Without a hash, we reuse nothing from the program's previous version.
   */
  readonly setup?: string;
  /** The files that were compiled during the build. Workers compile other files on import. */
  readonly compiledFiles?: readonly CompiledFile[];
}
