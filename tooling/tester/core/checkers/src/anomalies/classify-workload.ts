/** Tells a workload's wrong answers from its missing updates. */

import type { Operation } from "@gossip-glomers/trace";
import type { CounterAnalysis } from "../counter/counter.ts";
import { totalOf } from "../counter/values.ts";
import type { KafkaAnalysis } from "../maelstrom/kafka.ts";
import type { WorkloadAnalysis } from "../results/analysis.ts";
import type { SetAnalysis } from "../set-full/set-full.ts";
import type { TransactionAnalysis } from "../transactions/check.ts";
import { findAlteredStep } from "../transactions/transaction.ts";
import type { Anomaly, AnomalyKind } from "./anomaly.ts";

const MISSING_UPDATE: Anomaly = { kind: "missing-update" };
const WRONG_TOTAL: Anomaly = { kind: "wrong-total" };
/** For an unknown verdict. If the lack of results makes a run invalid, that anomaly is not tolerated. */
const NOTHING_CHECKED: Anomaly = { kind: "nothing-checked", isTolerated: true };
const UNDECIDED: Anomaly = { kind: "undecided" };

/** Had a stopped run continued, a missing update might have arrived, or a read might have succeeded. */
const NEED_END_OF_RUN: readonly AnomalyKind[] = ["lost-write", "missing-update", "nothing-checked"];

export function classifyWorkload(
  analysis: WorkloadAnalysis,
  valid: false | "unknown",
  isCutShort: boolean,
): readonly Anomaly[] {
  const anomalies = valid === false ? classifyInvalid(analysis) : classifyUnknown(analysis);
  return isCutShort ? anomalies.filter(({ kind }) => !NEED_END_OF_RUN.includes(kind)) : anomalies;
}

function classifyUnknown(analysis: WorkloadAnalysis): readonly Anomaly[] {
  switch (analysis.kind) {
    case "counter":
      return analysis.isChecked ? [] : [NOTHING_CHECKED];
    case "kafka":
      // Maelstrom's verdict is unknown whenever its analysis fails, even if the history has anomalies.
      return analysis.isByDefinition ? [NOTHING_CHECKED] : classifyLog(analysis);
    case "queue":
    case "set-full":
      return [NOTHING_CHECKED];
    case "specification":
      return [UNDECIDED];
    case "transactions":
      return analysis.undecided.length > 0 ? [UNDECIDED] : [];
    case "uncheckable":
      return [toWrongAnswer(analysis.reason.operations)];
    default:
      return [];
  }
}

function classifyInvalid(analysis: WorkloadAnalysis): readonly Anomaly[] {
  switch (analysis.kind) {
    case "counter":
      return classifyCounter(analysis);
    case "echo":
      return analysis.wrong.map(({ completion }) => toWrongAnswer([completion]));
    case "kafka":
      return classifyLog(analysis);
    case "linearizability":
      return analysis.registers.flatMap(({ valid, firstUnlinearizable }) =>
        valid === false ? toWrongAnswer(firstUnlinearizable ? [firstUnlinearizable.end] : []) : [],
      );
    case "queue": {
      const wrong = analysis.unexpected.map(({ delivery }) => toWrongAnswer([delivery.completion]));
      return analysis.lost.length > 0 ? [...wrong, MISSING_UPDATE] : wrong;
    }
    case "set-full":
      return classifySet(analysis);
    case "specification": {
      const refuted = analysis.keys.filter(({ valid }) => valid === false);
      const witnesses = [
        ...analysis.violations.map(({ calls }) => calls),
        ...refuted.map(({ deadEnd }) => (deadEnd === null ? [] : [deadEnd.blocked])),
      ];
      return witnesses.map((calls) => toWrongAnswer(calls.map((call) => call.completion ?? call.invocation)));
    }
    case "transactions":
      return classifyTransactions(analysis);
    case "uncheckable":
      return [toWrongAnswer(analysis.reason.operations)];
    case "unique-ids":
      return analysis.duplicates.map((operations) => toWrongAnswer(operations.slice(0, 2)));
  }
}

/** @param witness - the operations that prove the answer wrong. The last of them gives the time. */
function toWrongAnswer(witness: readonly Operation[]): Anomaly {
  const at = witness.reduce((latest, { time }) => Math.max(latest, time), 0);
  return witness.length === 0 ? { kind: "wrong-answer" } : { kind: "wrong-answer", at };
}

function classifyCounter({ finalReads, impossible, stale, isByDefinition }: CounterAnalysis): Anomaly[] {
  const wrongTotals = finalReads.filter(({ valid }) => valid === false);
  // A node that retries after its own timeout may apply an add twice. So a delay can explain a total that stays
  // too high, and the earlier reads of that total.
  if (wrongTotals.some(({ read, sums }) => totalOf(read) > sums.highest)) return [WRONG_TOTAL];
  const wrong = isByDefinition ? impossible.map(({ read }) => toWrongAnswer([read])) : [];
  return stale.length > 0 || wrongTotals.length > 0 ? [...wrong, WRONG_TOTAL] : wrong;
}

function classifySet({
  convergence,
  outcomes,
  stale,
  forbidsStaleReads,
  isByDefinition,
}: SetAnalysis): Anomaly[] {
  const wrong = isByDefinition
    ? convergence.impossible.map(({ read }) => toWrongAnswer([read.completion]))
    : [];
  const isMissing =
    outcomes.some(({ outcome }) => outcome === "lost") || (forbidsStaleReads && stale.length > 0);
  return isMissing ? [...wrong, MISSING_UPDATE] : wrong;
}

function classifyLog(kafka: KafkaAnalysis): readonly Anomaly[] {
  const { log, failure, unseen, blindSpot } = kafka;
  const anomalies: Anomaly[] = [];
  for (const [type, cases] of kafka.anomalies) {
    if (type === "lost-write") anomalies.push({ kind: "lost-write" });
    else if (type === "empty-transaction-graph") anomalies.push({ kind: "nothing-checked" });
    else for (const { operations } of cases) anomalies.push(toWrongAnswer(operations));
  }
  if (failure?.kind === "phantom")
    for (const { operations } of failure.cases) anomalies.push(toWrongAnswer(operations));
  if (unseen !== null && blindSpot === null) {
    const wasAnyPolled = [...log.acknowledgedReads.values()].some((values) => values.size > 0);
    anomalies.push(wasAnyPolled ? MISSING_UPDATE : { kind: "nothing-checked" });
  }
  if (!kafka.isByDefinition) return anomalies;
  if (kafka.unseenAtEnd.length > 0) anomalies.push(MISSING_UPDATE);
  for (const { at } of kafka.skippedStarts) anomalies.push({ kind: "wrong-answer", at });
  for (const { reply } of kafka.inventedCommits) anomalies.push({ kind: "wrong-answer", at: reply.at });
  return anomalies;
}

function classifyTransactions({ found, reported, violated }: TransactionAnalysis): readonly Anomaly[] {
  if (violated !== null) {
    const { violation } = violated;
    const transactions = "transactions" in violation ? violation.transactions : [violation.read.transaction];
    return [toWrongAnswer(transactions.map(({ completion }) => completion))];
  }
  const altered = found.transactions.find((transaction) => findAlteredStep(transaction) !== undefined);
  const anomalies: Anomaly[] =
    altered === undefined ? [] : [{ kind: "bad-output", at: altered.completion.time }];
  for (const [name, cases] of reported) {
    if (name === "empty-transaction-graph") anomalies.push({ kind: "nothing-checked" });
    else
      for (const { witness } of cases)
        anomalies.push(toWrongAnswer(witness ? [witness.reader.completion] : []));
  }
  return anomalies;
}
