/**
 * Challenge 2: globally unique IDs without coordination. This file has the handler, and `id-generator.ts` the
 * algorithm.
 */
import { type Node, uniqueIds } from "@gossip-glomers/protocol";
import { createIdGenerator, type IdGenerator } from "./id-generator.ts";

/** Registers the `generate` handler. */
export function server(node: Node): void {
  let nextId: IdGenerator | undefined;
  node.serve(uniqueIds, {
    generate: () => {
      // The generator is created on first use, because the node's ID is unknown until `init`.
      nextId ??= createIdGenerator(node.id, () => node.runtime.random());
      return { id: nextId() };
    },
  });
}
