import type { Node } from "./node.ts";
import { isThenable } from "./thenable.ts";

/**
 * Registers a node's handlers and hooks, synchronously, before the first message arrives.
 * @category Handling requests
 */
export type NodeSetup = (node: Node) => void;

/**
 * Runs `setup`. If it fails, stops the node, so that timers that it started do not keep the process alive.
 *
 * @throws whatever `setup` throws.
 * @throws {TypeError} if `setup` is asynchronous. The node would send `init_ok`, and then reject requests
 * whose handlers are not registered yet.
 */
export function setUpNode(node: Node, setup: NodeSetup): void {
  try {
    const result: unknown = setup(node);
    if (!isThenable(result)) return;
    // The error below is the one to report, so suppress an unhandled rejection.
    Promise.resolve(result).catch(() => {});
    throw new TypeError(
      "a node's setup function must not be async: messages would arrive before its handlers exist; " +
        "do asynchronous work in node.onInit",
    );
  } catch (error) {
    node.stop();
    throw error;
  }
}
