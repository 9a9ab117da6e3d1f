/** Traits determine how triage and reports order and filter findings. They affect no verdict or retry. */
import type { CycleName } from "@gossip-glomers/checkers";
import type { FindingKind } from "./kinds.ts";

/**
 * The basic problems that triage checks for, in order. A deadlock comes before a crash, because Go aborts a
 * program when all goroutines are blocked.
 */
export const BASIC_PROBLEMS = [
  "deadlock",
  "crash",
  "data-race",
  "bad-output",
  "storm",
  "blocked-handler",
  "no-reply",
  "busy-machine",
] as const;

type BasicProblem = (typeof BASIC_PROBLEMS)[number];

export interface FindingTraits {
  /** Which of the `BASIC_PROBLEMS` this finding reports, if any. Stored findings use this field name. */
  readonly question: BasicProblem | null;
  /**
   * Which other failures this finding may have caused. Each level includes the previous levels.
   *
   * - `requests`: the cited requests were late or failed.
   * - `delays`: later results were late or missing, because a node stopped or was overloaded.
   * - `anything`: later answers were wrong.
   */
  readonly reach: "requests" | "delays" | "anything" | null;
  /**
   * Set if the finding only reports something missing. An acknowledged "update" or a "reply" may be missing.
   * "success" means that too few operations succeeded, and "read" means that the checker had no successful
   * read to judge.
   */
  readonly absence: "update" | "reply" | "success" | "read" | null;
  /**
   * Whether the finding reveals a problem in the node that would keep clients waiting, even on an idle
   * machine.
   */
  readonly explainsWait: boolean;
  /**
   * Whether CPU load could cause the finding. Load only delays messages, so it can cause late or missing
   * replies and updates, and resends, but not crashes, malformed output or wrong answers.
   */
  readonly mayBeDueToLoad: boolean;
  /** Whether sweeps omit this warning, because correct nodes often get it under faults. */
  readonly isRoutineWarning: boolean;
  /** Whether an injected fault explains the finding. For example, a partition explains an RPC timeout. */
  readonly isDueToFault: boolean;
  /** Whether the finding reports an assertion that failed inside a node. */
  readonly isFailedAssertion: boolean;
  /** Whether the finding can be the reason for an unknown verdict, although it proves no mistake of a node. */
  readonly explainsUnknown: boolean;
  /** Whether the finding describes how we checked the run, rather than what the nodes did. */
  readonly isAboutCheck: boolean;
}

/** The traits that an individual finding may override. Its kind supplies the defaults. */
export type OwnTraits = Partial<
  Pick<
    FindingTraits,
    | "question"
    | "reach"
    | "absence"
    | "explainsWait"
    | "mayBeDueToLoad"
    | "isDueToFault"
    | "isFailedAssertion"
  >
>;

/** The traits of a finding that shows what a node did instead of replying, such as throwing an error. */
export const NODE_MISTAKE: OwnTraits = { explainsWait: true, mayBeDueToLoad: false };

/**
 * The default traits. They describe a standalone finding, such as a wrong answer, that cannot be blamed on
 * CPU load or injected faults.
 */
const PLAIN: FindingTraits = {
  question: null,
  reach: null,
  absence: null,
  explainsWait: false,
  mayBeDueToLoad: false,
  isRoutineWarning: false,
  isDueToFault: false,
  isFailedAssertion: false,
  explainsUnknown: false,
  isAboutCheck: false,
};
const DELAY: FindingTraits = { ...PLAIN, mayBeDueToLoad: true };
const CRASH: FindingTraits = { ...PLAIN, question: "crash", reach: "delays", explainsWait: true };
const BAD_OUTPUT: FindingTraits = { ...PLAIN, question: "bad-output", reach: "requests", explainsWait: true };
const NO_REPLY: FindingTraits = {
  ...DELAY,
  question: "no-reply",
  reach: "requests",
  absence: "reply",
  explainsWait: true,
};
const MISSING_UPDATE: FindingTraits = { ...DELAY, absence: "update" };
const NOTHING_CHECKED: FindingTraits = { ...DELAY, absence: "read", explainsUnknown: true };
const UNDECIDED: FindingTraits = { ...PLAIN, explainsUnknown: true };
const ABOUT_CHECK: FindingTraits = { ...PLAIN, isAboutCheck: true };

/**
 * The table omits dependency cycles, because Elle builds their names dynamically. Every cycle is a wrong
 * answer, and gets the `PLAIN` traits.
 */
const TRAITS: { readonly [kind in Exclude<FindingKind, CycleName>]: FindingTraits } = {
  // A node's process and its output.
  deadlock: { ...CRASH, question: "deadlock" },
  // A race can cause any later failure, but the trace cannot prove that, so it gets no `reach`.
  "data-race": { ...PLAIN, question: "data-race" },
  "blocked-handler": {
    ...PLAIN,
    question: "blocked-handler",
    reach: "requests",
    absence: "reply",
    explainsWait: true,
  },
  flood: { ...DELAY, question: "storm", explainsWait: true },
  "endless-retries": DELAY,
  "broken-invariant": PLAIN,
  exited: CRASH,
  "maelstrom-crashed": CRASH,
  "not-json": BAD_OUTPUT,
  "malformed-message": BAD_OUTPUT,
  "unknown-address": BAD_OUTPUT,
  "trailing-text": BAD_OUTPUT,
  "unterminated-reply": { ...BAD_OUTPUT, reach: "delays" },
  "malformed-reply": BAD_OUTPUT,
  // Any later failure is possible, because the service misunderstood the request and the node relies on the
  // result.
  "malformed-request": { ...BAD_OUTPUT, reach: "anything" },
  // A duplicate causes no other failure, because the client has already accepted the first reply.
  "duplicate-reply": { ...BAD_OUTPUT, reach: null, explainsWait: false },
  "unheard-answer": BAD_OUTPUT,
  "unreadable-error": BAD_OUTPUT,
  "logged-data-race": { ...PLAIN, question: "data-race" },
  unsupported: PLAIN,
  "repeated-error": { ...PLAIN, explainsWait: true },
  "uncaught-error": PLAIN,

  // Missing replies and failed operations.
  "late-reply": { ...NO_REPLY, explainsWait: false },
  "silent-node": { ...NO_REPLY, reach: "delays" },
  unanswered: NO_REPLY,
  unresponsive: { ...NO_REPLY, reach: "delays" },
  "busy-machine": { ...DELAY, question: "busy-machine", reach: "requests", isRoutineWarning: true },
  "never-ok": { ...DELAY, reach: "requests", absence: "success", explainsUnknown: true },
  unavailable: { ...DELAY, absence: "success" },
  "unexpected-exception": { ...DELAY, reach: "requests", isRoutineWarning: true },
  "no-final-answer": DELAY,
  "refusing-follower": PLAIN,
  "rejected-type": { ...PLAIN, absence: "success" },

  // Echo and unique ids.
  "echo-mismatch": PLAIN,
  "echo-refused": PLAIN,
  "duplicate-id": PLAIN,
  "incomparable-ids": UNDECIDED,

  // Sets, counters and queues.
  "lost-element": MISSING_UPDATE,
  "wrong-total": MISSING_UPDATE,
  "stale-element": { ...MISSING_UPDATE, isRoutineWarning: true },
  "no-final-read": NOTHING_CHECKED,
  "nothing-to-check": NOTHING_CHECKED,
  "value-nobody-sent": PLAIN,
  "read-before-sent": PLAIN,
  "failed-but-read": PLAIN,
  "duplicate-in-read": PLAIN,
  "duplicate-delivery": PLAIN,
  disagreement: MISSING_UPDATE,
  "impossible-read": PLAIN,
  "never-read": NOTHING_CHECKED,
  "nonmonotonic-read": PLAIN,
  "stale-total": MISSING_UPDATE,

  // Logs.
  "lost-write": MISSING_UPDATE,
  unseen: { ...MISSING_UPDATE, explainsUnknown: true },
  "nothing-polled": NOTHING_CHECKED,
  duplicate: PLAIN,
  "inconsistent-offsets": PLAIN,
  "int-nonmonotonic-poll": PLAIN,
  "int-nonmonotonic-send": PLAIN,
  "int-poll-skip": PLAIN,
  "int-send-skip": PLAIN,
  "nonmonotonic-poll": PLAIN,
  "nonmonotonic-send": PLAIN,
  "poll-skip": PLAIN,
  "poll-skips-first": PLAIN,
  "precommitted-read": PLAIN,
  phantom: PLAIN,
  "negative-offset": UNDECIDED,
  "huge-offset": UNDECIDED,
  "only-empty-polls": UNDECIDED,
  "lost-commit": DELAY,
  "unshared-commit": PLAIN,
  "stale-poll": MISSING_UPDATE,
  "invented-commit": PLAIN,

  // Registers, models and invariants.
  "not-linearizable": PLAIN,
  "linearizable-without-cas": PLAIN,
  "done-yet-refused": PLAIN,
  "missing-key": PLAIN,
  "read-of-null": PLAIN,
  "invariant-violated": PLAIN,
  "model-error": PLAIN,

  // Transactions.
  "empty-transaction-graph": { ...DELAY, explainsUnknown: true },
  G1a: PLAIN,
  G1b: PLAIN,
  "cyclic-versions": PLAIN,
  "dirty-update": PLAIN,
  "duplicate-elements": PLAIN,
  "fractured-read": PLAIN,
  "future-read": PLAIN,
  "garbage-read": PLAIN,
  "incompatible-order": PLAIN,
  "inferred-cycle": PLAIN,
  internal: PLAIN,
  "lost-update": PLAIN,
  "no-version-order": PLAIN,
  "reordered-appends": PLAIN,
  "stale-read": PLAIN,
  "changed-answer": BAD_OUTPUT,
  "diverged-replicas": PLAIN,
  "not-replicated": PLAIN,
  "unread-write": MISSING_UPDATE,
  "unwritten-value": PLAIN,
  "vanished-write": PLAIN,

  // Histories that a checker cannot decide.
  aborted: PLAIN,
  "budget-exhausted": PLAIN,
  "cycle-search-timeout": UNDECIDED,
  "duplicate-append": PLAIN,
  "duplicate-write": PLAIN,
  "malformed-operation": PLAIN,
  "mixed-keys": PLAIN,
  "no-complete-check": PLAIN,
  "phantom-element": PLAIN,
  "read-is-no-list": PLAIN,
  "repeated-values": PLAIN,
  "unchecked-model": UNDECIDED,
  undecided: UNDECIDED,
  "unknown-consistency-model": PLAIN,

  // The run as a whole, and its check.
  disqualified: PLAIN,
  "missed-limit": DELAY,
  "idle-partitions": PLAIN,
  "unfired-fault": PLAIN,
  "initial-value": UNDECIDED,
  interrupted: PLAIN,
  "stored-verdict": PLAIN,
  "test-crashed": PLAIN,
  untold: PLAIN,
  "verdicts-differ": { ...PLAIN, isRoutineWarning: true },
  assumed: ABOUT_CHECK,
  "excused-difference": ABOUT_CHECK,
  "no-times": ABOUT_CHECK,
};

const TRAITS_BY_KIND: ReadonlyMap<string, FindingTraits> = new Map(Object.entries(TRAITS));

/**
 * Returns the kind's traits with the finding's overrides. Unlisted kinds (cycles, or kinds stored by another
 * version) get the defaults.
 */
export function getTraits({
  kind,
  traits,
}: {
  readonly kind: FindingKind;
  readonly traits?: OwnTraits;
}): FindingTraits {
  return { ...(TRAITS_BY_KIND.get(kind) ?? PLAIN), ...traits };
}

export function isStormFinding(finding: Parameters<typeof getTraits>[0]): boolean {
  return getTraits(finding).question === "storm";
}

/**
 * Whether a finding contributes to the verdict. An uncaught error can appear first in a failure report, but
 * only a failed assertion makes a run fail.
 */
export function isReasonForVerdict(
  finding: Parameters<typeof getTraits>[0] & { readonly severity: string },
): boolean {
  if (finding.severity !== "error") return false;
  return finding.kind !== "uncaught-error" || getTraits(finding).isFailedAssertion;
}
