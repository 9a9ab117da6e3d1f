/** The shapes of partitions: which nodes can still reach each other. */
import type { Nanoseconds } from "../operation.ts";
import { listFaults } from "./faults.ts";
import type { Grudge } from "./nemesis.ts";
import type { Run } from "./run.ts";

export interface Partition {
  readonly from: Nanoseconds;
  /** The time of the heal, or of the end of the run. */
  readonly to: Nanoseconds;
  /**
   * A side is a connected component whose nodes can all reach each other directly. A `majorities-ring`
   * partition has no sides: the ring is connected, but each node is cut off from some others.
   */
  readonly sides: readonly ReadonlySet<string>[];
  readonly grudge: Grudge;
}

/**
 * Returns the partitions in order, including one-way partitions. Each interval covers only the time when the
 * partition was definitely in effect.
 */
export function findPartitions(run: Run, nodes: readonly string[]): readonly Partition[] {
  const end = run.history.at(-1)?.time ?? 0;
  const partitions: Partition[] = [];
  for (const fault of listFaults(run)) {
    if (!("grudge" in fault)) continue;
    const { from, grudge } = fault;
    const to = fault.endedBy?.invokedAt ?? Math.min(fault.to, end);
    partitions.push({ from, to, sides: findSides(nodes, grudge), grudge });
  }
  return partitions;
}

/** Returns the fully connected components. An isolated node is a side of its own. */
function findSides(nodes: readonly string[], grudge: Grudge): Partition["sides"] {
  const areLinked = (a: string, b: string): boolean => !isBlocked(grudge, a, b) && !isBlocked(grudge, b, a);
  const sides: ReadonlySet<string>[] = [];
  const unvisited = new Set(nodes);
  for (const start of nodes) {
    if (!unvisited.delete(start)) continue;
    // Breadth-first search: iterating over a set also visits the members that are added meanwhile.
    const component = new Set([start]);
    for (const member of component) {
      for (const candidate of unvisited) {
        if (!areLinked(member, candidate)) continue;
        unvisited.delete(candidate);
        component.add(candidate);
      }
    }
    if (allPairs(component, component, (a, b) => a === b || areLinked(a, b))) sides.push(component);
  }
  return sides;
}

export interface PartitionSummary {
  /** Groups of nodes that are completely cut off from each other. Empty for a ring or a one-way partition. */
  readonly sides: readonly (readonly string[])[];
  /**
   * The nodes outside the largest side. If `sides` is empty, this instead lists every node that cannot
   * receive from some peer.
   */
  readonly cutOff: readonly string[];
}

/** Reduces a partition to what a diagram can show. */
export function summarizePartition(grudge: Grudge, nodes: readonly string[]): PartitionSummary {
  const sides = findSides(nodes, grudge);
  const isComplete = allPairs(
    sides,
    sides,
    (receivers, senders) =>
      receivers === senders ||
      allPairs(receivers, senders, (receiver, sender) => isBlocked(grudge, receiver, sender)),
  );
  if (!isComplete || sides.length < 2) return { sides: [], cutOff: [...grudge.keys()] };
  const smallerSides = sides.toSorted((a, b) => b.size - a.size).slice(1);
  return { sides: sides.map((side) => [...side]), cutOff: smallerSides.flatMap((side) => [...side]) };
}

function isBlocked(grudge: Grudge, receiver: string, sender: string): boolean {
  return grudge.get(receiver)?.has(sender) === true;
}

function allPairs<T>(left: Iterable<T>, right: Iterable<T>, holds: (a: T, b: T) => boolean): boolean {
  return [...left].every((a) => [...right].every((b) => holds(a, b)));
}
