/** Builds the headline, cause and steps for a value that is missing from some nodes when the run ends. */

import { abbreviate, type ElementTimeline, type SetRead } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import { listEmbeddedNumbers } from "../evidence/carriers.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { pickCaseFields } from "../finding/cause.ts";
import type { Step } from "../finding/story.ts";
import { sortSteps } from "../steps/arrange.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { historyValue, phrase } from "../wording/phrase.ts";
import { type Absence, MAX_ELEMENT_CHARS } from "../wording/phrases/set-full.ts";
import { findCause } from "./causes/find-cause.ts";
import { findLastReadWith, type MissingValue, traceMissingValue, traceSet } from "./missing-value.ts";
import { buildMissingValueWitness, chooseReads, listSetOperations } from "./missing-value-witness.ts";
import type { NodeReads } from "./node-reads.ts";

/** Scans the trace once for all `timelines`, and returns a function that explains one timeline. */
export function createMissingValueExplainer(
  run: Run,
  reads: NodeReads,
  timelines: readonly ElementTimeline[],
): (timeline: ElementTimeline) => FindingCase {
  const flow = ValueFlow.of(run);
  const missingValues = timelines.flatMap(({ element }) => flow.writtenValues.find(element) ?? []);
  const trace = traceSet(flow, reads, missingValues);

  return (timeline) => {
    const readsWithout = findReadsWithout(reads, timeline);
    const written = flow.writtenValues.find(timeline.element);
    const missing = written && traceMissingValue(trace, written, timeline.add.invocation.index, readsWithout);
    if (missing === undefined) return explainFromHistory(run, timeline, readsWithout);
    return explainFromTrace(missing, timeline, readsWithout, reads.nodes.length);
  };
}

/**
 * Returns the reads that prove an element is missing. Normally these are the last reads on the affected
 * nodes.
 */
function findReadsWithout(reads: NodeReads, timeline: ElementTimeline): readonly SetRead[] {
  const lastReads = reads.findLastReadsWithout(timeline);
  if (lastReads.length > 0 || timeline.lastAbsent === null) return lastReads;
  // Every node's last read contains the element, so fall back to the read that the checker flagged. This can
  // happen when two reads on one node overlap.
  return [timeline.lastAbsent];
}

function explainFromTrace(
  missing: MissingValue,
  timeline: ElementTimeline,
  readsWithout: readonly SetRead[],
  nodeCount: number,
): FindingCase {
  const { element, add, known } = timeline;
  const { run } = missing.flow;
  const cause = findCause(missing);
  const operations = listSetOperations(run, timeline, chooseReads(missing, cause, timeline, readsWithout));
  const symptom = phrase("value-missing", {
    nodes: missing.lackingNodes,
    nodeCount,
    value: String(missing.value),
    absence: classifyAbsence(missing),
    isAcknowledged: add.completion?.type === "ok",
  });
  const built = buildCase({
    headline: describeNesting(missing) ?? symptom,
    ...pickCaseFields(cause),
    steps: listWitnessSteps(run, buildMissingValueWitness(missing, cause, operations)),
    label: phrase("label-given-to", {
      value: historyValue(element),
      node: missing.origin,
      at: add.invocation.time,
    }),
    at: (known ?? add.invocation).time,
  });

  // The diagram uses `gives` to mark the nodes that have the value. Readers assume that an unmarked node
  // lacks the value. If the steps cannot mark every receiver, remove all the marks.
  const steps = sortSteps(missing.flow.run, built.steps);
  if (showsAllArrivals(missing, steps)) return { ...built, steps };
  return { ...built, steps: steps.map(({ gives: _, ...step }) => step) };
}

/** Detects a value that is nested in a list, because the node added the whole list to its set. */
function describeNesting({ lackingNodes, readsAt, value }: MissingValue): HeadlinePhrase | undefined {
  for (const node of lackingNodes) {
    const elements = readsAt(node).at(-1)?.values ?? [];
    const collection = elements.find(
      (element) => typeof element === "object" && listEmbeddedNumbers(element).includes(value),
    );
    if (collection === undefined) continue;
    return phrase("collection-returned-as-value", { node, value: historyValue(collection) });
  }
  return undefined;
}

function classifyAbsence(missing: MissingValue): Absence {
  const { flow, dissemination, origin, lackingNodes } = missing;
  const nodesThatForgot = lackingNodes.filter((node) => findLastReadWith(missing, node) !== undefined);
  if (nodesThatForgot.length === lackingNodes.length) return "forgotten";
  if (nodesThatForgot.length > 0) return "partly-forgotten";

  const delivered = dissemination.messages.filter(({ id }) => flow.run.deliveries.has(id));
  const receivers = [origin, ...delivered.map(({ dest }) => dest)];
  if (receivers.some((node) => lackingNodes.includes(node))) return "never-read";
  // Claim "never received" only if we know every message that could have carried the value.
  return areAllCarriersKnown(missing, lackingNodes) ? "never-received" : "never-read";
}

/** Whether the steps show how the value got to every node that received it. */
function showsAllArrivals(missing: MissingValue, steps: readonly Step[]): boolean {
  const { flow, origin, arrivals } = missing;
  const shownIds = new Set(steps.map(({ message }) => message));
  const unreached = flow.nodes.filter((node) => node !== origin && !arrivals.has(node));
  return (
    areAllCarriersKnown(missing, unreached) && [...arrivals.values()].every(({ id }) => shownIds.has(id))
  );
}

/**
 * Whether the value could reach these nodes only through `dissemination.messages`. False if the nodes use a service,
 * which could also pass it on.
 */
function areAllCarriersKnown({ flow, dissemination }: MissingValue, nodes: readonly string[]): boolean {
  return listServiceCalls(flow.run).length === 0 && dissemination.listsAllCarriersTo(nodes);
}

/**
 * The fallback for when we cannot follow the element through messages: there is no trace, or the element is
 * not a number.
 */
function explainFromHistory(
  run: Run,
  timeline: ElementTimeline,
  readsWithout: readonly SetRead[],
): FindingCase {
  const { element, add, known } = timeline;
  const value = abbreviate(element, MAX_ELEMENT_CHARS);
  const addedAt = add.invocation.time;
  const readEndedAt = Math.max(...readsWithout.map(({ completion }) => completion.time));
  return buildCase({
    headline: phrase("value-missing-from-history", { value, isAcknowledged: add.completion?.type === "ok" }),
    facts: run.isUntimed ? [] : [phrase("later-read-lacks-value", { value, addedAt, readEndedAt })],
    label: run.isUntimed
      ? phrase("label-element", { value })
      : phrase("label-given", { value: historyValue(element), at: addedAt }),
    at: (known ?? add.invocation).time,
    steps: listWitnessSteps(run, {
      operations: listSetOperations(run, timeline, { without: readsWithout[0], with: timeline.lastPresent }),
    }),
  });
}
