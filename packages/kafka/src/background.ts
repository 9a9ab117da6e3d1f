import { isRpcError, type Node } from "@gossip-glomers/protocol";

/** Lets work that no client waits for run to its end. It ignores RPC errors, so the work must be repeated later. */
export function runInBackground(node: Node, work: Promise<unknown>): void {
  work.catch((error: unknown) => {
    if (!isRpcError(error)) node.log.error(`The shared log failed: ${error}`);
  });
}
