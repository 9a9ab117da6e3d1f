/** Workload `kafka`: append-only logs by key. */
import { anything, integer, list, listOrNull, map, string, tuple } from "./json-schema.ts";
import type { Protocol } from "./rpc.ts";

const key = string('The name of a log: `"0"`, `"1"`, …');

const entry = tuple(
  [integer("The offset."), anything("The message.")],
  "An offset and its message.",
  "KafkaEntry",
);

export const kafka: Protocol = {
  name: "kafka",
  exportName: "kafka",
  kind: "workload",
  description: "Append-only logs. Each message has an offset, and offsets increase but may have gaps.",
  guarantees: {
    kafka:
      "All nodes agree on the message at each offset of a log. A poll may stop before the end of a log, but must not skip a message. Every node must eventually serve every acknowledged message. It must list an offset for each key whose commit it acknowledged, and in the end, the one that clients committed last.",
  },
  rpcs: [
    {
      type: "send",
      name: "KafkaSend",
      description: "Appends a message to a log.",
      request: { key, msg: anything("The message; Maelstrom sends integers, each once per key.") },
      reply: { offset: integer("The offset of the message.") },
      examples: [{ request: { key: "0", msg: 123 }, reply: { offset: 1000 } }],
    },
    {
      type: "poll",
      name: "KafkaPoll",
      description: "Requests messages, starting at the given offsets.",
      request: {
        offsets: map(
          integer("The first offset to return."),
          "The first offset to return, by key. May be empty.",
        ),
      },
      reply: {
        msgs: map(
          listOrNull(entry, "Any number of entries, ordered by offset."),
          "The `[offset, message]` pairs for each key. Keys without messages can be omitted.",
        ),
      },
      examples: [
        {
          request: { offsets: { "0": 1000, "1": 2000 } },
          reply: {
            msgs: {
              "0": [
                [1000, 9],
                [1001, 5],
              ],
              "1": [[2000, 7]],
            },
          },
        },
        { request: { offsets: {} }, reply: { msgs: {} } },
      ],
    },
    {
      type: "commit_offsets",
      name: "KafkaCommitOffsets",
      description: "Reports that all messages up to and including these offsets have been processed.",
      request: {
        offsets: map(integer("The last offset processed."), "The last processed offset, by key."),
      },
      reply: {},
      examples: [{ request: { offsets: { "0": 1000, "1": 2000 } }, reply: {} }],
    },
    {
      type: "list_committed_offsets",
      name: "KafkaListCommittedOffsets",
      description: "Requests the committed offsets.",
      request: { keys: list(key, "The names of the logs.") },
      reply: {
        offsets: map(
          integer("The last offset committed."),
          "Committed offsets by key. Keys without a commit can be omitted.",
        ),
      },
      examples: [{ request: { keys: ["0", "1"] }, reply: { offsets: { "0": 1000 } } }],
    },
  ],
};
