import type { SourceFile } from "@gossip-glomers/history";

/** A built program. It survives `structuredClone`. All paths are absolute. */
export interface RustProgram {
  readonly language: "rust";
  /** Linked dynamically against glibc, for x86-64. It must not change while the command runs. */
  readonly executable: string;
  /** The compiled shim, for `LD_PRELOAD`, which allows no space or colon in a path. */
  readonly shim: string;
  /** Whether the compiler has put in the hooks. If not, no lines are listed, and no thread is paused at a lock. */
  readonly hasHooks: boolean;
  /** All variables that the program would have had as a process. */
  readonly environment: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** The variables that the program gets in addition to ours. */
  readonly env?: Readonly<Record<string, string>>;
  /** The user's working directory. Source locations are paths from there. */
  readonly directory: string;
  /** The nodes' working directory, if it is not `directory`. */
  readonly workingDirectory?: string;
  /** The folder in which rustc ran, from which the relative paths of the debug information start. */
  readonly root: string;
  /** The author's files, by their paths. Only they are named in reports. */
  readonly sources: ReadonlyMap<string, SourceFile>;
}
