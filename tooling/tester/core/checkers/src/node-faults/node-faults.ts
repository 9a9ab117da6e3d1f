/**
 * Checks for protocol violations that would make the real Maelstrom stop reading a node's output, or end
 * without a verdict (MAELSTROM.md 2.6, 4.2 and 16).
 *
 * In Maelstrom, one stray line on stdout makes every later request to that node time out, and the run may
 * still end with "Everything looks good!". Here such a fault makes the run invalid, except with
 * `maelstromCompat`.
 */
import {
  type ConcurrencyFault,
  listFaults,
  type Nanoseconds,
  type NodeFault,
  type NodeFaultEvent,
  type Run,
} from "@gossip-glomers/trace";
import type { CheckOptions } from "../run/check-options.ts";
import type { Verdict } from "../verdict.ts";
import { findRepliesDelayedByLoad } from "./busy-machine.ts";
import { findInterleavedLine } from "./interleaved-output.ts";

/** The faults that make a run invalid; the others are warnings, because Maelstrom tolerates them. */
const FATAL_FAULTS: ReadonlySet<NodeFault["fault"]> = new Set<NodeFault["fault"]>([
  "not-json",
  "malformed-message",
  "unknown-address",
  "late-reply",
  "exited",
  // Maelstrom cannot detect these two, but they are proven bugs. A blocked handler is not listed, because it
  // might still finish.
  "data-race",
  "deadlock",
]);

export const CONCURRENCY_FAULTS: ReadonlySet<NodeFault["fault"]> = new Set<ConcurrencyFault["fault"]>([
  "data-race",
  "deadlock",
  "blocked-handler",
]);

export interface NodeFaultsAnalysis {
  readonly kind: "node-faults";
  /** The faults for which a node is to blame, in trace order. */
  readonly faults: readonly NodeFaultEvent[];
  /** The subset of `faults` that makes the run invalid. */
  readonly errors: ReadonlySet<NodeFaultEvent>;
  /** Late replies that are excused because the machine was busy. */
  readonly delayedByLoad: ReadonlySet<NodeFaultEvent>;
  /** The longest delay of the tester's own timers. */
  readonly lateness: Nanoseconds;
}

/**
 * Marks a run invalid if it has a data race or a deadlock, or if Maelstrom would ignore a node or stop the
 * test.
 *
 * @param officialEnd - when Maelstrom would have ended the run. Late replies after this are not errors,
 * because Maelstrom would not see them.
 */
export function checkNodeFaults(
  run: Run,
  { lateness = 0, maelstromCompat }: CheckOptions,
  officialEnd: Nanoseconds = Number.POSITIVE_INFINITY,
): Verdict<NodeFaultsAnalysis> {
  const delayedByLoad = findRepliesDelayedByLoad(run, lateness);
  // When two writes to stdout interleave, we see two faults: a line with two messages, then an empty line.
  // Report only the empty line.
  const interleaved = new Set(run.nodeFaults.map((event) => findInterleavedLine(run, event)));
  const faults = run.nodeFaults.filter(
    (event) => !delayedByLoad.has(event) && !interleaved.has(event) && !mayFollowStraggler(run, event),
  );
  // A broken invariant is fatal even with `maelstromCompat`, because the user asked for the check.
  const isFatal = ({ fault }: NodeFaultEvent): boolean =>
    fault.fault === "broken-invariant" || (!maelstromCompat && FATAL_FAULTS.has(fault.fault));
  const isAfterEnd = ({ fault, at }: NodeFaultEvent): boolean =>
    fault.fault === "late-reply" && at > officialEnd;
  const errors = new Set(faults.filter((event) => isFatal(event) && !isAfterEnd(event)));
  return {
    valid: errors.size === 0,
    result: {},
    analysis: { kind: "node-faults", faults, errors, delayedByLoad, lateness },
  };
}

/**
 * Whether a `straggle` fault may have caused a late reply. A correct node may forward a request and wait
 * without a timeout. If the network then delays the messages for seconds, the node is not to blame.
 */
function mayFollowStraggler(run: Run, { fault, at }: NodeFaultEvent): boolean {
  if (fault.fault !== "late-reply") return false;
  return listFaults(run).some(({ kind, from }) => kind === "straggle" && from <= at);
}
