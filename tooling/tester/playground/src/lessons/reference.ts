/** The API that a node can use. The page shows it beside the task, and the editor completes from it. */
export interface ReferenceEntry {
  /** For instance `node.send`. The methods of a key-value client are listed under `kv`. */
  readonly name: string;
  /** The parameter list, with its parentheses. Empty for a property. */
  readonly parameters: string;
  readonly description: string;
  readonly example?: string;
}

export const REFERENCE: readonly ReferenceEntry[] = [
  {
    name: "node.serve",
    parameters: "(workload, handlers)",
    description:
      "Registers a handler for each type of client request. A handler gets the request, and then `{ src }`, the name of its sender. It returns the reply: an object, or nothing.",
    example: "node.serve(echo, {\n  echo({ echo }) { return { echo }; },\n});",
  },
  {
    name: "node.send",
    parameters: "(name, type, content)",
    description: "Sends a message without waiting for a reply. It may be lost.",
    example: 'node.send("n1", broadcast.broadcast, { message: 7 });',
  },
  {
    name: "node.rpc",
    parameters: "(name, type, content)",
    description: "Sends a message and waits for the reply. Throws if none comes within a second.",
    example:
      'try {\n  await node.rpc("n1", broadcast.broadcast, { message: 7 });\n} catch {\n  // No reply: the request may still have arrived.\n}',
  },
  {
    name: "forwardError",
    parameters: "(error)",
    description:
      'Passes a failed call’s error on to the client, who otherwise gets “outcome unknown”. Use it only if the handler has changed nothing. Import it from "@gossip-glomers/protocol".',
    example: 'return node.rpc("n0", kafka.send, { key, msg }).catch(forwardError);',
  },
  {
    name: "message",
    parameters: "(name)",
    description: 'Defines a custom message type. Import it from "@gossip-glomers/protocol".',
    example: 'const gossip = message<{ values: Json[] }>("gossip");',
  },
  {
    name: "node.on",
    parameters: "(type, handler)",
    description: "Registers a handler for one message type. The handler’s return value is the reply.",
    example:
      "node.on(gossip, ({ values }) => {\n  for (const value of values) seen.add(value);\n  return {};\n});",
  },
  {
    name: "node.id",
    parameters: "",
    description: "The name of this node, such as n0.",
    example: "`${node.id}-${count}`",
  },
  {
    name: "node.peers",
    parameters: "",
    description: "The names of all other nodes.",
    example: "for (const peer of node.peers) node.send(peer, gossip, { values });",
  },
  {
    name: "node.nodeIds",
    parameters: "",
    description: "The names of all nodes, in the same order on every node.",
  },
  {
    name: "node.onInit",
    parameters: "(task)",
    description: "Runs a task once the node knows its name. Before that, node.id and node.peers throw.",
    example: "node.onInit(() => {\n  for (const peer of node.peers) batches.set(peer, []);\n});",
  },
  {
    name: "node.after",
    parameters: "(ms, task)",
    description: "Runs a task once, after some milliseconds.",
    example: "node.after(200, () => sendAgain());",
  },
  {
    name: "node.every",
    parameters: "(ms, task)",
    description: "Runs a task repeatedly, with a delay between runs.",
    example: "node.every(500, () => sendBatches());",
  },
  {
    name: "node.log.info",
    parameters: "(text)",
    description: "Writes a line to the node logs, below the run. console.log does so too.",
    example: 'node.log.info("n1 has not replied");',
  },
  {
    name: "seqKv",
    parameters: "(node)",
    description:
      'A client for the seq-kv store, whose reads may be stale. Import it from "@gossip-glomers/kv-client".',
    example: "const kv = seqKv<number>(node);",
  },
  {
    name: "linKv",
    parameters: "(node)",
    description:
      'A client for the lin-kv store, whose reads are never stale. Import it from "@gossip-glomers/kv-client".',
    example: "const kv = linKv<number>(node);",
  },
  {
    name: "kv.readOr",
    parameters: "(key, fallback)",
    description: "Reads a value, or returns the fallback if the key does not exist.",
    example: 'const total = await kv.readOr("total", 0);',
  },
  {
    name: "kv.write",
    parameters: "(key, value)",
    description: "Sets a key, overwriting any existing value.",
    example: 'await kv.write("total", 7);',
  },
  {
    name: "kv.update",
    parameters: "(key, change)",
    description:
      "Reads a value, and writes the changed one with kv.cas. Retries on a conflict. Creates the key if it does not exist.",
    example: 'await kv.update("visits", (visits = 0) => visits + 1);',
  },
  {
    name: "kv.cas",
    parameters: "(key, from, to)",
    description:
      "Compare and set: writes `to` only if the value is still `from`. Throws otherwise, and if there is no such key.",
    example: 'await kv.cas("total", 6, 7);',
  },
  {
    name: "kv.createIfAbsent",
    parameters: "(key, value)",
    description: "Creates a key, unless it exists. Returns whether it did.",
    example: 'await kv.createIfAbsent("total", 0);',
  },
  {
    name: "kv.sync",
    parameters: "()",
    description: "Ensures that later seq-kv reads include all writes so far.",
    example: "await kv.sync();",
  },
];
