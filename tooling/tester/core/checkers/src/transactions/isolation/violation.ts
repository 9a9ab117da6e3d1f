/** Witnesses: the few operations that prove that a history violates a guarantee. */
import type { Datum } from "@gossip-glomers/trace";
import type { MicroOperation, Transaction } from "../transaction.ts";

/** One read or write, with its transaction. */
export interface Access {
  readonly transaction: Transaction;
  readonly step: MicroOperation;
}

export type Violation = ReadViolation | CycleViolation | NoVersionOrder;

/** A read that is impossible whatever the order of the transactions. */
export type ReadViolation =
  | GarbageRead
  | ForbiddenRead
  | InternalInconsistency
  | DuplicateElement
  | ReorderedAppends
  | IncompatibleOrder;

/** The read returned `value`, alone or in a list, but no transaction wrote that value to the key. */
export interface GarbageRead {
  readonly kind: "garbage-read";
  readonly read: Access;
  readonly value: Datum;
}

/**
 * The read saw a write that should have been invisible. Either the writer aborted (G1a), the writer later
 * wrote the same key again (G1b), or the write comes later in the reader's own transaction.
 */
export interface ForbiddenRead {
  readonly kind: "G1a" | "G1b" | "future-read";
  readonly read: Access;
  readonly write: Access;
}

/** The read contradicts an earlier read or write of the key in its own transaction. */
export interface InternalInconsistency {
  readonly kind: "internal";
  readonly read: Access;
  readonly earlier: Access;
}

/** `write` appended an element once, but `read` returned that element several times. */
export interface DuplicateElement {
  readonly kind: "duplicate-elements";
  readonly read: Access;
  readonly write: Access;
}

/**
 * One transaction appended `first` and then `second`. The read returned `second`, but `first` was missing or
 * came later.
 */
export interface ReorderedAppends {
  readonly kind: "reordered-appends";
  readonly read: Access;
  readonly first: Access;
  readonly second: Access;
}

/** Two reads of the same list disagree: neither result is a prefix of the other. */
export interface IncompatibleOrder {
  readonly kind: "incompatible-order";
  readonly read: Access;
  readonly otherRead: Access;
}

/** A cycle of dependencies that the guarantee forbids. */
export interface CycleViolation {
  readonly kind: "cycle";
  readonly cycle: Cycle;
  /** All transactions in the proof. They violate the guarantee even without the rest of the history. */
  readonly transactions: readonly Transaction[];
}

/** Every possible order of the writes to `keys` creates a cycle, but we cannot tell which cycle occurred. */
export interface NoVersionOrder {
  readonly kind: "no-version-order";
  readonly keys: readonly Datum[];
  /** All transactions in the proof. They violate the guarantee even without the rest of the history. */
  readonly transactions: readonly Transaction[];
}

/** Each dependency ends where the next begins, and the last leads back to the first. */
export type Cycle = readonly Dependency[];

export type Dependency = ClientDependency | DataDependency;

/** `from` completed before `to` was invoked. For `process`, one process ran both. */
export interface ClientDependency {
  readonly type: "process" | "realtime";
  readonly from: Transaction;
  readonly to: Transaction;
}

/**
 * One of Adya's direct dependencies:
 *
 * - wr: `from` wrote a version, and `to` read it.
 * - ww: `from` wrote a version, and `to` wrote a later version.
 * - rw: `from` read a version, and `to` wrote a later version.
 */
export interface DataDependency {
  readonly type: "wr" | "ww" | "rw";
  readonly from: Transaction;
  readonly to: Transaction;
  readonly fromStep: MicroOperation;
  readonly toStep: MicroOperation;
  /** For rw, the write that `from` read. Absent if it read the initial state. */
  readonly source?: Access;
  /** For ww and rw, a read that reveals the order of the two versions. */
  readonly revealedBy?: Access;
  /**
   * Justifies a ww or rw dependency when no read reveals the version order. The opposite order would create
   * this cycle.
   */
  readonly otherwise?: Cycle;
}
