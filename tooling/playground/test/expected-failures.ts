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
  "6b": /failed, though every one must succeed/,
  "6c": /half a transaction/,
};

interface WrongSolution {
  readonly step: string;
  readonly mistake: string;
  /** Applied to the step's solution. */
  readonly edits: readonly Edit[];
  readonly failure: RegExp;
}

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
    edits: [
      [
        "catch {\n      tell(other, message);",
        "catch {\n      node.send(other, broadcast.broadcast, { message });",
      ],
    ],
    failure: /never heard of/,
  },
  {
    step: "3d",
    mistake: "never retries",
    edits: [["await node.rpc(", "node.send("]],
    failure: /never heard of/,
  },
  {
    step: "3e",
    mistake: "never retries",
    edits: [["await node.rpc(", "node.send("]],
    failure: /never heard of/,
  },
  {
    step: "3e",
    mistake: "never empties its list",
    // With the longer interval, it meets the limit on messages.
    edits: [
      ["    waiting = [];\n", ""],
      ["every(1000", "every(1500"],
    ],
    failure: /again, more than a second after it had arrived/,
  },
  {
    step: "4",
    mistake: "does not await the update",
    edits: [["await store.update", "store.update"]],
    failure: /acknowledged before seq-kv/,
  },
  {
    step: "4",
    mistake: "syncs before a read and a write",
    edits: [
      [
        /await store\.update.*/,
        'await store.sync();\nawait store.write("total", (await store.readOr("total", 0)) + delta);',
      ],
    ],
    failure: /but the adds sum to/,
  },
  {
    step: "5a",
    mistake: "ignores commits",
    edits: [["Object.assign(committed, offsets);", ""]],
    failure: /forgot that offset/,
  },
  {
    step: "5a",
    mistake: "throws when it lists commits",
    edits: [["known.map", "knwon.map"]],
    failure: /knwon is not defined/,
  },
  {
    step: "5b",
    mistake: "appends with a read and a write",
    edits: [
      [
        /const log = await store\.update.*/,
        "const log = [...(await store.readOr(`log ${key}`, [])), msg];\nawait store.write(`log ${key}`, log);",
      ],
    ],
    failure: /offset/,
  },
  {
    step: "5c",
    mistake: "answers polls from its own logs",
    edits: [['answer("poll", request)', "keeper.poll(request)"]],
    failure: /The last polls at n1 lack/,
  },
  {
    step: "6a",
    mistake: "forgets writes after each transaction",
    edits: [["txn({ txn }) {", "txn({ txn }) {\nstore.clear();"]],
    failure: /n0 showed nothing in key \d+ after it had confirmed/,
  },
  {
    step: "6b",
    mistake: "never replicates",
    edits: [["node.send(other, news, { key, value });", ""]],
    failure: /never send each other anything/,
  },
  {
    step: "6b",
    mistake: "ignores the writes that it is sent",
    edits: [["store.set(key, value);\n  });", "});"]],
    failure: /No node ever returned a value that was written at another node/,
  },
  {
    step: "6b",
    mistake: "leaves writes out of its reply",
    edits: [['done.push(["w", key, value]);', ""]],
    failure: /answered \["w"/,
  },
  {
    step: "6c",
    mistake: "sends a message per key",
    edits: [
      [
        "node.send(other, news, { writes: [...writes] });",
        "for (const write of writes) node.send(other, news, { writes: [write] });",
      ],
    ],
    failure: /showed half a transaction/,
  },
];
