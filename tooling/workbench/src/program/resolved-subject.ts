import type { RealTimeNeed, Server } from "@gossip-glomers/engine";
import type { GuestPool, SourceRoot } from "@gossip-glomers/guests/node";
import type { Executable } from "./executable.ts";
import type { Runtime } from "./runtimes/runtime.ts";

/** The code that a command line names: an executable at its absolute path, or a guest with its workers. */
export type ResolvedSubject = ({ readonly kind: "bin" } & Executable) | ResolvedGuest;

export interface ResolvedGuest {
  readonly kind: "guest";
  readonly pool: GuestPool;
  readonly runtime: Runtime;
  /** Present if virtual time only approximates the program. A command that can move to real time then does. */
  readonly realTimeNeed?: RealTimeNeed;
  /** Loads such an approximation, for a run that has met a lack and cannot move. It returns null if there is none. */
  readonly loadFallback?: ((lack: RealTimeNeed) => Promise<ResolvedGuest | null>) | undefined;
}

/** A server that `simulate` or `demo` has as a function. That cannot be sent to a worker, so it runs in this thread. */
export interface FunctionSubject {
  readonly kind: "function";
  readonly server: Server;
  /** Absent if the server has no source to show. */
  readonly sourceRoot?: SourceRoot;
  readonly onUncaughtError?: (node: string, error: unknown) => void;
}

/** The code under test. */
export type TestSubject = ResolvedSubject | FunctionSubject;
