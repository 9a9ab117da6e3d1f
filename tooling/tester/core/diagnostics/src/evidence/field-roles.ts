/**
 * Infers which fields of the nodes' messages carry written values.
 *
 * Clients write small integers, and sequence numbers are small integers, too. So a 5 in a message proves
 * nothing. Causality tells the two apart: a node can send a value only after a client or a message has
 * brought it, while a counter needs no input. The inference has three stages:
 *
 * 1. Refutation. A field path is refuted if a node sent a number there that it could not have known as a
 *    value. What a node could know depends on which paths carry values, so this is a greatest fixed point:
 *    assume that all paths do, and remove refuted ones until none is left. The real carriers survive.
 * 2. Significance. A counter may survive by luck, especially if it has few numbers. If k of n nodes could
 *    know a value when it was sent, a counter would have hit one of them with probability k/n. A path is
 *    accepted once the product of these probabilities is below about 1 in 1,000.
 * 3. Redundancy. An acknowledgement repeats a value, and `max` beside a list repeats an element. A path whose
 *    removal leaves every node's knowledge explained only refers to values, and does not carry them.
 *
 * For `{"type":"gossip","seq":6,"values":[4,5],"last":5}`, stage 1 refutes `seq` as soon as a node sends a 6
 * that it never received. `values[]` and `last` pass stage 2, and stage 3 finds that `last` is only a
 * reference.
 */
import type { FieldPath } from "./field-paths.ts";
import type { Occurrence, Occurrences } from "./occurrences.ts";

export type FieldRole =
  /** The receiver learns values from this field. */
  | "carrier"
  /** The field only repeats values, as an acknowledgement does. The receiver learns them elsewhere. */
  | "reference"
  /** We cannot tell whether the numbers in this field are values that clients wrote. */
  | "uncertain"
  | "unrelated";

export interface FieldRoles {
  roleOf(path: FieldPath): FieldRole;
  /**
   * Whether the carrier and reference fields explain how the nodes learned every value that they returned or
   * sent. False if stage 2 had too little evidence to accept a path, or if values travelled in an unreadable
   * form (`hasHiddenCarriers`).
   */
  readonly isComplete: boolean;
  /**
   * Whether nodes had values that even the uncertain paths cannot explain. Such values travelled in a form
   * that we cannot read, such as `"<5>"`, or `[0,17,1,23]` in which every second number is a value.
   */
  readonly hasHiddenCarriers: boolean;
}

/** The evidence that stage 2 requires to accept a path. 2^-10 is about 1 in 1,000. */
const MIN_EVIDENCE_BITS = 10;

/** Decides whether a node learns a value from an input: a client's write, a service's reply or a message. */
type InputFilter = (input: Occurrence) => boolean;

export function inferFieldRoles(occurrences: Occurrences): FieldRoles {
  const refuted = findRefutedPaths(occurrences);
  const accepted = findSignificantPaths(occurrences, refuted);
  const acceptedSet = new Set(accepted);
  const carriers = findCarrierPaths(occurrences, accepted);
  const isComplete = accepted.length > 0 && countUnexplainedBy(occurrences, accepted) === 0;
  // If the accepted paths explain every value, treat all other fields in the same message types as unrelated.
  // Those fields can survive stage 1 by luck. For example, a tree height from 1 to 4 looks like a value once
  // nodes know the values 1 to 4.
  const explainedTypes = new Set(isComplete ? accepted.map(({ type }) => type) : []);
  return {
    roleOf: (path) => {
      if (acceptedSet.has(path)) return carriers.has(path) ? "carrier" : "reference";
      return refuted.has(path) || explainedTypes.has(path.type) ? "unrelated" : "uncertain";
    },
    isComplete,
    hasHiddenCarriers: countUnexplained(occurrences, excludePaths(refuted), accepted) > 0,
  };
}

/**
 * Stage 1. Refutes paths until nothing changes. Nodes cannot learn values from a refuted path, so each
 * refutation may lead to more.
 */
function findRefutedPaths(occurrences: Occurrences): ReadonlySet<FieldPath> {
  const refuted = new Set(occurrences.refuted);
  let previousSize: number;
  do {
    previousSize = refuted.size;
    replay(occurrences, excludePaths(refuted), ({ path }, isKnown) => {
      if (path !== undefined && !isKnown) refuted.add(path);
    });
  } while (refuted.size > previousSize);
  return refuted;
}

/** Stage 2. Returns the paths that are unlikely to have survived stage 1 by luck. */
function findSignificantPaths(occurrences: Occurrences, refuted: ReadonlySet<FieldPath>): FieldPath[] {
  // If k of n nodes know a value, sending it counts as log2(n/k) bits of evidence for the path. Summing the
  // bits is equivalent to multiplying the probabilities k/n.
  const bitsByPath = new Map<FieldPath, number>();
  replay(occurrences, excludePaths(refuted), ({ path }, _, holderCount) => {
    if (path === undefined || refuted.has(path)) return;
    bitsByPath.set(path, (bitsByPath.get(path) ?? 0) + Math.log2(occurrences.nodeCount / holderCount));
  });
  return [...bitsByPath].filter(([, bits]) => bits >= MIN_EVIDENCE_BITS).map(([path]) => path);
}

/**
 * Stage 3. Finds the paths that are needed to explain how nodes learned their values.
 *
 * First, we test whether each message type is needed. For example, one type may announce a value and another
 * deliver it. Either type alone explains the value, so neither counts as the carrier.
 *
 * Then we try removing single paths, starting with the path that has the fewest values. In
 * `{"values":[4,5],"last":5}`, that path is `last`.
 */
function findCarrierPaths(occurrences: Occurrences, accepted: readonly FieldPath[]): ReadonlySet<FieldPath> {
  const baseline = countUnexplainedBy(occurrences, accepted);
  const areSufficient = (paths: readonly FieldPath[]) => countUnexplainedBy(occurrences, paths) === baseline;
  const countByPath = new Map<FieldPath | undefined, number>();
  for (const { path } of occurrences.all) countByPath.set(path, (countByPath.get(path) ?? 0) + 1);
  const byCount = (a: FieldPath, b: FieldPath) => (countByPath.get(a) ?? 0) - (countByPath.get(b) ?? 0);

  const carriers = new Set<FieldPath>();
  for (const type of new Set(accepted.map((path) => path.type))) {
    const pathsInOtherTypes = accepted.filter((path) => path.type !== type);
    if (areSufficient(pathsInOtherTypes)) continue;
    let needed = accepted.filter((path) => path.type === type);
    for (const candidate of needed.toSorted(byCount)) {
      const remaining = needed.filter((path) => path !== candidate);
      if (areSufficient([...pathsInOtherTypes, ...remaining])) needed = remaining;
    }
    for (const path of needed) carriers.add(path);
  }
  return carriers;
}

/** Returns a filter that accepts all inputs except those at `paths`. */
function excludePaths(paths: ReadonlySet<FieldPath>): InputFilter {
  return ({ path }) => path === undefined || !paths.has(path);
}

/** Runs `countUnexplained` on the assumption that nodes learn values only from clients and from `paths`. */
function countUnexplainedBy(occurrences: Occurrences, paths: readonly FieldPath[]): number {
  const isInput: InputFilter = ({ kind, path }) =>
    kind === "written" || (path !== undefined && paths.includes(path));
  return countUnexplained(occurrences, isInput, paths);
}

/**
 * Counts how often a node returned or sent a value without having learned it. Checks only read results and
 * the fields in `outputPaths`. Any other field may be a counter that survived stage 1 by luck. Checking that
 * counter would make it evidence for itself.
 */
function countUnexplained(
  occurrences: Occurrences,
  isInput: InputFilter,
  outputPaths: readonly FieldPath[],
): number {
  let count = 0;
  replay(occurrences, isInput, ({ path }, isKnown) => {
    // An output without a path is the result of a client's read.
    const showsKnowledge = path === undefined || outputPaths.includes(path);
    if (showsKnowledge && !isKnown) count++;
  });
  return count;
}

/**
 * Replays the occurrences in trace order, and tracks which node could know which value.
 *
 * @param onOutput called whenever a node returns or sends a value. `isKnown` says whether that node could
 * know the value. `holderCount` is the number of nodes that could know it.
 */
function replay(
  { nodeCount, writtenValues, all }: Occurrences,
  isInput: InputFilter,
  onOutput: (output: Occurrence, isKnown: boolean, holderCount: number) => void,
): void {
  const valueCount = writtenValues.all.length;
  // A flattened matrix, with a row per node and a column per value.
  const known = new Uint8Array(nodeCount * valueCount);
  const holderCounts = new Uint32Array(valueCount);
  for (const occurrence of all) {
    const { kind, node, value } = occurrence;
    const cell = node * valueCount + value;
    const isKnown = known[cell] === 1;
    const holderCount = holderCounts[value] ?? 0;
    if (kind === "read" || kind === "sent") {
      onOutput(occurrence, isKnown, holderCount);
    } else if (!isKnown && isInput(occurrence)) {
      known[cell] = 1;
      holderCounts[value] = holderCount + 1;
    }
  }
}
