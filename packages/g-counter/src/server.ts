/** Challenge 4: a G-Counter stored in seq-kv. This file has the handlers, and `counter.ts` the algorithm. */
import { forwardError, gCounter, type Node, RpcError } from "@gossip-glomers/protocol";
import { createCounter } from "./counter.ts";

export function createFinalServer(maxStaleMs: number): (node: Node) => void {
  return (node) =>
    node.onInit(() => {
      const counter = createCounter(node, maxStaleMs);
      node.serve(gCounter, {
        async add({ delta }) {
          if (delta < 0) {
            throw RpcError.malformedRequest(`add: /delta is ${delta}, but this counter only grows`);
          }
          if (delta > 0) await counter.add(delta).catch(forwardError);
        },
        async read() {
          const value = await counter.read().catch(forwardError);
          if (!Number.isSafeInteger(value)) throw RpcError.abort("the sum is too large to be exact");
          return { value };
        },
      });
    });
}
