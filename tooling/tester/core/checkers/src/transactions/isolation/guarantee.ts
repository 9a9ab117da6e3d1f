/**
 * The consistency guarantees that the isolation checker can verify. They are defined in
 * docs/reference/consistency-models.md.
 */
import type { Transaction } from "../transaction.ts";

/** Isolation levels, from the weakest to the strongest. Each implies all that come before it. */
export const ISOLATION_LEVELS = [
  "read-uncommitted",
  "read-committed",
  "read-atomic",
  "causal",
  "snapshot-isolation",
  "serializable",
] as const;

export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

/**
 * Ordering constraints that apply on top of read and write dependencies. `process` preserves the order of
 * each process's transactions (session order). `realtime` preserves real-time order. Each constraint implies
 * the previous one.
 */
export const CLIENT_ORDERS = ["none", "process", "realtime"] as const;

export type ClientOrder = (typeof CLIENT_ORDERS)[number];

/** For example, strict serializability is `{ level: "serializable", order: "realtime" }`. */
export interface Guarantee {
  readonly level: IsolationLevel;
  readonly order: ClientOrder;
}

export function isAtLeast(level: IsolationLevel, minimum: IsolationLevel): boolean {
  return ISOLATION_LEVELS.indexOf(level) >= ISOLATION_LEVELS.indexOf(minimum);
}

/** Whether every history that satisfies `stronger` satisfies `weaker`. */
export function implies(stronger: Guarantee, weaker: Guarantee): boolean {
  return (
    isAtLeast(stronger.level, weaker.level) &&
    CLIENT_ORDERS.indexOf(stronger.order) >= CLIENT_ORDERS.indexOf(weaker.order)
  );
}

/**
 * Whether `order` puts `a` before `b`. An indeterminate transaction precedes nothing, because it may take
 * effect long after its client gave up.
 */
export function precedes(order: ClientOrder, a: Transaction, b: Transaction): boolean {
  if (order === "none" || a.status !== "ok") return false;
  if (order === "process" && a.process !== b.process) return false;
  return a.completion.index < invocationIndex(b);
}

/** Returns the invocation's position, or -Infinity if the transaction began before the recorded history. */
export function invocationIndex({ invocation }: Transaction): number {
  return invocation.type === "invoke" ? invocation.index : Number.NEGATIVE_INFINITY;
}
