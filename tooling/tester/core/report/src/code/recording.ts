/**
 * To list the code behind a failure, we replay the run with a recorder. This module plans what the replay
 * must record. Afterwards, it annotates the recorded executions with facts from the original run, because the
 * replay ends early.
 */
import type { StoryStep } from "@gossip-glomers/diagnostics";
import {
  clientRequests,
  type Execution,
  findOutcome,
  isClient,
  isIgnored,
  isNode,
  isUnanswered,
  type LineFact,
  MessageIndex,
  type Nanoseconds,
  type Run,
  type SendEvent,
  type SourceFile,
  type SourceLocation,
  typeOf,
  type Visit,
} from "@gossip-glomers/trace";
import { isAboutValue } from "./blame.ts";
import { type Delay, type Failure, listStepMessages } from "./failure.ts";
import { findRegistrations } from "./registrations.ts";

/** The replay continues this long after the last cited step, so that handlers can finish. */
const GRACE_NS: Nanoseconds = 1e9;

/** `RecordingRequest` in the `host` package describes these fields. */
interface RecordingPlan {
  readonly messages: ReadonlySet<number>;
  readonly followed: ReadonlySet<number>;
  readonly wrong: ReadonlySet<number> | undefined;
  readonly blamedNode: string | undefined;
  readonly topic: { readonly key: string | undefined; readonly value: string | undefined };
  readonly visits: readonly Visit[];
  readonly wait: { readonly node: string; readonly from: Nanoseconds; readonly to: Nanoseconds } | undefined;
  readonly delay: Delay | undefined;
  readonly printer: string | undefined;
  readonly lastAttempt: number | undefined;
  readonly healedAt: Nanoseconds | undefined;
  readonly missingHandler:
    | { readonly node: string; readonly registrations: readonly SourceLocation[] }
    | undefined;
  readonly until: Nanoseconds;
}

/**
 * @param failure - must have at least one step
 * @param isStorm - whether the failure is a message storm. The replay then ends at the last step.
 */
export function planRecording(
  failure: Failure,
  run: Run,
  isStorm = false,
  sources: readonly SourceFile[] = [],
): RecordingPlan {
  const { steps, topic, unhandled } = failure;
  const storyEnd = Math.max(...steps.map(({ at, arrives }) => arrives ?? at));
  const until = isStorm ? storyEnd : storyEnd + GRACE_NS;
  const cited = new Set(steps.flatMap((step) => listStepMessages(step, run)));
  const messages = new Set([...cited, ...listIgnoredRequests(run)]);
  if (failure.lastAttempt !== undefined) messages.add(failure.lastAttempt);
  if (failure.topology !== undefined) messages.add(failure.topology);
  const wrongSteps = isAboutValue(failure, run)
    ? steps.filter(({ isRootCause, isWrong }) => isRootCause || isWrong)
    : [];
  const followed = new Set(wrongSteps.flatMap(({ message }) => message ?? []));
  const visits = steps.flatMap(({ visit }) => visit ?? []);
  const { key, value } = topic;
  // If no step points to a source line, record the line at which the node was waiting.
  const waiting = visits.length === 0 ? topic.waiting : undefined;
  const wait = waiting && { node: waiting.node, from: waiting.at, to: Math.min(waiting.until, storyEnd) };
  const wrong = steps.filter(({ isWrong }) => isWrong).flatMap((step) => listStepMessages(step, run));
  return {
    wrong: isAboutValue(failure, run) ? new Set(wrong) : undefined,
    blamedNode: failure.blamedNode,
    messages,
    followed,
    topic: { key, value },
    visits,
    wait,
    delay: failure.delay,
    printer: steps.find(({ phrase }) => phrase.id === "step-prints")?.node,
    lastAttempt: failure.lastAttempt,
    healedAt: failure.healedAt,
    missingHandler: unhandled && {
      node: unhandled.node,
      registrations: findRegistrations(unhandled.type, sources),
    },
    until,
  };
}

/**
 * Flags the executions that received a cited message, and notes missing or late replies.
 *
 * @param notesUnfinishedHandlers - whether to check the reply of a handler that had not ended, too
 */
export function annotateExecutions(
  executions: readonly Execution[],
  steps: readonly StoryStep[],
  run: Run,
  notesUnfinishedHandlers: boolean,
): readonly Execution[] {
  return executions
    .map((execution) => markWitness(execution, steps, run))
    .map((execution) =>
      execution.hasEnded || notesUnfinishedHandlers ? annotateReplyProblem(execution, run) : execution,
    );
}

/**
 * Sets `isWitness` if the execution received a message that the finding cites. We store the flag because
 * reports cannot always compute it. A report that shows the whole run does not have the finding's steps.
 */
function markWitness(execution: Execution, steps: readonly StoryStep[], run: Run): Execution {
  const ids = [execution.message, ...execution.lines.flatMap(({ messages }) => messages)];
  const received = new Set(ids.filter((id) => id !== null && run.messages.get(id)?.dest === execution.node));
  const arrivals = steps.filter((step) => listStepMessages(step, run).some((id) => received.has(id)));
  const wasGivenValue = arrivals.some(({ gives }) => gives?.includes(execution.node));
  return { ...execution, isWitness: arrivals.length > 0, wasGivenValue };
}

/** Finds the request types that no node ever answered, and returns the first unanswered request of each. */
function listIgnoredRequests(run: Run): number[] {
  const requests = [...run.messages.values()].filter(
    (message) => isNode(message.dest) && MessageIndex.of(run).isRequest(message),
  );
  return [...Map.groupBy(requests, typeOf).values()]
    .filter((sameType) => sameType.every((request) => findOutcome(run, request).reply === undefined))
    .flatMap((sameType) => sameType.find((request) => isUnanswered(run, request))?.id ?? []);
}

function findReplyProblem(run: Run, request: SendEvent, hasEnded: boolean): LineFact | null {
  if (isUnanswered(run, request) && !MessageIndex.of(run).mayBeAnswered(request)) {
    if (hasEnded) return { kind: "no-reply" };
    // The handler may still be running (in JavaScript we can never tell). Report a missing reply only if the
    // node had time to send it before the node or the run stopped.
    return isClient(request.src) && isIgnored(run, request) ? { kind: "unanswered" } : null;
  }
  const deadline = clientRequests(run).find((asked) => asked.request === request)?.until;
  if (deadline === undefined) return null;
  const { kind, reply } = findOutcome(run, request, deadline);
  // Do not blame the code if it replied in time and the network delayed the reply.
  return kind === "late" && (reply === undefined || reply.at >= deadline) ? { kind: "late-reply" } : null;
}

/**
 * Annotates the handler's last line if its reply was missing or late. We look for the reply in the original
 * run, because the replay ends early.
 */
function annotateReplyProblem(execution: Execution, run: Run): Execution {
  const request = execution.message === null ? undefined : run.messages.get(execution.message);
  if (request === undefined) return execution;
  const fact = findReplyProblem(run, request, execution.hasEnded);
  if (fact === null) return execution;
  // Prefer the line that sent the reply. The last executed line may belong to a later timer or callback.
  const replyId = MessageIndex.of(run).replyTo(request)?.id;
  const end = execution.lateReplyOrder ?? Number.POSITIVE_INFINITY;
  const last =
    execution.lines.find(({ messages }) => replyId !== undefined && messages.includes(replyId)) ??
    execution.lines.findLast(({ role, order = 0 }) => role !== "plumbing" && order <= end);
  const lines = execution.lines.map((line) =>
    line === last ? { ...line, facts: [...line.facts, fact] } : line,
  );
  return { ...execution, lines };
}
