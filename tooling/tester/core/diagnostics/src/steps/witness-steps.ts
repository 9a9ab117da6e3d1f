/**
 * Builds the steps of a story from a witness, for every workload.
 *
 * A workload supplies the conflicting operations, optionally with custom wording. This module adds steps for
 * forwarded requests, and for the messages and faults cited by the cause. A witness for a crash, storm or
 * race has messages and events instead of operations. Afterwards, complete-story.ts adds the messages that
 * the handlers sent.
 */

import {
  exchangeOf,
  isClient,
  MessageIndex,
  type Run,
  type SendEvent,
  senderOf,
} from "@gossip-glomers/trace";
import { findHandling } from "../evidence/handling.ts";
import type { CauseWithFaults } from "../finding/cause.ts";
import type { Step } from "../finding/story.ts";
import { addServer, focusStep } from "./focus.ts";
import type { Focus } from "./focus-kinds.ts";
import { quotedStep } from "./quoted-steps.ts";
import { replyStep, requestStep } from "./steps.ts";
import type { WitnessOperation } from "./witness-operation.ts";

export interface MessageView extends Pick<Step, "gives" | "mayHaveErased"> {
  readonly focus?: Focus;
}

export interface Witness {
  /** The operations to show. List the most important first, because a story has room for only a few. */
  readonly operations?: readonly WitnessOperation[];
  /** Steps that happen inside a node, without a message. Simultaneous steps keep the order given here. */
  readonly events?: readonly Step[];
  /** The message or event to mark as wrong. Omit this if the symptom is a reply to one of `operations`. */
  readonly symptom?: SendEvent | Step | undefined;
  readonly cause?: CauseWithFaults | undefined;
  /** Further messages, which are shown if there is room. */
  readonly messages?: readonly SendEvent[];
  /** The message to blame. Defaults to the last of `cause.cited`, unless `cause.isInternal` is set. */
  readonly rootCause?: SendEvent | undefined;
  /** The key that the story is about. When a step quotes a long object, it shows only this key's entry. */
  readonly key?: string | undefined;
  /** Customizes how a message is shown. If the result has no `focus`, the step quotes the message. */
  readonly viewMessage?: (message: SendEvent) => MessageView;
}

/** Returns the most important steps first. */
export function listWitnessSteps(run: Run, witness: Witness): readonly Step[] {
  const { operations = [], events = [], symptom, cause, messages = [] } = witness;
  const [leadSteps = [], ...otherSteps] = operations.map((shown) => listOperationSteps(run, shown));
  const operationSteps = [...leadSteps, ...otherSteps.flat()];
  const cited = cause?.cited ?? [];
  const [fault, ...laterFaults] = cause?.faultSteps ?? [];
  const rootCause = fault === undefined ? findRootCause(run, witness, cited) : undefined;

  function drawMessage(message: SendEvent): Step {
    const drawn = operationSteps.find((step) => step.message === message.id);
    const step = drawn ?? showMessage(run, witness, message);
    if (message !== rootCause) return step;
    return cause?.endsInSilence
      ? { ...step, isRootCause: true, precedesSilence: true }
      : { ...step, isRootCause: true };
  }
  const steps = [...leadSteps, ...events];
  if (symptom !== undefined) {
    const isStep = "role" in symptom;
    steps.push({ ...(isStep ? symptom : drawMessage(symptom)), isWrong: true });
  }
  if (fault !== undefined) steps.push({ ...fault, isRootCause: true }, ...laterFaults);
  if (rootCause !== undefined) steps.push(drawMessage(rootCause));
  const allSteps = [...steps, ...cited.map(drawMessage), ...otherSteps.flat(), ...messages.map(drawMessage)];
  return allSteps.map((step) => nameConfirmedClient(run, step, operationSteps));
}

/**
 * Adds the client's name to "n0 replies ok" if another client's step comes between the request and the reply.
 */
function nameConfirmedClient(run: Run, step: Step, operationSteps: readonly Step[]): Step {
  if (step.phrase.id !== "step-confirms" || step.operation === undefined) return step;
  const { request, reply } = exchangeOf(run, step.operation);
  if (request === undefined || reply === undefined) return step;
  const isInterrupted = operationSteps.some(
    ({ role, message = reply.id }) => role !== "told" && request.id < message && message < reply.id,
  );
  return isInterrupted ? focusStep(run, step, { on: "client" }) : step;
}

function listOperationSteps(
  run: Run,
  { operation, focus, request = {}, reply }: WitnessOperation,
): readonly Step[] {
  const steps: Step[] = [];
  if (request !== null) steps.push(focusStep(run, requestStep(run, operation, request), focus));
  if (operation.type !== "invoke") steps.push(focusStep(run, replyStep(run, operation, reply), focus));
  if (steps[0] !== undefined) steps[0] = addServer(run, steps[0], operation);
  for (const { firstAttempt } of findHandling(run, operation)?.forwards ?? []) {
    const step = quotedStep(run, firstAttempt);
    steps.push(run.deliveries.has(firstAttempt.id) ? focusStep(run, step, { on: "forward" }) : step);
  }
  return steps;
}

/**
 * Picks the message to mark as the root cause. Clients are never at fault, so for a client request this picks
 * the node's reply instead.
 */
function findRootCause(run: Run, { cause, rootCause }: Witness, cited: readonly SendEvent[]) {
  const blamed = rootCause ?? (cause?.isInternal ? undefined : cited.at(-1));
  if (blamed === undefined || cause?.endsInSilence) return blamed;
  return isClient(senderOf(blamed)) ? MessageIndex.of(run).replyTo(blamed) : blamed;
}

function showMessage(run: Run, witness: Witness, message: SendEvent): Step {
  const { focus, ...marks } = witness.viewMessage?.(message) ?? {};
  const isOverwrite = witness.cause?.endsInOverwrite && message === witness.cause.cited?.at(-1);
  const quoted = { ...quotedStep(run, message, witness.key), ...marks };
  return focusStep(run, quoted, isOverwrite ? { on: "overwrite" } : focus);
}
