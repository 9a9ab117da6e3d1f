/**
 * Explains a wrong total of a counter that the nodes replicate among themselves, without a service.
 *
 * If the total is too low, we look for adds that never reached the reading node. Failing that, the story
 * quotes the last messages that the node received.
 */
import type { Run } from "@gossip-glomers/trace";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import type { Cause } from "../finding/cause.ts";
import { listCounterNodes, mayBePartialSum } from "./adds.ts";
import { explainUnreachedAdd } from "./lost-adds.ts";
import { explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import type { WrongRead } from "./wrong-read.ts";

export function explainReplicatedCounter(run: Run, read: WrongRead): Cause | undefined {
  const nodes = listCounterNodes(run);
  // A single node has nothing to replicate, so advice about peers would mislead.
  if (nodes.length === 1) return explainSingleNode(run, read);
  return (
    explainIsolatedNodes(run, read.node) ?? explainUnknownAdds(run, read) ?? explainPartialSum(run, read)
  );
}

function explainSingleNode(run: Run, read: WrongRead): Cause | undefined {
  if (!mayBePartialSum(run, read.total)) return undefined;
  return explainKilledNode(run, [read.node]);
}

/** Looks for adds that the reading node missed. */
function explainUnknownAdds(run: Run, read: WrongRead): Cause | undefined {
  if (!mayBePartialSum(run, read.total)) return undefined;
  return explainKilledNode(run, [read.node]) ?? explainUnreachedAdd(run, read);
}
