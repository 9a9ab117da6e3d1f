/** The requests of each workload, from which `empty-node.ts` writes handlers in any language. */
import type { Json, WorkloadName } from "@gossip-glomers/protocol";

export interface Request {
  readonly type: string;
  readonly fields: readonly Field[];
  /** The fields of an example reply. */
  readonly reply: { readonly [field: string]: Json };
  /** What the handler must do, without saying how. Null if an acknowledgement is enough. */
  readonly task: string | null;
}

export interface Field {
  readonly name: string;
  readonly example: Json;
  readonly goType: string;
  readonly tsType: string;
}

const OFFSETS: Field = {
  name: "offsets",
  example: { a: 0 },
  goType: "map[string]int",
  tsType: "Record<string, number>",
};

function createIntegerField(name: string, example: number): Field {
  return { name, example, goType: "int", tsType: "number" };
}

export const REQUESTS: { readonly [workload in WorkloadName]: readonly Request[] } = {
  echo: [
    {
      type: "echo",
      fields: [{ name: "echo", example: "hello", goType: "string", tsType: "string" }],
      reply: { echo: "hello" },
      task: "Reply with the text of the request.",
    },
  ],
  "unique-ids": [
    {
      type: "generate",
      fields: [],
      reply: { id: "any JSON value" },
      task: "Reply with an ID that no node has returned before.",
    },
  ],
  broadcast: [
    {
      type: "broadcast",
      fields: [createIntegerField("message", 7)],
      reply: {},
      task: "Store this value, so that later reads on every node return it.",
    },
    { type: "read", fields: [], reply: { messages: [7] }, task: "Reply with all values, in any order." },
    {
      type: "topology",
      fields: [
        {
          name: "topology",
          example: { n0: ["n1"], n1: ["n0"] },
          goType: "map[string][]string",
          tsType: "Record<string, string[]>",
        },
      ],
      reply: {},
      task: null,
    },
  ],
  "g-counter": [
    {
      type: "add",
      fields: [createIntegerField("delta", 3)],
      reply: {},
      task: "Add delta to the counter that all nodes share.",
    },
    { type: "read", fields: [], reply: { value: 3 }, task: "Reply with the counter's total." },
  ],
  kafka: [
    {
      type: "send",
      fields: [
        { name: "key", example: "a", goType: "string", tsType: "string" },
        createIntegerField("msg", 7),
      ],
      reply: { offset: 0 },
      task: "Append msg to the log with this key, and reply with its offset.",
    },
    {
      type: "poll",
      fields: [OFFSETS],
      reply: { msgs: { a: [[0, 7]] } },
      task: "Reply with each log's [offset, msg] pairs, from the given offset on.",
    },
    {
      type: "commit_offsets",
      fields: [OFFSETS],
      reply: {},
      task: "Record how far each log has been processed.",
    },
    {
      type: "list_committed_offsets",
      fields: [{ name: "keys", example: ["a", "b"], goType: "[]string", tsType: "string[]" }],
      reply: { offsets: { a: 0 } },
      task: "Reply with the committed offset of each key that has one.",
    },
  ],
  "txn-rw-register": [
    {
      type: "txn",
      fields: [
        {
          name: "txn",
          example: [
            ["w", 1, 7],
            ["r", 1, null],
          ],
          goType: "[][3]any",
          tsType: '[f: "r" | "w", key: number, value: number | null][]',
        },
      ],
      reply: {
        txn: [
          ["w", 1, 7],
          ["r", 1, 7],
        ],
      },
      task: "Execute the reads and writes in order. A key that nobody has written reads as null.",
    },
  ],
  "g-set": [
    {
      type: "add",
      fields: [createIntegerField("element", 7)],
      reply: {},
      task: "Add element to the set that all nodes share.",
    },
    { type: "read", fields: [], reply: { value: [7] }, task: "Reply with all elements, in any order." },
  ],
  "pn-counter": [
    {
      type: "add",
      fields: [createIntegerField("delta", -3)],
      reply: {},
      task: "Add delta, which may be negative, to the counter that all nodes share.",
    },
    { type: "read", fields: [], reply: { value: -3 }, task: "Reply with the counter's total." },
  ],
  "lin-kv": [
    {
      type: "read",
      fields: [createIntegerField("key", 1)],
      reply: { value: 7 },
      task: "Reply with the key's latest value, or with error 20 if it has none.",
    },
    {
      type: "write",
      fields: [createIntegerField("key", 1), createIntegerField("value", 7)],
      reply: {},
      task: "Set the key to this value, so that later reads on every node return it.",
    },
    {
      type: "cas",
      fields: [createIntegerField("key", 1), createIntegerField("from", 7), createIntegerField("to", 8)],
      reply: {},
      task: 'Atomically change "from" to "to". Return error 20 for a missing key, or 22 for a mismatch.',
    },
  ],
  "txn-list-append": [
    {
      type: "txn",
      fields: [
        {
          name: "txn",
          example: [
            ["append", 1, 7],
            ["r", 1, null],
          ],
          goType: "[][3]any",
          tsType: '[f: "r" | "append", key: number, value: number | null][]',
        },
      ],
      reply: {
        txn: [
          ["append", 1, 7],
          ["r", 1, [7]],
        ],
      },
      task: "Execute the reads and appends in order, atomically. A key without a list reads as null.",
    },
  ],
};
