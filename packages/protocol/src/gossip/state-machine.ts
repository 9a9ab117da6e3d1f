/** The interface between the log and its user's state, and what the log does with that code's exceptions. */
import type { Node } from "../index.ts";
import type { Entry } from "./entries.ts";

/**
 * The replicated state that the entries build up, such as a set or a map of registers.
 *
 * Its methods must not throw, because an entry is already in the log when they see it. If one throws anyway, the
 * entry stays in the log, and every node that runs into the exception reports it.
 */
export interface StateMachine<T> {
  /**
   * Applies an entry, at most once. An entry may never arrive if another node has compacted it away. Entries
   * are applied in causal order. Concurrent entries are applied in different orders on different nodes, so
   * they must commute.
   *
   * To order entries, compare `timestamp` and break ties with `writer`. A tie is rare: it takes a node that
   * restarts and repeats one of its own timestamps.
   */
  apply(value: T, timestamp: number, writer: string): void;
  /**
   * Whether a node that is missing this entry still needs it. Return false for an entry that a later one has
   * superseded, and compaction will drop it. Without this method the log only grows.
   */
  isNeeded?(value: T, timestamp: number, writer: string): boolean;
  /**
   * Returns a needed entry's value without the parts that later entries have superseded, or `value` itself if
   * there are none. Compaction keeps only the result, and `apply` may receive it in place of the original.
   */
  trim?(value: T, timestamp: number, writer: string): T;
}

/**
 * Explains an exception of the state machine. The result is never an `RpcError`, because a definite error would
 * tell a client that nothing was written.
 */
export function wrapException(method: string, [timestamp, writer]: Entry<unknown>, cause: unknown): Error {
  const problem = `The state machine's ${method} threw for entry ${timestamp} of ${writer}, which stays in the log.`;
  return new Error(`${problem} ${method} must not throw: validate a value before you append it.`, { cause });
}

/** Reports an exception that has no caller to catch it. The node reports whatever a timer's task throws. */
export function reportException(node: Node, error: Error): void {
  node.after(0, () => {
    throw error;
  });
}
