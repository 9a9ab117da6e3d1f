/** Draws the faults of a run as steps. To reason about faults, use the model's `listFaults` instead. */
import {
  type Fault,
  findNodes,
  type Grudge,
  isProcessFault,
  listOutages,
  type Nanoseconds,
  type Run,
  summarizePartition,
} from "@gossip-glomers/trace";
import type { EventStep } from "../finding/story.ts";
import { phrase } from "../wording/phrase.ts";

/**
 * Draws the start of a fault. Per-message faults get no step, because they are drawn on the affected
 * messages.
 */
export function drawStart(run: Run, fault: Fault): readonly EventStep[] {
  const { from: at, startedBy } = fault;
  const when = startedBy === null ? { at } : { at, operation: startedBy.operation };
  if (isPartition(fault)) return [{ role: "cut", ...describeCut(run, fault.grudge), ...when }];
  if (!isProcessFault(fault)) return [];
  const { node } = fault;
  switch (fault.kind) {
    case "pause":
      return [{ role: "cut", phrase: phrase("step-paused", { node }), node, ...when }];
    case "kill":
      return [{ role: "killed", phrase: describeKill(fault), node, ...when }];
    case "clock":
      return [{ role: "cut", phrase: phrase("step-clock-skewed", { node, ...fault.skew }), node, ...when }];
    case "exit":
      return [{ role: "killed", phrase: phrase("step-exits", { node }), node, ...when }];
  }
}

/** Returns no step for a fault that the nemesis did not heal. */
export function drawEnd(fault: Fault): readonly EventStep[] {
  if (fault.endedBy === null) return [];
  const when = { at: fault.to, operation: fault.endedBy.operation };
  if (isPartition(fault)) return [{ role: "healed", phrase: phrase("step-healed"), ...when }];
  if (!isProcessFault(fault)) return [];
  const { node } = fault;
  switch (fault.kind) {
    case "pause":
      return [{ role: "healed", phrase: phrase("step-resumed", { node }), node, ...when }];
    case "kill":
      return [{ role: "restarted", phrase: phrase("step-restarted", { node }), node, ...when }];
    case "clock":
      return [{ role: "healed", phrase: phrase("step-clock-reset", { node }), node, ...when }];
    case "exit":
      return [];
  }
}

export function isPartition(fault: Fault): fault is Extract<Fault, { grudge: Grudge }> {
  return fault.kind === "partition" || fault.kind === "one-way";
}

/** The starts and ends of faults between two times, both inclusive, in order. */
export function listFaultSteps(
  run: Run,
  from: Nanoseconds,
  to: Nanoseconds,
  faults: readonly Fault[] = listOutages(run),
): readonly EventStep[] {
  const steps = faults.flatMap((fault) => [...drawStart(run, fault), ...drawEnd(fault)]);
  const getTieBreaker = ({ operation = Number.MAX_VALUE }: EventStep): number => operation;
  return steps
    .filter(({ at }) => from <= at && at <= to)
    .sort((a, b) => a.at - b.at || getTieBreaker(a) - getTieBreaker(b));
}

function describeKill({ node, point, lost }: Extract<Fault, { kind: "kill" }>): EventStep["phrase"] {
  if (lost !== null) return phrase("step-power-lost", { node, point, lost });
  return point === null ? phrase("step-killed", { node }) : phrase("step-killed-at", { node, point });
}

function describeCut(run: Run, grudge: Grudge): Pick<EventStep, "phrase" | "sides"> {
  const links = [...grudge].map(([receiver, senders]) => ({ receiver, senders: [...senders] }));
  // Also take node names from the cut links, because a history without messages names nodes nowhere else.
  const named = links.flatMap(({ receiver, senders }) => [receiver, ...senders]);
  const nodes = [...new Set([...findNodes(run.messages.values()), ...named])].sort();
  const sides = summarizePartition(grudge, nodes).sides.map((side) => side.toSorted());
  if (sides.length === 0) return { phrase: phrase("step-links-cut", { links }), sides: [nodes] };
  return { phrase: phrase("step-partition", { sides }), sides };
}
