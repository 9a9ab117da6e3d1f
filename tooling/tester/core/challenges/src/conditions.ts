/**
 * The conditions for passing a part, each with the checks that enforce it. `challenges.ts` gives each part its
 * conditions. A task lists them under "To pass", and a failure quotes the one that the node broke.
 *
 * Invariant: each check that can fail a part belongs to exactly one of the part's conditions.
 * `conditions.test.ts` tests this.
 *
 * A learner reads the conditions before any hint, so they say what must hold, and never how to achieve it.
 */
import type { Anomaly } from "@gossip-glomers/checkers";
import type { MetricName } from "./metrics.ts";

/**
 * The checks that apply to every part and do not come from a checker. `stopped` means that the run ended
 * without a history.
 */
export const RUN_CHECKS = ["stopped", "storm", "ignored-requests"] as const;

/**
 * The checks of requirements that a challenge's page states, but that the official test does not check. They
 * run only for a part whose conditions list them.
 */
export type PageCheck = "own values" | "own transactions";

/** Identifies a check. The check of a limit is identified by the name of its metric. */
export type Check = NonNullable<Anomaly["check"]> | (typeof RUN_CHECKS)[number] | PageCheck | MetricName;

export interface Condition {
  readonly id: string;
  /** One sentence without markup. It is short, so that a failure can quote it on the line of its verdict. */
  readonly text: string;
  /** The definitions and exceptions that a task prints after `text`, with backticks around code. */
  readonly details?: string;
  readonly checks: readonly Check[];
  /** Set if the condition must hold despite partitions. The part then gets extra tests with partitions. */
  readonly holdsUnderPartitions?: true;
}

const REPLY_CHECKS: readonly Check[] = [
  "no-final-answer",
  "unanswered-type",
  "unanswered-request",
  "late-reply",
  "silence",
  "never-ok",
  "ignored-requests",
];

const FINAL_READS =
  "A value is acknowledged once it gets a `broadcast_ok` reply. After a pause, the test ends with a read on each node. Earlier reads may be incomplete. Once any read has returned a value, the final reads must return it too.";

const NO_FAILED_REQUEST = "A client waits 5 s. One error or timeout fails the part.";

const CONDITIONS = {
  protocol: {
    text: "A node outputs only well-formed messages.",
    details: "Logs belong on stderr. A reply has only the fields of its type, and its receiver must exist.",
    checks: ["bad-output"],
  },
  "no-crash": {
    text: "A node starts, and never crashes, hangs or has a data race.",
    details: "A failed assertion counts as a crash.",
    checks: ["stopped", "exit", "deadlock", "data-race", "assertion"],
  },
  "no-storm": {
    text: "The nodes do not flood the network with messages.",
    details: "The test stops if they keep repeating a message, or have sent half a million.",
    checks: ["storm"],
  },
  replies: {
    text: "Every node serves every type of request, and never replies late.",
    details:
      "A client waits 5 s. It may get an error or no reply at all to a single request, but never a reply after it has given up. The requests that end the test must succeed.",
    checks: REPLY_CHECKS,
  },
  availability: {
    text: "Every request succeeds, even during a partition.",
    details: NO_FAILED_REQUEST,
    checks: [...REPLY_CHECKS, "low-availability"],
    holdsUnderPartitions: true,
  },

  echo: {
    text: "Each echo request gets a reply with the same text.",
    checks: ["wrong-echo"],
  },
  "unique-ids": {
    text: "No ID is returned twice, whether by one node or by two.",
    checks: ["duplicate-id"],
  },

  "values-arrive": {
    text: "In the end, every node returns every acknowledged value.",
    details: FINAL_READS,
    checks: ["lost-element"],
  },
  "values-survive-partitions": {
    text: "Every acknowledged value reaches every node, even after a partition.",
    details: FINAL_READS,
    checks: ["lost-element"],
    holdsUnderPartitions: true,
  },
  "only-sent-values": {
    text: "A read returns only values that clients sent.",
    checks: ["impossible-element"],
  },
  "own-values": {
    text: "A node serves reads from its own memory, not from a key-value store.",
    details: "The test offers such stores for later challenges.",
    checks: ["own values"],
  },

  "final-total": {
    text: "In the end, every node counts each add once, even after a partition.",
    details:
      "After a pause, the test ends with a read on each node. An add without a reply may count or not, but all nodes must agree.",
    checks: ["wrong-total"],
    holdsUnderPartitions: true,
  },
  "possible-totals": {
    text: "Every read returns the sum of some of the adds so far.",
    details: "So a read before the end may miss adds.",
    checks: ["impossible-total"],
  },

  "unique-offsets": {
    text: "Each message has one offset, which no other in its log has.",
    details: "All replies must agree on it.",
    checks: ["offset-conflict"],
  },
  "rising-offsets": {
    text: "A client’s later message to a log gets a higher offset.",
    checks: ["send-order"],
  },
  "ordered-polls": {
    text: "A poll returns messages in order, and skips none.",
    checks: ["poll-order"],
  },
  "only-sent-messages": {
    text: "A poll returns only messages that clients sent.",
    details: "It must not return one whose `send` definitely failed.",
    checks: ["phantom-message"],
  },
  "messages-arrive": {
    text: "In the end, every node returns every acknowledged message.",
    checks: ["unseen-message"],
  },
  commits: {
    text: "In the end, a node lists the offsets that clients committed last.",
    details:
      "A key has one committed offset, whichever client commits or asks. Before the end, a node may list an older commit. It must list each key for which it has acknowledged a commit, and never an offset that no client committed.",
    checks: ["wrong-commit"],
  },

  "no-aborts": {
    text: "Every transaction succeeds.",
    details: NO_FAILED_REQUEST,
    checks: [...REPLY_CHECKS, "low-availability"],
  },
  "all-steps": {
    text: "A reply repeats its transaction’s steps, with the reads filled in.",
    checks: ["altered-step"],
  },
  "possible-reads": {
    text: "A read sees its transaction’s earlier writes, and invents no value.",
    details: "It never returns a value that nobody wrote, or that its own transaction only writes later.",
    checks: ["impossible-read"],
  },
  "writes-stay": {
    text: "Later transactions see each acknowledged write, or a newer one.",
    details: "The test checks this at its end.",
    checks: ["unread-write"],
  },
  "writes-arrive": {
    text: "Every write reaches the other node, even one made during a partition.",
    details:
      "Until it arrives, reads there may be stale. In the end, each written key must have a value on both nodes, and a new write must replace that value on both. A node must not end with an older write of its own. If the nodes apply earlier writes in different orders, and so keep different values, you only get a warning.",
    checks: ["unread-write"],
    holdsUnderPartitions: true,
  },
  "own-transactions": {
    text: "A transaction succeeds without the help of a key-value store.",
    checks: ["own transactions"],
  },
  "read-uncommitted": {
    text: "Transactions never overwrite each other in a cycle.",
    details:
      "If two write the same keys, the same one must come first on all of those keys. A read may return a value from an unfinished transaction: this isolation level is *read uncommitted*.",
    checks: ["isolation"],
  },
  "read-committed": {
    text: "A transaction reads only what other transactions have committed.",
    details:
      "If a transaction writes a key twice, no other reads the first value. None reads a write of a failed transaction, and no transactions read or overwrite each other’s writes in a cycle.",
    checks: ["isolation"],
  },
} as const satisfies Record<string, Omit<Condition, "id">>;

export type ConditionId = keyof typeof CONDITIONS;

const COMMON_IDS: readonly ConditionId[] = ["protocol", "no-crash", "no-storm"];

export function getCondition(id: ConditionId): Condition {
  return { id, ...CONDITIONS[id] };
}

/** Returns the conditions with these ids, followed by those that all parts share. */
export function selectConditions(...ids: readonly ConditionId[]): readonly Condition[] {
  return [...ids, ...COMMON_IDS].map(getCondition);
}
