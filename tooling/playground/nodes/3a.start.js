import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const seen = new Set();

  node.serve(broadcast, {
    broadcast({ message }) {
      // Remember the number here.
    },

    read() {
      return { messages: [...seen] };
    },

    // Not needed in this step.
    topology() {},
  });
}
