/** Recognises a node that ignores the writes of the transaction which it is executing. This needs no trace. */
import { hasValue } from "@gossip-glomers/checkers";
import { type Cause, cause } from "../../finding/cause.ts";
import type { TransactionContext } from "../context.ts";

/** With fewer reads, a pattern may be chance. */
const MIN_READS = 10;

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
