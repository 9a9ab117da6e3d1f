import { seqKv } from "@gossip-glomers/kv-client";
import { gCounter } from "@gossip-glomers/protocol";

export function server(node) {
  const store = seqKv(node);

  node.serve(gCounter, {
    async add({ delta }) {
      await store.update("total", (total = 0) => total + delta);
    },

    async read() {
      // Without this, seq-kv may answer from an old copy.
      await store.sync();
      return { value: await store.readOr("total", 0) };
    },
  });
}
