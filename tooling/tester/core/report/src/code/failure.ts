/** Matches the steps of a failure's story to the recorded executions. */
import {
  type FailureTopic,
  type Finding,
  findLastAttempt,
  findTopic,
  getTraits,
  isAbortedRead,
  type StoryStep,
} from "@gossip-glomers/diagnostics";
import {
  type Execution,
  findLastExchange,
  MessageIndex,
  type Nanoseconds,
  type Run,
  senderOf,
  typeOf,
  type Visit,
} from "@gossip-glomers/trace";
import { formatSource } from "../format.ts";
import { findFaultyStep } from "./marks.ts";

/** A value waited at `node` between two times, until the node sent it on in `message`. */
export interface Delay {
  readonly node: string;
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
  readonly message: number;
}

/** The failure that a listing explains. */
export interface Failure {
  readonly steps: readonly StoryStep[];
  readonly topic: FailureTopic;
  /** The id of the last message that contained a lost value, if the node then stopped resending it. */
  readonly lastAttempt?: number | undefined;
  /**
   * The time at which the fault ended, if the nodes stopped sending after a loss. A retry could have
   * succeeded from then on.
   */
  readonly healedAt?: Nanoseconds | undefined;
  /** The wait inside a node that made a value late, if there was one. */
  readonly delay?: Delay | undefined;
  /** Whether a read saw a write that was reported as failed. */
  readonly readsFailedWrite?: boolean;
  /** Whether the steps name the exact lines that failed, as for a data race or a crash. */
  readonly isAtNamedLines?: boolean;
  /** The step whose line of code gets a mark. */
  readonly faultyStep?: StoryStep | undefined;
  /** The node that the cause proves to have lost or repeated an update. */
  readonly blamedNode?: string | undefined;
  /** The id of the `topology` message, if the cause cites it. */
  readonly topology?: number | undefined;
  /** Set if a node exited because it had no handler for this type of message. */
  readonly unhandled?: { readonly node: string; readonly type: string } | undefined;
}

export function toFailure(finding: Finding, run: Run): Failure {
  const { steps, phrases } = finding.story;
  const { question } = getTraits(finding);
  const isAtNamedLines =
    question === "crash" || question === "data-race" || finding.kind === "uncaught-error";
  const topic = findTopic(run, phrases.headline, steps);
  const blamedNode = phrases.because.find((fact) => fact.id === "stored-sum-differs")?.params.node;
  return {
    steps,
    topic,
    lastAttempt: findLastAttempt(finding.story, run),
    healedAt: phrases.because.find((fact) => fact.id === "silent-after-loss")?.params.healedAt,
    delay: finding.kind === "missed-limit" ? findDelay(steps, run) : undefined,
    readsFailedWrite: isAbortedRead(phrases.headline),
    isAtNamedLines,
    faultyStep: findFaultyStep(finding.story),
    blamedNode,
    topology: findCitedTopology(finding, run),
    unhandled: phrases.headline.id === "exited-without-handler" ? phrases.headline.params : undefined,
  };
}

function findCitedTopology({ story }: Finding, run: Run): number | undefined {
  const fact = story.phrases.because.find((each) => each.id === "topology-named-neighbours");
  if (fact === undefined) return undefined;
  const deliveries = MessageIndex.of(run).deliveriesTo(fact.params.node);
  return deliveries.find(({ message }) => typeOf(message) === "topology")?.message.id;
}

/**
 * Returns the longest wait of a late value. For a missed latency limit, the steps are that value's route, and
 * the root-cause step is the send that ended the wait.
 */
function findDelay(steps: readonly StoryStep[], run: Run): Delay | undefined {
  const sent = run.messages.get(steps.find(({ isRootCause }) => isRootCause)?.message ?? -1);
  if (sent === undefined) return undefined;
  const node = senderOf(sent);
  const route = steps.flatMap((step) => listStepMessages(step, run));
  const from = run.deliveries.get(route.find((id) => run.messages.get(id)?.dest === node) ?? -1);
  return from === undefined ? undefined : { node, from, to: sent.at, message: sent.id };
}

/** Returns the wrong step, or the last reply if no single step is wrong, as in a transaction cycle. */
export function findWrongStep({ steps }: Failure): StoryStep | undefined {
  return steps.find(({ isWrong }) => isWrong) ?? steps.findLast(({ role }) => role === "answer");
}

/** Returns the ids of the messages that a step is about. */
export function listStepMessages({ message, operation, role }: StoryStep, run: Run | null): number[] {
  const event = operation === undefined ? undefined : run?.operationEvents.get(operation);
  // Use the operation's last request, which is the only one that can be unanswered.
  const unanswered = run && event && role === "silence" ? findLastExchange(run, event.op).request : undefined;
  const request = unanswered?.id ?? event?.request;
  return [message, request].filter((id) => id !== undefined);
}

/**
 * Returns the executions involved in a step. Each either ran the step's source line, or sent, handled or
 * awaited the step's message.
 */
export function findExecutions(
  step: StoryStep,
  executions: readonly Execution[],
  run: Run | null,
): Execution[] {
  const ids = listStepMessages(step, run);
  const visitors = executions.filter(({ lines }) =>
    lines.some(({ visits }) => visits.some((visit) => isSameVisit(visit, step.visit))),
  );
  const crashed = executions.filter(
    ({ node, crashedAt }) => step.role === "killed" && node === step.node && crashedAt === step.at,
  );
  const handlers = executions.filter(({ message }) => message !== null && ids.includes(message));
  const senders = executions.filter(({ lines }) =>
    lines.some(({ messages }) => messages.some((id) => ids.includes(id))),
  );
  return [...new Set([...visitors, ...crashed, ...handlers, ...senders])];
}

export function isSameVisit(a: Visit, b: Visit | undefined): boolean {
  if (b === undefined || formatSource(a) !== formatSource(b)) return false;
  return a.node === b.node && a.by === b.by && a.goroutine === b.goroutine;
}
