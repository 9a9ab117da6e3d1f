/**
 * Classifies the anomalies that one wrong reply demonstrates. Cycles are in cycle-anomalies.ts.
 *
 *     anomaly               example
 *     aborted read          T1 writes 5 and fails. T2 reads 5.
 *     intermediate read     T1 writes 5 and then 6. T2 reads 5.
 *     garbage read          T1 reads 5, which nobody wrote.
 *     stale read            T1 writes 5 and commits. Then T2 begins, and reads the older 4.
 *     future read           T1 reads 5, and only then writes it.
 *     internal              T1 writes 5, and then reads 4.
 *     non-repeatable read   T1 reads 4, and then 5.
 *     duplicate element     T1 appends 5 once. T2 reads [5,5].
 *     reordered appends     T1 appends 5 and then 6. T2 reads [6,5].
 *     incompatible order    T1 reads [4,5]. T2 reads [4,6].
 *
 * A `describe…` function describes a witness that the checker found. A `find…` function looks for a mistake
 * that the checker reports under another name, or not at all.
 */

import {
  completedBefore,
  elementsOf,
  findAlteredStep,
  formatValue,
  hasValue,
  type Identity,
  identityOf,
  isSameDatum,
  isWrite,
  lastWrite,
  listFutureReads,
  type MicroOperation,
  type MissedWrite,
  type Transaction,
  type TransactionAccess,
  type WitnessOfKind,
} from "@gossip-glomers/checkers";
import { type Datum, isVector } from "@gossip-glomers/trace";
import { describeNodeOrClient } from "../steps/history-params.ts";
import { phrase } from "../wording/phrase.ts";
import type { QuotedMicroOp } from "../wording/phrases/transactions.ts";
import { toReadResult } from "../wording/read-result.ts";
import type { Anomaly, Miss } from "./anomaly.ts";
import type { TransactionContext } from "./context.ts";

/** The params that most headlines share: the node that executed a read, and the key. */
function nameRead(context: TransactionContext, reader: Transaction, step: MicroOperation) {
  return { ...describeNodeOrClient(context.run, reader.completion), key: formatValue(step.key) };
}

/** The values and list elements in `steps`, as a set, because a list can be as long as the history. */
function collectValues(steps: readonly MicroOperation[]): ReadonlySet<Identity> {
  return new Set(steps.flatMap(({ value }) => (isVector(value) ? value : [value])).map(identityOf));
}

export function describeAbortedRead(
  context: TransactionContext,
  { reader, step, writer, value }: WitnessOfKind<"aborted-read">,
): Anomaly {
  return {
    phenomenon: "aborted-read",
    headline: phrase("txn-aborted-read", { ...nameRead(context, reader, step), value: formatValue(value) }),
    wrongTxn: reader,
    others: [writer],
    microOps: [step],
  };
}

export function describeIntermediateRead(
  context: TransactionContext,
  { reader, step, writer, value }: Omit<WitnessOfKind<"intermediate-read">, "kind">,
): Anomaly {
  const finalWrite = lastWrite(writer.requestedSteps, step) ?? step;
  const seenWrite = { ...finalWrite, value };
  // If the list also contains the writer's final append, the real anomaly is that the appends were reordered.
  if (hasValue(step, finalWrite.value)) {
    return describeReorderedAppends(context, { transaction: reader, step }, writer, value, finalWrite.value);
  }
  return {
    phenomenon: "intermediate-read",
    headline: phrase("txn-intermediate-read", {
      ...nameRead(context, reader, step),
      value: formatValue(value),
      finalValue: formatValue(finalWrite.value),
    }),
    wrongTxn: reader,
    others: [writer],
    microOps: [step],
    missedWrites: [{ from: reader, fromStep: step, to: writer, toStep: finalWrite, seenWrite }],
  };
}

/**
 * Describes appends read out of order. `writer` appended `first` and then `second`, but in the list, `first`
 * is missing or follows `second`.
 */
export function describeReorderedAppends(
  context: TransactionContext,
  { transaction: reader, step }: TransactionAccess,
  writer: Transaction,
  first: Datum,
  second: Datum,
): Anomaly {
  return {
    phenomenon: null,
    headline: phrase("txn-reordered-appends", {
      ...nameRead(context, reader, step),
      first: formatValue(first),
      second: formatValue(second),
    }),
    wrongTxn: reader,
    others: [writer],
    microOps: [step],
  };
}

export function describeGarbageRead(
  context: TransactionContext,
  { transaction: reader, step }: TransactionAccess,
  value: Datum,
): Anomaly {
  return {
    phenomenon: "garbage-read",
    headline: phrase("txn-garbage-read", { ...nameRead(context, reader, step), value: formatValue(value) }),
    wrongTxn: reader,
    others: [],
    microOps: [step],
  };
}

export function describeDuplicateElement(
  context: TransactionContext,
  { reader, step, value }: WitnessOfKind<"duplicate-element">,
): Anomaly {
  const append = context.findWrite(step, value);
  if (append === undefined) return describeGarbageRead(context, { transaction: reader, step }, value);
  const count = elementsOf(step.value).filter((element) => isSameDatum(element, value)).length;
  return {
    phenomenon: "duplicate-element",
    headline: phrase("txn-duplicate-element", {
      ...nameRead(context, reader, step),
      value: formatValue(value),
      count,
    }),
    wrongTxn: reader,
    others: [append.transaction],
    microOps: [step],
  };
}

export function describeIncompatibleOrder(
  context: TransactionContext,
  { reader, step, other, otherStep }: WitnessOfKind<"incompatible-order">,
): Anomaly {
  const miss = findMissedAppend(context, { transaction: reader, step }, otherStep);
  // If the consistency model requires the reader to see the missed append, report a stale read. That is
  // simpler to explain.
  if (miss !== undefined && context.mustSee(reader, miss.to)) return describeStaleRead(context, miss);
  // Look for a cause only if the append completed earlier. Missing a concurrent append is allowed.
  const missedWrites = miss !== undefined && completedBefore(miss.to, reader) ? [miss] : [];
  return {
    phenomenon: "incompatible-order",
    headline: phrase("txn-incompatible-order", {
      ...nameRead(context, reader, step),
      result: toReadResult(step.value),
      otherNode: context.nameNode(other),
      otherResult: toReadResult(otherStep.value),
    }),
    wrongTxn: reader,
    others: [other],
    microOps: [step],
    missedWrites,
  };
}

/**
 * Finds the first element of `otherRead` that is missing from `read`. Returns a miss only if another
 * transaction appended that element and committed.
 */
function findMissedAppend(
  context: TransactionContext,
  { transaction: reader, step: read }: TransactionAccess,
  otherRead: MicroOperation,
): Miss | undefined {
  const seen = collectValues([read]);
  const absent = elementsOf(otherRead.value).find((element) => !seen.has(identityOf(element)));
  const append = absent === undefined ? undefined : context.findWrite(read, absent);
  if (append?.transaction.status !== "ok" || append.transaction === reader) return undefined;
  return { from: reader, fromStep: read, to: append.transaction, toStep: append.step };
}

/** Call this only if `context.mustSee` is true. Otherwise the consistency model allows the stale read. */
export function describeStaleRead(context: TransactionContext, miss: MissedWrite): Anomaly {
  const { from: reader, fromStep: read, to: writer, toStep: write } = miss;
  return {
    phenomenon: "stale-read",
    headline: phrase("txn-stale-read", {
      ...nameRead(context, reader, read),
      result: toReadResult(read.value),
      writer: context.nameNode(writer),
      value: formatValue(write.value),
    }),
    wrongTxn: reader,
    others: [writer],
    microOps: [read],
    missedWrites: [miss],
  };
}

/** Describes a read that contradicts the earlier steps of its own transaction. */
export function describeInternalAnomaly(
  context: TransactionContext,
  reader: Transaction,
  read: MicroOperation,
): Anomaly {
  const earlierSteps = reader.steps
    .slice(0, reader.steps.indexOf(read))
    .filter(({ keyIdentity }) => keyIdentity === read.keyIdentity);
  const params = { ...nameRead(context, reader, read), result: toReadResult(read.value) };
  const concurrentWriter = findConcurrentWriter(context, reader, read, earlierSteps);
  const evidence = {
    wrongTxn: reader,
    others: concurrentWriter === undefined ? [] : [concurrentWriter],
    microOps: [read],
  };

  // A list keeps all appends, but a register only the last write.
  const ownWrites = earlierSteps.filter(isWrite);
  const expectedWrites = context.isList ? ownWrites : ownWrites.slice(-1);
  const seen = collectValues([read]);
  const unseen = expectedWrites.findLast(({ value }) => !seen.has(identityOf(value)));
  if (unseen !== undefined) {
    return {
      phenomenon: "internal",
      headline: phrase("txn-own-write-missed", { ...params, value: formatValue(unseen.value) }),
      ...evidence,
    };
  }
  const previous = earlierSteps.at(-1);
  const followsRead = previous !== undefined && !isWrite(previous);
  if (followsRead && !isSameDatum(previous.value, read.value)) {
    return {
      phenomenon: "non-repeatable-read",
      headline: phrase("txn-non-repeatable-read", { ...params, earlierResult: toReadResult(previous.value) }),
      ...evidence,
    };
  }
  return {
    phenomenon: "internal",
    headline: phrase("txn-read-contradicts-own-steps", params),
    ...evidence,
  };
}

/**
 * Finds another transaction whose write became visible while `reader` was running. To do so, takes the newest
 * value in `read` that does not occur in `earlierSteps`, and returns that value's writer.
 */
function findConcurrentWriter(
  context: TransactionContext,
  reader: Transaction,
  read: MicroOperation,
  earlierSteps: readonly MicroOperation[],
): Transaction | undefined {
  const known = collectValues(earlierSteps);
  const value = elementsOf(read.value).findLast((element) => !known.has(identityOf(element)));
  const writer = value === undefined ? undefined : context.findWrite(read, value)?.transaction;
  return writer === reader ? undefined : writer;
}

/** Finds a read that returned a value which its own transaction writes only later. */
export function findFutureRead(context: TransactionContext, txn: Transaction): Anomaly | undefined {
  const [first] = txn.status === "ok" ? listFutureReads(txn.steps) : [];
  if (first === undefined) return undefined;
  const { read, write } = first;
  return {
    phenomenon: "future-read",
    headline: phrase("txn-future-read", { ...nameRead(context, txn, read), value: formatValue(write.value) }),
    wrongTxn: txn,
    others: [],
    microOps: [read],
  };
}

/** Finds a step that the reply changed or left out. */
export function findAlteredReply(context: TransactionContext, txn: Transaction): Anomaly | undefined {
  const altered = findAlteredStep(txn);
  if (altered === undefined) return undefined;
  const { requested, returned } = altered;
  return {
    phenomenon: null,
    headline: phrase("txn-reply-alters-step", {
      ...describeNodeOrClient(context.run, txn.completion),
      requested: quoteMicroOp(context, requested),
      returned: returned === undefined ? null : quoteMicroOp(context, returned),
    }),
    advice: phrase("advice-repeat-every-step"),
    wrongTxn: txn,
    others: [],
    microOps: txn.requestedSteps,
  };
}

function quoteMicroOp({ isList }: TransactionContext, step: MicroOperation): QuotedMicroOp {
  const writeFunction = isList ? "append" : "w";
  return {
    f: isWrite(step) ? writeFunction : "r",
    key: formatValue(step.key),
    value: toReadResult(step.value),
  };
}
