/** Lists client calls with their history positions. The proofs about set and counter reads use them. */
import type { Datum, OperationType } from "@gossip-glomers/trace";
import { cachePerTrace, type RawTrace } from "./raw-trace.ts";

export interface CompletedCall {
  readonly node: string | undefined;
  readonly f: string;
  readonly type: OperationType;
  readonly value: Datum;
  readonly invokedAt: number;
  readonly completedAt: number;
}

export type ReadPair = readonly [earlier: CompletedCall, later: CompletedCall];

export const listCalls: (raw: RawTrace) => readonly CompletedCall[] = cachePerTrace((raw) => {
  const invocations = new Map<unknown, number>();
  const calls: CompletedCall[] = [];
  for (const event of raw.events) {
    if (event.kind !== "op" || event.op.process === "nemesis") continue;
    const { process, f, type, value, index } = event.op;
    if (type === "invoke") invocations.set(process, index);
    else
      calls.push({
        node: event.node,
        f,
        type,
        value,
        invokedAt: invocations.get(process) ?? index,
        completedAt: index,
      });
  }
  return calls;
});

export function listRawReads(raw: RawTrace): readonly CompletedCall[] {
  return listCalls(raw).filter(({ f, type }) => f === "read" && type === "ok");
}

/** Pairs each successful read of a node with every one that began after it had completed. */
export function listSuccessiveReads(raw: RawTrace, node: string): readonly ReadPair[] {
  const reads = listRawReads(raw).filter((read) => read.node === node);
  return reads.flatMap((earlier) =>
    reads.filter((later) => earlier.completedAt < later.invokedAt).map((later): ReadPair => [earlier, later]),
  );
}
