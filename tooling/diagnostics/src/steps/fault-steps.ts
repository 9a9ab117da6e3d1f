/** Draws the faults of a run as steps. To reason about faults, use the model's `listFaults` instead. */
import {
  type Fault,
  findNodes,
  type Grudge,
  listOutages,
  type Nanoseconds,
  type Run,
  summarizePartition,
} from "@gossip-glomers/history";
import type { Step } from "../finding/story.ts";
import { phrase } from "../wording/phrase.ts";

/** Returns no step for a fault that affects single messages. Their own steps show it. */
export function drawStart(run: Run, fault: Fault): readonly Step[] {
  const { from: at, startedBy } = fault;
  const when = startedBy === null ? { at } : { at, operation: startedBy.operation };
  switch (fault.kind) {
    case "partition":
    case "one-way":
      return [{ role: "cut", ...describeCut(run, fault.grudge), ...when }];
    case "pause":
      return [
        { role: "cut", phrase: phrase("step-paused", { node: fault.node }), node: fault.node, ...when },
      ];
    case "kill":
      return [{ role: "killed", phrase: describeKill(fault), node: fault.node, ...when }];
    case "clock": {
      const { node, skew } = fault;
      return [{ role: "cut", phrase: phrase("step-clock-skewed", { node, ...skew }), node, ...when }];
    }
    case "exit":
      return [
        { role: "killed", phrase: phrase("step-exits", { node: fault.node }), node: fault.node, ...when },
      ];
    case "straggle":
    case "links":
    case "impairment":
      return [];
  }
}

/** Returns no step for a fault that the nemesis did not heal. */
export function drawEnd(fault: Fault): readonly Step[] {
  if (fault.endedBy === null) return [];
  const when = { at: fault.to, operation: fault.endedBy.operation };
  switch (fault.kind) {
    case "partition":
    case "one-way":
      return [{ role: "healed", phrase: phrase("step-healed"), ...when }];
    case "pause":
      return [
        { role: "healed", phrase: phrase("step-resumed", { node: fault.node }), node: fault.node, ...when },
      ];
    case "kill":
      return [
        {
          role: "restarted",
          phrase: phrase("step-restarted", { node: fault.node }),
          node: fault.node,
          ...when,
        },
      ];
    case "clock": {
      const { node } = fault;
      return [{ role: "healed", phrase: phrase("step-clock-reset", { node }), node, ...when }];
    }
    case "exit":
    case "straggle":
    case "links":
    case "impairment":
      return [];
  }
}

/** The starts and ends of faults between two times, both inclusive, in order. */
export function faultSteps(
  run: Run,
  from: Nanoseconds,
  to: Nanoseconds,
  faults: readonly Fault[] = listOutages(run),
): readonly Step[] {
  const steps = faults.flatMap((fault) => [...drawStart(run, fault), ...drawEnd(fault)]);
  const getTieBreaker = ({ operation = Number.MAX_VALUE }: Step): number => operation;
  return steps
    .filter(({ at }) => from <= at && at <= to)
    .sort((a, b) => a.at - b.at || getTieBreaker(a) - getTieBreaker(b));
}

function describeKill({ node, point, lost }: Extract<Fault, { kind: "kill" }>): Step["phrase"] {
  if (lost !== null) return phrase("step-power-lost", { node, point, lost });
  return point === null ? phrase("step-killed", { node }) : phrase("step-killed-at", { node, point });
}

function describeCut(run: Run, grudge: Grudge): Pick<Step, "phrase" | "sides"> {
  const links = [...grudge].map(([receiver, senders]) => ({ receiver, senders: [...senders] }));
  // A bare history names only the nodes in its grudges.
  const named = links.flatMap(({ receiver, senders }) => [receiver, ...senders]);
  const nodes = [...new Set([...findNodes(run.messages.values()), ...named])].sort();
  const sides = summarizePartition(grudge, nodes).sides.map((side) => side.toSorted());
  if (sides.length === 0) return { phrase: phrase("step-links-cut", { links }), sides: [nodes] };
  return { phrase: phrase("step-partition", { sides }), sides };
}
