import type { LoadableProgram } from "@gossip-glomers/host/loadable-program";
import type { SourceFile } from "@gossip-glomers/trace";
import type { WasmModule } from "./run/webassembly.ts";

/** A built program. */
export interface GoProgram extends LoadableProgram {
  readonly language: "go";
  readonly module: WasmModule;
  /** The arguments after the program's name. */
  readonly args: readonly string[];
  /** Maps the compiler's name for each user file to its path within the program's folder. */
  readonly ownFiles: ReadonlyMap<string, string>;
  /**
   * Source files, keyed by path within the program's folder. Each `file` is relative to the user's directory.
   */
  readonly sources: ReadonlyMap<string, SourceFile>;
}
