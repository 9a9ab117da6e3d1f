import { seqKv } from "@gossip-glomers/kv-client";
import { gCounter, type Node } from "@gossip-glomers/protocol";

export function server(node: Node): void {
  const kv = seqKv<number>(node);

  node.serve(gCounter, {
    async add({ delta }) {
      const total = await kv.readOr("total", 0);
      await kv.write("total", total + delta);
    },

    async read() {
      // Without this, seq-kv may answer from an old copy.
      await kv.sync();
      return { value: await kv.readOr("total", 0) };
    },
  });
}
