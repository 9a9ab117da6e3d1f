/**
 * Explains the violations that Elle misses but our complete checks find.
 *
 * Elle searches for cycles using only the dependencies observed by reads. The complete checks also consider
 * unobserved write orders. They report one of three things:
 *
 * - An impossible read, such as a read of an aborted write. We reuse the explanation for Elle's anomaly.
 * - A dependency cycle. The finding lists the edges, and justifies each version order.
 * - A few transactions that form a cycle however their writes are ordered.
 */

import {
  anomalyName,
  type Cycle,
  formatValue,
  type ReadViolation,
  type ViolatedModel,
  type Violation,
} from "@gossip-glomers/checkers";
import { isVector } from "@gossip-glomers/trace";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { MAX_STEPS, selectSteps } from "../steps/arrange.ts";
import { describeNodeOrClient } from "../steps/history-params.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { TransactionContext } from "./context.ts";
import { describeCycle } from "./cycle-anomalies.ts";
import { collectDataDependencies, describeDependency, justifyVersionOrder } from "./dependencies.ts";
import { explainAnomaly, explainWitness, findAlteredReplyAmong } from "./explain-anomaly.ts";
import { describeGarbageRead, describeReorderedAppends } from "./read-anomalies.ts";
import { describeTransaction, labelRequests } from "./steps.ts";

/** A violation caused by the order of several transactions, rather than by a single read. */
type OrderViolation = Exclude<Violation, ReadViolation>;

/** Each inferred edge is justified by another cycle, so a full proof may have hundreds of lines. */
const MAX_PROOF_LINES = 40;

export function explainViolation(
  context: TransactionContext,
  { model, violation }: ViolatedModel,
): readonly Finding[] {
  const name = anomalyName(violation);
  const explain = (): FindingCase => {
    const explained =
      "read" in violation ? explainRead(context, violation) : explainOrder(context, violation, model);
    const quotes = explained.quotes ?? [];
    return { ...explained, quotes, details: [phrase("detail-violated-model", { name, model }), ...quotes] };
  };
  return buildFindings(context.run, name, "error", [explain]);
}

/**
 * Explains an impossible read by reusing the explanations for Elle's anomalies. Under stronger consistency
 * models, Elle detects most of the same reads.
 */
function explainRead(context: TransactionContext, violation: ReadViolation): FindingCase {
  const { transaction: reader, step } = violation.read;
  switch (violation.kind) {
    case "G1a":
    case "G1b": {
      const kind = violation.kind === "G1a" ? "aborted-read" : "intermediate-read";
      const { transaction: writer, step: write } = violation.write;
      return explainWitness(context, { kind, reader, step, writer, value: write.value });
    }
    case "future-read":
    case "internal":
      return explainWitness(context, { kind: "internal", reader, step });
    case "duplicate-elements": {
      const { value } = violation.write.step;
      return explainWitness(context, { kind: "duplicate-element", reader, step, value });
    }
    case "incompatible-order": {
      const { transaction: other, step: otherStep } = violation.otherRead;
      return explainWitness(context, { kind: "incompatible-order", reader, step, other, otherStep });
    }
    case "garbage-read":
      if (context.isList && !isVector(step.value)) return explainScalarRead(context, violation);
      return explainAnomaly(context, describeGarbageRead(context, violation.read, violation.value));
    case "reordered-appends": {
      const { read, first, second } = violation;
      return explainAnomaly(
        context,
        describeReorderedAppends(context, read, first.transaction, first.step.value, second.step.value),
      );
    }
  }
}

/** A read of a list returned something else, such as 5 instead of [5]. */
function explainScalarRead(context: TransactionContext, { read }: ReadViolation): FindingCase {
  const { transaction, step } = read;
  return {
    headline: phrase("read-is-not-a-list", {
      ...describeNodeOrClient(context.run, transaction.completion),
      key: formatValue(step.key),
      value: formatValue(step.value),
    }),
    because: [phrase("advice-read-returns-list")],
    at: transaction.completion.time,
    steps: listWitnessSteps(context.run, {
      operations: [describeTransaction(transaction, new Set([step.keyIdentity]), { isWrong: true })],
    }),
    operations: [transaction.completion.index],
  };
}

function explainOrder(context: TransactionContext, violation: OrderViolation, model: string): FindingCase {
  const { transactions } = violation;
  const altered = findAlteredReplyAmong(context, transactions);
  if (altered !== undefined) return explainAnomaly(context, altered);

  const cycle = violation.kind === "cycle" ? violation.cycle : [];
  const lead = explainCertainCycle(context, violation) ?? describeInGeneral(violation, model);
  const keys = new Set(collectDataDependencies(cycle).map(({ toStep }) => toStep.keyIdentity));
  // If the diagram has no room for all transactions, those of the main cycle matter most.
  const byRelevance = new Set([...cycle.map(({ from }) => from), ...transactions]);
  const operations = [...byRelevance].slice(0, MAX_STEPS).map((txn) => describeTransaction(txn, keys));
  const allSteps = listWitnessSteps(context.run, { operations });
  const dependencies = cycle.map((dependency) => describeDependency(context, dependency));
  return {
    ...lead,
    steps: labelRequests(selectSteps([...(lead.steps ?? []), ...allSteps]), transactions),
    operations: transactions.map(({ completion }) => completion.index),
    quotes: [...(lead.quotes ?? []), ...limitProof([...dependencies, ...justifyVersionOrders(cycle)])],
  };
}

/**
 * Explains the violation's cycle, or returns undefined if the cycle relies on an inferred write order. Such a
 * cycle is only one of several ways in which the history could fail, so it does not identify the anomaly.
 */
function explainCertainCycle(
  context: TransactionContext,
  violation: OrderViolation,
): FindingCase | undefined {
  if (violation.kind !== "cycle" || anomalyName(violation) === "inferred-cycle") return undefined;
  const edge = violation.cycle.find(({ type }) => type === "rw") ?? violation.cycle[0];
  if (edge === undefined) return undefined;
  // Pass an empty `cycle`, because the caller already lists the dependencies in its longer proof.
  return explainAnomaly(context, { ...describeCycle(context, violation.cycle, edge.from), cycle: [] });
}

function describeInGeneral(violation: OrderViolation, model: string): FindingCase {
  const { transactions } = violation;
  const reason =
    violation.kind === "cycle"
      ? phrase("cycle-is-forbidden")
      : phrase("every-write-order-fails", { keys: violation.keys.map(formatValue) });
  return {
    headline: phrase("transactions-violate-model", { count: transactions.length, model }),
    because: [reason],
    at: transactions.reduce((latest, { completion }) => Math.max(latest, completion.time), 0),
  };
}

function justifyVersionOrders(cycle: Cycle): readonly Phrase[] {
  return collectDataDependencies(cycle).flatMap((dependency) => justifyVersionOrder(dependency) ?? []);
}

function limitProof(lines: readonly Phrase[]): readonly Phrase[] {
  const distinct = [...new Map(lines.map((line) => [JSON.stringify(line), line])).values()];
  if (distinct.length <= MAX_PROOF_LINES) return distinct;
  return [...distinct.slice(0, MAX_PROOF_LINES), phrase("proof-is-truncated")];
}
