/** Checks the rules of `lessons/rules.ts` on a valid run. */
import type { Run } from "@gossip-glomers/checkers";
import { type Finding, type FindingKind, traceValueRoutes } from "@gossip-glomers/diagnostics";
import { deriveMetrics, type RunResult } from "@gossip-glomers/engine";
import { findPartitions, isClient, isExactRecord, type Nanoseconds } from "@gossip-glomers/history";
import type { LimitExplanation } from "../lessons/grading.ts";
import { createUncheckedRule, listRules, type RuleId } from "../lessons/rules.ts";
import { findEmptyPoll } from "./log-rules.ts";
import type { LimitResult } from "./messages.ts";
import { findFracturedRead, findMissedWrite } from "./transaction-rules.ts";

interface RuleContext {
  readonly run: Run;
  readonly nodes: readonly string[];
  /** In a valid run, these are warnings. */
  readonly findings: readonly Finding[];
}

/** Returns the first violation, or null if the rule holds. */
type RuleCheck = (context: RuleContext) => LimitExplanation | null | "not-applicable";

const CHECKS: { readonly [Id in RuleId]: RuleCheck } = {
  "no-resends": findResend,
  "stored-before-ack": findUnstoredAdds,
  "no-crashes": findCrashedRequest,
  "polls-complete": ({ run }) => findEmptyPoll(run),
  "commits-kept": ({ findings }) => findWarning(findings, "lost-commit"),
  "complete-replies": ({ findings }) => findWarning(findings, "changed-answer"),
  "writes-visible": ({ run, nodes }) => findMissedWrite(run, nodes),
  "atomic-visibility": ({ run }) => findFracturedRead(run),
};

export function evaluateRules(
  stepId: string | null,
  { run, header, valid }: RunResult,
  findings: readonly Finding[],
): readonly LimitResult[] {
  return listRules(stepId).map((id) => {
    const unchecked = createUncheckedRule(id);
    const violation = valid === true ? CHECKS[id]({ run, nodes: header.nodes, findings }) : "not-applicable";
    if (violation === "not-applicable") return unchecked;
    if (violation === null) return { ...unchecked, value: "yes" };
    return { ...unchecked, value: "no", violation: violation.headline, cause: violation.because };
  });
}

function findWarning(findings: readonly Finding[], kind: FindingKind): LimitExplanation | null {
  const story = findings.find((finding) => finding.kind === kind)?.story;
  return story === undefined ? null : { headline: story.headline, because: story.because };
}

/** Long enough for any acknowledgement, so that a retry in good faith does not count. */
const RESEND_GRACE_NS: Nanoseconds = 1e9;

function findResend({ run, nodes }: RuleContext): ReturnType<RuleCheck> {
  // A partition can drop an acknowledgement, and the sender is then right to resend.
  if (findPartitions(run, nodes).length > 0) return "not-applicable";
  const ways = traceValueRoutes(run);
  const firstDeliveries = new Map<string, Nanoseconds>();
  for (const message of run.messages.values()) {
    const { id, src, dest, at } = message;
    const deliveredAt = run.deliveries.get(id);
    if (isClient(dest) || deliveredAt === undefined) continue;
    for (const value of ways.carriedBy(message)) {
      const key = `${src} ${dest} ${value}`;
      const firstDeliveredAt = firstDeliveries.get(key);
      if (firstDeliveredAt === undefined) {
        firstDeliveries.set(key, deliveredAt);
      } else if (at - firstDeliveredAt > RESEND_GRACE_NS) {
        return {
          headline: `${src} sent ${value} to ${dest} again, more than a second after it had arrived.`,
          because:
            "Messages that repeat old numbers grow without end. Does each batch start with a new list?",
        };
      }
    }
  }
  return null;
}

function findUnstoredAdds({ run, nodes }: RuleContext): LimitExplanation | null {
  const count = deriveMetrics(run, nodes, new Set(["unstored adds"])).get("unstored adds") ?? 0;
  if (count === 0) return null;
  return {
    headline: `${count === 1 ? "An add was" : `${count} adds were`} acknowledged before seq-kv had stored anything for ${count === 1 ? "it" : "them"}.`,
    because:
      "If the node crashed at that moment, an acknowledged add would be lost. Does add await the store?",
  };
}

/** Maelstrom's error code for an exception in a handler. */
const CRASH = 13;

/** The checker of logs never looks at the replies about committed offsets, not even at errors. */
function findCrashedRequest({ run }: RuleContext): LimitExplanation | null {
  for (const { src, dest, body } of run.messages.values()) {
    if (!isClient(dest) || !isExactRecord(body) || body.type !== "error" || body.code !== CRASH) continue;
    return {
      headline: `${src} answered ${dest} with an error, because its handler failed.`,
      because: String(body.text ?? ""),
    };
  }
  return null;
}
