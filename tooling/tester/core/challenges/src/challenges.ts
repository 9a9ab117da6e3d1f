/**
 * The Gossip Glomers challenges: Maelstrom's arguments for each, the conditions for a pass, the limits on the
 * challenge's page, and the stricter targets that this project sets for its own solutions. Each entry is a part.
 *
 * Source: https://fly.io/dist-sys/
 */
import { OFFICIAL_TESTS } from "@gossip-glomers/engine/data";
import {
  type Check,
  type Condition,
  type ConditionId,
  type PageCheck,
  selectConditions,
} from "./conditions.ts";
import { formatMetric, type MetricName } from "./metrics.ts";

/**
 * A requirement on a metric. To pass, a run must also be valid. Validity includes the `--availability` check.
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
  /** The id of the other part. */
  readonly lessThanPart: string;
  /** The requirement in words. */
  readonly means: string;
}

export interface Part {
  /** For example `3d`. The suffix `+f` marks our own variant with partitions added. */
  readonly id: string;
  /** The folder name of this part's solution package, such as `broadcast`. */
  readonly challenge: string;
  /** A short title, such as `echo`. */
  readonly what: string;
  /** Maelstrom's arguments after `test`, without `--bin`. */
  readonly args: string;
  /** What a pass requires, apart from the limits. */
  readonly conditions: readonly Condition[];
  /** The official limits. Empty if a valid run is enough, and null if the part is not an official one. */
  readonly limit: readonly Requirement[] | null;
  /** This project's targets. */
  readonly targets: readonly Requirement[];
}

/** The metric starts counting after a 2 s grace period, so a limit of 2 s allows 4 s in total. */
const RECOVERS_FROM_HUB_LOSS = below(
  "max side latency",
  2000,
  "a side that lost its hub recovers within 4 s",
);

const BROADCAST = selectConditions("values-arrive", "only-sent-values", "replies");

const PARTITIONED_BROADCAST = selectConditions(
  "values-survive-partitions",
  "only-sent-values",
  "own-values",
  "replies",
);

const LOG = selectConditions(
  "unique-offsets",
  "rising-offsets",
  "ordered-polls",
  "only-sent-messages",
  "messages-arrive",
  "commits",
  "replies",
);

const REPLICATED_TRANSACTIONS: readonly ConditionId[] = [
  "availability",
  "own-transactions",
  "writes-arrive",
  "all-steps",
  "possible-reads",
];

/** The start of the sentence that describes each limit. */
const LIMIT_SUBJECTS: { readonly [name in MetricName]?: string } = {
  "msgs/op": "Messages between nodes per operation (msgs/op) stay",
  "median latency": "The median latency stays",
  "max latency": "The maximum latency stays",
};

export const PARTS: readonly Part[] = [
  {
    id: "1",
    challenge: "echo",
    what: "echo",
    args: OFFICIAL_TESTS.echo,
    conditions: selectConditions("echo", "replies"),
    limit: [],
    targets: [],
  },
  {
    id: "2",
    challenge: "unique-ids",
    what: "unique IDs under partitions",
    args: OFFICIAL_TESTS.uniqueIds,
    conditions: selectConditions("unique-ids", "availability"),
    limit: [],
    targets: [atMost("server messages", 0)],
  },
  {
    id: "3a",
    challenge: "broadcast",
    what: "broadcast on one node",
    args: OFFICIAL_TESTS.singleNodeBroadcast,
    conditions: BROADCAST,
    limit: [],
    targets: [],
  },
  {
    id: "3b",
    challenge: "broadcast",
    what: "broadcast on five nodes",
    args: OFFICIAL_TESTS.multiNodeBroadcast,
    conditions: BROADCAST,
    limit: [],
    targets: [],
  },
  {
    id: "3c",
    challenge: "broadcast",
    what: "broadcast under partitions",
    args: OFFICIAL_TESTS.partitionedBroadcast,
    conditions: PARTITIONED_BROADCAST,
    limit: [],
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
    conditions: PARTITIONED_BROADCAST,
    limit: [below("msgs/op", 30), below("median latency", 400), below("max latency", 600)],
    targets: [atMost("msgs/op", 2), atMost("server bytes", 1.3e6), atMostInVirtualTime("max latency", 420)],
  },
  {
    id: "3e",
    challenge: "broadcast",
    what: "efficient broadcast, frugal",
    args: OFFICIAL_TESTS.efficientBroadcast,
    conditions: PARTITIONED_BROADCAST,
    limit: [below("msgs/op", 20), below("median latency", 1000), below("max latency", 2000)],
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
    conditions: PARTITIONED_BROADCAST,
    limit: null,
    targets: [atMost("msgs/op", 2.5), RECOVERS_FROM_HUB_LOSS],
  },
  {
    id: "3e+f",
    challenge: "broadcast",
    what: "3e under partitions",
    args: `${OFFICIAL_TESTS.efficientBroadcast} --nemesis partition`,
    conditions: PARTITIONED_BROADCAST,
    limit: null,
    targets: [atMost("msgs/op", 1.5), RECOVERS_FROM_HUB_LOSS],
  },
  {
    id: "4",
    challenge: "g-counter",
    what: "grow-only counter",
    args: OFFICIAL_TESTS.counter,
    conditions: selectConditions("final-total", "possible-totals", "replies"),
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
    conditions: LOG,
    limit: [],
    targets: [],
  },
  {
    id: "5b",
    challenge: "kafka",
    what: "log on two nodes",
    args: OFFICIAL_TESTS.multiNodeLog,
    conditions: LOG,
    limit: [],
    targets: [],
  },
  {
    id: "5c",
    challenge: "kafka",
    what: "efficient log",
    args: OFFICIAL_TESTS.multiNodeLog,
    conditions: LOG,
    limit: [{ measure: "msgs/op", lessThanPart: "5b", means: "more efficient than 5b" }],
    targets: [atMost("msgs/op", 0.68), atMost("server bytes", 3e6), atMost("worst lag", 0.05)],
  },
  {
    id: "5c+f",
    challenge: "kafka",
    what: "5c under partitions",
    args: `${OFFICIAL_TESTS.multiNodeLog} --nemesis partition`,
    conditions: LOG,
    limit: null,
    targets: [atMost("failed sends while cut", 0, "sends keep succeeding on both sides")],
  },
  {
    id: "6a",
    challenge: "txn",
    what: "transactions on one node",
    args: OFFICIAL_TESTS.singleNodeTransactions,
    conditions: selectConditions(
      "no-aborts",
      "all-steps",
      "possible-reads",
      "writes-stay",
      "read-uncommitted",
    ),
    limit: [],
    targets: [],
  },
  {
    id: "6b",
    challenge: "txn",
    what: "read uncommitted under partitions",
    args: OFFICIAL_TESTS.readUncommitted,
    conditions: selectConditions(...REPLICATED_TRANSACTIONS, "read-uncommitted"),
    limit: [],
    targets: [],
  },
  {
    id: "6c",
    challenge: "txn",
    what: "read committed under partitions",
    args: OFFICIAL_TESTS.readCommitted,
    conditions: selectConditions(...REPLICATED_TRANSACTIONS, "read-committed"),
    limit: [],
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

/** Returns the part as it applies to runs in real time. */
export function withoutVirtualTargets(part: Part): Part {
  return { ...part, targets: part.targets.filter((target) => !("isVirtual" in target)) };
}

/**
 * Whether the part's conditions require something that the official test may not check: a `PageCheck`, or
 * partition tolerance.
 */
export function hasDemand({ conditions }: Part, demand: PageCheck | "partition tolerance"): boolean {
  if (demand === "partition tolerance")
    return conditions.some(({ holdsUnderPartitions }) => holdsUnderPartitions);
  return conditions.some(({ checks }) => checks.includes(demand));
}

/** Lists everything that a pass requires. */
export function listConditions(part: Part): readonly Condition[] {
  return [...part.conditions, ...listLimitConditions(part)];
}

/**
 * Returns a condition for each official limit. Omits comparisons with another part, because they only cause a
 * warning.
 */
export function listLimitConditions({ limit }: Part): readonly Condition[] {
  return (limit ?? []).filter((requirement) => "than" in requirement).map(toCondition);
}

/** Returns the condition that a failed check enforces. */
export function findCondition(part: Part, check: Check | null | undefined): Condition | null {
  if (check === null || check === undefined) return null;
  return listConditions(part).find(({ checks }) => checks.includes(check)) ?? null;
}

/** Returns the condition of the first limit or target that a run has missed. */
export function findMissedCondition(missed: readonly Requirement[]): Condition | null {
  const bound = missed.find((requirement) => "than" in requirement);
  return bound === undefined ? null : toCondition(bound);
}

function toCondition({ measure, relation, than }: Bound): Condition {
  const subject = LIMIT_SUBJECTS[measure] ?? `The ${measure} stays`;
  const text = `${subject} ${relation === "<" ? "below" : "at or below"} ${formatMetric(measure, than)}.`;
  return { id: measure, text, checks: [measure] };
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
