/**
 * Explains a wrong total of a counter that the nodes replicate among themselves, without a service.
 *
 * The recognisers find adds that cannot have reached the reading node. A mistake in how a node merges what
 * did reach it gets no cause: the story then quotes the last messages that the node received.
 */
import type { Run } from "@gossip-glomers/checkers";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import type { Cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { listCounterNodes } from "./adds.ts";
import { explainConcurrentAdds, explainKilledNode, explainPartialSum } from "./missing-adds.ts";
import { explainUnawaitedRequests } from "./unawaited-requests.ts";
import { explainUnreachedAdd } from "./unreached-add.ts";
import type { WrongRead } from "./wrong-read.ts";

export function explainReplicatedCounter(run: Run, read: WrongRead): Cause | undefined {
  const nodes = listCounterNodes(run);
  // A single node has nothing to replicate, so advice about peers would mislead.
  if (nodes.length === 1) {
    return explainKilledNode(run, nodes) ?? explainPartialSum(run, read) ?? explainConcurrentAdds(run, read);
  }
  return (
    explainIsolatedNodes(run, read.node, phrase("advice-every-node-needs-every-add")) ??
    explainKilledNode(run, [read.node]) ??
    explainUnawaitedRequests(run, read) ??
    explainUnreachedAdd(run, read) ??
    explainPartialSum(run, read)
  );
}
