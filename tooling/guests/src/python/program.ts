import type { SourceFile } from "@gossip-glomers/history";

/** `python PATH` or `python -m NAME`. */
export type PythonEntry =
  { readonly kind: "script"; readonly path: string } | { readonly kind: "module"; readonly name: string };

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
}
