/** Suggests `sweep` for Go and Rust programs, because one passing run says little about races. */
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
 * A correct counter may read its own key in the store and then write it, because its one client waits for each
 * reply. With a second client, that node would lose updates.
 */
const ONE_CLIENT_WORKLOADS: readonly string[] = ["g-counter", "pn-counter"];

export interface SweepOffer {
  readonly purpose: string;
  readonly command: string;
}

type Program = Pick<Subject, "file" | "args" | "env">;

/** Returns the options of the test that a part's solution must pass, with the partitions that its page asks for. */
export function getRequiredOptions(part: Part): TestOptions {
  const official = getOfficialOptions(part);
  return hasDemand(part, "partition tolerance") ? { ...official, nemesis: ["partition"] } : official;
}

/**
 * Returns a sweep that keeps a test's faults, so that it passes a correct node. It overlaps a node's handlers unless
 * a correct node may rely on having one client. For a cluster, a second sweep adds what such a node need not survive.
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
  const safeClients = ONE_CLIENT_WORKLOADS.includes(test.workload) ? test.concurrency : overlappingClients;
  const overlapsHandlers = safeClients === overlappingClients;
  const offers = [
    {
      purpose: `Search for ${overlapsHandlers ? "races and deadlocks" : "races between nodes"}, with many seeds`,
      command: buildCommand(safeClients, listConditionArguments(test)),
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

/** Keeps the test's nodes and consistency models, on which a correct node may rely. */
function listClusterArguments(test: TestOptions, clientCount: number): readonly string[] {
  const { workload, nodes, consistencyModels } = test;
  const args = ["--node-counts", String(nodes.length), "--concurrency", String(clientCount)];
  if (workload.startsWith("txn-")) args.push("--consistency-models", consistencyModels.join(","));
  return args;
}

/** Keeps the test's faults, load and network. As in the extra tests, a little latency lets requests overlap. */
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
