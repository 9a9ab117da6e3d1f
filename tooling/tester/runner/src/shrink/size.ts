/** The size of a run, as the shrinker compares it and as reports state it. */
import type { TestOptions } from "@gossip-glomers/engine";
import type { Run } from "@gossip-glomers/trace";
import type { CompletedRun } from "../run/run-test.ts";
import { getScript, hasRandomLatency } from "./changes.ts";
import { extractScript, getRun } from "./extract-script.ts";

/** Every run has these messages, so they do not count towards its size. */
const SETUP_MESSAGE_TYPES: ReadonlySet<unknown> = new Set(["init", "init_ok", "topology", "topology_ok"]);

export interface RunSize {
  readonly nodes: number;
  readonly operations: number;
  readonly faults: number;
  readonly messages: number;
}

export function measureRun(run: Run, options: TestOptions): RunSize {
  return {
    nodes: options.nodes.length,
    operations: run.history.filter(({ type }) => type === "invoke").length,
    faults: countNetworkFaults(options) + countTimedFaults(run, options),
    messages: [...run.messages.values()].filter(
      ({ body }) => !SETUP_MESSAGE_TYPES.has(Reflect.get(Object(body), "type")),
    ).length,
  };
}

/**
 * Whether the run is no larger than `limit`. The run may trade operations for faults, one for one. We allow
 * this because one random fault, such as message loss, can become several scripted faults. Message counts are
 * ignored, because they vary with timing even for the same operations.
 */
export function isWithinSize(run: CompletedRun, limit: RunSize): boolean {
  const { nodes, operations, faults } = measure(run);
  return (
    nodes <= limit.nodes &&
    operations <= limit.operations &&
    operations + faults <= limit.operations + limit.faults
  );
}

export function measure({ outcome, options }: CompletedRun): RunSize {
  return measureRun(getRun(outcome), options);
}

/** Counts the things that the shrinker can remove: nodes, operations and faults. */
export function countRemovable({ nodes, operations, faults }: RunSize): number {
  return nodes + operations + faults;
}

/**
 * The shrinker's order of runs: negative if `a` is smaller. Messages only break ties, because their number
 * varies with timing.
 */
export function compareSizes(a: RunSize, b: RunSize): number {
  return countRemovable(a) - countRemovable(b) || a.messages - b.messages;
}

/**
 * Counts random latency as a fault, because it reorders messages. A script would need a `delay` fault to
 * reproduce that reordering.
 */
function countNetworkFaults(options: TestOptions): number {
  const { loss, duplicate, reorderMs, slowMs } = options;
  const faults = [loss, duplicate, reorderMs, slowMs.size].filter((amount) => amount > 0);
  return faults.length + (hasRandomLatency(options) ? 1 : 0);
}

/** Counts each partition, kill and pause, so that a random run and its script have the same size. */
function countTimedFaults(run: Run, options: TestOptions): number {
  const hasRandomFaults = options.nemesis.length > 0 || options.faults.length > 0;
  return (hasRandomFaults ? extractScript(run, options) : getScript(options)).faults.length;
}

/** `3 nodes, 4 operations, 1 fault, 13 messages` */
export function formatRunSize(size: RunSize): string {
  return Object.entries(size)
    .map(([noun, count]) => `${count} ${count === 1 ? noun.slice(0, -1) : noun}`)
    .join(", ");
}
