/**
 * Finds the lines of a script whose faults never fired. Such a run tests less than the user believes. For
 * example, an edit to the node may have moved the event that a kill waits for.
 *
 * A line is listed only if the trace proves that it did not fire. If a fault may have come from either of two
 * lines, both count as fired.
 */
import type { UnfiredFault } from "@gossip-glomers/diagnostics";
import type { ScriptedFault } from "@gossip-glomers/simulator";
import { expandToLinks } from "@gossip-glomers/simulator/vocabulary";
import {
  type CrashPoint,
  type Fault,
  isService,
  isVector,
  listFaults,
  NEMESIS_OPERATIONS,
  perRun,
  type Run,
  type TraceHeader,
} from "@gossip-glomers/trace";
import type { Workload } from "../workloads/workload.ts";
import { formatFault, isOperationLine, parseScript } from "./notation.ts";

/** Lists the unfired lines of a trace's script. The run must be complete. */
export function listUnfiredLines(run: Run, header: TraceHeader, workload: Workload): readonly UnfiredFault[] {
  const { nodes, options } = header;
  const lines = Array.isArray(options.script) ? options.script.map(String) : [];
  const faultLines = lines.filter((line) => !isOperationLine(line));
  const { faults } = parseScript(faultLines, { workload, nodes, timeLimitSeconds: Number.POSITIVE_INFINITY });
  return listUnfiredFaults(run, faults, nodes).map((fault) => ({
    ...fault,
    line: formatFault(fault),
    wasLinkIdle: affectsMessages(fault.verb) && hasLink(run, fault, nodes),
  }));
}

/** @param faults - all the faults of the run's script. The run must be complete. */
export function listUnfiredFaults(
  run: Run,
  faults: readonly ScriptedFault[],
  nodes: readonly string[],
): readonly ScriptedFault[] {
  const ordered = faults.toSorted((a, b) => a.from - b.from);
  function mayHaveFired(fault: ScriptedFault, index: number): boolean {
    const { verb, targets, point } = fault;
    // A partition fires even if it drops no message.
    if (verb === "cut") return hasLink(run, fault, nodes);
    if (affectsMessages(verb)) return mayHaveHitMessage(run, fault, nodes);
    if (point === undefined) return !wasSkipped(run, fault, NEMESIS_OPERATIONS[verb].start);
    return targets.some((node) => mayHaveBeenTriggered(run, fault, node, ordered.slice(0, index)));
  }
  return ordered.filter((fault, index) => !mayHaveFired(fault, index));
}

function affectsMessages(verb: ScriptedFault["verb"]): verb is "lose" | "delay" | "repeat" {
  return verb === "lose" || verb === "delay" || verb === "repeat";
}

/** Whether the fault applies to a link between two addresses that exist. */
function hasLink(run: Run, { targets }: ScriptedFault, nodes: readonly string[]): boolean {
  const exists = (address: string): boolean =>
    nodes.includes(address) || isService(address) || listReceivers(run).has(address);
  return expandToLinks(targets, nodes).some((link) => link.every(exists));
}

const listReceivers = perRun((run) => new Set([...run.messages.values()].map(({ dest }) => dest)));

const groupMessagesByLink = perRun((run) =>
  Map.groupBy([...run.messages.values()], ({ src, dest }) => `${src}->${dest}`),
);

/** Whether any message was sent on one of the fault's links while the fault was active. */
function mayHaveHitMessage(run: Run, fault: ScriptedFault, nodes: readonly string[]): boolean {
  // The nemesis may act late, so take the end time from the trace. The trace starts a new interval whenever
  // any link fault starts or ends, so one script line may span several intervals.
  const intervals = listFaults(run).filter(({ kind, from }) => kind === "links" && from >= fault.from);
  const lastInterval = intervals.findLast(({ from }) => from < fault.to) ?? intervals[0];
  const end = lastInterval?.to ?? fault.to;
  return expandToLinks(fault.targets, nodes).some(([src, dest]) => {
    const messages = groupMessagesByLink(run).get(`${src}->${dest}`) ?? [];
    return messages.some(({ at }) => fault.from <= at && at <= end);
  });
}

/** Whether the nemesis performed the line's operation, and recorded that it affected none of the nodes. */
function wasSkipped({ history }: Run, { from, targets }: ScriptedFault, f: string): boolean {
  const operations = history.filter((op) => op.process === "nemesis" && op.f === f && op.time >= from);
  const position = operations.findIndex(({ value }) => isVector(value) && value.join() === targets.join());
  if (position === -1) return false;
  // The completion follows its invocation, and maps each affected node to a result.
  const affected = operations[position + 1]?.value;
  return affected instanceof Map && affected.size === 0;
}

/**
 * Whether the trace contains a kill for a line that waits for an event, such as `kill n1 after send`. Lines
 * that wait for the same event on the same node fire in order, so the nth such line needs an nth matching
 * kill.
 *
 * @param earlier - the script's faults that start before `fault`
 */
function mayHaveBeenTriggered(
  run: Run,
  fault: ScriptedFault,
  node: string,
  earlier: readonly ScriptedFault[],
): boolean {
  const { verb, point, from } = fault;
  const waitsForSameEvent = (other: ScriptedFault): boolean =>
    other.verb === verb &&
    other.targets.includes(node) &&
    isAtPoint(other.point ?? null, point) &&
    other.point?.type === point?.type &&
    other.point?.occurrence === point?.occurrence;
  const isMatchingKill = (actual: Fault): boolean =>
    actual.kind === "kill" &&
    actual.node === node &&
    (actual.lost === null) === (verb === "kill") &&
    isAtPoint(actual.point, point);
  const kills = listFaults(run).filter(isMatchingKill);
  const unclaimedKills = kills.slice(earlier.filter(waitsForSameEvent).length);
  return unclaimedKills.some((kill) => kill.from >= from);
}

/** Whether two crash points match. Ignores `occurrence`, which a script and a history count differently. */
function isAtPoint(actual: CrashPoint | null, wanted: CrashPoint | undefined): boolean {
  if (actual === null || wanted === undefined) return false;
  const hasType = wanted.type === null || wanted.type === actual.type;
  return hasType && wanted.when === actual.when && wanted.event === actual.event;
}
