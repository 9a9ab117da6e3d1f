/**
 * Describes an overloaded machine or overloaded nodes. The engine decides whether the machine was overloaded.
 *
 * Overload alone may explain a failure, so it is reported before any advice: "resend lost messages" does
 * not help a node whose messages are waiting in a queue.
 */

import type { Validity } from "@gossip-glomers/checkers";
import { type MachineLoad, NS_PER_SECOND, type Run, type TraceHeader } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

export interface LoadFacts {
  readonly header: TraceHeader;
  readonly valid: Validity;
  readonly run: Run;
  /** Called only for a slow run, because explaining a run takes longer than checking it. */
  readonly listFindings: () => readonly Pick<Finding, "kind" | "traits">[];
  /** Null if CPU load was not measured. */
  readonly machineLoad: MachineLoad | null;
  /** Describes CPU starvation that could explain the run's problems, or null if there was none. */
  readonly symptoms: string | null;
  /** The latency of successful operations, in milliseconds. */
  readonly clientLatencies: { readonly median: number } | null;
}

const MS_PER_SECOND = 1e3;

/** The most network hops that a request plausibly takes when its node consults other nodes. */
const MAX_HOPS_PER_REQUEST = 10;

/**
 * Reports CPU starvation if there was any. Otherwise reports slow replies, unless the run has a worse
 * problem.
 */
export function diagnoseOverload(facts: LoadFacts): readonly Phrase[] {
  const { symptoms, valid, listFindings, machineLoad } = facts;
  const saturation = explainSaturation(facts);
  if (symptoms !== null) {
    return [
      saturation ?? phrase("overload-machine"),
      phrase("overload-symptoms", { text: symptoms }),
      phrase("advice-unload-machine"),
    ];
  }
  if (saturation === null || valid === false) return [];
  if (listFindings().some((finding) => getTraits(finding).explainsWait)) return [];
  // Slow nodes and a slow machine look the same in a trace, so without a load measurement the advice names
  // both.
  return [
    saturation,
    phrase(machineLoad === null ? "advice-slow-nodes-or-machine" : "advice-lower-rate-or-profile"),
  ];
}

/** Explains a run in which some nodes did not start because they were starved of CPU. */
export function diagnoseSlowStart(symptoms: string): readonly Phrase[] {
  return [
    phrase("overload-machine"),
    phrase("overload-symptoms", { text: symptoms }),
    phrase("advice-close-other-programs"),
  ];
}

/** Detects that slow replies kept the clients below half of the requested rate. */
function explainSaturation({ header, run, clientLatencies }: LoadFacts): Phrase | null {
  // In virtual time, nodes take no time to compute.
  if (clientLatencies === null || header.clock === "virtual") return null;
  const { rate, concurrency, latency: networkLatencyMs, "time-limit": seconds } = header.options;
  if (typeof rate !== "number" || typeof concurrency !== "number") return null;
  if (typeof networkLatencyMs !== "number" || typeof seconds !== "number") return null;

  // By Little's law, sustaining the rate requires this many concurrent requests. Each client sends only one
  // request at a time.
  const requiredConcurrency = (clientLatencies.median / MS_PER_SECOND) * rate;
  if (requiredConcurrency <= concurrency) return null;
  const isNetworkBound = clientLatencies.median < MAX_HOPS_PER_REQUEST * networkLatencyMs;
  const performed = countOperationsBegun(run, seconds);
  const requested = Math.round(rate * seconds);
  if (isNetworkBound || performed >= requested / 2) return null;
  return phrase("overload-rate", { rate, performed, requested });
}

/** Counts invocations before the time limit. The final reads come later, and are not part of the rate. */
function countOperationsBegun({ history }: Run, timeLimitSeconds: number): number {
  const invocations = history.filter(({ type, process }) => type === "invoke" && process !== "nemesis");
  return invocations.filter(({ time }) => time < timeLimitSeconds * NS_PER_SECOND).length;
}
