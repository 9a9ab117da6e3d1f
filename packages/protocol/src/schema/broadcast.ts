/** Workload `broadcast`. */
import { anything, list, listOrNull, map, string } from "./json-schema.ts";
import type { Protocol, Rpc } from "./rpc.ts";

/** Sent to every node before the first operation. */
const topology: Rpc = {
  type: "topology",
  name: "Topology",
  description:
    "Suggests neighbours to every node. Nodes can ignore them and send messages to any other node.",
  request: {
    topology: map(
      list(string("The name of a neighbour."), "The neighbours of this node."),
      "Maps each node to its neighbours. It is empty for a single node in a `line` topology.",
    ),
  },
  reply: {},
  examples: [{ request: { topology: { n0: ["n1"], n1: ["n0", "n2"], n2: ["n1"] } }, reply: {} }],
};

export const broadcast: Protocol = {
  name: "broadcast",
  exportName: "broadcast",
  kind: "workload",
  description: "Values that clients send to any node must reach all nodes.",
  guarantees: {
    broadcast:
      "Eventual consistency. A read may miss values, but must return only values that clients sent. After the faults have ended, each node's final read must include every acknowledged value.",
  },
  rpcs: [
    topology,
    {
      type: "broadcast",
      name: "Broadcast",
      description: "Sends a value to distribute to all nodes.",
      request: { message: anything("The value; Maelstrom sends 0, 1, 2, …, each once.") },
      reply: {},
      examples: [{ request: { message: 1000 }, reply: {} }],
    },
    {
      type: "read",
      name: "BroadcastRead",
      description: "Requests all values that the node knows.",
      request: {},
      reply: { messages: listOrNull(anything("A value."), "All values that the node knows, in any order.") },
      examples: [{ request: {}, reply: { messages: [1, 8, 72, 25] } }],
    },
  ],
};
