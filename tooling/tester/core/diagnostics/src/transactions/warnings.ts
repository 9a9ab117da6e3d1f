/**
 * Warns of mistakes that the requested consistency model tolerates, or that Elle does not look for.
 *
 *     kind                  what the node did
 *     unwritten-value       it returned a value that no client wrote, such as 0 for a missing key
 *     changed-answer        its reply changed a write of the request, or left out a step
 *     not-replicated        it never sends anything to another node or a service
 *     internal, G1a, G1b    a read missed its own write, or saw an aborted or intermediate one
 *     vanished-write        it lost a write that it had confirmed itself (vanished-writes.ts)
 */
import type { TransactionAnalysis } from "@gossip-glomers/checkers";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { areNodesIsolated, explainHiddenChannel } from "../causes/isolated-nodes.ts";
import type { Finding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import type { TransactionContext } from "./context.ts";
import { explainAnomaly, explainWitness } from "./explain-anomaly.ts";
import { describeGarbageRead, findAlteredReply } from "./read-anomalies.ts";
import { warnOfVanishedWrites } from "./vanished-writes.ts";

/** These anomalies get a warning even if the model allows them, because no user intends them. */
const UNINTENDED_ANOMALIES = ["internal", "G1a", "G1b"] as const;

/**
 * Runs the checks in order, and stops at the first one that finds something. Later findings might only be
 * consequences.
 */
export function findWarnings(context: TransactionContext, analysis: TransactionAnalysis): readonly Finding[] {
  const checks = [
    () => findUnwrittenValues(context),
    () => explainAlteredReplies(context, "warning"),
    () => warnOfMissingReplication(context),
    () => warnOfUnintendedAnomalies(context, analysis),
    () => warnOfVanishedWrites(context),
  ];
  for (const check of checks) {
    const findings = check();
    if (findings.length > 0) return findings;
  }
  return [];
}

/** Warns about reads of register values that no transaction wrote, which Elle ignores. */
export function findUnwrittenValues(context: TransactionContext): readonly Finding[] {
  if (context.isList) return [];
  const cases = context
    .listReads()
    .filter(({ step }) => step.value !== null && context.findWrite(step, step.value) === undefined)
    .map((read) => () => explainAnomaly(context, describeGarbageRead(context, read, read.step.value)));
  return buildFindings(context.run, "unwritten-value", "warning", cases);
}

/**
 * Explains replies that change or omit one of the requested micro-operations. `severity` is normally "error".
 * It is "warning" if the run has no trace or we use Maelstrom's verdict.
 */
export function explainAlteredReplies(
  context: TransactionContext,
  severity: Finding["severity"],
): readonly Finding[] {
  const cases = context.transactions
    .flatMap((txn) => findAlteredReply(context, txn) ?? [])
    .map((anomaly) => () => explainAnomaly(context, anomaly));
  return buildFindings(context.run, "changed-answer", severity, cases);
}

function warnOfMissingReplication(context: TransactionContext): readonly Finding[] {
  const { run } = context;
  const askedNodes = new Set<string>();
  for (const { node } of run.operationEvents.values()) {
    if (node !== undefined) askedNodes.add(node);
  }
  if (askedNodes.size < 2 || !areNodesIsolated(run)) return [];
  if (explainHiddenChannel(run) !== undefined) return [];
  const explained = buildCase({
    headline: phrase("txn-never-replicated"),
    details: [phrase("detail-allowed-by-model")],
    steps: [],
  });
  return buildFindings(run, "not-replicated", "warning", [explained]);
}

function warnOfUnintendedAnomalies(
  context: TransactionContext,
  { found, reported }: TransactionAnalysis,
): readonly Finding[] {
  const findings: Finding[] = [];
  for (const kind of UNINTENDED_ANOMALIES) {
    const cases = found.anomalies.get(kind) ?? [];
    const witness = cases[0]?.witness ?? null;
    // Skip anomalies that the model prohibits. They are already reported as errors.
    if (witness === null || reported.has(kind)) continue;
    const explained = explainWitness(context, witness);
    const details = [phrase("detail-allowed-by-model")];
    // If a transaction missed its own write, do not call that "allowed". Elle overlooks this anomaly, but no
    // model intends to permit it.
    const isAllowed = kind !== "internal" || explained.phenomenon === "non-repeatable-read";
    const because = [...(explained.because ?? []), ...(isAllowed ? [phrase("anomaly-allowed")] : [])];
    const warning = { ...explained, because, details, quotes: [...(explained.quotes ?? []), ...details] };
    findings.push(
      ...buildFindings(context.run, kind, "warning", [warning], { omittedCount: cases.length - 1 }),
    );
  }
  return findings;
}
