/** Recognises which adds a wrong total lacks, however the counter is built. */
import type { Run } from "@gossip-glomers/checkers";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { phrase } from "../wording/phrase.ts";
import { isAcknowledged, listAdds, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/** Recognises the first kill of one of `nodes` that had adds in its memory. */
export function explainKilledNode(run: Run, nodes: readonly string[]): Cause | undefined {
  const journal = Journal.of(run);
  for (const { role, node = "", at } of allFaultSteps(run)) {
    if (role !== "killed" || !nodes.includes(node)) continue;
    const earlierAdds = listAddsAt(run, node).filter(({ arrival }) => journal.timeAt(arrival) < at);
    if (earlierAdds.every(({ delta }) => delta === 0)) continue;
    return cause(
      { kind: "killed-after-adds", node, at, sum: sumDeltas(earlierAdds) },
      phrase("advice-persist-sums"),
    );
  }
  return undefined;
}

/** Recognises a total that is the sum of an obvious subset of the adds. */
export function explainPartialSum(run: Run, { node, total }: WrongRead): Cause | undefined {
  const adds = listAdds(run);
  if (total === sumDeltas(adds.filter(({ delta }) => delta > 0))) {
    return cause({ kind: "total-of-positive-adds", total }, phrase("advice-negative-deltas"));
  }
  if (total === sumDeltas(listAddsAt(run, node))) return cause({ kind: "total-of-own-adds", node, total });
  const omitted = listCounterNodes(run).find(
    (peer) => total === sumDeltas(adds) - sumDeltas(listAddsAt(run, peer)),
  );
  return omitted === undefined ? undefined : cause({ kind: "total-omits-node", omitted, total });
}

/** Recognises the precondition of a lost update in memory: the node had two adds in progress. */
export function explainConcurrentAdds(run: Run, { node, total }: WrongRead): Cause | undefined {
  const adds = listAddsAt(run, node).filter((add) => add.delta !== 0 && isAcknowledged(add));
  const hasDecrements = adds.some(({ delta }) => delta < 0);
  // Lost increments cannot make the total too high.
  if (!hasDecrements && total > sumDeltas(adds)) return undefined;
  for (const [index, later] of adds.entries()) {
    const earlier = adds[index - 1];
    if (earlier === undefined || earlier.acknowledgement < later.arrival) continue;
    const claim = {
      kind: "adds-overlapped",
      node,
      messages: [earlier.request.id, later.request.id],
    } as const;
    return cause(claim, phrase("advice-concurrent-adds"));
  }
  return undefined;
}
