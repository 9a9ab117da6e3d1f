/** Selects and orders the steps of a story. */
import { findDisturbance, Journal, type Run } from "@gossip-glomers/history";
import type { Step } from "../finding/story.ts";
import { phrase } from "../wording/phrase.ts";

/** A diagram with more steps no longer fits a screen together with its explanation. */
export const MAX_STEPS = 12;

/**
 * Merges the steps of the same message or operation, and keeps as many as fit. Earlier steps take precedence.
 */
export function selectSteps(steps: readonly Step[], limit: number = MAX_STEPS): readonly Step[] {
  const byIdentity = new Map<string, Step>();
  for (const step of steps) {
    const identity = identify(step);
    // The earlier step wins in each field, and a later one only adds fields, such as a mark.
    byIdentity.set(identity, { ...step, ...byIdentity.get(identity) });
  }
  return [...byIdentity.values()].slice(0, limit);
}

function identify(step: Step): string {
  if (step.message !== undefined) return `message ${step.message}`;
  // One operation of the nemesis may hit several nodes.
  if (step.operation !== undefined) return `operation ${step.operation} ${step.node}`;
  return JSON.stringify(step.phrase);
}

export function sortSteps<S extends Step>(run: Run, steps: readonly S[]): readonly S[] {
  return steps.toSorted((a, b) => compareMoments(run, a, b));
}

/** The place of a step in its run. */
export type Moment = Pick<Step, "at" | "message" | "operation">;

/** Compares by time. Without latency many steps share a time, so the order of the trace breaks ties. */
export function compareMoments(run: Run, a: Moment, b: Moment): number {
  return a.at - b.at || findPosition(run, a) - findPosition(run, b);
}

/** A step that is neither a message nor a fault comes last in its instant. */
function findPosition(run: Run, { message, operation }: Moment): number {
  const sent = message === undefined ? undefined : run.messages.get(message);
  if (sent !== undefined) return Journal.of(run).sendPosition(sent);
  const event = operation === undefined ? undefined : run.operationEvents.get(operation);
  if (event?.op.process !== "nemesis") return Number.MAX_VALUE;
  return run.events.indexOf(event, Journal.of(run).positionAt(event.at));
}

/** Says of each message whether it was repeated, held back or late. The steps must be sorted. */
export function annotateArrivals<S extends Step>(run: Run, steps: readonly S[]): readonly S[] {
  return steps.map(
    (step, index) => annotateAge(run, step) ?? annotateLateArrival(step, steps.slice(index + 1)),
  );
}

/**
 * Appends to the step of a message that it was repeated or held back, and how old it was when it arrived.
 * Returns undefined if it was neither.
 */
function annotateAge<S extends Step>(run: Run, step: S): S | undefined {
  const message = step.message === undefined ? undefined : run.messages.get(step.message);
  const disturbance = message && findDisturbance(run, message);
  if (message === undefined || disturbance === undefined) return undefined;
  const { kind, receivedAt: at } = disturbance;
  if (at === null || step.arrives === undefined) return undefined;
  const late = { step: step.phrase, at, age: at - message.at };
  return kind === "repeated"
    ? { ...step, phrase: phrase("step-delivered-twice", { ...late, firstAt: step.arrives }) }
    : { ...step, phrase: phrase("step-held-back", late) };
}

/**
 * Steps are sorted by send time, which suggests that each message arrives before the next step. This adds a
 * note where that is false: the receiver acts first, or a later message overtakes.
 */
function annotateLateArrival<S extends Step>(step: S, later: readonly Step[]): S {
  const { to, arrives } = step;
  if (to === undefined || arrives === undefined) return step;
  // A request is the client's act, although its step names the node.
  const doesReceiverActFirst = later.some(
    (next) => next.node === to && next.role !== "request" && next.at < arrives,
  );
  if (doesReceiverActFirst)
    return { ...step, phrase: phrase("step-arriving-at", { step: step.phrase, at: arrives }) };
  const isOvertaken = later.some(
    (next) => next.to === to && next.arrives !== undefined && next.arrives < arrives,
  );
  return isOvertaken ? { ...step, phrase: phrase("step-overtaken", { step: step.phrase }) } : step;
}
