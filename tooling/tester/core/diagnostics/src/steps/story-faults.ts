/**
 * Adds a run's faults to any story. In order of precedence:
 *
 * 1. Faults that affected a message in the story, such as the partition that dropped it.
 * 2. Faults that affected a participating node during the story. Each node's first kill has priority.
 * 3. The latest power loss in which a participating node lost writes, however long ago.
 * 4. Scripted faults, because the shrinker keeps only faults that the failure needs.
 *
 * A script that was not shrunk may have more partitions than fit in a story. In that case, only rule 1
 * applies to its partitions.
 *
 * touched-messages.ts adds the messages that the faults dropped, delayed or duplicated.
 *
 * Showing a fault does not blame it. Only an experiment can show that it is the cause (../experiments).
 */
import {
  type Fault,
  isProcessFault,
  listFaults,
  listFaultsOnMessage,
  type Nanoseconds,
  NS_PER_MS,
  type Run,
} from "@gossip-glomers/trace";
import type { Step } from "../finding/story.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { addClause } from "./annotate.ts";
import { listStepMessages, MAX_STEPS, selectSteps } from "./arrange.ts";
import { drawEnd, drawStart, isPartition } from "./fault-steps.ts";
import { drawTouchedMessages, isScripted, quoteTouchedMessages, type Span } from "./touched-messages.ts";

/** Limits the fault steps, because a story that spans a long run may cross dozens of faults. */
const MAX_ADDED_STEPS = 4;
const MAX_QUOTED_STEPS = 2;

export interface StoryFaults {
  /** The steps to add, limited to the room left in the story. */
  readonly steps: readonly Step[];
  /** Returns notes on the faults and affected messages that the finished story does not show. */
  readonly quoteOmissions: (finished: readonly Step[]) => readonly Phrase[];
}

export function findStoryFaults(run: Run, ownSteps: readonly Step[]): StoryFaults {
  const own = selectSteps(ownSteps);
  if (own.length === 0) return { steps: [], quoteOmissions: () => [] };
  const span = {
    from: Math.min(...own.map(({ at }) => at)),
    to: Math.max(...own.map(({ at, arrives }) => arrives ?? at)),
  };
  const faults = listRelevantFaults(run, own, span);
  const starts = faults.flatMap((fault) => drawStart(run, fault));
  const ends = faults.flatMap((fault) => drawEndAmong(run, fault, faults)).filter(({ at }) => at <= span.to);
  const affectedMessages = drawTouchedMessages(run, faults, own, span);

  const removeShown = (steps: readonly Step[]) =>
    selectSteps([...own, ...steps], Number.POSITIVE_INFINITY).slice(own.length);
  const freeStepCount = MAX_STEPS - own.length;
  const newStarts = removeShown(starts);
  // If the story blames a kill and shows the restart, omit later kills, which would only distract.
  const blamesKill = own.some(({ role, isRootCause }) => role === "killed" && isRootCause);
  const restart = blamesKill ? own.findLast(({ role }) => role === "restarted") : undefined;
  const isLaterKill = ({ role, at }: Step): boolean =>
    (role === "killed" || role === "restarted") && restart !== undefined && at > restart.at;
  const drawnStarts = newStarts
    .filter((step) => !isLaterKill(step))
    .slice(0, Math.min(MAX_ADDED_STEPS, freeStepCount));
  const drawnEnds = removeShown(ends)
    .filter((step) => !isLaterKill(step))
    .slice(0, MAX_ADDED_STEPS - drawnStarts.length);
  return {
    steps: [...drawnStarts, ...affectedMessages, ...drawnEnds].slice(0, freeStepCount),
    quoteOmissions: (finished) => [
      ...quoteUndrawn(newStarts.filter((step) => !drawnStarts.includes(step))),
      ...quoteTouchedMessages(run, faults, finished, span),
      ...quoteImpairments(run),
    ],
  };
}

/**
 * Adds the end time to a partition's step if the story has no room for a "partition heals" step. Otherwise
 * the partition would seem permanent.
 */
export function annotateUndrawnHeals(run: Run, steps: readonly Step[]): readonly Step[] {
  const lastAt = Math.max(...steps.map(({ at }) => at));
  const partitions = listFaults(run).filter(isPartition);
  return steps.map((step) => {
    if (step.role !== "cut" || step.node !== undefined) return step;
    const partition = partitions.find(({ from }) => from === step.at);
    if (partition === undefined || partition.endedBy === null || partition.to > lastAt) return step;
    const isEndDrawn = steps.some(
      ({ role, at }) => (role === "healed" || role === "cut") && at === partition.to,
    );
    return isEndDrawn ? step : addClause(step, "step-lasting-until", { at: partition.to });
  });
}

/**
 * Adds an earlier start time to a partition's step if messages were dropped before that step. The step's time
 * is when the nemesis operation completed. But Maelstrom may start dropping messages as soon as the operation
 * is invoked.
 */
export function annotateEarlyCuts(run: Run, steps: readonly Step[]): readonly Step[] {
  if (!run.isReconstructed) return steps;
  const lost = listStepMessages(run, steps).filter(({ id }) => run.drops.has(id));
  const earlyCuts = lost.flatMap((message) =>
    listFaultsOnMessage(run, message).filter(({ from }) => message.at < from),
  );
  return steps.map((step) => {
    const start = earlyCuts.find(({ from }) => step.role === "cut" && from === step.at)?.startedBy;
    return start ? addClause(step, "step-starting-after", { at: start.invokedAt }) : step;
  });
}

/** Lists the faults to show, in the order of precedence given at the top of this file. */
function listRelevantFaults(run: Run, steps: readonly Step[], span: Span): readonly Fault[] {
  const nodes = new Set(steps.flatMap(({ node, to }) => [node, to]));
  const onMessages = listStepMessages(run, steps).flatMap((message) => listFaultsOnMessage(run, message));
  const onNodes = listFaults(run).filter((fault) => affectsNodes(fault, nodes, span));
  const losesWrites = (fault: Fault) =>
    fault.kind === "kill" && nodes.has(fault.node) && (fault.lost?.length ?? 0) > 0;
  const dataLosses = listFaults(run).filter((fault) => losesWrites(fault) && fault.from <= span.to);
  const script = listFaults(run).filter(isScripted);
  const arePartitionsFew = script.filter(isPartition).length < MAX_ADDED_STEPS;
  const scripted = script.filter(
    (fault) => fault.from <= span.to && (arePartitionsFew || !isPartition(fault)),
  );
  // Prefer each node's first kill, because that kill erases the node's memory. Next come the latest faults,
  // because they are closest to the anomaly.
  const firstKills = [...nodes].flatMap(
    (node) => onNodes.find((fault) => fault.kind === "kill" && fault.node === node) ?? [],
  );
  return [
    ...new Set([
      ...onMessages,
      ...firstKills,
      ...onNodes.toReversed(),
      ...dataLosses.slice(-1),
      ...scripted.toReversed(),
    ]),
  ];
}

/**
 * Draws the end of a fault. If the story omits a later scripted partition, the step says that other
 * partitions follow.
 */
function drawEndAmong(run: Run, fault: Fault, relevant: readonly Fault[]): readonly Step[] {
  const isLeftOut = (other: Fault) =>
    isPartition(other) && isScripted(other) && other.from >= fault.to && !relevant.includes(other);
  if (!isPartition(fault) || !listFaults(run).some(isLeftOut)) return drawEnd(fault);
  return drawEnd(fault).map((step) => ({ ...step, phrase: phrase("step-cut-ends") }));
}

/**
 * Whether the fault affects any of the nodes during the span. A `straggle` fault affects a node for as long
 * as the delayed messages are arriving there.
 */
function affectsNodes(fault: Fault, nodes: ReadonlySet<string | undefined>, span: Span): boolean {
  const overlaps = (delay: Nanoseconds): boolean =>
    fault.from + delay <= span.to && span.from <= fault.to + delay;
  if (isProcessFault(fault)) return nodes.has(fault.node) && overlaps(0);
  if (fault.kind !== "straggle") return false;
  return fault.links.some(([, dest, delayMs]) => nodes.has(dest) && overlaps(delayMs * NS_PER_MS));
}

function quoteUndrawn(steps: readonly Step[]): readonly Phrase[] {
  if (steps.length === 0) return [];
  const named = steps
    .slice(0, MAX_QUOTED_STEPS)
    .map(({ phrase: step, at }) => ({ step, at }))
    .sort((a, b) => a.at - b.at);
  return [phrase("detail-undrawn-faults", { named, otherCount: steps.length - named.length })];
}

/**
 * Describes network impairments in notes rather than steps. An impairment lasts the whole main phase, and the
 * trace does not record its delay per message.
 */
function quoteImpairments(run: Run): readonly Phrase[] {
  return listFaults(run).flatMap((fault) =>
    fault.kind === "impairment" && fault.effects.length > 0
      ? [phrase("detail-impairment", { effects: fault.effects })]
      : [],
  );
}
