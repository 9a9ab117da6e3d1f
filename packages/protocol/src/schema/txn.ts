/**
 * Workloads `txn-list-append` and `txn-rw-register`: transactions of micro-operations.
 *
 * A micro-operation is `[function, key, value]`. The request's reads carry null; the reply repeats all
 * micro-operations in the same order, with the values that were read.
 */
import { anything, either, type JsonSchema, list, listOrNull, literal, tuple } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

const TXN_CONFLICT = { code: 30, text: "another transaction wrote the key" };

const CHOSEN_MODEL =
  "Transactions must satisfy the consistency model that you choose with `--consistency-models`. The default is strict serializability. Under any model, every acknowledged write must eventually reach every node, unless it is overwritten.";

const key = anything("The key; Maelstrom sends integers.");
const read = literal("r", "Reads the key.");

/** The placeholder for the value in a read request. */
const unread = literal(null, "Always null; the reply contains the value.");

function microOperation(title: string, name: JsonSchema, value: JsonSchema): JsonSchema {
  return tuple([name, key, value], "Function, key and value.", title);
}

const append = microOperation(
  "TxnAppend",
  literal("append", "Appends to the list at the key, which is initially empty."),
  anything("The element; Maelstrom sends integers, each once per key."),
);

const write = microOperation(
  "TxnWrite",
  literal("w", "Sets the key."),
  anything("The value; Maelstrom sends integers, each once per key."),
);

const readRequest = microOperation("TxnRead", read, unread);

const readList = microOperation(
  "TxnReadList",
  read,
  listOrNull(anything("An element."), "The elements at the key in the order in which they were appended."),
);

const readRegister = microOperation(
  "TxnReadRegister",
  read,
  anything("The value at the key; null if there is none."),
);

export const txnListAppend: Protocol = {
  name: "txn-list-append",
  exportName: "txnListAppend",
  kind: "workload",
  description: "Transactions that read lists and append to them. Each read or append is a micro-operation.",
  usage: `const lists = new Map<Json, readonly Json[]>();
node.on(txnListAppend.txn, ({ txn }) => {
  // Without the callback's return type, TypeScript infers arrays instead of tuples.
  const results = txn.map(([op, key, value]): TxnReadList | TxnAppend => {
    if (op === "r") return [op, key, lists.get(key) ?? null];
    lists.set(key, [...(lists.get(key) ?? []), value]);
    return [op, key, value];
  });
  return { txn: results };
});`,
  guarantees: {
    "txn-list-append": CHOSEN_MODEL,
  },
  rpcs: [
    {
      type: "txn",
      name: "TxnListAppend",
      description: "Runs all micro-operations, or none.",
      request: {
        txn: list(either([readRequest, append], "One micro-operation."), "The micro-operations, in order."),
      },
      reply: {
        txn: listOrNull(
          either([readList, append], "One micro-operation."),
          "The same micro-operations, with the values that were read.",
        ),
      },
      errors: [TXN_CONFLICT],
      examples: [
        {
          request: {
            txn: [
              ["r", 3, null],
              ["append", 3, 2],
              ["r", 4, null],
            ],
          },
          reply: {
            txn: [
              ["r", 3, [1]],
              ["append", 3, 2],
              ["r", 4, null],
            ],
          },
        },
      ],
    },
  ],
};

export const txnRwRegister: Protocol = {
  name: "txn-rw-register",
  exportName: "txnRwRegister",
  kind: "workload",
  description: "Transactions that read and write registers. Each read or write is a micro-operation.",
  usage: `const registers = new Map<Json, Json>();
node.on(txnRwRegister.txn, ({ txn }) => {
  // Without the callback's return type, TypeScript infers arrays instead of tuples.
  const results = txn.map(([op, key, value]): TxnReadRegister | TxnWrite => {
    if (op === "r") return [op, key, registers.get(key) ?? null];
    registers.set(key, value);
    return [op, key, value];
  });
  return { txn: results };
});`,
  guarantees: {
    "txn-rw-register": CHOSEN_MODEL,
  },
  rpcs: [
    {
      type: "txn",
      name: "TxnRwRegister",
      description: "Runs all micro-operations, or none.",
      request: {
        txn: list(either([readRequest, write], "One micro-operation."), "The micro-operations, in order."),
      },
      reply: {
        txn: listOrNull(
          either([readRegister, write], "One micro-operation."),
          "The same micro-operations, with the values that were read.",
        ),
      },
      errors: [TXN_CONFLICT],
      examples: [
        {
          request: {
            txn: [
              ["r", 1, null],
              ["w", 1, 6],
              ["w", 2, 9],
            ],
          },
          reply: {
            txn: [
              ["r", 1, 3],
              ["w", 1, 6],
              ["w", 2, 9],
            ],
          },
        },
      ],
    },
  ],
};
