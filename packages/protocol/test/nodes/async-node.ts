/** A node whose setup is asynchronous, so its handlers would not exist when the first request arrives. */
import { echo } from "@gossip-glomers/protocol";
import { runNode } from "@gossip-glomers/protocol/stdio";

runNode(
  async (node) => {
    await node.sleep(50);
    node.serve(echo, { echo: ({ echo }) => ({ echo }) });
  },
  {
    // `runNode` must not call this getter before the module has finished loading.
    get name() {
      return manifest.name;
    },
    version: "1.0.0",
    description: "Registers its handlers too late.",
  },
);

const manifest = { name: "async-node" };
