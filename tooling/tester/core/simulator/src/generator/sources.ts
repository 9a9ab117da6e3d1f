/** The primitive generators, from which combinators build all others. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import {
  type Context,
  createInvocation,
  exhausted,
  type Generator,
  type GeneratorEvent,
  nothing,
  type OpSpec,
  pending,
  type Thread,
} from "./generator.ts";
import { findNextThread } from "./turns.ts";

/**
 * Generates operations from a state.
 *
 * @param next - returns an operation for the thread and the following state, or null at the end
 * @param observe - returns the state after an invocation or completion, or the same object if nothing changes
 *
 * @example Broadcasts of 0, 1, 2, …
 * unfold(0, (n) => [{ f: "broadcast", value: n }, n + 1]);
 */
export function unfold<State>(
  state: State,
  next: (state: State, context: Context, thread: Thread) => readonly [OpSpec, State] | null,
  observe: (state: State, event: GeneratorEvent) => State = (unchanged) => unchanged,
): Generator {
  // Reuse this generator if the state is unchanged. The combinators that wrap it then avoid copying
  // themselves.
  const withState = (nextState: State): Generator =>
    Object.is(nextState, state) ? self : unfold(nextState, next, observe);
  const self: Generator = {
    op(context) {
      const thread = findNextThread(context);
      const process = thread === undefined ? undefined : context.processes.get(thread);
      if (thread === undefined || process === undefined) return pending(self);
      const result = next(state, context, thread);
      if (result === null) return exhausted;
      const [spec, nextState] = result;
      const op = createInvocation(spec, context.time, thread, process);
      return { kind: "invoke", op, next: withState(nextState) };
    },
    update: (_, event) => withState(observe(state, event)),
  };
  return self;
}

/** Generates an endless stream of independent operations. */
export function repeat(createOp: (context: Context) => OpSpec): Generator {
  return unfold(null, (_, context) => [createOp(context), null]);
}

/**
 * An operation for a fixed thread and time. `at` is relative to when the `atTimes` generator is first asked
 * for an operation.
 */
export interface ScheduledOp {
  readonly at: Nanoseconds;
  readonly thread: Thread;
  readonly op: OpSpec;
}

/** Emits each operation at its time, or as soon as its thread is free. Ties keep their input order. */
export function atTimes(ops: readonly ScheduledOp[]): Generator {
  const self: Generator = {
    op({ time }) {
      const absolute = ops.map((op) => ({ ...op, at: time + op.at }));
      // Lock in the start time by returning a `pending` step first. The caller always keeps a `pending` step.
      // It may discard an `invoke` step, and the start time would then be lost.
      return pending(followSchedule(absolute.sort((a, b) => a.at - b.at)), time);
    },
    update: () => self,
  };
  return self;
}

function followSchedule(remaining: readonly ScheduledOp[]): Generator {
  const self: Generator = {
    op({ time, free, processes }) {
      if (remaining.length === 0) return exhausted;
      const index = remaining.findIndex(({ thread }) => free.includes(thread));
      const next = remaining[index];
      const process = next === undefined ? undefined : processes.get(next.thread);
      if (next === undefined || process === undefined) return pending(self);
      const op = createInvocation(next.op, Math.max(next.at, time), next.thread, process);
      return { kind: "invoke", op, next: followSchedule(remaining.toSpliced(index, 1)) };
    },
    update: () => self,
  };
  return self;
}

/** Emits nothing for `duration`, counted from the first poll. */
export function sleep(duration: Nanoseconds): Generator {
  const self: Generator = {
    op: (context) => sleepUntil(context.time + duration).op(context),
    update: () => self,
  };
  return self;
}

function sleepUntil(until: Nanoseconds): Generator {
  const self: Generator = {
    op: (context) => (context.time >= until ? exhausted : pending(self, until, true)),
    update: () => self,
  };
  return self;
}

/** Logs `text` once. This is not an operation: it needs no thread and does not appear in the history. */
export function log(text: string): Generator {
  const self: Generator = {
    op: () => ({ kind: "log", text, next: nothing }),
    update: () => self,
  };
  return self;
}
