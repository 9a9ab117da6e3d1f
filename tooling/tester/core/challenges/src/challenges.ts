/**
 * The Gossip Glomers challenges: Maelstrom's arguments for each, the limits on the challenge's page, and the
 * stricter targets that this project sets for its own solutions. Each entry is a part.
 *
 * Source: https://fly.io/dist-sys/
 */
import { OFFICIAL_TESTS } from "@gossip-glomers/engine/data";
import type { MetricName } from "./metrics.ts";

/**
 * A condition on a metric. To pass, a run must also be valid. Validity includes the `--availability` check.
 */
export type Requirement = Bound | Comparison;

interface Bound {
  readonly measure: MetricName;
  readonly relation: "<" | "≤";
  readonly than: number;
  /** A prose description of the requirement. Set if the metric's name alone would be unclear. */
  readonly means?: string;
  /**
   * Set if the bound applies only in virtual time. In real time, the metric would depend on the machine's
   * speed.
   */
  readonly isVirtual?: true;
}

/**
 * Requires a metric to be lower than in another part's run. The challenge's page presents this as a loose
 * goal rather than a hard limit.
 */
interface Comparison {
  readonly measure: MetricName;
  /** The id of the other challenge. */
  readonly lessThanPart: string;
  /** The requirement in words. */
  readonly means: string;
}

/**
 * A requirement that the challenge's page states, but that the official test does not check.
 *
 * - `own values`: a node answers a read from its own values, and does not keep them in a service.
 * - `partition tolerance`: the nodes stay correct under partitions, however slow they become.
 * - `own transactions`: a node completes a transaction without a service, or it is not totally available.
 */
type Demand = "own values" | "partition tolerance" | "own transactions";

export interface Part {
  /** For example `3d`. The suffix `+f` marks our own variant with partitions added. */
  readonly id: string;
  /** The folder name of this part's solution package, such as `broadcast`. */
  readonly challenge: string;
  readonly what: string;
  /** Maelstrom's arguments after `test`, without `--bin`. */
  readonly args: string;
  /** The official limits. Empty if a valid run is enough, and null if the challenge is not an official one. */
  readonly limit: readonly Requirement[] | null;
  readonly demands?: readonly Demand[];
  /** Set if this part inherits its `demands` from an earlier part's web page. Holds the earlier part's id. */
  readonly buildsOn?: string;
  /** This project's targets. */
  readonly targets: readonly Requirement[];
}

/** The metric starts counting after a 2 s grace period, so a limit of 2 s allows 4 s in total. */
const RECOVERS_FROM_HUB_LOSS = below(
  "max side latency",
  2000,
  "a side that lost its hub recovers within 4 s",
);

export const PARTS: readonly Part[] = [
  {
    id: "1",
    challenge: "echo",
    what: "echo",
    args: OFFICIAL_TESTS.echo,
    limit: [],
    targets: [],
  },
  {
    id: "2",
    challenge: "unique-ids",
    what: "unique IDs under partitions",
    args: OFFICIAL_TESTS.uniqueIds,
    limit: [],
    targets: [atMost("server messages", 0)],
  },
  {
    id: "3a",
    challenge: "broadcast",
    what: "broadcast on one node",
    args: OFFICIAL_TESTS.singleNodeBroadcast,
    limit: [],
    targets: [],
  },
  {
    id: "3b",
    challenge: "broadcast",
    what: "broadcast on five nodes",
    args: OFFICIAL_TESTS.multiNodeBroadcast,
    limit: [],
    targets: [],
  },
  {
    id: "3c",
    challenge: "broadcast",
    what: "broadcast under partitions",
    args: OFFICIAL_TESTS.partitionedBroadcast,
    limit: [],
    demands: ["own values"],
    // 3c has no official latency limit. Our target is loose enough for any working overlay network.
    targets: [
      below("max side latency", 2000, "a connected majority keeps exchanging values during a partition"),
    ],
  },
  {
    id: "3d",
    challenge: "broadcast",
    what: "efficient broadcast, quick",
    args: OFFICIAL_TESTS.efficientBroadcast,
    limit: [below("msgs/op", 30), below("median latency", 400), below("max latency", 600)],
    demands: ["own values", "partition tolerance"],
    targets: [atMost("msgs/op", 2), atMost("server bytes", 1.3e6), atMostInVirtualTime("max latency", 420)],
  },
  {
    id: "3e",
    challenge: "broadcast",
    what: "efficient broadcast, frugal",
    args: OFFICIAL_TESTS.efficientBroadcast,
    limit: [below("msgs/op", 20), below("median latency", 1000), below("max latency", 2000)],
    demands: ["own values", "partition tolerance"],
    buildsOn: "3d",
    targets: [
      atMost("msgs/op", 0.5),
      atMost("server bytes", 1.3e6),
      atMostInVirtualTime("max latency", 1600),
    ],
  },
  {
    id: "3d+f",
    challenge: "broadcast",
    what: "3d under partitions",
    args: `${OFFICIAL_TESTS.efficientBroadcast} --nemesis partition`,
    limit: null,
    demands: ["own values"],
    targets: [atMost("msgs/op", 2.5), RECOVERS_FROM_HUB_LOSS],
  },
  {
    id: "3e+f",
    challenge: "broadcast",
    what: "3e under partitions",
    args: `${OFFICIAL_TESTS.efficientBroadcast} --nemesis partition`,
    limit: null,
    demands: ["own values"],
    targets: [atMost("msgs/op", 1.5), RECOVERS_FROM_HUB_LOSS],
  },
  {
    id: "4",
    challenge: "g-counter",
    what: "grow-only counter",
    args: OFFICIAL_TESTS.counter,
    limit: [],
    targets: [
      atMost("msgs/op", 1.2),
      atMost("server bytes", 280e3),
      atMost("unstored adds", 0, "adds are stored in seq-kv before they are acknowledged"),
    ],
  },
  {
    id: "5a",
    challenge: "kafka",
    what: "log on one node",
    args: OFFICIAL_TESTS.singleNodeLog,
    limit: [],
    targets: [],
  },
  {
    id: "5b",
    challenge: "kafka",
    what: "log on two nodes",
    args: OFFICIAL_TESTS.multiNodeLog,
    limit: [],
    targets: [],
  },
  {
    id: "5c",
    challenge: "kafka",
    what: "efficient log",
    args: OFFICIAL_TESTS.multiNodeLog,
    limit: [{ measure: "msgs/op", lessThanPart: "5b", means: "more efficient than 5b" }],
    targets: [atMost("msgs/op", 0.68), atMost("server bytes", 3e6), atMost("worst lag", 0.05)],
  },
  {
    id: "5c+f",
    challenge: "kafka",
    what: "5c under partitions",
    args: `${OFFICIAL_TESTS.multiNodeLog} --nemesis partition`,
    limit: null,
    targets: [atMost("failed sends while cut", 0, "sends keep succeeding on both sides")],
  },
  {
    id: "6a",
    challenge: "txn",
    what: "transactions on one node",
    args: OFFICIAL_TESTS.singleNodeTransactions,
    limit: [],
    targets: [],
  },
  {
    id: "6b",
    challenge: "txn",
    what: "read uncommitted under partitions",
    args: OFFICIAL_TESTS.readUncommitted,
    limit: [],
    demands: ["own transactions"],
    targets: [],
  },
  {
    id: "6c",
    challenge: "txn",
    what: "read committed under partitions",
    args: OFFICIAL_TESTS.readCommitted,
    limit: [],
    demands: ["own transactions"],
    // Traffic grows with the length of a partition, so the byte target allows for a partition that lasts the
    // whole run.
    targets: [
      atMost("msgs/op", 0.06),
      atMost("server bytes", 4e6),
      atMost("anomalies vs. causal", 0, "valid for read atomic and causal"),
    ],
  },
];

export const PART_IDS: readonly string[] = PARTS.map(({ id }) => id);

function below(measure: MetricName, than: number, means?: string): Bound {
  return { measure, relation: "<", than, ...(means !== undefined && { means }) };
}

function atMost(measure: MetricName, than: number, means?: string): Bound {
  return { measure, relation: "≤", than, ...(means !== undefined && { means }) };
}

function atMostInVirtualTime(measure: MetricName, ms: number): Bound {
  return { ...atMost(measure, ms, `${measure} ≤ ${ms} ms in virtual time`), isVirtual: true };
}

/**
 * Removes this project's targets, leaving only the official requirements. The targets apply only to our own
 * solutions.
 */
export function withoutTargets(part: Part): Part {
  return { ...part, targets: [] };
}

/** Returns the challenge as it applies to runs in real time. */
export function withoutVirtualTargets(part: Part): Part {
  return { ...part, targets: part.targets.filter((target) => !("isVirtual" in target)) };
}

export function hasDemand({ demands = [] }: Part, demand: Demand): boolean {
  return demands.includes(demand);
}

export function limitsLatency({ limit }: Part): boolean {
  return limit?.some(({ measure }) => measure === "max latency") === true;
}

export function listRequirements({
  limit,
  targets,
}: Pick<Part, "limit" | "targets">): readonly Requirement[] {
  return [...(limit ?? []), ...targets];
}
