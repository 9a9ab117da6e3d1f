/** Runs a workload against nodes in this process, in virtual time: for the tests of the workloads. */

import type { Node } from "@gossip-glomers/protocol";
import {
  attachServices,
  InProcessHost,
  Random,
  runSimulation,
  SimulatedNetwork,
  seconds,
  VirtualClock,
  type Workload,
} from "@gossip-glomers/simulator";
import { isClient, type Operation, type TraceEvent } from "@gossip-glomers/trace";

export interface RunOptions {
  /** Registers a node's handlers. */
  readonly server: (node: Node) => void;
  readonly nodes?: number;
  /** Client threads; as many as nodes if not given. */
  readonly concurrency?: number;
  readonly rate?: number;
  readonly seconds?: number;
  /** Mean latency between nodes, exponential, in milliseconds. */
  readonly latency?: number;
  readonly partitions?: boolean;
  readonly seed?: number;
}

export interface WorkloadRun {
  readonly history: readonly Operation[];
  readonly events: readonly TraceEvent[];
}

export async function runWorkload(workload: Workload, options: RunOptions): Promise<WorkloadRun> {
  const count = options.nodes ?? 3;
  const nodes = Array.from({ length: count }, (_, index) => `n${index}`);
  const clock = new VirtualClock();
  const random = Random.fromSeed(options.seed ?? 1);
  const events: TraceEvent[] = [];
  const trace = { write: (event: TraceEvent) => events.push(event) };
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "exponential", mean: options.latency ?? 0 },
    random: random.split("latency"),
    trace,
  });
  attachServices({ network, random: random.split("services"), warn: () => {} });
  const { history } = await runSimulation({
    workload,
    nodes,
    concurrency: options.concurrency ?? count,
    rate: options.rate ?? 50,
    timeLimit: seconds(options.seconds ?? 10),
    ...(options.partitions ? { partitions: { interval: seconds(2) } } : {}),
    clock,
    network,
    host: new InProcessHost({ clock, setup: options.server, random: random.split("nodes") }),
    random,
    trace,
  });
  return { history, events };
}

/** Returns the main phase's invocations of `f`. */
export function findInvocations(history: readonly Operation[], f: string): readonly Operation[] {
  return history.filter((op) => op.type === "invoke" && op.f === f && op.final !== true);
}

/** Returns the bodies of the clients' requests of one type. */
export function findRequests(events: readonly TraceEvent[], type: string): readonly unknown[] {
  return events.flatMap((event) => {
    if (event.kind !== "send" || !isClient(event.src)) return [];
    const { body } = event;
    return typeof body === "object" && body !== null && "type" in body && body.type === type ? [body] : [];
  });
}
