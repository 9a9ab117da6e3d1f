/** Challenge 4: a G-Counter stored in seq-kv. This file has the handlers, and `counter.ts` the algorithm. */
import { forwardError, gCounter, type Node, type NodeSetup, RpcError } from "@gossip-glomers/protocol";
import { type Counter, createCounter } from "./counter.ts";
import type { CounterOptions } from "./options.ts";

export function createFinalServer({ maxStale }: CounterOptions): NodeSetup {
  return (node) => {
    node.refuseUnsafeIntegers(gCounter);
    node.onInit(() => serveCounter(node, createCounter(node, maxStale)));
  };
}

function serveCounter(node: Node, counter: Counter): void {
  node.serve(gCounter, {
    async add({ delta }) {
      if (delta < 0) throw RpcError.malformedRequest(`add: /delta is ${delta}, but this counter only grows`);
      if (delta > 0) await counter.add(delta).catch(forwardError);
    },
    async read() {
      const value = await counter.read().catch(forwardError);
      if (!Number.isSafeInteger(value)) throw RpcError.abort("the sum is too large to be exact");
      return { value };
    },
  });
}
