/** For each step, the hints that a user can ask for. */
import { getTask } from "@gossip-glomers/challenges";
import type { Step } from "./steps.ts";

export interface Hint {
  /** In the markup of `app/markup.tsx`. */
  readonly text: string;
  readonly code?: string;
}

/** The parts of a guide that only the playground shows. */
interface PlaygroundGuide {
  /** The part of the API that the idea needs. */
  readonly api: Hint;
  /** The edit to the starter code. */
  readonly solution: Hint;
}

/** The first two hints suit any language, and come from the part's task. */
export interface Guide extends PlaygroundGuide {
  readonly question: Hint;
  readonly idea: Hint;
}

const GUIDES: Readonly<Record<string, PlaygroundGuide>> = {
  "1": {
    api: {
      text: "The request is an object with the fields of the client’s message. Log it, and look at the node logs below the run.",
      code: "console.log(request);",
    },
    solution: { text: 'Replace `"hello"` with `request.echo`.' },
  },
  "2": {
    api: { text: "`node.id` is the node’s name, such as n0. No two nodes have the same name." },
    solution: {
      text: "Make the ID from both the name and the count.",
      code: "return { id: `${node.id}-${count}` };",
    },
  },
  "3a": {
    api: { text: "`seen` is a JavaScript `Set`. Its method `add` ignores a value that it already has." },
    solution: { text: "In `broadcast`, add the value to the set.", code: "seen.add(message);" },
  },
  "3b": {
    api: {
      text: "`topology` gets the neighbours of every node, by name. `node.send` takes a receiver, a message type and the content. Nodes may send each other `broadcast.broadcast`, the request that clients send, so one handler serves both.",
      code: 'node.send("n1", broadcast.broadcast, { message });',
    },
    solution: {
      text: "Declare `let neighbours: readonly string[] = [];` beside `seen`. Then use these two handlers:",
      code: "topology({ topology }) {\n  neighbours = topology[node.id] ?? [];\n},\nbroadcast({ message }) {\n  if (seen.has(message)) return;\n  seen.add(message);\n  for (const neighbour of neighbours) {\n    node.send(neighbour, broadcast.broadcast, { message });\n  }\n},",
    },
  },
  "3c": {
    api: {
      text: "`node.rpc` is like `node.send`, but returns a promise of the reply. The promise is rejected if none comes within a second. `node.every(ms, task)` repeats a task, and returns a timer that you can `cancel()`.",
      code: "node.rpc(neighbour, type, content).catch(() => {\n  // No reply came.\n});",
    },
    solution: {
      text: "Add this function before `node.serve`, and call it instead of `node.send`.",
      code: 'function sendUntilAcknowledged(neighbour: string, message: Json): void {\n  function send(): void {\n    const reply = node.rpc(neighbour, broadcast.broadcast, { message }, { timeoutMs: 10_000 });\n    reply.then(() => resending.cancel()).catch(() => node.log.debug("no acknowledgement"));\n  }\n  const resending = node.every(1_000, send);\n  send();\n}',
    },
  },
  "3d": {
    api: {
      text: "`node.peers` lists all other nodes. `node.nodeIds` lists all nodes, in the same order on every node, so they can agree on one without a message.",
      code: "const hub = node.nodeIds[0];",
    },
    solution: {
      text: "In `topology`, ignore the grid, and make the first node the hub of a star.",
      code: "const [hub = node.id] = node.nodeIds;\nneighbours = node.id === hub ? node.peers : [hub];",
    },
  },
  "3e": {
    api: {
      text: "`message` defines a message type, `node.on` handles it, and `node.every` runs a task repeatedly. A retry sends the same list again, so do not change a list that you have sent.",
      code: '// Add `message` to the import. Then, above server:\nconst gossip = message<{ values: readonly Json[] }>("gossip");',
    },
    solution: {
      text: "In `broadcast`, only call `receive(message, src)`. Then add this before `node.serve`:",
      code: "const batches = new Map<string, Json[]>();\n\nfunction receive(value: Json, src: string): void {\n  if (seen.has(value)) return;\n  seen.add(value);\n  for (const neighbour of neighbours) {\n    if (neighbour === src) continue;\n    const batch = batches.get(neighbour) ?? [];\n    batch.push(value);\n    batches.set(neighbour, batch);\n  }\n}\n\nnode.every(400, () => {\n  for (const [neighbour, batch] of batches)\n    node.sendUntilAcknowledged(neighbour, gossip, { values: batch });\n  batches.clear();\n});\n\nnode.on(gossip, ({ values }, { src }) => {\n  for (const value of values) receive(value, src);\n  return {};\n});",
    },
  },
  "4": {
    api: {
      text: "`kv.cas` (compare-and-set) is a conditional write. `kv.update` does the whole loop: it reads, calls your function, tries a `cas`, and retries if that fails.",
      code: 'await kv.update("visits", (visits = 0) => visits + 1);',
    },
    solution: {
      text: "Replace the body of `add` with one update, and await it.",
      code: 'await kv.update("total", (total = 0) => total + delta);',
    },
  },
  "5a": {
    api: { text: "After `push`, an array’s `length` is one more than the index of its last element." },
    solution: { text: "In `send`, subtract 1.", code: "return { offset: log.length - 1 };" },
  },
  "5b": {
    api: {
      text: "`linKv` gives you a client of the store. Its `update` returns the new value, and its `readOr` reads one. Handlers that wait for the store must be `async`.",
      code: 'import { linKv } from "@gossip-glomers/kv-client";\n// Inside server, instead of the two maps:\nconst logs = linKv<readonly Json[]>(node);\nconst committed = linKv<number>(node);',
    },
    solution: {
      text: "This is the body of `send`. In the other three handlers, read with `readOr` and change with `update`. Both clients use one store, so give their keys different prefixes.",
      code: "const log = await logs.update(`log/${key}`, (current = []) => [...current, msg]);\nreturn { offset: log.length - 1 };",
    },
  },
  "5c": {
    api: {
      text: "`node.nodeIds[0]` is the same name on every node. A node can forward a request, such as `kafka.send`, to another node. `node.rpc` returns the reply, which a handler can return as its own. To pass on an error reply too, add `.catch(forwardError)`, and import `forwardError` next to `kafka`.",
      code: "const getLeader = (): string => node.nodeIds[0] ?? node.id;\nconst isFollower = (): boolean => node.id !== getLeader();",
    },
    solution: {
      text: "Go back to the maps and handlers of 5a (the starter code of 5b). Then begin each of the four handlers like this one:",
      code: "send({ key, msg }) {\n  if (isFollower()) return node.rpc(getLeader(), kafka.send, { key, msg }).catch(forwardError);",
    },
  },
  "6a": {
    api: {
      text: "`Map.get` returns `undefined` for a missing key, and `??` replaces that with another value.",
    },
    solution: {
      text: "Remove the line that throws, and return `null` instead.",
      code: 'results.push(["r", key, current ?? null]);',
    },
  },
  "6b": {
    api: {
      text: "`message` defines a message type, and `node.on` handles it. `node.send` sends a message once. `node.sendUntilAcknowledged` resends it until the handler replies. Neither makes you wait.",
      code: '// Add `message` to the import. Then, above server:\nconst replicate = message<{ key: Json; value: Json }>("replicate");',
    },
    solution: {
      text: "Send each write to the peers until they acknowledge it, and store the writes that arrive.",
      code: "// In txn, after registers.set:\nfor (const peer of node.peers) node.sendUntilAcknowledged(peer, replicate, { key, value });\n// Before node.serve:\nnode.on(replicate, ({ key, value }) => {\n  registers.set(key, value);\n  return {};\n});",
    },
  },
  "6c": {
    api: {
      text: "A message can hold a list. A handler that never awaits runs without interruption.",
      code: 'const replicate = message<{ writes: Write[] }>("replicate");',
    },
    solution: {
      text: "In `txn`, push each write to a new list `writes` instead of sending it. Then use these:",
      code: "// After the loop in txn:\nfor (const peer of node.peers) node.sendUntilAcknowledged(peer, replicate, { writes });\n// Instead of the old node.on:\nnode.on(replicate, ({ writes }) => {\n  for (const write of writes) apply(write);\n  return {};\n});",
    },
  },
};

export function getGuide({ id }: Step): Guide {
  const guide = GUIDES[id];
  if (guide === undefined) throw new Error(`step ${id} has no guide`);
  const { question, idea } = getTask(id);
  return { ...guide, question: { text: question }, idea: { text: idea } };
}
