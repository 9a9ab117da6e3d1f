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
      "Answers each kind of request that clients make. A handler gets the request, and then `{ src }`, the name of its sender. It returns the reply: an object, or nothing.",
    example: "node.serve(echo, {\n  echo({ echo }) { return { echo }; },\n});",
  },
  {
    name: "node.send",
    parameters: "(name, type, content)",
    description: "Sends a message without waiting for an answer. It may be lost.",
    example: 'node.send("n1", broadcast.broadcast, { message: 7 });',
  },
  {
    name: "node.rpc",
    parameters: "(name, type, content)",
    description: "Sends a message and waits for the answer. Throws if none comes within a second.",
    example:
      'try {\n  await node.rpc("n1", broadcast.broadcast, { message: 7 });\n} catch {\n  // No answer: it may have arrived or not.\n}',
  },
  {
    name: "message",
    parameters: "(name)",
    description: 'Makes a type of message of your own. Import it from "@gossip-glomers/protocol".',
    example: 'const gossip = message<{ values: Json[] }>("gossip");',
  },
  {
    name: "node.on",
    parameters: "(type, handler)",
    description: "Answers messages of one type. What the handler returns is the answer.",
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
    description: "Runs a task again and again, with a pause in between.",
    example: "node.every(500, () => sendBatches());",
  },
  {
    name: "node.log.info",
    parameters: "(text)",
    description: "Writes a line to the node logs, below the run. console.log does so too.",
    example: 'node.log.info("n1 has not answered");',
  },
  {
    name: "seqKv",
    parameters: "(node)",
    description:
      'The store seq-kv, whose answers may be out of date. Import it from "@gossip-glomers/kv-client".',
    example: "const kv = seqKv<number>(node);",
  },
  {
    name: "linKv",
    parameters: "(node)",
    description:
      'The store lin-kv, whose answers are never out of date. Import it from "@gossip-glomers/kv-client".',
    example: "const kv = linKv<number>(node);",
  },
  {
    name: "kv.readOr",
    parameters: "(key, fallback)",
    description: "Reads a value, or gives the fallback if the key has none.",
    example: 'const total = await kv.readOr("total", 0);',
  },
  {
    name: "kv.write",
    parameters: "(key, value)",
    description: "Writes a value over whatever was there.",
    example: 'await kv.write("total", 7);',
  },
  {
    name: "kv.update",
    parameters: "(key, change)",
    description:
      "Reads a value, and writes the changed one with kv.cas. If somebody was faster, it starts over. Creates the key if there is none.",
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
    description: "Has later reads of seq-kv show everything that was written until now.",
    example: "await kv.sync();",
  },
];
