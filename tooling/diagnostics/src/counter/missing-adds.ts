/**
 * Recognises which adds a wrong total lacks. These recognisers look only at the clients' operations and the
 * test's faults, so they fit any design of a counter.
 */
import { Journal, listCrashes, type Run } from "@gossip-glomers/history";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { isAcknowledged, listAdds, listAddsAt, sumDeltas } from "./adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/**
 * Recognises a node that kept its sum only in memory. Returns the first kill of one of `nodes` that had
 * something to lose.
 *
 *     c1 → n0   add   delta 3
 *     (n0 is killed, and restarts)
 *     n0 → c1   read_ok   value 0
 */
export function explainKilledNode(run: Run, nodes: readonly string[]): Cause | undefined {
  const journal = Journal.of(run);
  for (const { node, from: at } of listCrashes(run)) {
    if (!nodes.includes(node)) continue;
    const earlierAdds = listAddsAt(run, node).filter(({ arrival }) => journal.timeAt(arrival) < at);
    if (earlierAdds.every(({ delta }) => delta === 0)) continue;
    const fact = phrase("killed-after-adds", { node, at, sum: sumDeltas(earlierAdds) });
    return cause(fact);
  }
  return undefined;
}

/**
 * Recognises a total that is exactly the sum of the positive adds, or of the reading node's own adds. After
 * adds of 3, -2 and 4, for example, a total of 7 suggests an unsigned number.
 */
export function explainPartialSum(run: Run, { node, total }: WrongRead): Cause | undefined {
  const increments = listAdds(run).filter(({ delta }) => delta > 0);
  if (total === sumDeltas(increments)) {
    return cause(phrase("total-of-positive-adds", { total }));
  }
  if (total === sumDeltas(listAddsAt(run, node))) return cause(phrase("total-of-own-adds", { node, total }));
  return undefined;
}

/**
 * Recognises that two handlers of a single node may have raced for its sum. The race happens in memory, so
 * the trace can show only its precondition: two adds were in progress at the same time.
 *
 *     c1 → n0   add   delta 1
 *     c2 → n0   add   delta 2
 *     n0 → c1   add_ok
 */
export function explainConcurrentAdds(run: Run, { node }: WrongRead): Cause | undefined {
  const adds = listAddsAt(run, node).filter((add) => add.delta !== 0 && isAcknowledged(add));
  for (const [index, later] of adds.entries()) {
    const earlier = adds[index - 1];
    if (earlier === undefined || earlier.acknowledgement < later.arrival) continue;
    const fact = phrase("adds-overlapped", { node });
    return {
      facts: [fact],
      cited: [earlier.request, later.request],
    };
  }
  return undefined;
}
