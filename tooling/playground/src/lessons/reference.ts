/** What a node can use, each with an example. The editor completes from it, and the page shows it beside the task. */
export interface Entry {
  /** `node.send`; a store goes by the name `store`. */
  readonly name: string;
  readonly call: string;
  readonly says: string;
  readonly example?: string;
}

export const reference: readonly Entry[] = [
  {
    name: "node.serve",
    call: "(workload, handlers)",
    says: "Answers each kind of request that clients make. A handler gets the request, and then `{ src }`, the name of its sender. It returns the reply: an object, or nothing.",
    example: "node.serve(echo, {\n  echo({ echo }) { return { echo }; },\n});",
  },
  {
    name: "node.send",
    call: "(name, type, content)",
    says: "Sends a message without waiting for an answer. It may be lost.",
    example: 'node.send("n1", broadcast.broadcast, { message: 7 });',
  },
  {
    name: "node.rpc",
    call: "(name, type, content)",
    says: "Sends a message and waits for the answer. Throws if none comes within a second.",
    example:
      'try {\n  await node.rpc("n1", broadcast.broadcast, { message: 7 });\n} catch {\n  // No answer: it may have arrived or not.\n}',
  },
  {
    name: "message",
    call: "(name)",
    says: 'Makes a type of message of your own. Import it from "@gossip-glomers/protocol".',
    example: 'const news = message("news");',
  },
  {
    name: "node.on",
    call: "(type, handler)",
    says: "Answers messages of one type. What the handler returns is the answer.",
    example: "node.on(news, ({ numbers }) => {\n  for (const number of numbers) seen.add(number);\n});",
  },
  { name: "node.id", call: "", says: "The name of this node, such as n0.", example: "`${node.id}-${count}`" },
  {
    name: "node.peers",
    call: "",
    says: "The names of all other nodes.",
    example: "for (const other of node.peers) tell(other);",
  },
  { name: "node.nodeIds", call: "", says: "The names of all nodes, in the same order on every node." },
  {
    name: "node.onInit",
    call: "(task)",
    says: "Runs a task once the node knows its name. Before that, node.id and node.peers throw.",
    example: "node.onInit(() => {\n  for (const other of node.peers) waiting.set(other, []);\n});",
  },
  {
    name: "node.after",
    call: "(ms, task)",
    says: "Runs a task once, after some milliseconds.",
    example: "node.after(200, () => tell(other));",
  },
  {
    name: "node.every",
    call: "(ms, task)",
    says: "Runs a task again and again, with a pause in between.",
    example: "node.every(500, () => sendWaiting());",
  },
  {
    name: "node.log.info",
    call: "(text)",
    says: "Writes a line to the node logs, which are below the story. console.log does the same.",
    example: 'node.log.info("n1 has not answered");',
  },
  {
    name: "seqKv",
    call: "(node)",
    says: 'The store seq-kv, whose answers may be out of date. Import it from "@gossip-glomers/kv-client".',
    example: "const store = seqKv(node);",
  },
  {
    name: "linKv",
    call: "(node)",
    says: 'The store lin-kv, whose answers are never out of date. Import it from "@gossip-glomers/kv-client".',
    example: "const store = linKv(node);",
  },
  {
    name: "store.readOr",
    call: "(key, fallback)",
    says: "Reads a value, or gives the fallback if the key has none.",
    example: 'const total = await store.readOr("total", 0);',
  },
  {
    name: "store.write",
    call: "(key, value)",
    says: "Writes a value over whatever was there.",
    example: 'await store.write("total", 7);',
  },
  {
    name: "store.update",
    call: "(key, change)",
    says: "Reads a value and writes the changed one, unless somebody was faster; then it starts over. Creates the key if there is none.",
    example: 'await store.update("total", (total = 0) => total + delta);',
  },
  {
    name: "store.cas",
    call: "(key, from, to)",
    says: "Compare and set: writes `to` only if the value is still `from`. Throws otherwise, and if there is no such key.",
    example: 'await store.cas("total", 6, 7);',
  },
  {
    name: "store.createIfAbsent",
    call: "(key, value)",
    says: "Creates a key, unless it exists. Returns whether it did.",
    example: 'await store.createIfAbsent("total", 0);',
  },
  {
    name: "store.sync",
    call: "()",
    says: "Has later reads of seq-kv show everything that was written until now.",
    example: "await store.sync();",
  },
];
