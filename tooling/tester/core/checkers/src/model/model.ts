/**
 * The types for specifying which histories of a workload are correct: a sequential model, an invariant, or
 * both. All values are plain JSON. An EDN keyword becomes its name, a set becomes an array, and an integer
 * beyond 2^53 becomes a string of digits.
 */

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** One operation, as a model sees it. */
export interface ModelOperation<F extends string = string, Input = Json, Output = Json> {
  /** The function, such as `acquire`. */
  readonly f: F;
  /** The value of the invocation. */
  readonly input: Input;
  /** The value of the completion. Undefined if the operation failed, or if its outcome is unknown. */
  readonly output: Output | undefined;
}

export type AnyOperation = ModelOperation<string, unknown, unknown>;

/** One way in which the object may respond to an operation. */
export type Transition<State, Output = Json> =
  | {
      /** The next state. If this is absent, the state stays as it is. */
      readonly state?: State;
      /** The result that the client must get. If this is absent, any result is correct. */
      readonly output?: Output;
      readonly error?: never;
    }
  | {
      /** The operation fails with this error, which must be one of `Model.errors`, and changes nothing. */
      readonly error: string;
      readonly state?: never;
      readonly output?: never;
    };

/**
 * The sequential specification of an object. A history is linearizable if each operation can be given a point
 * between its invocation and its completion, such that `step` gives the recorded results in that order.
 *
 * All functions must be pure. States and operations are frozen, so changing one throws.
 */
export interface Model<State = unknown, Op extends AnyOperation = ModelOperation> {
  /** The state before the first operation: primitives, arrays, plain objects, `Map`s and `Set`s. */
  readonly initial: State;
  /**
   * Says what a correct object does with an operation. The checker compares that with what happened:
   *
   * - An operation that succeeded needs a transition with its output.
   * - An operation that failed with one of `errors` needs a transition with that error. Other failed
   *   operations had no effect and prove nothing, so `step` never sees them.
   * - An operation of unknown outcome takes any transition, at any time after its invocation, or none.
   *
   * A list of transitions is a free choice, and an empty list means that the operation cannot happen in this
   * state. If there are too many results to list, such as any token above the last, inspect `op.output`.
   */
  step(state: State, op: Op): Transition<State, Op["output"]> | readonly Transition<State, Op["output"]>[];
  /** The names of errors that reveal something about the state, such as `precondition-failed`. */
  readonly errors?: readonly string[];
  /**
   * Splits the history into independent objects, each of which starts as `initial`. That makes the search
   * exponentially cheaper.
   */
  key?(op: Op): Json;
  /** Whether the operation leaves every state unchanged. This only speeds up the search. */
  isReadOnly?(op: Op): boolean;
  /**
   * Whether further updates could extend `state` into the result of `read`. For example, the log `[1]` leads
   * to a read of `[1, 2]`.
   *
   * If a state leads to no read, it must have been overwritten unread. The search treats all such states as
   * one. This is only correct if updates always succeed and reveal nothing about the state.
   */
  leadsTo?(state: State, read: Op): boolean;
  /**
   * Whether the search may skip this operation of unknown outcome. Return true only if no linearization needs
   * it.
   */
  canIgnore?(op: OperationFacts): boolean;
  /** Two states are equal if their fingerprints are. By default, states are compared by content. */
  fingerprint?(state: State): string | number;
  /** Prints a state for the report. The default resembles JSON. */
  describeState?(state: State): string;
  /** Converts each operation before the other functions see it, or rejects the history as malformed. */
  parse?(op: ModelOperation): Op | Malformed;
}

/**
 * Marks an operation as invalid for the workload. `expected` completes the sentence "its value should be …".
 */
export interface Malformed {
  readonly expected: string;
}

/** The facts about an operation that an invariant sees, besides its function, input and output. */
export interface OperationFacts {
  /** `ok` took effect, `fail` did not, and `info` may have. */
  readonly type: "ok" | "fail" | "info";
  /** The name of the error, such as `precondition-failed` or `net-timeout`. */
  readonly error: string | undefined;
  readonly process: number;
  /**
   * The invocation's position in the history. Operation `a` precedes `b` if `a.completedAt < b.invokedAt`.
   */
  readonly invokedAt: number;
  /** Infinity if the type is `info`, because the operation can still take effect. */
  readonly completedAt: number;
  /** Whether this is one of the final operations, which run after all faults have ended. */
  readonly isFinal: boolean;
}

export type RecordedOperation<Op extends AnyOperation = ModelOperation> = Op & OperationFacts;

export interface InvariantViolation {
  /** The violation in words, such as "The balances add up to 98 instead of 100". */
  readonly message: string;
  /** Names the broken property, such as "total". Unlike the message, it does not vary between cases. */
  readonly name?: string;
  /** The operations that demonstrate the violation. The report draws them with their messages. */
  readonly operations: readonly Pick<OperationFacts, "invokedAt">[];
}

export interface Specification<State = unknown, Op extends AnyOperation = ModelOperation> {
  readonly model?: Model<State, Op>;
  /** Separates an operation's request from its reply if there is no model, which has its own `parse`. */
  parse?(op: ModelOperation): Op | Malformed;
  /** Gets all operations in the order of their invocations, and returns or yields the violations. */
  invariant?(history: readonly RecordedOperation<Op>[]): Iterable<InvariantViolation>;
}
