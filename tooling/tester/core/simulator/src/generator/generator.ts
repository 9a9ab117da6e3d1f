/**
 * Generators decide which operation comes next, on which thread, and when.
 *
 * They follow Jepsen's pure generators (jepsen.generator, 2020; MAELSTROM.md section 8). A generator is
 * immutable: `op` returns its next step together with its successor. So the interpreter can poll it, learn
 * that the next operation is due in 300 ms, discard that step if another operation completes first, and poll
 * again. Immutability also makes combinators easy to test (`interpret.fixture.ts`).
 *
 * `sources.ts` has the primitive generators, `combinators.ts` transforms them, and `threads.ts` assigns them
 * to threads.
 */
import type { Datum, Nanoseconds, Operation, Process } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";

/** A logical worker that runs one operation at a time. Client threads are numbered from 0. */
export type Thread = number | "nemesis";

/** The state of the run at the time of a poll. */
export interface Context {
  readonly time: Nanoseconds;
  /** A generator's only source of randomness. `withRandom` makes repeated polls draw the same numbers. */
  readonly random: Random;
  /** Every thread that the generator may use. */
  readonly threads: readonly Thread[];
  /** The idle threads among `threads`, least recently used first. */
  readonly free: readonly Thread[];
  /**
   * The slot at which the search for an idle thread starts (`turns.ts`). Null if `TurnOptions.isEven` is set.
   */
  readonly cursor: number | null;
  /** Maps every thread in the test to its current process. Includes threads that are not in `threads`. */
  readonly processes: ReadonlyMap<Thread, Process>;
}

/** An operation that has not been assigned a thread or a time yet. The fields are those of `Operation`. */
export interface OpSpec {
  readonly f: string;
  readonly value: Datum;
  readonly final?: true;
  readonly seekToBeginning?: true;
}

/** An operation with its thread, process and time. */
export interface Invocation extends OpSpec {
  /** When the operation is due. Never earlier than `Context.time`. */
  readonly time: Nanoseconds;
  readonly thread: Thread;
  readonly process: Process;
}

/**
 * The result of polling a generator. A caller that acts on a step continues with its `next`.
 *
 * - `invoke`: `op` is the next operation. If it is due later and something happens first, poll again.
 * - `log`: print a line for the user now.
 * - `pending`: poll again at `until`, or when an operation is invoked or completes. `until` may be Infinity.
 *   If `isStable`, no event can change the step before `until`, so earlier polls can be skipped.
 * - `exhausted`: the generator will never emit anything again.
 */
export type Step =
  | { readonly kind: "invoke"; readonly op: Invocation; readonly next: Generator }
  | { readonly kind: "log"; readonly text: string; readonly next: Generator }
  | {
      readonly kind: "pending";
      readonly until: Nanoseconds;
      readonly isStable: boolean;
      readonly next: Generator;
    }
  | { readonly kind: "exhausted" };

/** An invocation or a completion, and the thread it happened on. */
export interface GeneratorEvent {
  readonly thread: Thread;
  readonly operation: Operation;
}

export interface Generator {
  /** Polls for the next step. Its only side effect is drawing from `context.random`. */
  op(context: Context): Step;
  /** Returns the successor after `event`. Called for every operation, including those of other generators. */
  update(context: Context, event: GeneratorEvent): Generator;
}

export const exhausted: Step = { kind: "exhausted" };

/** The empty generator. */
export const nothing: Generator = {
  op: () => exhausted,
  update: () => nothing,
};

/** Creates a pending step. Without `until`, it waits for an invocation or a completion. */
export function pending(
  next: Generator,
  until: Nanoseconds = Number.POSITIVE_INFINITY,
  isStable = false,
): Step {
  return { kind: "pending", until, isStable, next };
}

/** Assigns an operation to a time, thread and process. */
export function createInvocation(
  spec: OpSpec,
  time: Nanoseconds,
  thread: Thread,
  process: Process,
): Invocation {
  const { f, value, final, seekToBeginning } = spec;
  // Spreading is slow, so it is used only for the rare operations with flags. An absent flag must stay
  // absent.
  const hasNoFlags = final === undefined && seekToBeginning === undefined;
  return hasNoFlags ? { f, value, time, thread, process } : { ...spec, time, thread, process };
}

/** Returns `step` with `wrap` applied to its successor. */
export function wrapNext(step: Step, wrap: (next: Generator) => Generator): Step {
  return step.kind === "exhausted" ? step : { ...step, next: wrap(step.next) };
}
