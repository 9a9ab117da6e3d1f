/**
 * Tells the writes that a message replicates from the results of reads that it merely includes.
 *
 * Many nodes send their peers the whole transaction as they returned it. In `[["r",7,3],["w",12,5]]` the 3 is
 * an old value, but it is not being resent.
 */
import { type ExactJson, isExactList, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import type { ValueFlow } from "../evidence/value-flow.ts";
import type { WrittenValue } from "../evidence/written-values.ts";

export function listReplicatedWrites(flow: ValueFlow, message: SendEvent): readonly WrittenValue[] {
  const reads = listReadMicroOps(message.body);
  const isReadResult = ({ key, value }: WrittenValue) =>
    reads.some((fields) => fields.includes(Number(key)) && fields.includes(value));
  return flow.carriedBy(message).filter((written) => !isReadResult(written));
}

/** Returns the fields of each `["r",7,3]` or `{"op":"r","key":7,"value":3}`, at any depth. */
function listReadMicroOps(part: ExactJson | undefined): readonly (readonly unknown[])[] {
  if (!isExactList(part) && !isExactRecord(part)) return [];
  const fields = Object.values(part);
  return fields.includes("r") ? [fields] : fields.flatMap(listReadMicroOps);
}
