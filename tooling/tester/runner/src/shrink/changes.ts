/**
 * The shrinker's transformations. Each is a pure function from the options of a run to those of a simpler
 * run.
 *
 * A scripted operation identifies its client by a `thread` number, as in Jepsen. With n nodes, thread t sends
 * its requests to node t mod n, and is that node's client number floor(t / n).
 */
import { affectsNoLink, type TestOptions } from "@gossip-glomers/engine";
import { type Script, type ScriptedFault, type ScriptedOperation, seconds } from "@gossip-glomers/simulator";
import type { Nanoseconds } from "@gossip-glomers/trace";

const EMPTY_SCRIPT: Script = { faults: [], operations: [] };

/**
 * The defaults of the options that control random operations and faults. A script makes them irrelevant, so we
 * reset them, and the replay command then omits them.
 */
const GENERATOR_DEFAULTS = {
  nemesisIntervalSeconds: 10,
  keyCount: null,
  maxTxnLength: 4,
  maxWritesPerKey: 16,
  assignShare: null,
  ownKeys: false,
  evenTurns: false,
};
const DEFAULT_RATE = 5;
const DEFAULT_TIME_LIMIT_SECONDS = 60;

export function getScript({ script }: TestOptions): Script {
  return script ?? EMPTY_SCRIPT;
}

export function countLines(options: TestOptions): number {
  const { faults, operations } = getScript(options);
  return faults.length + operations.length;
}

/** Replaces the random operations and the random nemesis by a script. */
export function withScript(options: TestOptions, script: Script): TestOptions {
  const { nodes } = options;
  const clientsPerNode =
    1 + Math.max(0, ...script.operations.map(({ thread }) => Math.floor(thread / nodes.length)));
  const starts = [...script.faults.map(({ from }) => from), ...script.operations.map(({ at }) => at)];
  const minTimeLimitSeconds = Math.floor(Math.max(0, ...starts) / 1e9) + 1;
  const hasOperations = script.operations.length > 0;
  return {
    ...options,
    concurrency: clientsPerNode * nodes.length,
    ...GENERATOR_DEFAULTS,
    // If the script has no operations, set the rate to 0. Otherwise the run would generate random operations.
    rate: hasOperations ? DEFAULT_RATE : 0,
    timeLimitSeconds: Math.max(
      minTimeLimitSeconds,
      hasOperations ? DEFAULT_TIME_LIMIT_SECONDS : measureDurationSeconds(options),
    ),
    nemesis: [],
    faults: [],
    aim: false,
    movingCut: false,
    briefFaults: false,
    script,
  };
}

/**
 * A run with scripted operations ends after the script's last event. Any other run lasts until its time
 * limit.
 */
function measureDurationSeconds(options: TestOptions): number {
  if (getScript(options).operations.length === 0) return options.timeLimitSeconds;
  return Math.floor((listEventTimes(options).at(-1) ?? 0) / 1e9) + 1;
}

/**
 * Renumbers each node's clients to close gaps. For example, if only client `n0/19` remains, it becomes `n0`.
 */
export function withoutIdleClients(options: TestOptions): TestOptions {
  const { faults, operations } = getScript(options);
  const nodeCount = options.nodes.length;
  const threads = [...new Set(operations.map(({ thread }) => thread))];
  const renumbered = operations.map((operation) => {
    const node = operation.thread % nodeCount;
    const earlier = threads.filter((thread) => thread % nodeCount === node && thread < operation.thread);
    return { ...operation, thread: node + earlier.length * nodeCount };
  });
  return withScript(options, { faults, operations: renumbered });
}

/** Ends the main phase at `end`. In virtual time, earlier events are unaffected. */
export function withEndAt(options: TestOptions, end: Nanoseconds): TestOptions {
  const { script, timeLimitSeconds } = options;
  const runsUntilTimeLimit = getScript(options).operations.length === 0;
  const limit = runsUntilTimeLimit
    ? Math.min(timeLimitSeconds, Math.ceil(end / 1e6) / 1e3)
    : timeLimitSeconds;
  if (script === null) return { ...options, timeLimitSeconds: limit };
  const faults = script.faults.filter(({ from }) => from < end);
  const operations = script.operations.filter(({ at }) => at < end);
  // If no operations remain, the run would generate random ones. `withScript` prevents that by setting the
  // rate to 0.
  if (!runsUntilTimeLimit && operations.length === 0)
    return withEndAt(withScript(options, { faults, operations }), end);
  return { ...options, timeLimitSeconds: limit, script: { faults, operations } };
}

const RELIABLE_NETWORK = { loss: 0, duplicate: 0, reorderMs: 0, slowMs: new Map<string, number>() };

export function withReliableNetwork(options: TestOptions): TestOptions {
  return { ...options, ...RELIABLE_NETWORK };
}

/**
 * Whether the network draws a random number per message, so that removing one message affects all later ones.
 */
export function hasRandomNetwork(options: TestOptions): boolean {
  const { loss, duplicate, reorderMs } = options;
  return loss > 0 || duplicate > 0 || reorderMs > 0 || hasRandomLatency(options);
}

export function hasRandomLatency({ latencyMs, latencyDistribution }: TestOptions): boolean {
  return latencyMs > 0 && latencyDistribution !== "constant";
}

export function withoutFinalPhase(options: TestOptions): TestOptions {
  return { ...options, finalPhase: false };
}

export function withLatency(options: TestOptions, latencyMs: number): TestOptions {
  return { ...options, latencyMs, latencyDistribution: "constant", isLatencyFixed: true };
}

/**
 * Removes a node and its clients, and renumbers the other nodes from n0. Drops any fault that has no target
 * left.
 */
export function withoutNode(options: TestOptions, removed: string): TestOptions {
  const kept = options.nodes.filter((node) => node !== removed);
  if (kept.length === 0) return options;
  const renumber = (node: string): string => (kept.includes(node) ? `n${kept.indexOf(node)}` : node);
  const { faults, operations } = getScript(options);
  const nodes = kept.map(renumber);
  const slow = [...options.slowMs].filter(([node]) => node !== removed);
  const slowMs = new Map(slow.map(([node, ms]) => [renumber(node), ms]));

  const keptFaults: ScriptedFault[] = [];
  for (const fault of faults) {
    // A target is a node, or a link such as `n0->n1`.
    const keptTargets = fault.targets
      .map((target) => target.split("->"))
      .filter((ends) => !ends.includes(removed));
    const renumbered = { ...fault, targets: keptTargets.map((ends) => ends.map(renumber).join("->")) };
    if (keptTargets.length > 0 && !affectsNoLink(renumbered, nodes)) keptFaults.push(renumbered);
  }

  const keptOperations: ScriptedOperation[] = [];
  for (const operation of operations) {
    const node = options.nodes[operation.thread % options.nodes.length] ?? removed;
    if (node === removed) continue;
    const client = Math.floor(operation.thread / options.nodes.length);
    keptOperations.push({ ...operation, thread: kept.indexOf(node) + client * kept.length });
  }
  return withScript({ ...options, nodes, slowMs }, { faults: keptFaults, operations: keptOperations });
}

/** Spaces the script's events evenly, keeping their order. */
export function withEvenSpacing(options: TestOptions, stepSeconds: number): TestOptions {
  const order = listEventTimes(options);
  return mapTimes(options, (time) => seconds(order.indexOf(time) * stepSeconds));
}

/** Shortens every gap between two events of the script to at most `maxGapSeconds`. */
export function withShorterGaps(options: TestOptions, maxGapSeconds: number): TestOptions {
  const moved = new Map<number, number>();
  let previous = 0;
  let newTime = 0;
  for (const time of listEventTimes(options)) {
    newTime += Math.min(time - previous, seconds(maxGapSeconds));
    previous = time;
    moved.set(time, newTime);
  }
  return mapTimes(options, (time) => moved.get(time) ?? time);
}

/** Postpones the script's events from `start` on. */
export function withGapBefore(options: TestOptions, start: Nanoseconds, gap: Nanoseconds): TestOptions {
  return mapTimes(options, (time) => (time < start ? time : time + gap));
}

/** Shifts the whole script earlier, so that its first event is no later than `startSeconds`. */
export function withEarlierStart(options: TestOptions, startSeconds: number): TestOptions {
  const idle = (listEventTimes(options)[0] ?? 0) - seconds(startSeconds);
  return idle > 0 ? mapTimes(options, (time) => time - idle) : options;
}

/** Rounds all times, in seconds, to `digits` decimal places. */
export function withRoundedTimes(options: TestOptions, digits: number): TestOptions {
  return mapTimes(options, (time) => seconds(Number((time / 1e9).toFixed(digits))));
}

/** Rounds the delays of faults to whole milliseconds, and drops the `delay` faults that then have no effect. */
export function withRoundedDelays(options: TestOptions): TestOptions {
  const { faults, operations } = getScript(options);
  const rounded = faults
    .map((fault) => (fault.delayMs === undefined ? fault : { ...fault, delayMs: Math.round(fault.delayMs) }))
    .filter(({ verb, delayMs }) => verb !== "delay" || delayMs !== 0);
  return withScript(options, { faults: rounded, operations });
}

/** The distinct times at which an operation starts or a fault starts or ends, in ascending order. */
function listEventTimes(options: TestOptions): readonly number[] {
  const { faults, operations } = getScript(options);
  const times = [...faults.flatMap(({ from, to }) => [from, to]), ...operations.map(({ at }) => at)];
  return [...new Set(times)].filter(Number.isFinite).sort((a, b) => a - b);
}

/** Moves every event of the script, and drops the faults that end up with no duration. */
function mapTimes(options: TestOptions, change: (time: number) => number): TestOptions {
  const { faults, operations } = getScript(options);
  const moved = (time: number): number => (time < Number.POSITIVE_INFINITY ? change(time) : time);
  return withScript(options, {
    faults: faults
      .map((fault) => ({ ...fault, from: moved(fault.from), to: moved(fault.to) }))
      .filter(({ from, to }) => from < to),
    operations: operations.map((operation) => ({ ...operation, at: moved(operation.at) })),
  });
}
