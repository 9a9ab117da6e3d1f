/**
 * Works out which adds are missing from a wrong total. These functions look only at client operations and
 * injected faults, so they work for any counter design.
 */
import { listCrashes, MessageIndex, type Run } from "@gossip-glomers/trace";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { listAdds, listAddsAt, sumDeltas } from "./adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/**
 * Recognises a node that kept its sum only in memory. Finds the first time that one of `nodes` was killed
 * while its adds had a nonzero sum.
 *
 *     c1 → n0   add   delta 3
 *     (n0 is killed, and restarts)
 *     n0 → c1   read_ok   value 0
 */
export function explainKilledNode(run: Run, nodes: readonly string[]): Cause | undefined {
  const messageIndex = MessageIndex.of(run);
  for (const { node, from: at } of listCrashes(run)) {
    if (!nodes.includes(node)) continue;
    const earlierAdds = listAddsAt(run, node).filter(({ arrival }) => messageIndex.timeAt(arrival) < at);
    if (sumDeltas(earlierAdds) === 0) continue;
    const fact = phrase("killed-after-adds", { node, at, sum: sumDeltas(earlierAdds) });
    return cause(fact);
  }
  return undefined;
}

/** Recognises a total that is exactly the sum of the reading node's own adds. */
export function explainPartialSum(run: Run, { node, total }: WrongRead): Cause | undefined {
  // A total of 0 also fits a node that counts nothing, and a single node has only its own adds.
  if (total === 0 || listAdds(run).every((add) => add.node === node)) return undefined;
  if (total !== sumDeltas(listAddsAt(run, node))) return undefined;
  return cause(phrase("total-of-own-adds", { node, total }));
}
