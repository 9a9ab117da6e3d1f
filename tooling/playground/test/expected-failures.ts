/** Nodes that must not pass their step. The tests in Node and those in browsers share them. */
import type { Edit } from "./run-in-node.ts";

/** The explanation of each step's starter code. */
export const STARTER_FAILURES: Readonly<Record<string, RegExp>> = {
  "1": /echoed .* as "hello"/,
  "2": /gave out the same id/,
  "3a": /never showed the number \d+, although it was acknowledged/,
  "3b": /never heard of \d+/,
  "3c": /never heard of \d+/,
  "3d": /messages per operation; the limit is 30\. 80 of the 178 operations added a value/,
  "3e": /messages per operation; the limit is 20.* Each message carried one value/,
  "4": /but the adds sum to/,
  "5a": /offset/,
  "5b": /offset/,
  "5c": /messages per operation; (the limit is|you need less than) the [\d.]+ of step 5b/,
  "6a": /has no value/,
  "6b": /n1 never showed n0's write/,
  "6c": /half a transaction/,
};

interface WrongSolution {
  readonly step: string;
  readonly mistake: string;
  /** Applied to the step's solution. */
  readonly edits: readonly Edit[];
  readonly failure: RegExp;
}

/** Turns the retrying RPC of a broadcast step into a single message. */
export const SEND_ONCE: readonly Edit[] = [
  ["const reply = node.rpc(", "node.send("],
  [/, \{ timeoutMs.*\n.*/, ");"],
  [/const resending.*/, ""],
];

/** Lets a timeout escape from the helper of step 3c. The node ignores the timeout of an RPC that nothing awaits. */
export const AWAIT_WITHOUT_CATCH: Edit = [
  /function sendUntilAcknowledged.*?\n {2}\}/s,
  `async function sendUntilAcknowledged(neighbour, message) {
    await node.rpc(neighbour, broadcast.broadcast, { message });
  }`,
];

/** Turns the star of step 3e into a full mesh. That passes too, but close to the limit, so slips exceed it. */
export const FULL_MESH: readonly Edit[] = [
  ["node.id === hub ? node.peers : [hub]", "node.peers"],
  ["values) receive(value, src)", "values) seen.add(value)"],
  ["_MS = 400", "_MS = 1000"],
];

const NUMBERS_IN_STORE = `import { linKv } from "@gossip-glomers/kv-client";
import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  const store = linKv(node);
  node.serve(broadcast, {
    async broadcast({ message }) {
      await store.update("numbers", (numbers = []) => [...numbers, message]);
    },
    read: async () => ({ messages: await store.readOr("numbers", []) }),
    topology() {},
  });
}`;

export const WRONG_SOLUTIONS: readonly WrongSolution[] = [
  {
    step: "1",
    mistake: "changes the text",
    edits: [["request.echo", "request.echo.toLowerCase()"]],
    failure: /echoed "Please/,
  },
  {
    step: "2",
    mistake: "uses the clock as an id",
    edits: [["`${node.id}-${count}`", "Date.now() % 10"]],
    failure: /gave out the/,
  },
  {
    step: "3a",
    mistake: "drops the number 0",
    edits: [["seen.add", "if (message) seen.add"]],
    failure: /never showed the number 0/,
  },
  {
    step: "3b",
    mistake: "tells only one neighbour",
    edits: [["of neighbours", "of neighbours.slice(0, 1)"]],
    failure: /never heard of/,
  },
  {
    step: "3c",
    mistake: "retries only once",
    edits: [["node.every(", "node.after("]],
    failure: /never heard of/,
  },
  {
    step: "3c",
    mistake: "keeps its numbers in lin-kv",
    edits: [[/^.*$/s, NUMBERS_IN_STORE]],
    failure: /which it cannot have received from any node, after a reply from lin-kv/,
  },
  {
    step: "3c",
    mistake: "returns the numbers 0 to 299",
    edits: [
      ["[...seen]", "Array.from({ length: 300 }, (_, number) => number)"],
      ["neighbour !== src", "false"],
    ],
    failure: /which no client ever gave/,
  },
  {
    step: "3d",
    mistake: "never retries",
    edits: SEND_ONCE,
    failure: /never heard of/,
  },
  {
    step: "3e",
    mistake: "never retries",
    edits: SEND_ONCE,
    failure: /never heard of/,
  },
  {
    step: "3e",
    mistake: "sends each value of a batch by itself",
    edits: [
      [
        "sendUntilAcknowledged(neighbour, batch)",
        "for (const value of batch) sendUntilAcknowledged(neighbour, [value])",
      ],
    ],
    failure: /messages per operation; the limit is 20/,
  },
  {
    step: "3e",
    mistake: "never empties the batches of a full mesh",
    edits: [...FULL_MESH, ["batches.clear();", ""]],
    failure: /messages per operation; the limit is 20/,
  },
  {
    step: "4",
    mistake: "syncs before a read and a write",
    edits: [
      [
        /await kv\.update.*/,
        'await kv.sync();\nawait kv.write("total", (await kv.readOr("total", 0)) + delta);',
      ],
    ],
    failure: /but the adds sum to/,
  },
  {
    step: "5a",
    mistake: "ignores commits",
    edits: [[/committed\.set.*/, ""]],
    failure: /listed no offset for key/,
  },
  {
    step: "5a",
    mistake: "throws when it lists commits",
    edits: [["fromEntries(known)", "fromEntries(knwon)"]],
    failure: /knwon is not defined/,
  },
  {
    step: "5b",
    mistake: "appends with a read and a write",
    edits: [
      [
        /const log = await logs\.update.*/,
        "const log = [...(await logs.readOr(`log/${key}`, [])), msg];\nawait logs.write(`log/${key}`, log);",
      ],
    ],
    failure: /offset/,
  },
  {
    step: "5c",
    mistake: "answers polls from its own logs",
    edits: [[/if .*kafka\.poll.*/, ""]],
    failure: /The last polls at n1 lack/,
  },
  {
    step: "6a",
    mistake: "forgets writes after each transaction",
    edits: [["txn({ txn }) {", "txn({ txn }) {\nregisters.clear();"]],
    failure: /n0 never showed n0's write/,
  },
  {
    step: "6b",
    mistake: "never replicates",
    edits: [[/for \(const peer.*/, ""]],
    failure: /n1 never showed n0's write/,
  },
  {
    step: "6b",
    mistake: "ignores the writes that it is sent",
    edits: [["apply(write);\n    return {};", "return {};"]],
    failure: /n1 never showed n0's write/,
  },
  {
    step: "6b",
    mistake: "leaves writes out of its reply",
    edits: [['results.push(["w", key, value]);', ""]],
    failure: /answered \["w"/,
  },
  {
    step: "6b",
    mistake: "waits for the other node",
    edits: [
      ["txn({ txn })", "async txn({ txn })"],
      ["peers) sendUntilAcknowledged(peer, write)", "peers) await node.rpc(peer, replicate, write)"],
    ],
    failure: /did not succeed, though every one must/,
  },
  {
    step: "6c",
    mistake: "sends each write as it makes it",
    edits: [
      [
        "buffer.set(key, value);",
        "buffer.set(key, value);\nnode.send(node.peers[0], replicate, { writes: [[key, value]], timestamp: ++clock, writer: node.id });",
      ],
    ],
    failure: /half a transaction/,
  },
];
