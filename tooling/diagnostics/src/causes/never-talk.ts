/** Nodes that have nothing from each other, neither directly nor through a service. */

import type { Run } from "@gossip-glomers/checkers";
import { isClient } from "@gossip-glomers/history";
import { type Cause, cause } from "../finding/cause.ts";
import type { Advice } from "../wording/phrase.ts";

export function neverTalk(run: Run, node: string, advice?: Advice): Cause | undefined {
  for (const { src, dest } of run.messages.values()) if (!isClient(src) && !isClient(dest)) return undefined;
  return cause({ kind: "no-messages-between-nodes", node }, advice);
}
