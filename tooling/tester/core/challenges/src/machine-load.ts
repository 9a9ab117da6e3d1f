/**
 * Decides which failures CPU load can excuse. Load is the measured time that a node or the tester waited
 * for a CPU because of other programs. It can only cause delays, so it excuses only lateness, and only if the
 * wait occurred at the relevant time. A sleeping node is never excused, however busy the machine was.
 *
 * Overload is the measured time in which the tester could not keep up with the nodes' messages. It too
 * excuses only lateness.
 *
 * The checkers classify each failure (`anomaly.ts`). This file and the retry rules read those classes, never
 * a report's findings. Load can explain a late or missing reply or update even if the node logged a stack
 * trace, because a correct node may log one after its own timeout. It cannot explain a type of request that
 * never gets a reply while other types do. On Maelstrom, it can also explain a node that stops replying
 * permanently, because Maelstrom ignores a node after one late reply.
 */
import { type Anomaly, type AnomalyKind, provesBug } from "@gossip-glomers/checkers";
import type { RunResult } from "@gossip-glomers/engine/data";
import { CLIENT_TIMEOUT_MS } from "@gossip-glomers/engine/data";
import {
  hasTimedOut,
  isNode,
  type LoadSample,
  type MachineLoad,
  measureJson,
  type Nanoseconds,
  NS_PER_MS,
  type OperationEvent,
  type Run,
} from "@gossip-glomers/trace";
import type { Requirement } from "./challenges.ts";
import { type Metrics, toMilliseconds } from "./metrics.ts";

/** The worst CPU wait in a sliding window: `waitedMs` of waiting in a window of `withinMs`. */
export interface Wait {
  readonly waitedMs: number;
  readonly withinMs: number;
}

interface Traffic {
  readonly messages: number;
  readonly bytes: number;
  readonly seconds: number;
}

export interface LoadEvidence {
  /** The wait that can explain why the run went wrong. */
  readonly cpuWait?: Wait | null;
  /**
   * Whether a node permanently stopped replying although it had enough CPU time. Rerunning the test would not
   * help.
   */
  readonly hasFallenSilent?: boolean;
  /** The nodes' traffic, if the tester fell so far behind that this can explain a late reply. */
  readonly overload?: Traffic;
}

/**
 * A wildcard node name for load samples from the real Maelstrom. We cannot tell its processes apart, so one
 * sample covers Maelstrom and all its nodes.
 */
export const ANY_NODE = "*";

/**
 * Ignore CPU waits below this fraction of a timeout. We use a fixed fraction, because we cannot know how
 * narrowly a node missed the timeout.
 */
const NEGLIGIBLE_FRACTION = 0.1;

/** Ignore CPU waits up to this length, which occur on an idle machine too. */
const NEGLIGIBLE_MS = 25;

/**
 * CPU load can inflate messages per operation by at most this factor. Anything higher is the nodes' fault.
 * Under load, clients make fewer operations, and late acknowledgements trigger resends. We cannot derive the
 * factor from the measured wait, because resends depend on the nodes' timeouts.
 */
const MAX_TRAFFIC_FACTOR = 3;

/** Checks whether CPU load can explain a run that is not valid, or in which a request timed out. */
export function examineLoad(
  load: MachineLoad,
  { valid, run, listAnomalies }: Pick<RunResult, "valid" | "run" | "listAnomalies">,
): LoadEvidence {
  const anomalies = listAnomalies();
  const operations = [...run.operationEvents.values()];
  const samplesSince = (at: Nanoseconds) => listSamples(load, (at - (operations[0]?.at ?? 0)) / NS_PER_MS);
  const mainPhaseEnd = operations.findLast(isMainRequest)?.at ?? 0;

  // Start counting delays at the first failed request or the end of the main phase, whichever comes first.
  // Earlier ones were harmless: requests succeeded, and updates had the whole recovery period to spread.
  const samples = samplesSince(Math.min(mainPhaseEnd, findFirstFailedRequest(run)));

  const silences = anomalies.filter(({ kind }) => kind === "silence");
  function isPermanentlySilent({ node, at = 0 }: Anomaly): boolean {
    const mayHaveBacklog = at > mainPhaseEnd;
    // A node may use almost no CPU while it clears a backlog, so also check whether it still sends messages.
    if (mayHaveBacklog && sendsAfter(run, node, at + CLIENT_TIMEOUT_MS * NS_PER_MS)) return false;
    return couldHaveReplied(samplesSince(at), node, mayHaveBacklog);
  }

  // Distinguishes a hung node from one that waits for us to read its output. The latter keeps sending, and catches
  // up once the tester is no longer saturated. Examines only the first node, because the others may be waiting for it.
  function isDueToHang(kind: AnomalyKind): boolean {
    const first = anomalies.find((anomaly) => anomaly.kind === kind);
    if (first === undefined) return false;
    const { node, at = 0 } = first;
    const runEnd = run.events.at(-1)?.at ?? 0;
    const isSending = sendsAfter(run, node, runEnd - CLIENT_TIMEOUT_MS * NS_PER_MS);
    const unsaturatedMs = sumDurations(samplesSince(at).filter(({ isSaturated }) => !isSaturated));
    return !isSending || unsaturatedMs >= CLIENT_TIMEOUT_MS;
  }

  const isOverloaded = hasFallenBehind(samples) && !isDueToHang("silence") && !isDueToHang("no-final-answer");
  // If load explains one node's silence, excuse all silent nodes, because the others may be waiting for that one.
  const hasFallenSilent = !isOverloaded && silences.length > 0 && silences.every(isPermanentlySilent);
  if (hasFallenSilent) return { hasFallenSilent };
  // Load delays all types of request alike, so it cannot explain an unanswered type even in a valid run.
  const hasOtherCause = anomalies.some((anomaly) => provesBug(anomaly) || anomaly.kind === "unanswered-type");
  if (hasOtherCause || (valid === true && !operations.some(hasTimedOut))) return {};

  const cpuWait = findWaitBehindTimeout(samples, measureDelay);
  return isOverloaded ? { cpuWait, overload: measureTraffic(run, load) } : { cpuWait };
}

/** Whether the tester was saturated for most of a client's timeout. */
function hasFallenBehind(samples: readonly LoadSample[]): boolean {
  const sumSaturated: Measure = (window) => sumDurations(window.filter(({ isSaturated }) => isSaturated));
  return findLongestWait(samples, CLIENT_TIMEOUT_MS, sumSaturated).waitedMs > CLIENT_TIMEOUT_MS / 2;
}

function measureTraffic({ messages }: Run, { seconds }: MachineLoad): Traffic {
  const sent = [...messages.values()].filter(({ src }) => isNode(src));
  return {
    messages: sent.length,
    bytes: sent.reduce((sum, { body }) => sum + measureJson(body), 0),
    seconds,
  };
}

export function describeOverload({ messages, bytes, seconds }: Traffic): string {
  const amount = `${messages.toLocaleString("en-US")} messages (${Math.ceil(bytes / 2 ** 20)} MB)`;
  return `glomers could not keep up with the nodes, which sent ${amount} in ${seconds} s`;
}

/**
 * Returns a CPU wait that can explain a setup timeout. Considers only the last few seconds before the
 * timeout. Earlier waits cannot explain it: a node that ended up idle had already made up the lost time.
 */
export function findWaitDuringStart(load: MachineLoad | null): Wait | null {
  if (load === null) return null;
  const fromMs = sumDurations(listSamples(load)) - CLIENT_TIMEOUT_MS;
  return fromMs < 0 ? null : findWaitBehindTimeout(listSamples(load, fromMs), measureDelay);
}

/** Whether all CPUs were busy during a timed-out setup, and some node was still working at the end. */
export function wasStartCrowded(load: MachineLoad | null): boolean {
  if (load === null || load.starvedSeconds < load.seconds - 1) return false;
  const fromMs = sumDurations(listSamples(load)) - CLIENT_TIMEOUT_MS;
  const samples = listSamples(load, fromMs);
  const busy = samples.filter(({ durationMs, nodes }) =>
    nodes.some(({ awakeMs }) => awakeMs > durationMs / 2),
  );
  return fromMs >= 0 && busy.length > samples.length / 2;
}

/**
 * Returns a CPU wait that explains a missed limit. Returns null unless CPU load explains all the missed
 * limits.
 */
export function findWaitBehindMisses(
  load: MachineLoad | null,
  missed: readonly Requirement[],
  metrics: Metrics,
): Wait | null {
  if (load === null) return null;
  const waits = missed.map((requirement) => findWaitBehindMiss(listSamples(load), requirement, metrics));
  return waits.includes(null) ? null : (waits[0] ?? null);
}

/** Returns the longest CPU wait in any one sample, or null if it is negligible. */
export function findAnyWait(load: MachineLoad): Wait | null {
  const wait = findLongestWait(listSamples(load), 0, measureLostTime);
  return wait.waitedMs > NEGLIGIBLE_MS ? wait : null;
}

export function describeWait({ waitedMs, withinMs }: Wait): string {
  return `the run waited for a processor for ${Math.round(waitedMs)} of ${Math.round(withinMs)} ms`;
}

function findWaitBehindMiss(
  samples: readonly LoadSample[],
  requirement: Requirement,
  metrics: Metrics,
): Wait | null {
  const { measure } = requirement;
  const value = metrics.get(measure) ?? null;
  if (value === null || !("than" in requirement)) return null;
  const valueMs = toMilliseconds(measure, value);
  const excessMs = toMilliseconds(measure, value - requirement.than);
  if (valueMs !== null && excessMs !== null) {
    // For a time limit, the wait must be longer than the amount by which the node missed the limit.
    const wait = findLongestWait(samples, valueMs, measureLostTime);
    return wait.waitedMs > Math.max(excessMs, NEGLIGIBLE_MS) ? wait : null;
  }
  const isTraffic = measure === "msgs/op" || measure === "server bytes";
  if (!isTraffic || value > MAX_TRAFFIC_FACTOR * requirement.than) return null;
  return findWaitBehindTimeout(samples, measureLostTime);
}

/**
 * Whether a silent node had at least a full client timeout in which it could have replied.
 *
 * @param mayHaveBacklog - whether the node fell silent only after the main phase. If so, only its idle time
 * counts. A busy node may be clearing a backlog, and could finish given a longer recovery.
 */
function couldHaveReplied(
  samples: readonly LoadSample[],
  node: string | undefined,
  mayHaveBacklog: boolean,
): boolean {
  let freeMs = 0;
  for (const { durationMs, stallMs, nodes } of samples) {
    const own = nodes.filter((load) => load.node === node || load.node === ANY_NODE);
    const takenMs = Math.max(0, ...own.map(({ awakeMs, waitedMs }) => (mayHaveBacklog ? awakeMs : waitedMs)));
    freeMs += Math.max(0, durationMs - stallMs - takenMs);
  }
  return freeMs >= CLIENT_TIMEOUT_MS;
}

function sendsAfter({ messages }: Run, node: string | undefined, time: Nanoseconds): boolean {
  return [...messages.values()].some(({ src, at }) => src === node && at > time);
}

function isMainRequest({ op }: OperationEvent): boolean {
  return op.type === "invoke" && op.process !== "nemesis" && op.final !== true;
}

/** Returns the invocation time of the first unsuccessful request. */
function findFirstFailedRequest({ operationEvents }: Run): Nanoseconds {
  const invokedAt = new Map<number, Nanoseconds>();
  let first = Number.POSITIVE_INFINITY;
  for (const { op, at } of operationEvents.values()) {
    if (op.process === "nemesis") continue;
    if (op.type === "invoke") invokedAt.set(op.process, at);
    else if (op.type !== "ok") first = Math.min(first, invokedAt.get(op.process) ?? at);
  }
  return first;
}

type Measure = (samples: readonly LoadSample[]) => number;

function findWaitBehindTimeout(samples: readonly LoadSample[], measure: Measure): Wait | null {
  const wait = findLongestWait(samples, CLIENT_TIMEOUT_MS, measure);
  const timeoutMs = Math.min(wait.withinMs, CLIENT_TIMEOUT_MS);
  return wait.waitedMs > Math.max(timeoutMs * NEGLIGIBLE_FRACTION, NEGLIGIBLE_MS) ? wait : null;
}

/**
 * Finds the time window with the most CPU waiting. Windows contain whole samples, so they are somewhat longer
 * than `lengthMs`.
 */
function findLongestWait(samples: readonly LoadSample[], lengthMs: number, measure: Measure): Wait {
  let longest: Wait = { waitedMs: 0, withinMs: lengthMs };
  for (let start = 0; start < samples.length; start++) {
    let end = start + 1;
    while (end < samples.length && sumDurations(samples.slice(start + 1, end)) < lengthMs) end++;
    const window = samples.slice(start, end);
    const withinMs = sumDurations(window);
    const waitedMs = Math.min(withinMs, measure(window));
    if (waitedMs > longest.waitedMs) longest = { waitedMs, withinMs };
  }
  return longest;
}

/**
 * Returns the worst-case delay of one request and reply: the longest node wait in each sample, plus the
 * tester's longest stall.
 */
function measureDelay(samples: readonly LoadSample[]): number {
  return sumNodeWaits(samples) + Math.max(...samples.map(({ stallMs }) => stallMs));
}

/**
 * Returns the total time that the run may have lost to CPU load. Includes every wait of the tester, because
 * messages queue up while the tester waits.
 */
function measureLostTime(samples: readonly LoadSample[]): number {
  return sumNodeWaits(samples) + samples.reduce((sum, { waitedMs }) => sum + waitedMs, 0);
}

function sumNodeWaits(samples: readonly LoadSample[]): number {
  return samples.reduce((sum, { nodes }) => sum + Math.max(0, ...nodes.map(({ waitedMs }) => waitedMs)), 0);
}

function sumDurations(samples: readonly LoadSample[]): number {
  return samples.reduce((sum, { durationMs }) => sum + durationMs, 0);
}

/**
 * Returns the samples that end after `fromMs`. Traces from older releases record only their longest stall,
 * which becomes a single sample.
 */
function listSamples({ samples, seconds, latestMs }: MachineLoad, fromMs = 0): readonly LoadSample[] {
  const all = samples ?? [{ durationMs: seconds * 1000, stallMs: latestMs, waitedMs: latestMs, nodes: [] }];
  let endMs = 0;
  return all.filter(({ durationMs }) => {
    endMs += durationMs;
    return endMs > fromMs;
  });
}
