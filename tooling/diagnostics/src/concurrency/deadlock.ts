import { clientRequests, type Run } from "@gossip-glomers/checkers";
import type { Deadlock, LockCall, LockWait, Nanoseconds } from "@gossip-glomers/history";
import { buildCase, type ClaimedCase } from "../finding/build-case.ts";
import type { FindingCase } from "../finding/build-findings.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { goroutineStep, handledMessageSteps } from "./handler-steps.ts";
import { formatExpression, formatLine, quoteLines } from "./source-lines.ts";

const MAX_LISTED_REQUESTS = 5;

export function explainDeadlock(run: Run, node: string, at: Nanoseconds, deadlock: Deadlock): FindingCase {
  const { waits } = deadlock;
  const calls = waits.flatMap(({ waiter, blocker }) => [blocker, waiter]).sort((a, b) => b.age - a.age);
  const messageSteps = handledMessageSteps(
    run,
    calls.map(({ message }) => message),
  );
  const start = Math.min(...calls.map(({ age }) => at - age), ...messageSteps.map((step) => step.at));
  const unanswered = clientRequests(run).filter(
    (request) => request.node === node && request.at >= start && request.reply === undefined,
  );
  const messages = [
    ...messageSteps.flatMap(({ message }) => message ?? []),
    ...unanswered.slice(0, MAX_LISTED_REQUESTS).map(({ request }) => request.id),
  ];
  return buildCase({
    ...describeDeadlock(node, deadlock),
    steps: [...listLockSteps(node, at, deadlock), ...messageSteps],
    details: quoteLines(calls.map(({ source }) => source)),
    // The node's timeouts from this time on follow from the deadlock.
    at: Math.max(0, start),
    node,
    messages,
  });
}

function describeDeadlock(
  node: string,
  { cause, waits }: Deadlock,
): Pick<ClaimedCase, "headline" | "claims" | "advice"> {
  const [wait] = waits;
  if (wait !== undefined && cause === "leak") {
    const { mutex, lockLine, waitLine } = describeWait(wait);
    return {
      headline: { kind: "mutex-leaked", node, mutex, lockLine },
      claims: [{ kind: "waits-forever", waitLine }],
      advice: phrase("advice-defer-unlock", { mutex, isRead: wait.blocker.isRead }),
    };
  }
  if (wait !== undefined && waits.length === 1) {
    return {
      headline: { kind: "locked-twice", node, ...describeWait(wait) },
      advice: phrase("advice-mutex-not-reentrant"),
    };
  }
  const isRecursiveRead = waits.length === 2 && waits.some(({ isQueued }) => isQueued);
  return {
    headline: { kind: "lock-cycle", node, waitLines: waits.map(({ waiter }) => formatLine(waiter.source)) },
    claims: waits.map(
      (edge): Claim => ({
        kind: edge.isQueued ? "waits-behind-writer" : "waits-for-mutex",
        ...describeWait(edge),
      }),
    ),
    advice: phrase(isRecursiveRead ? "advice-no-recursive-read-lock" : "advice-one-lock-order"),
  };
}

function describeWait({ waiter, blocker }: LockWait) {
  return {
    mutex: formatExpression(blocker.mutex),
    lockLine: formatLine(blocker.source),
    waitLine: formatLine(waiter.source),
  };
}

function listLockSteps(node: string, at: Nanoseconds, { cause, waits }: Deadlock): readonly Step[] {
  const describe = ({ goroutine, mutex, isRead, source }: LockCall) => ({
    goroutine,
    mutex: formatExpression(mutex),
    isRead,
    line: formatLine(source),
  });
  const isLeak = cause === "leak";
  const locks = waits
    .filter(({ isQueued }) => !isQueued)
    .map(({ blocker }) => {
      const locking = phrase(isLeak ? "step-locks-and-ends" : "step-locks", describe(blocker));
      return goroutineStep(node, at - blocker.age, locking, isLeak);
    });
  // The first wait is the one that closed the cycle, so among simultaneous steps it comes last.
  const blocks = waits.map(({ waiter }, index) =>
    goroutineStep(
      node,
      at - waiter.age,
      phrase("step-awaits-mutex", describe(waiter)),
      !isLeak && index === 0,
    ),
  );
  return [...locks, ...blocks.toReversed()];
}
