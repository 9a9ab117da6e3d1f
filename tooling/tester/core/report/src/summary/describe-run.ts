/** Describes a run's settings and operations, each in one sentence. */

import type { Validity } from "@gossip-glomers/checkers";
import { isOperationLine, type JudgedRun, type TestOptions } from "@gossip-glomers/engine/data";
import type { TraceHeader } from "@gossip-glomers/trace";
import { formatSignificant, pluralize } from "../format.ts";
import type { OperationCounts } from "./run-figures.ts";

/** How exactly a seed replays a run, by the run's clock. */
export const REPLAY_NOTES = {
  virtual: "The same seed gives the same run, byte for byte.",
  wall: "The same seed repeats operations and faults, but timing may lead to another failure.",
};

const FAULT_LABELS: { readonly [fault in TestOptions["nemesis" | "faults"][number]]: string } = {
  partition: "partitions",
  pause: "pauses",
  kill: "kills",
  "one-way": "one-way partitions",
  "power-loss": "power losses",
  clock: "skewed clocks",
  straggle: "stragglers",
};

/** Allows lookup by any string, because a run stored by another version may name an unknown fault. */
const LABEL_BY_NAME: ReadonlyMap<string, string> = new Map(Object.entries(FAULT_LABELS));

/** `broadcast on 5 nodes, 10 s at 10 operations/s, latency 20 ms, with partitions` */
export function describeSettings({ workload, nodes, options }: TraceHeader): string {
  const { "time-limit": seconds, rate, latency, loss } = options;
  // A bare history names no nodes.
  const parts = [nodes.length === 0 ? workload : `${workload} on ${pluralize(nodes.length, "node")}`];
  // Scripted operations replace the workload's, so the rate and the time limit do not describe such a run.
  if (readNames(options.script).some(isOperationLine)) {
    parts.push("scripted operations");
  } else if (seconds !== undefined) {
    parts.push(rate === undefined ? `${seconds} s` : `${seconds} s at ${rate} operations/s`);
  }
  if (typeof latency === "number" && latency > 0) parts.push(`latency ${latency} ms`);
  if (typeof loss === "number" && loss > 0) parts.push(`${formatSignificant(loss * 100, 6)} % message loss`);
  const faults = [...readNames(options.nemesis), ...readNames(options.faults)];
  if (faults.length > 0)
    parts.push(`with ${faults.map((name) => LABEL_BY_NAME.get(name) ?? name).join(", ")}`);
  return parts.join(", ");
}

function readNames(option: unknown): readonly string[] {
  return Array.isArray(option) ? option.map(String) : [];
}

/** `all 50 operations succeeded` */
export function describeOperations({ total, ok, declaredErrors }: OperationCounts, valid: Validity): string {
  if (total === 0) return "no operation of this workload was found";
  // Avoid the word "succeeded" in two cases. In an invalid run, some `ok` replies were wrong. In a run with
  // declared errors, some error replies were correct.
  const isMisleading = (valid === false && ok > 0) || declaredErrors > 0;
  const verb = isMisleading ? "returned ok" : "succeeded";
  if (total === 1 && ok === 1) return `the only operation ${verb}`;
  const share = ok === total ? "all" : `${ok} of`;
  return `${share} ${pluralize(total, "operation")} ${verb}`;
}

/** Captions a shrunk run. Omits the operation count, which final-phase retries can inflate by a hundred. */
export function describeShrunkRun({ header }: Pick<JudgedRun, "header">): string {
  return `Shrunk run (a simpler reproduction) on ${pluralize(header.nodes.length, "node")}`;
}
