import type { Server } from "@gossip-glomers/engine";
import type { Executable } from "@gossip-glomers/host/build/executable";
import type { ResolvedModule } from "@gossip-glomers/host/runtime";
import type { SourceRoot } from "@gossip-glomers/javascript/server/sender-locator";

/** A resolved `--bin` or `--module`: an executable with an absolute path, or a module with its workers. */
export type ResolvedSubject = ({ readonly kind: "bin" } & Executable) | ResolvedModule;

/**
 * A server function from `simulate` or `demo`. It runs in this thread, because functions cannot be sent to a
 * worker.
 */
export interface FunctionSubject {
  readonly kind: "function";
  readonly server: Server;
  /** Absent if the server has no source to show. */
  readonly sourceRoot?: SourceRoot;
  readonly onUncaughtError?: (node: string, error: unknown) => void;
}

/** The code under test. */
export type TestSubject = ResolvedSubject | FunctionSubject;
