/** Checks the rules of `lessons/rules.ts` on a valid run. */

import { deriveMetrics, findRequirementViolation, PARTS } from "@gossip-glomers/challenges";
import { type Finding, type FindingKind, renderFinding, traceValueRoutes } from "@gossip-glomers/diagnostics";
import { judgeRun, type RunResult, selectWorkload } from "@gossip-glomers/engine";
import type { Headline } from "@gossip-glomers/report";
import type { LimitResult } from "@gossip-glomers/report/play";
import { findPartitions, isClient, type Nanoseconds, type Run } from "@gossip-glomers/trace";
import { createUncheckedRule, listRules, type RuleId } from "../lessons/rules.ts";

interface RuleContext {
  readonly stepId: string | null;
  readonly run: Run;
  readonly nodes: readonly string[];
  /** In a valid run, these are warnings. */
  readonly findings: readonly Finding[];
  readonly wording: Wording;
}

type Wording = Parameters<typeof renderFinding>[1];

/** Returns the first violation, or null if the rule holds. */
type RuleCheck = (context: RuleContext) => Headline | null | "not-applicable";

const CHECKS: { readonly [Id in RuleId]: RuleCheck } = {
  "own-values": ({ run, stepId }) => {
    const part = PARTS.find(({ id }) => id === stepId);
    return part === undefined ? "not-applicable" : findRequirementViolation(part, run);
  },
  "no-resends": findResend,
  "stored-before-ack": findUnstoredAdds,
  "no-crashes": forbid("repeated-error", "rejected-type"),
  "atomic-visibility": findReadAtomicAnomaly,
};

export function evaluateRules(
  stepId: string | null,
  result: RunResult,
  wording: Wording,
): readonly LimitResult[] {
  const { run, header, valid, findings } = result;
  const context = { stepId, run, nodes: header.nodes, findings, wording };
  return listRules(stepId).map((id) => {
    const unchecked = createUncheckedRule(id);
    const violation = valid === true ? CHECKS[id](context) : "not-applicable";
    if (violation === "not-applicable") return unchecked;
    if (violation === null) return { ...unchecked, value: "yes" };
    return { ...unchecked, value: "no", violation: violation.headline, cause: violation.because };
  });
}

/** Creates a rule that fails if the run has a warning of one of these kinds. */
function forbid(...kinds: readonly FindingKind[]): RuleCheck {
  return ({ findings, wording }) => {
    const finding = findings.find(({ kind }) => kinds.includes(kind));
    return finding === undefined ? null : explain(finding, wording);
  };
}

/** Atomic visibility is the guarantee of the model read atomic (Bailis et al. 2014). */
function findReadAtomicAnomaly({ run, wording }: RuleContext): Headline | null {
  const options = { consistencyModels: ["read-atomic"], availability: null, maelstromCompat: false };
  const verdict = judgeRun(run, selectWorkload("txn-rw-register"), options);
  const finding = verdict.valid === false ? verdict.findings[0] : undefined;
  return finding === undefined ? null : explain(finding, wording);
}

function explain(finding: Finding, wording: Wording): Headline {
  const { headline, because } = renderFinding(
    { ...finding, story: { ...finding.story, others: [] } },
    wording,
  ).story;
  return { headline, because };
}

/** Long enough for any acknowledgement to arrive, so that a legitimate retry does not count. */
const RESEND_GRACE_NS: Nanoseconds = 1e9;

function findResend({ run, nodes }: RuleContext): ReturnType<RuleCheck> {
  // A partition can drop an acknowledgement, and the sender is then right to resend.
  if (findPartitions(run, nodes).length > 0) return "not-applicable";
  const routes = traceValueRoutes(run);
  const firstDeliveries = new Map<string, Nanoseconds>();
  for (const message of run.messages.values()) {
    const { id, src, dest, at } = message;
    const deliveredAt = run.deliveries.get(id);
    if (isClient(dest) || deliveredAt === undefined) continue;
    for (const value of routes.carriedBy(message)) {
      const key = `${src} ${dest} ${value}`;
      const firstDeliveredAt = firstDeliveries.get(key);
      if (firstDeliveredAt === undefined) {
        firstDeliveries.set(key, deliveredAt);
      } else if (at - firstDeliveredAt > RESEND_GRACE_NS) {
        return {
          headline: `${src} sent value ${value} to ${dest} again, more than a second after it had arrived.`,
          because: "Messages that repeat old values grow without bound.",
        };
      }
    }
  }
  return null;
}

function findUnstoredAdds({ run, nodes }: RuleContext): Headline | null {
  const count = deriveMetrics(run, nodes, new Set(["unstored adds"])).get("unstored adds") ?? 0;
  if (count === 0) return null;
  return {
    headline: `${count === 1 ? "An add was" : `${count} adds were`} acknowledged before seq-kv had stored anything for ${count === 1 ? "it" : "them"}.`,
    because: "If the node crashed at that moment, an acknowledged add would be lost.",
  };
}
