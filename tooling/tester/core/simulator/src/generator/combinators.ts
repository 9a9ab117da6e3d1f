/** Combinators that filter, limit, pace and sequence other generators. Most are named as in Jepsen. */
import type { Nanoseconds, Process } from "@gossip-glomers/trace";
import type { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import {
  type Context,
  createInvocation,
  exhausted,
  type Generator,
  nothing,
  type OpSpec,
  pending,
  type Step,
  wrapNext,
} from "./generator.ts";

/**
 * Rebuilds a combinator around `next`, the updated inner generator. The combinator's own state stays the
 * same.
 */
type Wrap = (next: Generator) => Generator;

/**
 * Builds a combinator around one inner generator, and forwards `update` to it.
 *
 * @param op - implements the combinator's `op` method. It receives `rewrap`, a variant of `wrap` that reuses
 * the existing combinator if the inner generator is unchanged. This avoids allocations for stateless
 * generators.
 */
function decorate(generator: Generator, wrap: Wrap, op: (context: Context, rewrap: Wrap) => Step): Generator {
  const rewrap: Wrap = (next) => (next === generator ? self : wrap(next));
  const self: Generator = {
    op: (context) => op(context, rewrap),
    update: (context, event) => rewrap(generator.update(context, event)),
  };
  return self;
}

/**
 * Emits only the operations that pass `keep`. A rejected operation is replaced immediately, so filtering a
 * `mix` changes its ratios. For example, g-counter filters out the negative half of pn-counter's adds. That
 * leaves one add per two reads (MAELSTROM.md 10.5).
 */
export function filter(keep: (op: OpSpec) => boolean, generator: Generator): Generator {
  const wrap: Wrap = (next) => filter(keep, next);
  return decorate(generator, wrap, (context, rewrap) => {
    let step = generator.op(context);
    while (step.kind === "invoke" && !keep(step.op)) step = step.next.op(context);
    return wrapNext(step, rewrap);
  });
}

/** Emits at most `count` operations. */
export function limit(count: number, generator: Generator): Generator {
  const wrap: Wrap = (next) => limit(count, next);
  return decorate(generator, wrap, (context, rewrap) => {
    if (count <= 0) return exhausted;
    const step = generator.op(context);
    if (step.kind !== "invoke") return wrapNext(step, rewrap);
    return wrapNext(step, (next) => limit(count - 1, next));
  });
}

/** Emits only the next operation. */
export function once(generator: Generator): Generator {
  return limit(1, generator);
}

/**
 * Emits operations for `duration`, counted from the first one. Some may still be in flight at the end.
 *
 * Unlike Jepsen's `time-limit`, this does not end early when the next known operation is past the deadline.
 * For example, while all clients are busy, the next known operation may be a partition in 15 s. But a client
 * can become free and start another operation before the deadline.
 *
 * @param deadline - null until the first operation has been emitted
 */
export function timeLimit(
  duration: Nanoseconds,
  generator: Generator,
  deadline: Nanoseconds | null = null,
): Generator {
  const wrap: Wrap = (next) => timeLimit(duration, next, deadline);
  return decorate(generator, wrap, (context, rewrap) => {
    if (deadline !== null && context.time >= deadline) return exhausted;
    const step = generator.op(context);
    if (step.kind === "pending" && deadline !== null) {
      // Wake up at the deadline even if no thread becomes free, or a hung node would prolong the phase.
      return pending(rewrap(step.next), Math.min(step.until, deadline), step.isStable);
    }
    if (step.kind !== "invoke") return wrapNext(step, rewrap);

    const end = deadline ?? step.op.time + duration;
    if (step.op.time < end) return wrapNext(step, (next) => timeLimit(duration, next, end));
    return context.time >= end ? exhausted : pending(timeLimit(duration, generator, end), end);
  });
}

/**
 * Stops emitting operations once it has seen more than `maxProcesses` distinct processes. As in Jepsen, each
 * emitted operation counts all processes in the context, even those that never run anything.
 *
 * The limit bounds the linearizability checker's work. An indeterminate operation leaves its process pending
 * forever, and the checker must consider that operation at every later point.
 */
export function processLimit(
  maxProcesses: number,
  generator: Generator,
  seen: ReadonlySet<Process> = new Set(),
): Generator {
  const wrap: Wrap = (next) => processLimit(maxProcesses, next, seen);
  return decorate(generator, wrap, (context, rewrap) => {
    const step = generator.op(context);
    if (step.kind !== "invoke") return wrapNext(step, rewrap);
    let allSeen = seen;
    for (const thread of context.threads) {
      const process = context.processes.get(thread);
      if (process !== undefined && !allSeen.has(process)) allSeen = new Set(allSeen).add(process);
    }
    if (allSeen.size > maxProcesses) return exhausted;
    return wrapNext(step, (next) => processLimit(maxProcesses, next, allSeen));
  });
}

/**
 * Paces the operations of all threads together. The first is due immediately, and each later one after a
 * delay that is uniform in [0, 2·`meanDelay`) (MAELSTROM.md section 8).
 *
 * Like Maelstrom, we do not catch up after a stall. At 1000 operations/s, a 100 ms stall costs the run about
 * 100 operations. We do catch up after ordinary timer lag, because otherwise the rate would be too low.
 */
export function stagger(meanDelay: Nanoseconds, generator: Generator): Generator {
  return staggerFrom({ meanDelay, isEndless: false }, null, generator);
}

/**
 * Like `stagger`, but faster, because it polls `generator` only when an operation is due. The generator must
 * never end or log.
 */
export function staggerEndless(meanDelay: Nanoseconds, generator: Generator): Generator {
  return staggerFrom({ meanDelay, isEndless: true }, null, generator);
}

interface StaggerOptions {
  readonly meanDelay: Nanoseconds;
  readonly isEndless: boolean;
}

/** The longest delay that `stagger` makes up for as timer lag. A longer delay counts as a stall. */
const MAX_TIMER_LAG_NS: Nanoseconds = milliseconds(5);

/** @param nextDue - when the next operation is due, or null before the first one */
function staggerFrom(options: StaggerOptions, nextDue: Nanoseconds | null, generator: Generator): Generator {
  const wrap: Wrap = (next) => staggerFrom(options, nextDue, next);
  return decorate(generator, wrap, (context, rewrap) => {
    if (options.isEndless && nextDue !== null && context.time < nextDue) {
      return pending(rewrap(generator), nextDue, true);
    }
    // Draw the delay first, so that it does not depend on how many numbers the operation draws.
    const delay = Math.floor(context.random.float() * 2 * options.meanDelay);
    const step = generator.op(context);
    if (step.kind !== "invoke") return wrapNext(step, rewrap);

    const { time, thread, process } = step.op;
    const due = nextDue ?? time;
    return {
      kind: "invoke",
      op: createInvocation(step.op, Math.max(due, time), thread, process),
      next: staggerFrom(options, Math.max(due, time - MAX_TIMER_LAG_NS) + delay, step.next),
    };
  });
}

/**
 * Runs generators in sequence, with a barrier before each: a phase starts only when all threads are free, so
 * that a final read cannot overtake a write.
 */
export function phases(...generators: readonly Generator[]): Generator {
  const [first, ...later] = generators;
  return first === undefined ? nothing : runPhase(first, later, false);
}

function runPhase(current: Generator, later: readonly Generator[], hasStarted: boolean): Generator {
  const wrap: Wrap = (next) => runPhase(next, later, hasStarted);
  return decorate(current, wrap, (context, rewrap) => {
    if (!hasStarted && context.free.length < context.threads.length) return pending(rewrap(current));
    const step = current.op(context);
    if (step.kind === "exhausted") return phases(...later).op(context);
    if (hasStarted) return wrapNext(step, rewrap);
    return wrapNext(step, (next) => runPhase(next, later, true));
  });
}

/** Alternates between two generators. Ends when it reaches an exhausted generator. */
export function flipFlop(first: Generator, second: Generator): Generator {
  return {
    op(context) {
      const step = first.op(context);
      if (step.kind === "invoke") return wrapNext(step, (next) => flipFlop(second, next));
      return wrapNext(step, (next) => flipFlop(next, second));
    },
    update: (context, event) => flipFlop(first.update(context, event), second.update(context, event)),
  };
}

/** Takes each operation from a uniformly chosen generator. Exhausted generators leave the mix. */
export function mix(...generators: readonly Generator[]): Generator {
  return mixWithChoice(null, generators);
}

/**
 * @param chosen - the index of the generator that goes next, or null if none has been drawn. The mix waits
 * for the chosen generator to emit an operation. Choosing again on each poll would favour generators that are
 * always ready.
 */
function mixWithChoice(chosen: number | null, generators: readonly Generator[]): Generator {
  const self: Generator = {
    op(context) {
      if (generators.length === 0) return exhausted;
      // Draw even if a generator is already chosen, so that the operation gets the same random numbers on
      // every poll (see `withRandom`).
      const drawn = context.random.integer(generators.length);
      const index = chosen ?? drawn;
      const generator = generators[index] ?? nothing;
      const step = generator.op(context);
      if (step.kind === "exhausted") return mixWithChoice(null, generators.toSpliced(index, 1)).op(context);

      const nextChosen = step.kind === "invoke" ? null : index;
      return wrapNext(step, (next) => {
        if (next === generator && nextChosen === chosen) return self;
        return mixWithChoice(nextChosen, generators.with(index, next));
      });
    },
    update(context, event) {
      const updated = generators.map((generator) => generator.update(context, event));
      const isUnchanged = updated.every((generator, index) => generator === generators[index]);
      return isUnchanged ? self : mixWithChoice(chosen, updated);
    },
  };
  return self;
}

/**
 * Gives each operation of `generator` its own random stream, split from `random` by the operation's index.
 *
 * The interpreter polls a generator again whenever something happens before its next operation is due. With a
 * single stream, that operation would depend on the number of polls, and hence on the nodes' speed and on
 * faults. With a stream per operation, a seed gives the same operations and delays with and without faults.
 */
export function withRandom(random: Random, generator: Generator): Generator {
  return withStreams(createOpStreams(random), 0, generator);
}

function withStreams(getStream: GetOpStream, opIndex: number, generator: Generator): Generator {
  const wrap: Wrap = (next) => withStreams(getStream, opIndex, next);
  return decorate(generator, wrap, ({ time, threads, free, cursor, processes }, rewrap) => {
    const step = generator.op({ time, random: getStream(opIndex), threads, free, cursor, processes });
    if (step.kind !== "invoke") return wrapNext(step, rewrap);
    return wrapNext(step, (next) => withStreams(getStream, opIndex + 1, next));
  });
}

/**
 * Returns an operation's random stream, rewound to the start. The stream is valid only until the next call.
 */
type GetOpStream = (opIndex: number) => Random;

/**
 * Caches the latest operation's random stream, because creating a stream costs more than drawing from it. The
 * same operation is polled several times in a row, and most polls draw no numbers.
 */
function createOpStreams(random: Random): GetOpStream {
  let cached: { readonly opIndex: number; readonly stream: Random } | null = null;
  return (opIndex) => {
    if (cached?.opIndex !== opIndex) cached = { opIndex, stream: random.split(String(opIndex)) };
    else if (!cached.stream.isFresh) cached = { opIndex, stream: cached.stream.rewound() };
    return cached.stream;
  };
}
