/** Steps for the faults of a run: partitions, kills, restarts, pauses, and nodes that exit by themselves. */
import { perRun, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, Operation } from "@gossip-glomers/history";
import type { Step } from "../story.ts";
import { phrase } from "../wording/phrase.ts";
import { sortSteps } from "./arrange.ts";

/** Jepsen's description of a partition: it maps each node to the set of nodes whose messages it drops. */
type Grudge = ReadonlyMap<unknown, unknown>;

interface NodeFaultStep {
  readonly role: Step["role"];
  readonly id: "step-killed" | "step-restarted" | "step-paused" | "step-resumed";
}

/** The nemesis's operations on nodes, by `:f`. The keys of their value are the nodes: `{"n1" :killed}`. */
const NODE_FAULTS: { readonly [f: string]: NodeFaultStep } = {
  kill: { role: "killed", id: "step-killed" },
  start: { role: "restarted", id: "step-restarted" },
  pause: { role: "cut", id: "step-paused" },
  resume: { role: "healed", id: "step-resumed" },
};

/** The faults between two times, both inclusive, in order. */
export function faultSteps(run: Run, from: Nanoseconds, to: Nanoseconds): readonly Step[] {
  const isInRange = (at: Nanoseconds) => at >= from && at <= to;
  const steps = run.history
    .filter(({ process, time }) => process === "nemesis" && isInRange(time))
    .flatMap((operation) => nemesisSteps(run, operation));
  for (const { node, at, fault } of run.faults) {
    if (fault.fault === "exited" && isInRange(at))
      steps.push({ role: "killed", phrase: phrase("step-exits", { node }), at, node });
  }
  return sortSteps(steps);
}

export const allFaultSteps: (run: Run) => readonly Step[] = perRun((run) =>
  faultSteps(run, 0, Number.POSITIVE_INFINITY),
);

/** Whether anything went wrong that excuses a delay. */
export function hasFaults(run: Run): boolean {
  return run.drops.size > 0 || allFaultSteps(run).length > 0;
}

/** Whether any node was killed, or exited by itself. */
export function hasKills(run: Run): boolean {
  return allFaultSteps(run).some(({ role }) => role === "killed");
}

/** Returns the first restart that falls between two steps of the restarted node, if there is one. */
export function restartStepsWithin(run: Run, steps: readonly Step[]): readonly Step[] {
  const restart = allFaultSteps(run).find(({ role, node, at }) => {
    if (role !== "restarted") return false;
    const nodeSteps = steps.filter((step) => step.node === node);
    return nodeSteps.some((step) => step.at < at) && nodeSteps.some((step) => step.at >= at);
  });
  return restart === undefined ? [] : [restart];
}

/** Returns one step for a change of the network, one for each affected node, or none if nothing changed. */
export function nemesisSteps(run: Run, operation: Operation): readonly Step[] {
  const { f, value, time: at, index } = operation;
  const nodeFault = NODE_FAULTS[f];
  if (nodeFault !== undefined && value instanceof Map) {
    const { role, id } = nodeFault;
    const nodes = [...value.keys()].map(String);
    return nodes.map((node) => ({ role, phrase: phrase(id, { node }), at, node, operation: index }));
  }
  // A partition that has taken effect has the value `[:isolated grudge]`.
  if (Array.isArray(value) && value[1] instanceof Map) return partitionSteps(value[1], operation);
  if (!endsPartition(run, operation)) return [];
  return [{ role: "healed", phrase: phrase("step-healed"), at, operation: index }];
}

function partitionSteps(grudge: Grudge, { time, index }: Operation): readonly Step[] {
  const links: { receiver: string; senders: string[] }[] = [];
  for (const [receiver, senders] of grudge) {
    if (senders instanceof Set && senders.size > 0)
      links.push({ receiver: String(receiver), senders: [...senders].map(String) });
  }
  if (links.length === 0) return [];
  const sides = findComponents(grudge);
  const cut = sides.length > 1 ? phrase("step-partition", { sides }) : phrase("step-links-cut", { links });
  return [{ role: "cut", phrase: cut, at: time, operation: index, sides }];
}

/** Maelstrom heals the network at the end of every run, even if there is no partition. */
function endsPartition(run: Run, stop: Operation): boolean {
  if (stop.f !== "stop-partition" && stop.f !== "stop-one-way") return false;
  // A null value marks an invocation, which has had no effect yet.
  if (stop.value === null) return false;
  const startF = stop.f.replace("stop", "start");
  const previous = run.history.findLast(({ f, value, index }) => {
    const isSameFault = f === stop.f || f === startF;
    return isSameFault && index < stop.index && value !== null;
  });
  return previous?.f === startF && nemesisSteps(run, previous).length > 0;
}

/** The connected components of the network. Two nodes are adjacent unless both directions are cut. */
function findComponents(grudge: Grudge): readonly (readonly string[])[] {
  const drops = (receiver: string, sender: string): boolean => {
    const senders = grudge.get(receiver);
    return senders instanceof Set && senders.has(sender);
  };
  const unvisited = new Set([...grudge.keys()].map(String).sort());
  const components: string[][] = [];
  for (const start of unvisited) {
    unvisited.delete(start);
    // Breadth-first search: the loop also reaches the nodes that it appends.
    const component = [start];
    for (const member of component) {
      for (const node of unvisited) {
        if (drops(member, node) && drops(node, member)) continue;
        unvisited.delete(node);
        component.push(node);
      }
    }
    components.push(component.sort());
  }
  return components;
}
