/**
 * 4: one total in seq-kv.
 *
 * A read followed by a write loses updates, so an add is a compare-and-set loop. seq-kv may serve a stale
 * value to a client that has not written since, so a read begins with a write, as a read barrier. Maelstrom's
 * seq-kv honours that barrier, although sequential consistency does not promise it.
 * Left open: all nodes contend for one key, and every operation takes at least four messages.
 */
import { seqKv } from "@gossip-glomers/kv-client";
import { gCounter, type Node } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  // A delta beyond 2⁵³ could not be added exactly.
  node.refuseUnsafeIntegers(gCounter);
  const kv = seqKv<number>(node);

  node.serve(gCounter, {
    async add({ delta }) {
      // `update` reads the total, and replaces it by compare-and-set. If another add came first, it retries.
      await kv.update("total", (total = 0) => total + delta);
    },

    async read() {
      // `sync` writes to a key of its own, after which seq-kv serves this node no older state.
      await kv.sync();
      return { value: await kv.readOr("total", 0) };
    },
  });
}
