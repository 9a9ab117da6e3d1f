import type { Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { type Cause, cause } from "../finding/cause.ts";
import type { Advice } from "../wording/phrase.ts";

/**
 * Recognises a cluster whose nodes talk only to clients: neither to each other, nor to a service.
 *
 * @param node the node to name as an example
 */
export function explainIsolatedNodes(run: Run, node: string, advice?: Advice): Cause | undefined {
  for (const { src, dest } of run.messages.values()) {
    if (!isClient(src) && !isClient(dest)) return undefined;
  }
  return cause({ kind: "no-messages-between-nodes", node }, advice);
}
