/** Witnesses: the few operations that prove that a history violates a guarantee. */
import type { Datum } from "@gossip-glomers/history";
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

/** The read returned `value`, or a list with that element, and no transaction wrote it to the key. */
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

/** The list that was read has the element of `write` more than once. */
export interface DuplicateElement {
  readonly kind: "duplicate-elements";
  readonly read: Access;
  readonly write: Access;
}

/**
 * One transaction appended `first` and then `second`, but the list has `second` without `first` before it.
 */
export interface ReorderedAppends {
  readonly kind: "reordered-appends";
  readonly read: Access;
  readonly first: Access;
  readonly second: Access;
}

/** Two reads of a list of which neither is a prefix of the other. */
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
 * Adya's direct dependencies: `to` read what `from` wrote (wr), wrote a later version than `from` wrote (ww),
 * or wrote a later version than `from` read (rw).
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
  /** For ww and rw, if no read reveals the order: the cycle that the opposite order would close. */
  readonly otherwise?: Cycle;
}
