/** Patterns that hold for every read of a run. They point to a bug inside the node, and need no trace. */
import { elementsOf, hasValue } from "@gossip-glomers/checkers";
import { listServiceCalls } from "../../evidence/service-calls.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import { phrase } from "../../wording/phrase.ts";
import type { TransactionContext } from "../context.ts";

/** With fewer reads, a pattern may be chance. */
const MIN_READS = 10;

/** No read returns what another transaction wrote. */
export function explainEmptyReads(context: TransactionContext): Cause | undefined {
  const reads = context.listReads().filter(({ ownWrite }) => ownWrite === undefined);
  if (reads.length < MIN_READS || reads.some(({ step }) => elementsOf(step.value).length > 0)) {
    return undefined;
  }
  const load = listServiceCalls(context.run).find(({ type, isOk }) => type === "read" && isOk);
  const advice =
    load === undefined
      ? phrase("advice-keep-committed-writes")
      : phrase("advice-use-loaded-state", { service: load.service });
  return cause({ kind: "txn-all-external-reads-empty", count: reads.length }, advice);
}

/** No read returns what its own transaction wrote. */
export function explainIgnoredOwnWrites(context: TransactionContext): Cause | undefined {
  let count = 0;
  for (const { step, ownWrite } of context.listReads()) {
    if (ownWrite === undefined) continue;
    if (hasValue(step, ownWrite.value)) return undefined;
    count++;
  }
  return count < MIN_READS ? undefined : cause({ kind: "txn-own-writes-never-read", count });
}
