import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { SourceFile } from "@gossip-glomers/trace";

/** A built program. All paths are absolute. */
export interface RustProgram extends LoadableProgram {
  readonly language: "rust";
  /** Linked dynamically against glibc, for x86-64. It must not change while the command runs. */
  readonly executable: string;
  /** The path of the compiled shim. `LD_PRELOAD` requires a path without spaces or colons. */
  readonly shim: string;
  /**
   * Whether the hooks were compiled in. Without them, no executed lines are listed and no thread is paused at
   * a lock.
   */
  readonly hasHooks: boolean;
  /** The environment that the program would have as a process. */
  readonly environment: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  /** The user's working directory. Source locations are relative to it. */
  readonly directory: string;
  /** The nodes' working directory, if it is not `directory`. */
  readonly workingDirectory?: string;
  /** The folder in which rustc ran. Paths in the debug information are relative to it. */
  readonly root: string;
  /** The user's files, by path. Reports mention no others. */
  readonly sources: ReadonlyMap<string, SourceFile>;
}
