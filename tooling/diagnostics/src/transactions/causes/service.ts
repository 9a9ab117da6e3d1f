/**
 * Explains a missed write where the nodes keep their data in a key-value service.
 *
 * The recognisers follow the write on its way to the read:
 *
 * 1. It was never stored: the node confirmed the transaction although its cas had failed.
 * 2. It was stored and then lost: an update replaced `{"7":[1,2]}` by `{"7":[1,3]}`.
 * 3. The service returned an outdated value, as seq-kv and lww-kv may.
 * 4. The reader's node did not ask the service at all.
 */
import { formatValue, type MicroOperation } from "@gossip-glomers/checkers";
import {
  type Datum,
  type ExactJson,
  isExactList,
  isExactRecord,
  Journal,
  type Run,
} from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../../causes/service-reads.ts";
import { listHandlerCalls, listHandlerReads } from "../../evidence/handler-activity.ts";
import { findHandling, type Handling } from "../../evidence/handling.ts";
import {
  isAppliedUpdate,
  listServiceCalls,
  mayStoreKey,
  namesKey,
  type ServiceCall,
} from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { Miss } from "../anomaly.ts";
import type { TransactionContext } from "../context.ts";

/** @param reading how the transaction that missed the write was handled */
export function explainMissAtService(
  context: TransactionContext,
  miss: Miss,
  reading: Handling,
): Cause | undefined {
  return (
    explainMissingCommit(context, miss) ??
    explainOverwrittenAppend(context, miss.toStep, reading) ??
    explainStaleRead(context.run, miss.fromStep.key, reading) ??
    explainReadWithoutServiceCall(context.run, miss.from.completion)
  );
}

/** Nodes commit with a cas, but the writer was confirmed without one that had succeeded. */
function explainMissingCommit(
  context: TransactionContext,
  { to: writer, toStep: write }: Miss,
): Cause | undefined {
  const { run } = context;
  const writing = findHandling(run, writer.completion);
  const calls = listServiceCalls(run);
  const usesCas = calls.some(({ type }) => type === "cas");
  if (!usesCas || writer.status !== "ok" || writing === null) return undefined;

  const journal = Journal.of(run);
  const attempts = listHandlerCalls(run, writing).filter(({ type }) => type === "cas");
  const succeededInTime = ({ isOk, reply }: ServiceCall) =>
    isOk && journal.sendPosition(reply) < writing.handlerReplyPosition;
  // A node that uses its cas only for a lock stores the data with a plain write.
  const isStored = calls.some((call) => call.type !== "read" && succeededInTime(call) && holds(call, write));
  if (isStored || attempts.some(succeededInTime)) return undefined;

  const last = attempts.at(-1);
  const messages = [writing.request.id, ...(last === undefined ? [] : [last.reply.id])];
  return {
    claims: [{ kind: "txn-confirmed-without-cas", node: writing.node, messages }],
    advice: phrase("advice-confirm-only-after-cas"),
    // The refusal of the last cas is the message to blame. Without one, there is none.
    isInternal: last === undefined,
  };
}

/**
 * An update dropped an element from a list. A register, in contrast, may lose its value to any newer write.
 */
function explainOverwrittenAppend(context: TransactionContext, append: MicroOperation, reading: Handling) {
  if (!context.isList) return undefined;
  const journal = Journal.of(context.run);
  const update = listServiceCalls(context.run).findLast((call) => {
    const isBeforeRead = journal.sendPosition(call.reply) < reading.handlerReplyPosition;
    return isAppliedUpdate(call) && isBeforeRead && removesElement(call, append);
  });
  if (update?.previousUpdate === undefined) return undefined;
  return cause(
    {
      kind: "txn-append-overwritten",
      node: update.node,
      service: update.service,
      key: formatValue(append.key),
      value: formatValue(append.value),
      messages: [update.previousUpdate.request.id, update.request.id],
    },
    phrase(update.type === "cas" ? "advice-rerun-after-failed-cas" : "advice-cas-from-read-value"),
  );
}

/**
 * A node may read until it gets a fresh value, so only its last read of each of the service's keys counts.
 */
function explainStaleRead(run: Run, key: Datum, reading: Handling): Cause | undefined {
  const reads = listHandlerReads(run, reading).filter((read) => mayStoreKey(read.key, key));
  const lastReads = new Map(reads.map((read) => [`${read.service} ${read.key}`, read]));
  for (const read of lastReads.values()) {
    const stale = explainStaleServiceRead(read, String(key));
    if (stale !== undefined) return stale;
  }
  return undefined;
}

/** False if the layout of the new value is not understood, because the element may then be anywhere in it. */
function removesElement(update: ServiceCall, append: MicroOperation): boolean {
  if (!holds(update.previousUpdate, append)) return false;
  const elements = readStoredElements(update, append.key);
  return elements !== undefined && !elements.includes(append.value);
}

/** Whether the value that a call read or stored contains a client's write. */
function holds(call: ServiceCall | undefined, { key, value }: MicroOperation): boolean {
  return call !== undefined && readStoredElements(call, key)?.includes(value) === true;
}

/**
 * Returns what a call read or stored for a client's key. It understands two layouts: the whole database in
 * one object, such as `{"7":[1,2]}`, and one entry per key, such as `[1,2]` under "list-7". Otherwise it
 * returns undefined.
 */
function readStoredElements(
  { key: serviceKey, value }: ServiceCall,
  key: Datum,
): readonly Datum[] | undefined {
  if (isExactRecord(value)) {
    const isDatabase = Object.keys(value).every((name) => /^\d+$/.test(name));
    return isDatabase ? toElements(value[String(key)] ?? []) : undefined;
  }
  // With two numbers, as in "n0-7", the name is more likely that of an immutable version.
  const hasOneNumber = serviceKey.match(/\d+/g)?.length === 1;
  return hasOneNumber && namesKey(key, serviceKey) ? toElements(value) : undefined;
}

/** A register's number or a list of numbers. Anything else is a layout that we do not understand. */
function toElements(value: ExactJson | undefined): readonly Datum[] | undefined {
  if (typeof value === "number") return [value];
  if (!isExactList(value)) return undefined;
  const numbers = value.filter((element) => typeof element === "number");
  return numbers.length === value.length ? numbers : undefined;
}
