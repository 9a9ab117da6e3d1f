/**
 * Adds the faults of a run to a story, whichever explanation chose its steps. In order of precedence:
 *
 * 1. the faults that touched one of its messages, such as the partition that dropped it;
 * 2. those that touched one of its nodes between its first and its last step;
 * 3. the latest power loss in which one of its nodes lost writes, however long ago;
 * 4. those of a script. The shrinker keeps only faults that the failure needs.
 *
 * A fault is shown as a fact of the run. Only an experiment can show that it is the cause (../experiments).
 */
import {
  type Fault,
  findFate,
  isProcessFault,
  listFaults,
  listFaultsOnMessage,
  type Nanoseconds,
  type Run,
  type SendEvent,
} from "@gossip-glomers/history";
import type { Step } from "../story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { MAX_STEPS, selectSteps } from "./arrange.ts";
import { drawEnd, drawStart } from "./fault-steps.ts";
import { quotedStep } from "./quoted-steps.ts";

/** A story that spans a long run may cross dozens of faults, which must not bury its own steps. */
const MAX_ADDED_STEPS = 4;
const MAX_QUOTED_STEPS = 2;
const MAX_ARRIVALS = 2;

export interface StoryFaults {
  /** The steps to add. They fit beside the story's own. */
  readonly steps: readonly Step[];
  /** Name the faults that have no step. */
  readonly quotes: readonly Phrase[];
}

export function findStoryFaults(run: Run, ownSteps: readonly Step[]): StoryFaults {
  const own = selectSteps(ownSteps);
  if (own.length === 0) return { steps: [], quotes: [] };
  const span = {
    from: Math.min(...own.map(({ at }) => at)),
    to: Math.max(...own.map(({ at, arrives }) => arrives ?? at)),
  };
  const messages = own.flatMap(({ message }) =>
    message === undefined ? [] : (run.messages.get(message) ?? []),
  );
  const faults = listRelevantFaults(run, own, messages, span);
  const starts = faults.flatMap((fault) => drawOnset(run, fault, messages, span));
  const ends = faults.flatMap(drawEnd).filter(({ at }) => at <= span.to);

  const room = Math.min(MAX_ADDED_STEPS, MAX_STEPS - own.length);
  const candidates = selectSteps([...own, ...starts, ...ends], Number.POSITIVE_INFINITY).slice(own.length);
  const undrawnCount = selectSteps([...own, ...starts], Number.POSITIVE_INFINITY).length - own.length - room;
  const undrawn = candidates.slice(room, room + Math.max(0, undrawnCount));
  return { steps: candidates.slice(0, room), quotes: [...quoteUndrawn(undrawn), ...quoteImpairments(run)] };
}

/** Appends to the step of a message that it arrived twice, or that a fault on its link held it back. */
export function annotateFate(run: Run, step: Step): Step {
  const message = step.message === undefined ? undefined : run.messages.get(step.message);
  const fate = message && findFate(run, message);
  if (message === undefined || fate?.kind !== "delivered") return step;
  if (fate.repeatedAt !== null) {
    const times = { firstAt: fate.at, secondAt: fate.repeatedAt };
    return { ...step, phrase: phrase("step-delivered-twice", { step: step.phrase, ...times }) };
  }
  const wasHeldBack = listFaultsOnMessage(run, message).some((fault) => "links" in fault);
  return wasHeldBack
    ? { ...step, phrase: phrase("step-held-back", { step: step.phrase, at: fate.at }) }
    : step;
}

interface Span {
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

function listRelevantFaults(
  run: Run,
  steps: readonly Step[],
  messages: readonly SendEvent[],
  span: Span,
): readonly Fault[] {
  const nodes = new Set(steps.flatMap(({ node, to }) => [node, to]));
  const onMessages = messages.flatMap((message) => listFaultsOnMessage(run, message));
  const onNodes = listFaults(run).filter((fault) => touchesNodes(fault, nodes, span));
  const dataLosses = listFaults(run).filter(
    (fault) =>
      fault.kind === "kill" &&
      nodes.has(fault.node) &&
      fault.from <= span.to &&
      (fault.lost?.length ?? 0) > 0,
  );
  const scripted = listFaults(run).filter(
    ({ kind, startedBy, from }) => (kind === "links" || startedBy?.isScripted === true) && from <= span.to,
  );
  // The latest faults are the closest to the anomaly.
  return [
    ...new Set([...onMessages, ...onNodes.toReversed(), ...dataLosses.slice(-1), ...scripted.toReversed()]),
  ];
}

/** A stall touches a node while its stragglers arrive there. */
function touchesNodes(fault: Fault, nodes: ReadonlySet<string | undefined>, span: Span): boolean {
  const overlaps = (delay: Nanoseconds): boolean =>
    fault.from + delay <= span.to && span.from <= fault.to + delay;
  if (isProcessFault(fault)) return nodes.has(fault.node) && overlaps(0);
  if (fault.kind !== "straggle") return false;
  return fault.links.some(([, dest, delayMs]) => nodes.has(dest) && overlaps(delayMs * 1e6));
}

/**
 * A fault on links has no step of its own, so messages that it touched stand for it. The best are the last that
 * arrived while the story went on: a straggler acts when it arrives, long after it was sent.
 */
function drawOnset(run: Run, fault: Fault, shown: readonly SendEvent[], span: Span): readonly Step[] {
  if (!("links" in fault)) return drawStart(run, fault);
  const isTouched = (message: SendEvent): boolean =>
    fault.from <= message.at && message.at <= fault.to && listFaultsOnMessage(run, message).includes(fault);
  if (shown.some(isTouched)) return [];
  const touched = [...run.messages.values()].filter(isTouched);
  const arrived = touched.filter(({ id }) => {
    const at = run.repeats.get(id) ?? run.deliveries.get(id);
    return at !== undefined && span.from <= at && at <= span.to;
  });
  if (arrived.length > 0) return arrived.slice(-MAX_ARRIVALS).map((message) => quotedStep(run, message));
  const example = touched.find(({ at }) => at >= span.from) ?? touched.at(-1);
  return example === undefined ? [] : [quotedStep(run, example)];
}

function quoteUndrawn(steps: readonly Step[]): readonly Phrase[] {
  if (steps.length === 0) return [];
  const named = steps.slice(0, MAX_QUOTED_STEPS).map(({ phrase: step, at }) => ({ step, at }));
  return [phrase("detail-undrawn-faults", { named, otherCount: steps.length - named.length })];
}

/** An impairment lasts for the whole main phase, and its delays leave no mark on a message. */
function quoteImpairments(run: Run): readonly Phrase[] {
  return listFaults(run).flatMap((fault) =>
    fault.kind === "impairment" && fault.effects.length > 0
      ? [phrase("detail-impairment", { effects: fault.effects })]
      : [],
  );
}
