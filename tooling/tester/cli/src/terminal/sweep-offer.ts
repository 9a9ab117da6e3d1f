/**
 * Builds the `sweep` commands that we suggest after a Go or Rust program passes, because one passing run says
 * little about races.
 */
import { getOfficialOptions, hasDemand, type Part } from "@gossip-glomers/challenges";
import {
  MAX_FAST_LATENCY_MS,
  type Subject,
  shellQuote,
  type TestOptions,
  toSubjectArguments,
} from "@gossip-glomers/engine";

/** The highest rate that a sweep chooses by default. */
const MAX_SWEEP_RATE = 50;

/** A client waits for each reply, so a node's handlers overlap only if it has several clients. */
const MIN_CLIENTS_PER_NODE = 2;

/**
 * In these workloads, a correct node may rely on having only one client. For example, a counter may read its
 * own key in the store and then write it. With a second client, that node would lose updates.
 */
const ONE_CLIENT_WORKLOADS: readonly string[] = ["g-counter", "pn-counter"];

export interface SweepOffer {
  readonly purpose: string;
  readonly command: string;
}

type Program = Pick<Subject, "file" | "args" | "env">;

/**
 * Returns the options of a part's official test. Adds partitions if the task requires partition tolerance.
 */
export function getRequiredOptions(part: Part): TestOptions {
  const official = getOfficialOptions(part);
  return hasDemand(part, "partition tolerance") ? { ...official, nemesis: ["partition"] } : official;
}

/**
 * Returns up to two sweeps:
 *
 * - The first keeps the test's faults, so a correct node passes it. It gives each node several clients, so
 *   that handlers overlap, except in `ONE_CLIENT_WORKLOADS`.
 * - The second is offered only for several nodes. It uses the sweep's default faults and several clients per
 *   node, which even a correct solution may not survive.
 */
export function listSweepOffers(test: TestOptions, program: Program, cliName: string): readonly SweepOffer[] {
  function buildCommand(clientCount: number, options: readonly string[]): string {
    const { file, args, env = {} } = program;
    const words = ["sweep", "-w", test.workload, ...toSubjectArguments({ kind: "module", file, env })];
    words.push(...listClusterArguments(test, clientCount), ...options);
    if (args.length > 0) words.push("--", ...args);
    return [cliName, ...words.map(shellQuote)].join(" ");
  }
  const overlappingClients = Math.max(test.concurrency, MIN_CLIENTS_PER_NODE * test.nodes.length);
  const firstSweepClients = ONE_CLIENT_WORKLOADS.includes(test.workload)
    ? test.concurrency
    : overlappingClients;
  const overlapsHandlers = firstSweepClients === overlappingClients;
  const offers = [
    {
      purpose: `Search for ${overlapsHandlers ? "races and deadlocks" : "races between nodes"}, with many seeds`,
      command: buildCommand(firstSweepClients, listConditionArguments(test)),
    },
  ];
  if (test.nodes.length > 1) {
    const additions = overlapsHandlers ? "harsher faults" : "harsher faults and more clients";
    offers.push({
      purpose: `Add ${additions}, which a correct solution may not survive`,
      command: buildCommand(overlappingClients, []),
    });
  }
  return offers;
}

/**
 * Returns the arguments that keep the test's node count and consistency models, because a correct node may
 * rely on those.
 */
function listClusterArguments(test: TestOptions, clientCount: number): readonly string[] {
  const { workload, nodes, consistencyModels } = test;
  const args = ["--node-counts", String(nodes.length), "--concurrency", String(clientCount)];
  if (workload.startsWith("txn-")) args.push("--consistency-models", consistencyModels.join(","));
  return args;
}

/**
 * Returns the arguments that keep the test's faults, load and network. Adds a little latency, so that
 * requests overlap.
 */
function listConditionArguments({ nemesis, latencyMs, rate }: TestOptions): readonly string[] {
  const faults = nemesis.includes("partition") ? "partition" : "none";
  const args = [
    "--faults",
    faults,
    "--latencies",
    String(Math.max(latencyMs, MAX_FAST_LATENCY_MS)),
    "--fifo",
  ];
  if (rate < MAX_SWEEP_RATE) args.push("--rate", String(rate));
  return args;
}
