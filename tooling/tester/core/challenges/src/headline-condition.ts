/**
 * Chooses the condition that a failure quotes. A run often breaks several conditions, and the verdict records
 * only the first one that a checker listed. The quote must instead match the report's headline, which comes
 * from the first finding.
 */
import {
  type Finding,
  type FindingKind,
  getTraits,
  isReasonForVerdict,
  isRefusedReply,
} from "@gossip-glomers/diagnostics";
import { findCondition, type Part } from "./challenges.ts";
import type { Check, Condition } from "./conditions.ts";

/** The general kind of failure that a finding explains, regardless of the workload. */
type Question = NonNullable<ReturnType<typeof getTraits>["question"]>;

const CHECKS_BY_QUESTION: { readonly [question in Question]: Check } = {
  deadlock: "deadlock",
  crash: "exit",
  "data-race": "data-race",
  "bad-output": "bad-output",
  storm: "storm",
  "blocked-handler": "unanswered-request",
  "no-reply": "unanswered-request",
  "busy-machine": "late-reply",
};

/**
 * Maps each check to the kinds of finding that it produces. A kind that several workloads share appears once
 * per workload.
 */
const KINDS_BY_CHECK: readonly (readonly [Check, readonly FindingKind[]])[] = [
  ["assertion", ["broken-invariant", "invariant-violated"]],
  ["bad-output", ["malformed-operation", "read-is-no-list"]],
  [
    "never-ok",
    [
      "never-ok",
      "unavailable",
      "unexpected-exception",
      "rejected-type",
      "echo-refused",
      "no-final-answer",
      "no-final-read",
      "refusing-follower",
    ],
  ],
  ["wrong-echo", ["echo-mismatch"]],
  ["duplicate-id", ["duplicate-id"]],
  ["lost-element", ["lost-element", "stale-element", "never-read"]],
  ["impossible-element", ["value-nobody-sent", "read-before-sent", "failed-but-read"]],
  ["wrong-total", ["wrong-total", "stale-total", "disagreement"]],
  ["impossible-total", ["impossible-read"]],
  ["offset-conflict", ["duplicate", "inconsistent-offsets"]],
  ["send-order", ["nonmonotonic-send", "int-nonmonotonic-send", "int-send-skip"]],
  [
    "poll-order",
    [
      "poll-skip",
      "int-poll-skip",
      "nonmonotonic-poll",
      "int-nonmonotonic-poll",
      "poll-skips-first",
      "lost-write",
    ],
  ],
  ["phantom-message", ["phantom", "precommitted-read", "G1a"]],
  [
    "unseen-message",
    ["unseen", "nothing-polled", "only-empty-polls", "stale-poll", "empty-transaction-graph"],
  ],
  ["wrong-commit", ["lost-commit", "invented-commit", "unshared-commit"]],
  ["altered-step", ["changed-answer"]],
  ["impossible-read", ["garbage-read", "future-read", "internal", "unwritten-value"]],
  ["isolation", ["G0", "G1a", "G1b", "G1c", "cyclic-versions", "dirty-update", "inferred-cycle"]],
  [
    "unread-write",
    ["unread-write", "lost-write", "vanished-write", "not-replicated", "empty-transaction-graph"],
  ],
];

/**
 * Returns the condition that the first finding breaks. Returns null if that finding breaks none by itself.
 *
 * @param findings - in the report's order
 * @param decided - the verdict's condition. We keep it if the report has no findings, or starts with a missed
 * limit or a broken rule of the part.
 */
export function findHeadlineCondition(
  part: Part,
  findings: readonly Finding[],
  decided: Condition | null,
): Condition | null {
  const [first] = findings;
  if (decided === null || first === undefined) return decided;
  if (first.kind === "disqualified" || first.kind === "missed-limit") return decided;
  const condition = findBrokenCondition(part, first);
  if (condition !== null || first.kind !== "uncaught-error") return condition;

  // An uncaught exception does not crash the node, so it breaks a condition only if it makes requests fail.
  const replies = findCondition(part, "never-ok");
  const reasons = findings.filter(isReasonForVerdict);
  return reasons.some((reason) => findBrokenCondition(part, reason) === replies) ? replies : null;
}

function findBrokenCondition(part: Part, finding: Finding): Condition | null {
  // An isolation anomaly keeps its kind if an altered reply explains it, but its headline is about that reply.
  if (finding.story.phrases.headline.id === "txn-reply-alters-step")
    return findCondition(part, "altered-step");
  for (const [check, kinds] of KINDS_BY_CHECK) {
    const condition = kinds.includes(finding.kind) ? findCondition(part, check) : null;
    if (condition !== null) return condition;
  }
  const { question, isFailedAssertion } = getTraits(finding);
  if (isFailedAssertion) return findCondition(part, "assertion");
  if (isRefusedReply(finding)) return findCondition(part, "bad-output");
  return question === null ? null : findCondition(part, CHECKS_BY_QUESTION[question]);
}
