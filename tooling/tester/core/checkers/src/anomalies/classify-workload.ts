/**
 * Converts a workload checker's analysis to anomalies (anomaly.ts). The main distinction is between a wrong
 * answer, which always proves a bug, and a missing update, which a delay may explain.
 */

import type { Operation } from "@gossip-glomers/trace";
import type { LogAnomalyName } from "../anomaly-names.ts";
import type { CounterAnalysis } from "../counter/counter.ts";
import { totalOf } from "../counter/values.ts";
import type { KafkaAnalysis } from "../maelstrom/kafka.ts";
import type { LinearizabilityAnalysis } from "../maelstrom/lin-kv.ts";
import type { SpecificationAnalysis } from "../model/check-specification.ts";
import type { QueueAnalysis } from "../queue/delivery.ts";
import type { WorkloadAnalysis } from "../results/analysis.ts";
import type { SetAnalysis } from "../set-full/set-full.ts";
import type { TransactionAnalysis } from "../transactions/check.ts";
import { findAlteredStep } from "../transactions/transaction.ts";
import type { Anomaly, AnomalyKind } from "./anomaly.ts";
import type { AnomalyCheck, WorkloadCheck } from "./checks.ts";

type CounterAnomaly = Anomaly<WorkloadCheck<"counter">>;
type SetAnomaly = Anomaly<WorkloadCheck<"set">>;
type LogAnomaly = Anomaly<WorkloadCheck<"log">>;
type TransactionAnomaly = Anomaly<WorkloadCheck<"transactions">>;

const WRONG_TOTAL: CounterAnomaly = { kind: "wrong-total", check: "wrong-total" };
const UNSEEN_MESSAGE: LogAnomaly = { kind: "missing-update", check: "unseen-message" };
const NOTHING_POLLED: LogAnomaly = { kind: "nothing-checked", check: "unseen-message" };
const UNDECIDED: Anomaly = { kind: "undecided", check: null };

/**
 * Anomalies that are not listed here map to `phantom-message`. For example, a dependency cycle means that a
 * poll returned a message before it was sent.
 */
const CHECKS_BY_LOG_ANOMALY: { readonly [name in LogAnomalyName]?: WorkloadCheck<"log"> } = {
  duplicate: "offset-conflict",
  "inconsistent-offsets": "offset-conflict",
  "nonmonotonic-send": "send-order",
  "int-nonmonotonic-send": "send-order",
  "int-send-skip": "send-order",
  "poll-skip": "poll-order",
  "int-poll-skip": "poll-order",
  "nonmonotonic-poll": "poll-order",
  "int-nonmonotonic-poll": "poll-order",
};

/**
 * The anomalies of transactions that every isolation level forbids, because they need no second transaction.
 */
const IMPOSSIBLE_READS: readonly string[] = ["garbage-read", "future-read", "internal"];

/**
 * We drop these from a run that was cut short. A missing update might still have arrived, or a read
 * succeeded.
 */
const KINDS_THAT_NEED_COMPLETE_RUN: readonly AnomalyKind[] = [
  "lost-write",
  "missing-update",
  "nothing-checked",
];

export function classifyWorkload(
  analysis: WorkloadAnalysis,
  valid: false | "unknown",
  isCutShort: boolean,
): readonly Anomaly[] {
  const anomalies = valid === false ? classifyInvalid(analysis) : classifyUnknown(analysis);
  return isCutShort
    ? anomalies.filter(({ kind }) => !KINDS_THAT_NEED_COMPLETE_RUN.includes(kind))
    : anomalies;
}

function classifyUnknown(analysis: WorkloadAnalysis): readonly Anomaly[] {
  switch (analysis.kind) {
    case "counter":
      return analysis.isChecked ? [] : [toNothingChecked("wrong-total")];
    case "kafka":
      // Maelstrom's verdict is unknown whenever its analysis fails, even if the history has anomalies.
      return analysis.isByDefinition ? [toNothingChecked("unseen-message")] : classifyLog(analysis);
    case "queue":
      return [toNothingChecked("model-violation")];
    case "set-full":
      return [toNothingChecked("lost-element")];
    case "specification":
      return [UNDECIDED];
    case "transactions":
      return analysis.undecided.length > 0 ? [UNDECIDED] : [];
    case "uncheckable":
      return [toWrongAnswer("impossible-read", analysis.reason.operations)];
    default:
      return [];
  }
}

function classifyInvalid(analysis: WorkloadAnalysis): readonly Anomaly[] {
  switch (analysis.kind) {
    case "counter":
      return classifyCounter(analysis);
    case "echo":
      return analysis.wrong.map(({ completion }) => toWrongAnswer("wrong-echo", [completion]));
    case "kafka":
      return classifyLog(analysis);
    case "linearizability":
      return classifyRegisters(analysis);
    case "queue":
      return classifyQueue(analysis);
    case "set-full":
      return classifySet(analysis);
    case "specification":
      return classifySpecification(analysis);
    case "transactions":
      return classifyTransactions(analysis);
    case "uncheckable":
      return [toWrongAnswer("impossible-read", analysis.reason.operations)];
    case "unique-ids":
      return analysis.duplicates.map((operations) => toWrongAnswer("duplicate-id", operations.slice(0, 2)));
  }
}

/**
 * Builds the anomaly for a checker that had too little data. It is tolerated, because the verdict is only
 * unknown.
 */
function toNothingChecked(check: AnomalyCheck): Anomaly {
  return { kind: "nothing-checked", check, isTolerated: true };
}

/** @param witness - the operations that prove the answer wrong. The last of them gives the time. */
function toWrongAnswer<Check extends AnomalyCheck>(
  check: Check,
  witness: readonly Operation[],
): Anomaly<Check> {
  const at = witness.reduce((latest, { time }) => Math.max(latest, time), 0);
  return witness.length === 0 ? { kind: "wrong-answer", check } : { kind: "wrong-answer", check, at };
}

function classifyRegisters({ registers }: LinearizabilityAnalysis): readonly Anomaly[] {
  const refuted = registers.filter(({ valid }) => valid === false);
  return refuted.map(({ firstUnlinearizable: op }) => toWrongAnswer("model-violation", op ? [op.end] : []));
}

function classifyQueue({ unexpected, lost }: QueueAnalysis): readonly Anomaly[] {
  const anomalies = unexpected.map(({ delivery }) => toWrongAnswer("model-violation", [delivery.completion]));
  if (lost.length > 0) anomalies.push({ kind: "missing-update", check: "model-violation" });
  return anomalies;
}

function classifySpecification({ violations, keys }: SpecificationAnalysis): readonly Anomaly[] {
  const witnesses = violations.map(({ calls }) => calls);
  for (const { valid, deadEnd } of keys) {
    if (valid === false) witnesses.push(deadEnd === null ? [] : [deadEnd.blocked]);
  }
  return witnesses.map((calls) => {
    const operations = calls.map((call) => call.completion ?? call.invocation);
    return toWrongAnswer("model-violation", operations);
  });
}

function classifyCounter({
  finalReads,
  impossible,
  stale,
  isByDefinition,
}: CounterAnalysis): CounterAnomaly[] {
  const wrongTotals = finalReads.filter(({ valid }) => valid === false);
  // A node that retries after its own timeout may apply an add twice. So a delay can explain a total that
  // stays too high, and the earlier reads of that total.
  if (wrongTotals.some(({ read, sums }) => totalOf(read) > sums.highest)) return [WRONG_TOTAL];
  const wrong = isByDefinition ? impossible.map(({ read }) => toWrongAnswer("impossible-total", [read])) : [];
  return stale.length > 0 || wrongTotals.length > 0 ? [...wrong, WRONG_TOTAL] : wrong;
}

function classifySet({
  convergence,
  outcomes,
  stale,
  forbidsStaleReads,
  isByDefinition,
}: SetAnalysis): SetAnomaly[] {
  const wrong = isByDefinition
    ? convergence.impossible.map(({ read }) => toWrongAnswer("impossible-element", [read.completion]))
    : [];
  const isMissing =
    outcomes.some(({ outcome }) => outcome === "lost") || (forbidsStaleReads && stale.length > 0);
  return isMissing ? [...wrong, { kind: "missing-update", check: "lost-element" }] : wrong;
}

function classifyLog(kafka: KafkaAnalysis): readonly LogAnomaly[] {
  const { log, failure, unseen, blindSpot } = kafka;
  const anomalies: LogAnomaly[] = [];
  for (const [type, cases] of kafka.anomalies) {
    const check = CHECKS_BY_LOG_ANOMALY[type] ?? "phantom-message";
    if (type === "lost-write") anomalies.push({ kind: "lost-write", check: "poll-order" });
    else if (type === "empty-transaction-graph") anomalies.push(NOTHING_POLLED);
    else for (const { operations } of cases) anomalies.push(toWrongAnswer(check, operations));
  }
  if (failure?.kind === "phantom")
    for (const { operations } of failure.cases) anomalies.push(toWrongAnswer("phantom-message", operations));
  if (unseen !== null && blindSpot === null) {
    const wasAnyPolled = [...log.acknowledgedReads.values()].some((values) => values.size > 0);
    anomalies.push(wasAnyPolled ? UNSEEN_MESSAGE : NOTHING_POLLED);
  }
  if (!kafka.isByDefinition) return anomalies;
  if (kafka.unseenAtEnd.length > 0) anomalies.push(UNSEEN_MESSAGE);
  for (const { at } of kafka.skippedStarts) anomalies.push({ kind: "wrong-answer", check: "poll-order", at });
  for (const { reply } of kafka.inventedCommits)
    anomalies.push({ kind: "wrong-answer", check: "wrong-commit", at: reply.at });
  return anomalies;
}

function classifyTransactions({
  found,
  reported,
  violated,
}: TransactionAnalysis): readonly TransactionAnomaly[] {
  if (violated !== null) {
    const { violation } = violated;
    const transactions = "transactions" in violation ? violation.transactions : [violation.read.transaction];
    const witness = transactions.map(({ completion }) => completion);
    return [toWrongAnswer(nameTransactionCheck(violation.kind), witness)];
  }
  const altered = found.transactions.find((transaction) => findAlteredStep(transaction) !== undefined);
  const anomalies: TransactionAnomaly[] =
    altered === undefined ? [] : [{ kind: "bad-output", check: "altered-step", at: altered.completion.time }];
  for (const [name, cases] of reported) {
    if (name === "empty-transaction-graph") {
      anomalies.push({ kind: "nothing-checked", check: "unread-write" });
      continue;
    }
    for (const { witness } of cases) {
      const operations = witness === null ? [] : [witness.reader.completion];
      anomalies.push(toWrongAnswer(nameTransactionCheck(name), operations));
    }
  }
  return anomalies;
}

function nameTransactionCheck(anomalyName: string): WorkloadCheck<"transactions"> {
  return IMPOSSIBLE_READS.includes(anomalyName) ? "impossible-read" : "isolation";
}
