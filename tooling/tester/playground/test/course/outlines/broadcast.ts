import { broadcast, type Json, message, type Node } from "@gossip-glomers/protocol";

const gossip = message<{ message: Json }>("gossip");
const gossipBatch = message<{ messages: readonly Json[] }>("gossip");

export function server3a(node: Node): void {
  // Keep a set of values outside the handlers.
  const values = new Set<Json>();
  node.serve(broadcast, {
    // On `broadcast`, add `message` to the set, and reply with `broadcast_ok`.
    broadcast: ({ message }) => void values.add(message),
    // On `read`, reply with `read_ok`, and the set as a list in the field `messages`.
    read: () => ({ messages: [...values] }),
    // On `topology`, reply with `topology_ok`.
    topology() {},
  });
}

type Receive = (value: Json, src: string) => void;

interface Routing {
  readonly chooseNeighbours: (suggested: readonly string[]) => readonly string[];
  readonly skipsSender: boolean;
}

/** On `topology`, save the entry for this node’s ID, which lists its neighbours. */
const SUGGESTED_ROUTING: Routing = { chooseNeighbours: (suggested) => suggested, skipsSender: false };

function createStarRouting(node: Node): Routing {
  function chooseNeighbours(): readonly string[] {
    // Ignore the suggested grid. Make the first node in `node_ids` (from `init`) the *hub*. That list is the
    // same on every node.
    const [hub = node.id] = node.nodeIds;
    // The hub’s neighbours are all other nodes. Every other node has only the hub as its neighbour.
    return node.id === hub ? node.peers : [hub];
  }
  return { chooseNeighbours, skipsSender: true };
}

/** Serves the clients, and returns the function that takes a value from a peer. */
function serveClients(
  node: Node,
  routing: Routing,
  forward: (neighbour: string, value: Json) => void,
): Receive {
  const values = new Set<Json>();
  let neighbours: readonly string[] = [];
  function receive(value: Json, src: string): void {
    if (values.has(value)) return;
    values.add(value);
    for (const neighbour of neighbours) {
      if (!routing.skipsSender || neighbour !== src) forward(neighbour, value);
    }
  }
  node.serve(broadcast, {
    broadcast: ({ message }, { src }) => receive(message, src),
    read: () => ({ messages: [...values] }),
    topology({ topology }) {
      neighbours = routing.chooseNeighbours(topology[node.id] ?? []);
    },
  });
  return receive;
}

export function server3b(node: Node): void {
  // When a value arrives that is not in the set yet, add it, and send it to each neighbour in a custom
  // message, such as `{"type":"gossip","message":7}`.
  const receive = serveClients(node, SUGGESTED_ROUTING, (neighbour, message) =>
    node.send(neighbour, gossip, { message }),
  );
  // Handle `gossip` like `broadcast`, but do not reply to it.
  node.on(gossip, ({ message }, { src }) => receive(message, src));
}

/** If no reply comes within a second, retry. Do not limit the retries. */
async function retry(call: () => Promise<unknown>): Promise<void> {
  let isAcknowledged = false;
  while (!isAcknowledged) {
    isAcknowledged = await call().then(
      () => true,
      () => false,
    );
  }
}

function forwardWithRetries(node: Node, routing: Routing): void {
  // Forward each value in a custom message, such as `{"type":"gossip","message":7}`, and send that as an RPC.
  // The receiver replies with `gossip_ok`, even if it already has the value.
  const receive = serveClients(node, routing, (neighbour, message) => {
    // Retry in the background, with a task or a thread for each neighbour and value, so that retries never
    // delay a reply.
    void retry(() => node.rpc(neighbour, gossip, { message }, { timeoutMs: 1_000 }));
  });
  node.on(gossip, ({ message }, { src }) => receive(message, src));
}

export function server3c(node: Node): void {
  forwardWithRetries(node, SUGGESTED_ROUTING);
}

export function server3d(node: Node): void {
  // Forward a new value immediately to every neighbour except its sender. Keep the retries from 3c.
  forwardWithRetries(node, createStarRouting(node));
}

export function server3e(node: Node): void {
  // Keep the hub from 3d. For each neighbour, keep a list of the values that you have yet to send it.
  const lists = new Map<string, readonly Json[]>();
  const receive = serveClients(node, createStarRouting(node), (neighbour, value) => {
    // Put a new value on those lists, instead of sending it.
    lists.set(neighbour, [...(lists.get(neighbour) ?? []), value]);
  });
  // Every 300 ms, send each list that is not empty as one message, and start a new list. Retry that message
  // until it is acknowledged, as before.
  node.every(300, () => {
    for (const [neighbour, messages] of lists)
      void retry(() => node.rpc(neighbour, gossipBatch, { messages }, { timeoutMs: 1_000 }));
    lists.clear();
  });
  node.on(gossipBatch, ({ messages }, { src }) => {
    for (const value of messages) receive(value, src);
  });
}
