import type { SourceFile } from "@gossip-glomers/history";

/** `python PATH` or `python -m NAME`. */
export type PythonEntry =
  { readonly kind: "script"; readonly path: string } | { readonly kind: "module"; readonly name: string };

/** One text of a file, and the instrumented code that `loader.py` expects for it. */
export interface CompiledFile {
  readonly path: string;
  readonly isRecording: boolean;
  readonly source: string | Uint8Array;
  readonly code: Uint8Array;
}

/** A built program. It survives `structuredClone`. All paths are absolute. */
export interface PythonProgram {
  readonly language: "python";
  /** The `sys.executable` of the program's interpreter. A shim, such as pyenv's, would only slow each start. */
  readonly interpreter: string;
  /** The interpreter's, such as `3.12.1`. */
  readonly version: string;
  /** All variables that the program would have had as a process, also those that its launcher sets. */
  readonly environment: Readonly<Record<string, string>>;
  readonly entry: PythonEntry;
  /** The arguments after the script or the module. */
  readonly args: readonly string[];
  /** The variables that the program gets in addition to ours. */
  readonly env?: Readonly<Record<string, string>>;
  /** The user's working directory. Source locations are paths from there. */
  readonly directory: string;
  /** The nodes' working directory, if it is not `directory`. */
  readonly workingDirectory?: string;
  /** The folder of the author's files. Only they are instrumented, and named in reports. */
  readonly root: string;
  /** The author's files, by their paths. A node runs these texts, even if a file is saved during the command. */
  readonly sources: ReadonlyMap<string, SourceFile>;
  /**
   * A digest of all that a fork server reads as it starts. An edit of the author's files leaves it as it is. Without it,
   * nothing is taken over from an earlier version of the program.
   */
  readonly setup?: string;
  /** The files that the build has compiled already. A worker compiles any other when a node imports it. */
  readonly compiledFiles?: readonly CompiledFile[];
}
