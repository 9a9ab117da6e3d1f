/** Combinators that run generators concurrently, and assign them to threads. */
import {
  type Context,
  exhausted,
  type Generator,
  type GeneratorEvent,
  nothing,
  pending,
  type Step,
  type Thread,
} from "./generator.ts";

type InvokeStep = Extract<Step, { kind: "invoke" }>;

/** A generator confined to some threads. It sees only those threads, and only their events. */
interface Branch {
  readonly mayUse: (thread: Thread) => boolean;
  readonly restrict: (context: Context) => Context;
  readonly generator: Generator;
}

/**
 * Runs generators concurrently on all threads. The earliest operation wins, and ties are broken at random.
 */
export function any(...generators: readonly Generator[]): Generator {
  const allThreads = { mayUse: () => true, restrict: (context: Context) => context };
  return interleave(generators.map((generator) => ({ ...allThreads, generator })));
}

export function onThreads(mayUse: (thread: Thread) => boolean, generator: Generator): Generator {
  return interleave([createBranch(mayUse, generator)]);
}

export function clients(generator: Generator): Generator {
  return onThreads((thread) => thread !== "nemesis", generator);
}

export function nemesis(generator: Generator): Generator {
  return onThreads((thread) => thread === "nemesis", generator);
}

/**
 * Reserves the first `count` client threads for `generator`, and gives the others to `rest`.
 *
 * We count from the test's thread 0, even if the context starts at a later thread. Maelstrom's lin-kv depends
 * on this. It splits its threads into groups of 2n, and only the first group has readers (MAELSTROM.md 10.6).
 */
export function reserve(count: number, generator: Generator, rest: Generator): Generator {
  return interleave([
    createRangeBranch(0, count, generator),
    createRangeBranch(count, Number.POSITIVE_INFINITY, rest),
  ]);
}

/**
 * Splits the client threads into groups that work on independent keys, like Jepsen's
 * `independent/concurrent-generator`. When a group has exhausted the generator of its key, it moves to the
 * next unused key: 0, 1, 2, … The result never ends.
 */
export function independentKeys(
  groupCount: number,
  groupSize: number,
  createGenerator: (key: number) => Generator,
): Generator {
  const groups = Array.from({ length: groupCount }, (_, key) =>
    createRangeBranch(key * groupSize, (key + 1) * groupSize, createGenerator(key)),
  );
  return rotateKeys(groups, groupCount, createGenerator);
}

function rotateKeys(
  groups: readonly Branch[],
  nextKey: number,
  createGenerator: (key: number) => Generator,
): Generator {
  const self: Generator = {
    op(context) {
      let unusedKey = nextKey;
      let refilled = groups;
      for (const [index, { generator, restrict }] of groups.entries()) {
        if (generator.op(restrict(context)).kind !== "exhausted") continue;
        refilled = replaceGenerator(refilled, index, createGenerator(unusedKey));
        unusedKey += 1;
      }
      return pickEarliest(context, refilled, (next) => rotateKeys(next, unusedKey, createGenerator));
    },
    update(context, event) {
      const updated = updateBranches(groups, context, event);
      return updated === groups ? self : rotateKeys(updated, nextKey, createGenerator);
    },
  };
  return self;
}

function interleave(branches: readonly Branch[]): Generator {
  const rewrap = (next: readonly Branch[]): Generator => (next === branches ? self : interleave(next));
  const self: Generator = {
    op: (context) => pickEarliest(context, branches, rewrap),
    update: (context, event) => rewrap(updateBranches(branches, context, event)),
  };
  return self;
}

/**
 * Polls all branches, returns the earliest operation, and discards the other operations. A pending branch
 * keeps its new state, because a `sleep` must measure time from its first poll.
 *
 * @param rewrap - rebuilds the calling combinator from the updated branches
 */
function pickEarliest(
  context: Context,
  branches: readonly Branch[],
  rewrap: (next: readonly Branch[]) => Generator,
): Step {
  let nextBranches = branches;
  let earliest: InvokeStep | null = null;
  let earliestIndex = -1;
  /** The total weight of the branches that are tied for the earliest operation. */
  let tiedWeight = 0;
  let pendingUntil = Number.POSITIVE_INFINITY;
  let isAnyPending = false;
  let isStable = true;

  // An indexed loop is twice as fast as an iterator, and a run polls several hundred thousand times.
  for (let index = 0; index < branches.length; index++) {
    const branch = branches[index];
    if (branch === undefined) continue;
    const branchContext = branch.restrict(context);
    const step = branch.generator.op(branchContext);
    if (step.kind === "log") {
      return { kind: "log", text: step.text, next: rewrap(replaceGenerator(nextBranches, index, step.next)) };
    }
    if (step.kind === "pending") {
      nextBranches = replaceGenerator(nextBranches, index, step.next);
      pendingUntil = Math.min(pendingUntil, step.until);
      isAnyPending = true;
      isStable &&= step.isStable;
    } else if (step.kind === "invoke") {
      isStable = false;
      // Ties are broken by reservoir sampling, weighted by each branch's number of threads.
      const weight = branchContext.threads.length;
      if (earliest === null || step.op.time < earliest.op.time) {
        tiedWeight = weight;
        earliest = step;
        earliestIndex = index;
      } else if (step.op.time === earliest.op.time) {
        tiedWeight += weight;
        if (context.random.float() * tiedWeight < weight) {
          earliest = step;
          earliestIndex = index;
        }
      }
    }
  }

  // Emit the earliest operation, unless a pending branch wakes up first. That branch might produce an even
  // earlier operation.
  if (earliest !== null && earliest.op.time <= pendingUntil) {
    const next = rewrap(replaceGenerator(nextBranches, earliestIndex, earliest.next));
    return { kind: "invoke", op: earliest.op, next };
  }
  return isAnyPending ? pending(rewrap(nextBranches), pendingUntil, isStable) : exhausted;
}

/** Replaces the generator of one branch. Returns the same array if nothing changes. */
function replaceGenerator(
  branches: readonly Branch[],
  index: number,
  generator: Generator,
): readonly Branch[] {
  const branch = branches[index];
  if (branch === undefined || branch.generator === generator) return branches;
  const { mayUse, restrict } = branch;
  return branches.with(index, { mayUse, restrict, generator });
}

function updateBranches(
  branches: readonly Branch[],
  context: Context,
  event: GeneratorEvent,
): readonly Branch[] {
  let updated = branches;
  for (const [index, { mayUse, restrict, generator }] of branches.entries()) {
    if (!mayUse(event.thread)) continue;
    updated = replaceGenerator(updated, index, generator.update(restrict(context), event));
  }
  return updated;
}

/** Creates a branch on the client threads in [start, end). */
function createRangeBranch(start: number, end: number, generator: Generator): Branch {
  return createBranch((thread) => thread !== "nemesis" && start <= thread && thread < end, generator);
}

function createBranch(mayUse: (thread: Thread) => boolean, generator: Generator): Branch {
  // Memoizing pays off because the threads never change, and the free threads rarely do between two polls.
  const filterThreads = memoizeFilter(mayUse);
  const filterFree = memoizeFilter(mayUse);
  const restrict = (context: Context): Context =>
    withThreads(context, filterThreads(context.threads), filterFree(context.free));
  return { mayUse, restrict, generator };
}

/** Returns a filter that reuses its last result when it is given the same array again. */
function memoizeFilter<T>(keep: (item: T) => boolean): (list: readonly T[]) => readonly T[] {
  let lastInput: readonly T[] = [];
  let lastResult: readonly T[] = [];
  return (list) => {
    if (list !== lastInput) {
      lastInput = list;
      lastResult = list.filter(keep);
    }
    return lastResult;
  };
}

function withThreads(
  { time, random, cursor, processes }: Context,
  threads: readonly Thread[],
  free: readonly Thread[],
): Context {
  return { time, random, threads, free, cursor, processes };
}

/**
 * Runs an independent copy of `generator` on every thread. As in Jepsen, `Context.cursor` is ignored, and the
 * threads share the work equally.
 *
 * When threads tie, Jepsen picks one at random. We pick the least recently used thread, so that replaying a
 * run from a script gives the same final reads.
 */
export function eachThread(generator: Generator): Generator {
  return eachThreadFrom(generator, new Map());
}

/** Maps each thread to its current generator. A thread without an entry still uses the original generator. */
type Copies = ReadonlyMap<Thread, Generator>;

function eachThreadFrom(original: Generator, copies: Copies): Generator {
  const rewrap = (next: Copies): Generator => (next === copies ? self : eachThreadFrom(original, next));
  const getCopy = (from: Copies, thread: Thread): Generator => from.get(thread) ?? original;
  // Returns the same map if nothing changes, so that stateless streams cause no allocation.
  const withCopy = (from: Copies, thread: Thread, copy: Generator): Copies =>
    copy === getCopy(from, thread) ? from : new Map(from).set(thread, copy);

  const self: Generator = {
    op(context) {
      let nextCopies = copies;
      let earliest: InvokeStep | null = null;
      let pendingUntil = Number.POSITIVE_INFINITY;
      for (const thread of context.free) {
        const step = getCopy(nextCopies, thread).op(withThreads(context, [thread], [thread]));
        switch (step.kind) {
          case "log":
            return { kind: "log", text: step.text, next: rewrap(withCopy(nextCopies, thread, step.next)) };
          case "exhausted":
            nextCopies = withCopy(nextCopies, thread, nothing);
            break;
          case "pending":
            nextCopies = withCopy(nextCopies, thread, step.next);
            pendingUntil = Math.min(pendingUntil, step.until);
            break;
          case "invoke":
            if (earliest === null || step.op.time < earliest.op.time) earliest = step;
            break;
        }
        // No operation can be due earlier than now, so the remaining threads need not be polled.
        if (earliest !== null && earliest.op.time <= context.time) break;
      }
      if (earliest !== null) {
        const next = rewrap(withCopy(nextCopies, earliest.op.thread, earliest.next));
        return { kind: "invoke", op: earliest.op, next };
      }
      const areAllExhausted = context.threads.every((thread) => getCopy(nextCopies, thread) === nothing);
      return areAllExhausted ? exhausted : pending(rewrap(nextCopies), pendingUntil);
    },
    update(context, event) {
      const { thread } = event;
      const threadContext = withThreads(context, [thread], context.free.includes(thread) ? [thread] : []);
      const updated = getCopy(copies, thread).update(threadContext, event);
      return rewrap(withCopy(copies, thread, updated));
    },
  };
  return self;
}
