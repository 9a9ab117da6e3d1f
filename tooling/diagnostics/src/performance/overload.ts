/**
 * Detects that the machine or the nodes were overloaded.
 *
 * Overload alone may explain a failure, so it is reported before any advice: "resend lost messages" does
 * not help a node whose messages are waiting in a queue.
 */

import { latencies, type Validity } from "@gossip-glomers/checkers";
import { involvesClient, type MachineLoad, type Run, type TraceHeader } from "@gossip-glomers/history";
import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export interface LoadFacts {
  readonly header: TraceHeader;
  readonly valid: Validity;
  readonly run: Run;
  readonly findings: readonly Pick<Finding, "kind" | "traits">[];
  /** Null in virtual time, and for a stored run. */
  readonly machineLoad: MachineLoad | null;
  /** The signs of load, or null if it was negligible for the run's limits. */
  readonly symptoms: string | null;
  /** Counts only successful operations, in milliseconds. */
  readonly clientLatencies: { readonly median: number; readonly max: number } | null;
  /** Whether the run missed a limit of a challenge that load can explain. */
  readonly hasMissedLimit: boolean;
}

const MS_PER_SECOND = 1e3;
const NS_PER_SECOND = 1e9;

/** A start that failed sooner than this did not time out: the node exited by itself. */
const MIN_SLOW_START_SECONDS = 5;

/** The shortest timeout of any workload's clients, which is lin-kv's. */
const MIN_CLIENT_TIMEOUT_NS = NS_PER_SECOND;

/** A node may consult others before it replies, but hardly over more network hops than this. */
const MAX_HOPS_PER_REQUEST = 10;

/** Empty if the load affected neither a client nor a challenge, or cannot have caused the failure. */
export function diagnoseOverload(facts: LoadFacts): readonly Phrase[] {
  const { symptoms, hasMissedLimit } = facts;
  const saturation = explainSaturation(facts);
  if (saturation === null) {
    const hadEffect = symptoms !== null && (hasMissedLimit || hasTimeouts(facts.run));
    if (!hadEffect) return [];
  }
  if (isNodesOwnDoing(facts)) return [];
  if (facts.valid === false && !mayBeCausedByLoad(facts)) return [];
  const headline = saturation ?? phrase("overload-machine");
  return [headline, ...(symptoms === null ? [adviseOnSaturation(facts)] : describeSymptoms(symptoms))];
}

/** Explains a run in which not all nodes started. Empty if the machine was not the cause. */
export function diagnoseSlowStart(
  machineLoad: MachineLoad | null,
  symptoms: string | null,
): readonly Phrase[] {
  if (machineLoad === null || machineLoad.seconds < MIN_SLOW_START_SECONDS) return [];
  if (symptoms === null) return [];
  return [
    phrase("overload-machine"),
    phrase("overload-symptoms", { text: symptoms }),
    phrase("advice-close-other-programs"),
  ];
}

function describeSymptoms(symptoms: string): readonly Phrase[] {
  return [phrase("overload-symptoms", { text: symptoms }), phrase("advice-unload-machine")];
}

/** Slow nodes and a slow machine look the same in a trace, and a stored run has no record of the load. */
function adviseOnSaturation({ machineLoad }: LoadFacts): Phrase {
  const wasMachineIdle = machineLoad !== null && machineLoad.starvedSeconds === 0;
  return phrase(wasMachineIdle ? "advice-lower-rate-or-profile" : "advice-slow-nodes-or-machine");
}

/** Whether the nodes caused the timeouts or the load themselves. That holds for a valid run, too. */
function isNodesOwnDoing({ findings, hasMissedLimit }: LoadFacts): boolean {
  if (findings.some(({ kind }) => kind === "flood" || kind === "exited")) return true;
  // A missing reply explains a timeout, but not a missed limit on latency.
  return !hasMissedLimit && findings.some((finding) => getTraits(finding).explainsWait);
}

function mayBeCausedByLoad(facts: LoadFacts): boolean {
  const { findings, machineLoad } = facts;
  const [first] = findings;
  if (first === undefined) return true;
  const { absence, mayBeDueToLoad } = getTraits(first);
  if (!mayBeDueToLoad) return false;
  if (first.kind === "unresponsive") {
    // Any idle processor would have let the node run, so every second must have been starved. The first is
    // never counted as such, because the nodes start in it.
    return machineLoad !== null && machineLoad.starvedSeconds >= machineLoad.seconds - 1;
  }
  return absence !== "update" || mayUpdateBeQueued(facts);
}

/**
 * Whether an update can still have been on its way at the final reads. Clients' requests wait in the same
 * queues as updates do, so the slowest of them shows how long one hop can take.
 */
function mayUpdateBeQueued({ header, run, machineLoad, clientLatencies }: LoadFacts): boolean {
  // A lone node that uses no service has every update that it acknowledged, however slow it is.
  const isAlone = header.nodes.length === 1 && [...run.messages.values()].every(involvesClient);
  if (isAlone) return false;
  const { recovery: recoverySeconds } = header.options;
  if (clientLatencies === null || typeof recoverySeconds !== "number" || hasTimeouts(run)) return true;
  const slowestHopMs = Math.max(clientLatencies.max, machineLoad?.latestMs ?? 0);
  return slowestHopMs * MAX_HOPS_PER_REQUEST >= recoverySeconds * MS_PER_SECOND;
}

function hasTimeouts(run: Run): boolean {
  return latencies(run).some(({ type, latency }) => type !== "ok" && latency >= MIN_CLIENT_TIMEOUT_NS);
}

/** Detects that slow replies kept the clients below half of the requested rate. */
function explainSaturation({ header, run, clientLatencies }: LoadFacts): Phrase | null {
  // In virtual time, nodes take no time to compute.
  if (clientLatencies === null || header.clock === "virtual") return null;
  const { rate, concurrency, latency: networkLatencyMs, "time-limit": seconds } = header.options;
  if (typeof rate !== "number" || typeof concurrency !== "number") return null;
  if (typeof networkLatencyMs !== "number" || typeof seconds !== "number") return null;

  // Little's law: the rate needs this many requests in flight, and each client has only one.
  const requiredConcurrency = (clientLatencies.median / MS_PER_SECOND) * rate;
  if (requiredConcurrency <= concurrency) return null;
  const isNetworkBound = clientLatencies.median < MAX_HOPS_PER_REQUEST * networkLatencyMs;
  const performed = countOperationsBegun(run, seconds);
  const requested = Math.round(rate * seconds);
  if (isNetworkBound || performed >= requested / 2) return null;
  return phrase("overload-rate", { rate, performed, requested });
}

/** The final reads come after the time limit, and are not part of the rate. */
function countOperationsBegun({ history }: Run, timeLimitSeconds: number): number {
  const invocations = history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  return invocations.filter(({ time }) => time < timeLimitSeconds * NS_PER_SECOND).length;
}
