/**
 * Lists the edits that the shrinker tries, most aggressive first.
 *
 * An edit names what it removes by identity, not by position. So it still applies after other edits have been
 * accepted, and does nothing if its target is gone.
 *
 * As in delta debugging, we remove *chunks* of a list: the whole list, then halves, then quarters. The edits
 * for one chunk size form a *level*.
 */
import { listUnfiredFaults, type TestOptions } from "@gossip-glomers/engine";
import type { ScriptedFault, ScriptedOperation } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-test.ts";
import { formatLink, listLinks } from "./arrivals.ts";
import {
  getScript,
  withEndAt,
  withEvenSpacing,
  withLatency,
  withoutNode,
  withReliableNetwork,
  withRoundedDelays,
  withRoundedTimes,
  withScript,
  withShorterGaps,
} from "./changes.ts";
import { findCompletions, findFailureTime } from "./cited-operations.ts";
import { getRun } from "./extract-script.ts";
import { groupByCitation } from "./witness.ts";

export type Edit = (options: TestOptions) => TestOptions;

/** Edits grouped by chunk size, with the largest chunks first. */
type Levels = readonly (readonly Edit[])[];

/**
 * Earlier end times to try, as fractions of the failure time. They help when the report cites a late
 * occurrence of the failure. Together, these trials cost less than one full run.
 */
const END_FRACTIONS = [1 / 16, 1 / 8, 1 / 4, 1 / 2];

/**
 * Besides the operations that the finding cites, try keeping these fractions of the remaining operations. We
 * keep the latest, because a failure often depends on what happened just before it.
 */
const KEPT_FRACTIONS = [0, 1 / 16, 1 / 4];

const LINK_VERBS: ReadonlySet<ScriptedFault["verb"]> = new Set(["lose", "repeat", "delay"]);

/** Ends the run before, at, or soon after its failure. */
export function listTimeCuts(run: CompletedRun): readonly Edit[] {
  return [...END_FRACTIONS, 1, 5 / 4].map((fraction) => cutTime(run, fraction));
}

/** Ends the run early. For example, a `fraction` of 1/2 ends it halfway to the failure. */
export function cutTime(run: CompletedRun, fraction: number): Edit {
  const failedAt = Math.min(findFailureTime(run), run.options.timeLimitSeconds * 1e9) + 1;
  return (options) => withEndAt(options, Math.ceil(fraction * failedAt));
}

/** Lists edits that remove all or most operations not cited by the finding, earliest first. */
export function listWitnessEdits(run: CompletedRun): readonly Edit[] {
  const { others } = groupByCitation(run);
  return KEPT_FRACTIONS.map((kept) =>
    removeOperations(others.slice(0, Math.ceil((1 - kept) * others.length))),
  );
}

/**
 * Lists edits that turn off network randomness and preemption: first everything at once, then one setting at
 * a time.
 */
export function listNetworkEdits(): readonly Edit[] {
  const withConstantLatency: Edit = (options) => withLatency(options, options.latencyMs);
  const resets: readonly Partial<TestOptions>[] = [
    { loss: 0 },
    { duplicate: 0 },
    { reorderMs: 0 },
    { slowMs: new Map() },
    { jitter: null },
  ];
  const withoutPreemption: Edit = (options) =>
    options.preemptMs === null ? options : { ...options, preemptMs: 0 };
  return [
    (options) => withoutPreemption(withConstantLatency(withReliableNetwork(options))),
    (options) => withConstantLatency(withReliableNetwork(options)),
    withConstantLatency,
    ...listEditsFor(resets, (options, reset) => ({ ...options, ...reset })),
    withoutPreemption,
  ];
}

/**
 * Lists every way to make a script smaller. For each chunk size, fault removals come before operation
 * removals.
 */
export function listRemovals(run: CompletedRun): readonly Edit[] {
  const { faults } = getScript(run.options);
  const levelsByKind = [
    listChunkLevels(faults).map((chunks) => chunks.map(removeFaults)),
    ...listMergeLevels(faults),
    listOperationLevels(run),
  ];
  return [
    ...interleaveLevels(levelsByKind),
    ...listNetworkEdits(),
    (options) => withLatency(options, 0),
    ...faults.flatMap(listTargetRemovals),
    // Remove the last node first, because removing a node renumbers the later ones.
    ...listEditsFor(run.options.nodes.toReversed(), withoutNode),
  ];
}

/** Returns one edit per argument, which applies `change` with that argument. */
function listEditsFor<Argument>(
  args: readonly Argument[],
  change: (options: TestOptions, argument: Argument) => TestOptions,
): readonly Edit[] {
  return args.map((argument) => (options) => change(options, argument));
}

/** Orders several kinds of edit by chunk size, so that all large chunks are tried before any small one. */
function interleaveLevels(levelsByKind: readonly Levels[]): readonly Edit[] {
  const depth = Math.max(...levelsByKind.map(({ length }) => length));
  const edits: Edit[] = [];
  for (let level = 0; level < depth; level += 1) {
    for (const levels of levelsByKind) edits.push(...(levels[level] ?? []));
  }
  return edits;
}

/** Removes idle link faults. A fault is idle if its links carried no messages while it was active. */
export function removeIdleFaults({ outcome, options }: CompletedRun): Edit {
  const messagesByLink = Map.groupBy([...getRun(outcome).messages.values()], formatLink);
  const hasTraffic = (fault: ScriptedFault): boolean =>
    listLinks(fault, options.nodes).some((link) =>
      messagesByLink.get(link)?.some(({ at }) => fault.from <= at && at <= fault.to),
    );
  return removeFaults(
    getScript(options).faults.filter((fault) => LINK_VERBS.has(fault.verb) && !hasTraffic(fault)),
  );
}

/** Lists edits that remove the faults that never fired: first all together, and then in smaller chunks. */
export function listUnfiredFaultRemovals({ outcome, options }: CompletedRun): readonly Edit[] {
  const unfired = listUnfiredFaults(getRun(outcome), getScript(options).faults, options.nodes);
  return listChunkLevels(unfired).flat().map(removeFaults);
}

/**
 * Lists edits that remove faults. The first edit removes the link faults that overlap no client operation.
 * Those faults mostly affect background traffic, such as heartbeats.
 */
export function listFaultRemovals({ outcome, options }: CompletedRun): readonly Edit[] {
  const { faults } = getScript(options);
  const completions = [...findCompletions(getRun(outcome), options)];
  const overlapsOperation = ({ from, to }: ScriptedFault): boolean =>
    completions.some(([{ at }, completion]) => at < to && from <= (completion?.time ?? at));
  const background = faults.filter((fault) => LINK_VERBS.has(fault.verb) && !overlapsOperation(fault));
  return [background, ...listChunkLevels(faults).flat()].map(removeFaults);
}

export function listOperationRemovals(run: CompletedRun): readonly Edit[] {
  return listOperationLevels(run).flat();
}

/**
 * Groups of edits that simplify a script's times, each ordered from coarsest to finest. Only the first edit
 * in each group that preserves the failure is applied.
 */
export const TIDYING_EDITS: readonly (readonly Edit[])[] = [
  [...listEditsFor([1, 0.1, 0.01], withEvenSpacing), ...listEditsFor([0.5, 1, 2], withShorterGaps)],
  listEditsFor([1, 2, 3], withRoundedTimes),
  [withRoundedDelays],
];

/**
 * Lists operation removals by chunk size. The operations that the finding cites are removed last, because
 * they are usually necessary for the failure, and often sufficient.
 */
function listOperationLevels(run: CompletedRun): Levels {
  const { operations } = getScript(run.options);
  const { cited, others } = groupByCitation(run);
  const [whole = [], ...parts] = listChunkLevels(others);
  // A whole type of operation, such as the reads, is often irrelevant.
  const types = [...Map.groupBy(others, ({ f }) => f).values()];
  const levels = [[operations, ...whole, ...types], ...parts, ...listChunkLevels(cited)];
  return levels.map((chunks) => chunks.map(removeOperations));
}

/**
 * Lists edits that merge link faults with the same verb, grouped by chunk size. A script can contain many
 * such faults: one per link of a stalled node, or one per message from `listScriptedNetworks`. Even when
 * every fault is needed, a single merged fault may reproduce the failure.
 */
function listMergeLevels(faults: readonly ScriptedFault[]): readonly Levels[] {
  const onLinks = faults.filter(({ verb, targets }) => LINK_VERBS.has(verb) && targets.every(isLink));
  return [...Map.groupBy(onLinks, ({ verb }) => verb).values()].map((group) =>
    listChunkLevels(group).map((chunks) => chunks.map(mergeFaults)),
  );
}

function isLink(target: string): boolean {
  return target.includes("->");
}

/**
 * Merges faults that have the same verb. The merged fault covers all their intervals and links, and uses the
 * longest delay.
 */
function mergeFaults(chunk: readonly ScriptedFault[]): Edit {
  const members = new Set(chunk);
  return (options) => {
    const { faults, operations } = getScript(options);
    const [first, ...rest] = faults.filter((each) => members.has(each));
    if (first === undefined || rest.length === 0) return options;
    const merged = rest.reduce(coverBoth, first);
    const kept = faults.filter((each) => each === first || !members.has(each));
    return withScript(options, { faults: kept.map((each) => (each === first ? merged : each)), operations });
  };
}

function coverBoth(a: ScriptedFault, b: ScriptedFault): ScriptedFault {
  return {
    ...((b.delayMs ?? 0) > (a.delayMs ?? 0) ? b : a),
    from: Math.min(a.from, b.from),
    to: Math.max(a.to, b.to),
    targets: [...new Set([...a.targets, ...b.targets])],
  };
}

/**
 * Divides items into one chunk, then halves, then quarters, and so on down to single items. In each level the
 * last chunk is first, because removing it changes the least of the run.
 */
function listChunkLevels<T>(items: readonly T[]): readonly (readonly (readonly T[])[])[] {
  const levels: (readonly T[])[][] = [];
  let chunks = items.length === 0 ? [] : [items];
  while (chunks.length > 0) {
    levels.push(chunks);
    chunks = chunks.filter((chunk) => chunk.length > 1).flatMap(splitInHalves);
  }
  return levels;
}

function splitInHalves<T>(items: readonly T[]): readonly (readonly T[])[] {
  const middle = Math.floor(items.length / 2);
  return [items.slice(middle), items.slice(0, middle)];
}

export function removeOperations(chunk: readonly ScriptedOperation[]): Edit {
  const removed = new Set(chunk);
  return (options) => {
    const { faults, operations } = getScript(options);
    if (!operations.some((each) => removed.has(each))) return options;
    return withScript(options, { faults, operations: operations.filter((each) => !removed.has(each)) });
  };
}

function removeFaults(chunk: readonly ScriptedFault[]): Edit {
  const removed = new Set(chunk);
  return (options) => {
    const { faults, operations } = getScript(options);
    if (!faults.some((each) => removed.has(each))) return options;
    return withScript(options, { faults: faults.filter((each) => !removed.has(each)), operations });
  };
}

function listTargetRemovals(fault: ScriptedFault): readonly Edit[] {
  if (fault.targets.length === 1) return [];
  const isSame = ({ from, to, verb }: ScriptedFault): boolean =>
    from === fault.from && to === fault.to && verb === fault.verb;
  return fault.targets.map((target) => (options) => {
    const { faults, operations } = getScript(options);
    const narrowed = faults.map((each) =>
      isSame(each) ? { ...each, targets: each.targets.filter((other) => other !== target) } : each,
    );
    return withScript(options, { faults: narrowed.filter(({ targets }) => targets.length > 0), operations });
  });
}

/**
 * Returns an edit that changes one fault. It identifies the fault by position, so it is valid only while no
 * fault is added or removed.
 */
export function changeFault(faultIndex: number, change: Partial<ScriptedFault>): Edit {
  return (options) => {
    const { faults, operations } = getScript(options);
    const changed = faults.map((fault, index) => (index === faultIndex ? { ...fault, ...change } : fault));
    return { ...options, script: { faults: changed, operations } };
  };
}
