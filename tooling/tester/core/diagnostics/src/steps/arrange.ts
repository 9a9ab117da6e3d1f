/** Selects and orders the steps of a story. */
import { MessageIndex, type Run, type SendEvent } from "@gossip-glomers/trace";
import type { Step, StepFields } from "../finding/story.ts";

/** A diagram with more steps no longer fits a screen together with its explanation. */
export const MAX_STEPS = 12;

/**
 * Merges the steps of the same message or operation, and keeps as many as fit. Earlier steps take precedence.
 */
export function selectSteps<S extends Step>(steps: readonly S[], limit: number = MAX_STEPS): readonly S[] {
  const byIdentity = new Map<string, S>();
  for (const step of steps) {
    const identity = identify(step);
    const earlier = byIdentity.get(identity) ?? step;
    // Keep every field of the earlier step. A later step can only add missing fields, such as `isWrong`.
    byIdentity.set(identity, { ...step, ...earlier });
  }
  return [...byIdentity.values()].slice(0, limit);
}

function identify(step: Step): string {
  if (step.message !== undefined) return `message ${step.message}`;
  // Include the node, because one nemesis operation may affect several nodes.
  if (step.operation !== undefined) return `operation ${step.operation} ${step.node}`;
  return JSON.stringify(step.phrase);
}

export function sortSteps<S extends StepFields>(run: Run, steps: readonly S[]): readonly S[] {
  return steps.toSorted((a, b) => compareMoments(run, a, b));
}

/** The fields that determine when a step happened. */
export type Moment = Pick<Step, "at" | "message" | "operation" | "position">;

/** Compares by time. Without latency many steps share a time, so the order of the trace breaks ties. */
export function compareMoments(run: Run, a: Moment, b: Moment): number {
  return a.at - b.at || findPosition(run, a) - findPosition(run, b);
}

/** Returns the step's trace position. A step without a trace event sorts last among simultaneous steps. */
function findPosition(run: Run, { message, operation, position }: Moment): number {
  if (position !== undefined) return position;
  const sent = message === undefined ? undefined : run.messages.get(message);
  if (sent !== undefined) return MessageIndex.of(run).sendPosition(sent);
  const event = operation === undefined ? undefined : run.operationEvents.get(operation);
  if (event?.op.process !== "nemesis") return Number.MAX_VALUE;
  return run.events.indexOf(event, MessageIndex.of(run).positionAt(event.at));
}

export function findStepMessage(run: Run, { message }: Pick<Step, "message">): SendEvent | undefined {
  return message === undefined ? undefined : run.messages.get(message);
}

export function listStepMessages(run: Run, steps: readonly StepFields[]): readonly SendEvent[] {
  return steps.flatMap((step) => findStepMessage(run, step) ?? []);
}
