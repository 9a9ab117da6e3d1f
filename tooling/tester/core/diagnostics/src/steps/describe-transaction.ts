/**
 * Describes a transaction, showing only the keys that the anomaly concerns. For `[["r",3,null],["w",7,5]]`, a
 * story about key 7 says "c1 writes 5 to key 7".
 */
import { formatValue, type Identity, identityOf, isTimeout } from "@gossip-glomers/checkers";
import { type Datum, itemsOf, type Operation, type Run, toName } from "@gossip-glomers/trace";
import { findInvocation, findReplyingNode, nameClient } from "../evidence/operations.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import type { RequestedMicroOp, ReturnedRead } from "../wording/phrases/transactions.ts";
import { toReadResult } from "../wording/read-result.ts";

/** @param keys the keys to show. If the transaction uses none of them, all its keys are shown. */
export function describeKeys(
  run: Run,
  operation: Operation,
  keys: ReadonlySet<Identity>,
): Phrase | undefined {
  const client = nameClient(run, operation);
  const requested = listMicroOps(findInvocation(run, operation));
  const hasRelevantKey = requested.some(({ key }) => keys.has(identityOf(key)));
  const isShown = ({ key }: MicroOp) => !hasRelevantKey || keys.has(identityOf(key));
  const microOps = requested.filter(isShown).map(
    ({ f, key, value }): RequestedMicroOp => ({
      f,
      key: formatValue(key),
      value: f === "read" ? null : formatValue(value),
    }),
  );
  if (operation.type === "invoke") return phrase("step-txn-request", { client, microOps });

  // Do not call a timeout an abort, even if the history records it as failed.
  if (operation.type === "info" || isTimeout(run, operation)) return undefined;
  const parties = { node: findReplyingNode(run, operation), client };
  if (operation.type === "fail") return phrase("step-txn-aborts", parties);

  const reads: ReturnedRead[] = [];
  for (const { f, key, value } of listMicroOps(operation).filter(isShown)) {
    const read = { key: formatValue(key), result: toReadResult(value) };
    const isRepetition = JSON.stringify(read) === JSON.stringify(reads.at(-1));
    if (f === "read" && !isRepetition) reads.push(read);
  }
  if (reads.length === 0) return phrase("step-txn-commits", parties);
  return phrase("step-txn-returns", { ...parties, hasWrites: microOps.some(({ f }) => f !== "read"), reads });
}

interface MicroOp {
  readonly f: RequestedMicroOp["f"];
  readonly key: Datum;
  readonly value: Datum;
}

function listMicroOps({ value: txn }: Operation): readonly MicroOp[] {
  return (itemsOf(txn) ?? []).map((microOp) => {
    const [name, key = null, value = null] = itemsOf(microOp) ?? [];
    if (toName(name) === "r") return { f: "read", key, value: itemsOf(value) ?? value };
    return { f: toName(name) === "append" ? "append" : "write", key, value };
  });
}
