/**
 * Explains a deadlock proved by the program's instrumentation hooks. Either a thread exited without unlocking
 * a mutex, or the wait-for graph has a cycle. Locking a mutex twice is a cycle with one edge.
 */

import {
  clientRequests,
  type Deadlock,
  type LockWait,
  type Nanoseconds,
  type Run,
} from "@gossip-glomers/trace";
import { buildCase, type CaseDraft } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import type { Step } from "../finding/story.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import type { LockWaitParams, UnitParams } from "../wording/phrases/concurrency.ts";
import { createThreadStep, describeLockCall, listHandledMessages, pickUnit } from "./handler-steps.ts";
import { citeLines, formatExpression, formatLine } from "./source-lines.ts";

const MAX_LISTED_REQUESTS = 5;

type Description = Pick<CaseDraft, "headline" | "facts" | "advice">;

/** @param at - when the hooks found the deadlock. Each lock call happened at `at - age`. */
export function explainDeadlock(run: Run, node: string, at: Nanoseconds, deadlock: Deadlock): FindingCase {
  const calls = deadlock.waits.flatMap(({ waiter, blocker }) => [blocker, waiter]);
  const oldestFirst = calls.toSorted((a, b) => b.age - a.age);
  const messages = listHandledMessages(run, oldestFirst);
  const start = Math.min(...calls.map(({ age }) => at - age), ...messages.map((message) => message.at));
  const events = [...listLockSteps(node, at, deadlock), ...listWaitSteps(node, at, deadlock)];
  return buildCase({
    ...describeDeadlock(node, deadlock),
    steps: listWitnessSteps(run, { events, messages }),
    ...citeLines(oldestFirst.map(({ source }) => source)),
    // Triage treats the node's timeouts after this time as consequences of the deadlock.
    at: Math.max(0, start),
    node,
    messages: [...messages.map(({ id }) => id), ...listUnansweredRequests(run, node, start)],
  });
}

/** Returns the ids of the first few client requests that the node never answered. */
function listUnansweredRequests(run: Run, node: string, since: Nanoseconds): readonly number[] {
  return clientRequests(run)
    .filter((request) => request.node === node && request.at >= since && request.reply === undefined)
    .slice(0, MAX_LISTED_REQUESTS)
    .map(({ request }) => request.id);
}

function describeDeadlock(node: string, { cause, waits }: Deadlock): Description {
  const [firstWait] = waits;
  if (firstWait !== undefined && cause === "leak") return describeLeak(node, firstWait);
  if (firstWait !== undefined && waits.length === 1) return describeDoubleLock(node, firstWait);
  return describeCycle(node, waits, pickUnit(firstWait?.waiter ?? {}));
}

function describeLeak(node: string, wait: LockWait): Description {
  const { mutex, lockLine, waitLine } = describeWait(wait);
  const { blocker, waiter } = wait;
  return {
    headline: phrase("mutex-leaked", { node, mutex, lockLine, ...pickUnit(blocker) }),
    facts: [phrase("waits-forever", { waitLine, ...pickUnit(waiter) })],
    advice: isInGo(wait)
      ? phrase("advice-defer-unlock", { mutex, isRead: blocker.isRead })
      : phrase("advice-lock-in-with", { mutex }),
  };
}

function describeDoubleLock(node: string, wait: LockWait): Description {
  return {
    headline: phrase("locked-twice", { node, ...describeWait(wait) }),
    advice: phrase(isInGo(wait) ? "advice-mutex-not-reentrant" : "advice-lock-not-reentrant"),
  };
}

function describeCycle(node: string, waits: readonly LockWait[], unit: UnitParams): Description {
  const facts = waits.map((wait) =>
    phrase(wait.isQueued ? "waits-behind-writer" : "waits-for-mutex", describeWait(wait)),
  );
  // A writer waits for a reader, whose second RLock is queued behind that writer.
  const isRecursiveReadLock = waits.length === 2 && waits.some(({ isQueued }) => isQueued);
  const waitLines = waits.map(({ waiter }) => formatLine(waiter.source));
  const orderAdvice = waits.every(isInGo) ? "advice-one-lock-order" : "advice-one-order-of-locks";
  return {
    headline: phrase("lock-cycle", { node, waitLines, ...unit }),
    facts,
    advice: phrase(isRecursiveReadLock ? "advice-no-recursive-read-lock" : orderAdvice),
  };
}

function describeWait({ waiter, blocker }: LockWait): LockWaitParams {
  return {
    mutex: formatExpression(blocker.mutex),
    lockLine: formatLine(blocker.source),
    waitLine: formatLine(waiter.source),
    ...pickUnit(waiter),
  };
}

function isInGo({ waiter }: LockWait): boolean {
  return waiter.unit === undefined;
}

/**
 * Returns a step for each lock call that acquired a mutex. Marks the step as wrong if the thread exited
 * without unlocking.
 */
function listLockSteps(node: string, at: Nanoseconds, { cause, waits }: Deadlock): readonly Step[] {
  // Skip queued writers. They block readers but do not hold the mutex yet, so `listWaitSteps` shows them
  // instead.
  const holders = waits.filter(({ isQueued }) => !isQueued).map(({ blocker }) => blocker);
  return holders.map((holder) => {
    const id = cause === "leak" ? "step-locks-and-ends" : "step-locks";
    const step = createThreadStep(node, at - holder.age, holder, phrase(id, describeLockCall(holder)));
    return cause === "leak" ? { ...step, isWrong: true } : step;
  });
}

/**
 * Returns a step for each blocked lock call. The call that closed a cycle is marked as wrong. The hooks list
 * that call first.
 */
function listWaitSteps(node: string, at: Nanoseconds, { cause, waits }: Deadlock): readonly Step[] {
  const steps = waits.map(({ waiter }, index) => {
    const step = createThreadStep(
      node,
      at - waiter.age,
      waiter,
      phrase("step-awaits-mutex", describeLockCall(waiter)),
    );
    const closesCycle = cause === "cycle" && index === 0;
    return closesCycle ? { ...step, isWrong: true } : step;
  });
  // Reverse the list so that the call closing the cycle comes last. The story will not reorder simultaneous
  // steps.
  return steps.toReversed();
}
