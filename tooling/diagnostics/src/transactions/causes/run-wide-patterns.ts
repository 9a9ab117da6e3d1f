/** Patterns that hold for every read of a run. They point to a bug inside the node, and need no trace. */
import { elementsOf, hasValue } from "@gossip-glomers/checkers";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { TransactionContext } from "../context.ts";

/** With fewer reads, a pattern may be chance. */
const MIN_READS = 10;

/**
 * No read returns what another transaction wrote. Typically the node keeps its writes in a copy that it
 * throws away, or stores them under 7 and looks them up under "7".
 */
export function explainEmptyReads(context: TransactionContext): Cause | undefined {
  const reads = context.listReads().filter(({ ownWrite }) => ownWrite === undefined);
  const areAllEmpty = reads.every(({ step }) => elementsOf(step.value).length === 0);
  if (reads.length < MIN_READS || !areAllEmpty) return undefined;
  // If a service did return stored data, the mistake is in how the node uses it.
  const successfulRead = listServiceCalls(context.run).find(({ type, isOk }) => type === "read" && isOk);
  const advice =
    successfulRead === undefined
      ? phrase("advice-keep-committed-writes")
      : phrase("advice-use-loaded-state", { service: successfulRead.service });
  return cause({ kind: "txn-all-external-reads-empty", count: reads.length }, advice);
}

/** No read returns what its own transaction wrote: `[["w",7,1],["r",7,null]]` never reads the 1. */
export function explainIgnoredOwnWrites(context: TransactionContext): Cause | undefined {
  let count = 0;
  for (const { step, ownWrite } of context.listReads()) {
    if (ownWrite === undefined) continue;
    if (hasValue(step, ownWrite.value)) return undefined;
    count++;
  }
  return count < MIN_READS ? undefined : cause({ kind: "txn-own-writes-never-read", count });
}
