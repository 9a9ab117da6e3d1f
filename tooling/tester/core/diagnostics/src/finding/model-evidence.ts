/**
 * Defines the extra fields of a finding about a violated model or invariant. They are stored and printed by
 * `--json`, so their names cannot change.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { StepRole } from "./story.ts";

/** How a history violates its model or invariant. It omits everything that varies between runs of one bug. */
export type Symptom =
  /** A violated property, as named by the invariant. */
  | { readonly type: "property"; readonly name: string }
  /**
   * The outcome of an operation of type `f`. `error` is set only if the operation failed with a known error.
   */
  | {
      readonly type: "operation";
      readonly f: string;
      readonly outcome: "ok" | "fail" | "info";
      readonly error: string | null;
    };

/**
 * The longest order of operations that the model accepts, followed by the *blocked* operation: the first one
 * that cannot be linearized. Reports draw it as a table with one row per operation or fault.
 */
export type Linearization = {
  /** The printed key, or null if the model has no keys. */
  readonly key: string | null;
  /** False if the search gave up, so that a longer order may exist. */
  readonly isLongest: boolean;
  /**
   * The number of linearized operations omitted before the first row. `startState` is the state after those
   * operations.
   */
  readonly omittedCount: number;
  readonly startState: string;
  /** In the order of their positions. */
  readonly rows: readonly (OperationRow | FaultRow)[];
  /** The result of the operation that could not be linearized. `rows` contains a shorter version. */
  readonly blockedResult: string;
  /**
   * The possible model states just before the blocked operation. `allowed` lists the operation's legal
   * results in that state.
   */
  readonly states: readonly { readonly state: string; readonly allowed: readonly string[] }[];
  readonly hasMoreStates: boolean;
};

export type OperationRow = {
  /**
   * `blocked` marks the operation that could not be linearized. An `unplaced` operation either has an unknown
   * outcome, or completed after the blocked operation.
   */
  readonly kind: "linearized" | "blocked" | "unplaced";
  /**
   * The row's position, on the same scale as history indices. For a linearized operation, this is the
   * linearization point.
   */
  readonly position: number;
  /** The time of the invocation. */
  readonly at: Nanoseconds;
  /** Indices in the history. The completion is null if the outcome is unknown. */
  readonly invocation: number;
  readonly completion: number | null;
  readonly process: number;
  readonly node: string | null;
  readonly call: string;
  readonly result: string;
  /** The state after a linearized operation, and otherwise null. */
  readonly state: string | null;
  readonly hasChangedState: boolean;
  /** Whether it is one of the few operations that contradict each other. */
  readonly isWitness: boolean;
};

export type FaultRow = {
  readonly kind: "fault";
  readonly position: number;
  readonly at: Nanoseconds;
  readonly role: StepRole;
  readonly sentence: string;
};
