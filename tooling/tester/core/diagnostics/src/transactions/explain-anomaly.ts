/** Turns the witness of an anomaly into a case of a finding: headline, cause, advice and diagram. */
import type { Transaction, Witness } from "@gossip-glomers/checkers";
import { buildCase } from "../cases/build-case.ts";
import type { FindingCase } from "../cases/build-findings.ts";
import { pickCaseFields } from "../finding/cause.ts";
import { MAX_STEPS } from "../steps/arrange.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import type { Anomaly } from "./anomaly.ts";
import type { TransactionContext } from "./context.ts";
import { describeCycle, toDependency } from "./cycle-anomalies.ts";
import { describeDependency } from "./dependencies.ts";
import { findCause, findPartialReplication } from "./find-cause.ts";
import {
  describeAbortedRead,
  describeDuplicateElement,
  describeIncompatibleOrder,
  describeIntermediateRead,
  describeInternalAnomaly,
  findAlteredReply,
  findFutureRead,
} from "./read-anomalies.ts";
import { describeTransaction, labelRequests } from "./steps.ts";

/**
 * We list dependencies only for cycles up to this length. A longer list would mention transactions that do
 * not fit in the diagram.
 */
const MAX_LISTED_DEPENDENCIES = 6;

export interface ExplainedAnomaly extends FindingCase {
  readonly hasCause: boolean;
  readonly phenomenon: Anomaly["phenomenon"];
  /** False for a cycle that can only be described by its dependencies. */
  readonly hasCommonName: boolean;
}

export function explainWitness(context: TransactionContext, witness: Witness): ExplainedAnomaly {
  const anomaly = classifyWitness(context, witness);
  return explainAnomaly(context, findUnderlyingAnomaly(context, witness, anomaly) ?? anomaly);
}

/**
 * Looks for a simpler mistake in the witness's replies. The checker's anomaly may be just a side effect of
 * one of these mistakes:
 *
 * - An *altered reply* changes a write or leaves out a step. Asked to append 5, a node replies that it
 *   appended 6. The checker believes the reply, and blames whichever transaction then reads the 5.
 * - A *future read* returns a value that its own transaction writes only later: `[r x [5]] [append x 5]`.
 *
 * An internal anomaly lies within one transaction, so only that one is examined.
 */
function findUnderlyingAnomaly(
  context: TransactionContext,
  { kind, reader }: Witness,
  { wrongTxn, others }: Anomaly,
): Anomaly | undefined {
  const suspects = kind === "internal" ? [reader] : [wrongTxn, ...others];
  const alteredReply = findAlteredReplyAmong(context, suspects);
  if (alteredReply !== undefined) return alteredReply;
  const mayBeFutureRead = kind === "cycle" || kind === "internal";
  return mayBeFutureRead ? findFutureReadAmong(context, suspects) : undefined;
}

function classifyWitness(context: TransactionContext, witness: Witness): Anomaly {
  switch (witness.kind) {
    case "aborted-read":
      return describeAbortedRead(context, witness);
    case "intermediate-read":
      return describeIntermediateRead(context, witness);
    case "internal":
      return describeInternalAnomaly(context, witness.reader, witness.step);
    case "duplicate-element":
      return describeDuplicateElement(context, witness);
    case "incompatible-order":
      return describeIncompatibleOrder(context, witness);
    case "cycle":
      return describeCycle(context, witness.edges.map(toDependency), witness.reader);
  }
}

/**
 * Finds the first reply that changed or omitted a requested step. The checker trusts what a reply says was
 * written, so any anomaly involving that transaction is a side effect of the altered reply.
 */
export function findAlteredReplyAmong(
  context: TransactionContext,
  transactions: readonly Transaction[],
): Anomaly | undefined {
  return transactions.map((txn) => findAlteredReply(context, txn)).find((anomaly) => anomaly !== undefined);
}

/**
 * Finds the first read of a value that the same transaction writes later. Such a read distorts Elle's
 * inferred version order, so Elle reports a cycle.
 */
function findFutureReadAmong(context: TransactionContext, transactions: readonly Transaction[]) {
  return transactions.map((txn) => findFutureRead(context, txn)).find((anomaly) => anomaly !== undefined);
}

export function explainAnomaly(context: TransactionContext, anomaly: Anomaly): ExplainedAnomaly {
  const { phenomenon, headline, wrongTxn, cycle = [] } = anomaly;
  const cause = findCause(context, anomaly);
  const others = [...new Set(anomaly.others)].filter((txn) => txn !== wrongTxn);
  const keys = new Set(anomaly.microOps.map(({ keyIdentity }) => keyIdentity));
  const listedCycle = cycle.length <= MAX_LISTED_DEPENDENCIES ? cycle : [];

  const key = String(anomaly.missedWrites?.[0]?.toStep.key ?? anomaly.microOps[0]?.key);
  const steps = listWitnessSteps(context.run, {
    operations: [
      describeTransaction(wrongTxn, keys, { isWrong: true }),
      // A cycle can be as long as the history, but a story has room for only a few transactions.
      ...others.slice(0, MAX_STEPS).map((txn) => describeTransaction(txn, keys)),
    ],
    cause,
    rootCause: findPartialReplication(context, anomaly),
    key,
    viewMessage: () => ({ focus: { on: "carried-key", key } }),
  });
  const definition = phenomenon === null ? [] : [phrase("detail-phenomenon", { phenomenon })];
  const dependencies = listedCycle.map((dependency) => describeDependency(context, dependency));
  const explained = buildCase({
    headline,
    ...pickCaseFields(cause),
    advice: cause?.advice ?? anomaly.advice,
    steps: labelRequests(
      steps,
      listedCycle.map(({ from }) => from),
    ),
    quotes: [...definition, ...dependencies],
    key,
    at: wrongTxn.completion.time,
    operations: [...others, wrongTxn].map(({ completion }) => completion.index),
  });
  return {
    ...explained,
    phenomenon,
    hasCause: cause !== undefined,
    hasCommonName: anomaly.isUnnamed !== true,
  };
}
