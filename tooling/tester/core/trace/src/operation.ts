/**
 * Operations and histories, as Jepsen records them (MAELSTROM.md section 9).
 *
 * A history is a list of operations in index order. Each client operation appears twice: as an invocation,
 * and as a completion that is `ok` (it took effect), `fail` (it did not) or `info` (indeterminate). Nemesis
 * operations are `info` both times.
 */
import type { Datum } from "./datum.ts";

/** Nanoseconds since the start of the run, on a monotonic clock. */
export type Nanoseconds = number;

export type OperationType = "invoke" | "ok" | "fail" | "info";

/** A logical client process, or the nemesis. A process is retired when its operation ends in `info`. */
export type Process = number | "nemesis";

export interface Operation {
  readonly index: number;
  readonly time: Nanoseconds;
  readonly type: OperationType;
  readonly process: Process;
  /** The function, such as `echo`, `read` or `start-partition`. */
  readonly f: string;
  readonly value: Datum;
  /** The reason for a `fail` or `info`, such as `:net-timeout` or `[:temporarily-unavailable "text"]`. */
  readonly error?: Datum;
  /** An unexpected exception in the client, such as a malformed reply. It makes the operation `info`. */
  readonly exception?: OperationException;
  /**
   * The `:node` of a history file: the server that the client used. Reports name it, and checkers ignore it.
   */
  readonly server?: string;
  /** Set on the final reads of broadcast and the counters. */
  readonly final?: true;
  /** Set on a Kafka `assign` that makes later polls start at offset 0 (MAELSTROM.md 10.7). */
  readonly seekToBeginning?: true;
  /** The rebalances of a Kafka consumer during this operation: `[{:keys [1 2]} …]`. */
  readonly rebalanceLog?: Datum;
}

/** A Java exception's class name and message. */
export interface OperationException {
  readonly class: string;
  readonly message: string;
}
