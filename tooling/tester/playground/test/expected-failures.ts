/** Nodes that must not pass their step. The tests in Node and those in browsers share them. */

import type { ConditionId, MetricName } from "@gossip-glomers/challenges";
import type { Params } from "@gossip-glomers/diagnostics";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { ANY_NUMBER, ANY_TEXT, ANY_WORD, regex, toPattern } from "@gossip-glomers/diagnostics/testing";
import { chooseWording } from "../src/worker/wording.ts";
import type { Edit } from "./run-in-node.ts";

const STARTER_WORDING = chooseWording({ isStarterCode: true });

function describeMissingValue(params: Partial<Params["value-missing"]>): string {
  const missing = phrase("value-missing", {
    nodes: [ANY_TEXT],
    nodeCount: ANY_NUMBER,
    value: `${ANY_NUMBER}`,
    absence: "never-received",
    isAcknowledged: true,
    ...params,
  });
  return render(missing, STARTER_WORDING);
}

/** Matches the headline for a value that exactly these nodes of five never received. */
export function matchNeverReceived(...nodes: readonly string[]): RegExp {
  return toPattern(describeMissingValue({ nodes, nodeCount: 5 }));
}

export const NEVER_RECEIVED: RegExp = toPattern(describeMissingValue({}));

export const NEVER_READ: RegExp = toPattern(
  describeMissingValue({ nodes: ["n0"], nodeCount: 1, value: "0", absence: "never-read" }),
);

const ANY_VALUE = { edn: ANY_TEXT };
const THREE_NODES = ["n0", "n1", "n2"];

const DUPLICATE_IDS = [[ANY_WORD], [ANY_WORD, ANY_TEXT], THREE_NODES].flatMap((nodes) =>
  [2, ANY_NUMBER].map((count) => phrase("duplicate-id", { nodes, value: ANY_VALUE, count })),
);

const WRONG_TOTAL = toPattern(
  phrase("wrong-total", {
    nodes: [ANY_TEXT],
    readCount: 1,
    total: `${ANY_NUMBER}`,
    min: ANY_NUMBER,
    max: ANY_NUMBER,
  }),
);

const PARTIAL_TRANSACTIONS = [
  phrase("txn-intermediate-read", { node: ANY_WORD, key: ANY_WORD, value: ANY_WORD, finalValue: ANY_WORD }),
  phrase("txn-read-skew", { node: ANY_WORD, key: ANY_WORD, missedKey: ANY_WORD }),
];

const ANY_WRITE = { f: "w", key: ANY_WORD, value: ANY_WORD } as const;
const ALTERED_WRITES = [null, { f: "r", key: ANY_WORD, value: ANY_WORD } as const].map((returned) =>
  phrase("txn-reply-alters-step", { node: ANY_WORD, requested: ANY_WRITE, returned }),
);

function matchUnreadWrite(node: string): RegExp {
  return toPattern(phrase("final-key-empty", { node, key: ANY_WORD, writer: "n0" }));
}

/** The explanation of each step's starter code. */
export const STARTER_FAILURES: Readonly<Record<string, RegExp>> = {
  "1": toPattern(phrase("echo-mismatch", { node: "n0", text: ANY_VALUE, echo: '"hello"' })),
  "2": toPattern(phrase("duplicate-id", { nodes: THREE_NODES, value: ANY_VALUE, count: ANY_NUMBER })),
  "3a": NEVER_READ,
  "3b": NEVER_RECEIVED,
  "3c": NEVER_RECEIVED,
  "3d": /messages per operation; the limit is 30\. 80 of the 178 operations added a value/,
  "3e": toPattern(
    "messages per operation; the limit is 20",
    render(phrase("advice-batch-values"), STARTER_WORDING),
  ),
  "4": WRONG_TOTAL,
  "5a": /offset/,
  "5b": /offset/,
  // This step's starter code passes with a warning.
  "5c": /not more efficient than 5b: [\d.]+ messages per operation, against [\d.]+ in our 5b/,
  "6a": /has no value/,
  "6b": matchUnreadWrite("n1"),
  "6c": regex`${PARTIAL_TRANSACTIONS}`,
};

export interface WrongSolution {
  readonly step: string;
  readonly mistake: string;
  /** The condition or limit that its failure must name. */
  readonly condition: ConditionId | MetricName;
  /** Applied to the step's solution. */
  readonly edits: readonly Edit[];
  readonly failure: RegExp;
}

/** Turns the retries of step 3d or 3e into a single message. */
export const SEND_ONCE: readonly Edit[] = [["node.sendUntilAcknowledged(", "node.send("]];

/**
 * Makes the helper of step 3c throw an uncaught timeout. The `await` is needed, because the node ignores
 * timeouts of unawaited RPCs.
 */
export const AWAIT_WITHOUT_CATCH: Edit = [
  /function sendUntilAcknowledged.*?\n {2}\}/s,
  `async function sendUntilAcknowledged(neighbour, message) {
    await node.rpc(neighbour, broadcast.broadcast, { message });
  }`,
];

/**
 * Turns the star of step 3e into a full mesh. The mesh barely passes, so a small mistake pushes it over the
 * limit.
 */
export const FULL_MESH: readonly Edit[] = [
  ["node.id === hub ? node.peers : [hub]", "node.peers"],
  ["values) receive(value, src)", "values) seen.add(value)"],
  ["_MS = 400", "_MS = 1000"],
];

export const NUMBERS_IN_STORE = `import { linKv } from "@gossip-glomers/kv-client";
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
    condition: "echo",
    edits: [["request.echo", "request.echo.toLowerCase()"]],
    failure: toPattern(
      phrase("echo-mismatch", { node: "n0", text: { edn: `"Please${ANY_TEXT}` }, echo: ANY_TEXT }),
    ),
  },
  {
    step: "2",
    mistake: "uses the clock as an id",
    condition: "unique-ids",
    edits: [["`${node.id}-${count}`", "Date.now() % 10"]],
    failure: regex`${DUPLICATE_IDS}`,
  },
  {
    step: "3a",
    mistake: "drops the number 0",
    condition: "values-arrive",
    edits: [["seen.add", "if (message) seen.add"]],
    failure: NEVER_READ,
  },
  {
    step: "3b",
    mistake: "tells only one neighbour",
    condition: "values-arrive",
    edits: [["of neighbours", "of neighbours.slice(0, 1)"]],
    failure: NEVER_RECEIVED,
  },
  {
    step: "3c",
    mistake: "retries only once",
    condition: "values-survive-partitions",
    edits: [["node.every(", "node.after("]],
    failure: NEVER_RECEIVED,
  },
  {
    step: "3c",
    mistake: "keeps its numbers in lin-kv",
    condition: "own-values",
    edits: [[/^.*$/s, NUMBERS_IN_STORE]],
    failure: /which it cannot have received from any node, after a reply from lin-kv/,
  },
  {
    step: "3c",
    mistake: "returns the numbers 0 to 299",
    condition: "only-sent-values",
    edits: [
      ["[...seen]", "Array.from({ length: 300 }, (_, number) => number)"],
      ["neighbour !== src", "false"],
    ],
    failure: toPattern(
      phrase("unexpected-value", { node: ANY_WORD, value: ANY_VALUE, reason: "value-nobody-sent" }),
    ),
  },
  {
    step: "3d",
    mistake: "never retries",
    condition: "values-survive-partitions",
    edits: SEND_ONCE,
    failure: NEVER_RECEIVED,
  },
  {
    step: "3e",
    mistake: "never retries",
    condition: "values-survive-partitions",
    edits: SEND_ONCE,
    failure: NEVER_RECEIVED,
  },
  {
    step: "3e",
    mistake: "sends each value of a batch by itself",
    condition: "msgs/op",
    edits: [
      [
        "node.sendUntilAcknowledged(neighbour, gossip, { values: batch })",
        "for (const value of batch) node.sendUntilAcknowledged(neighbour, gossip, { values: [value] })",
      ],
    ],
    failure: /messages per operation; the limit is 20/,
  },
  {
    step: "4",
    mistake: "syncs before a read and a write",
    condition: "final-total",
    edits: [
      [
        /await kv\.update.*/,
        'await kv.sync();\nawait kv.write("total", (await kv.readOr("total", 0)) + delta);',
      ],
    ],
    failure: WRONG_TOTAL,
  },
  {
    step: "5a",
    mistake: "ignores commits",
    condition: "commits",
    edits: [[/committed\.set.*/, ""]],
    failure: toPattern(phrase("final-commit-unlisted", { node: ANY_WORD, key: ANY_WORD })),
  },
  {
    step: "5a",
    mistake: "throws when it lists commits",
    condition: "replies",
    edits: [["fromEntries(known)", "fromEntries(knwon)"]],
    failure: /knwon is not defined/,
  },
  {
    step: "5b",
    mistake: "appends with a read and a write",
    condition: "unique-offsets",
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
    condition: "messages-arrive",
    edits: [[/if .*kafka\.poll.*/, ""]],
    failure: toPattern(phrase("final-polls-lack-record", { node: "n1", key: ANY_WORD, value: ANY_WORD })),
  },
  {
    step: "6a",
    mistake: "forgets writes after each transaction",
    condition: "writes-stay",
    edits: [["txn({ txn }) {", "txn({ txn }) {\nregisters.clear();"]],
    failure: matchUnreadWrite("n0"),
  },
  {
    step: "6b",
    mistake: "never replicates",
    condition: "writes-arrive",
    edits: [[/for \(const peer.*/, ""]],
    failure: matchUnreadWrite("n1"),
  },
  {
    step: "6b",
    mistake: "ignores the writes that it is sent",
    condition: "writes-arrive",
    edits: [["apply(write);\n    return {};", "return {};"]],
    failure: matchUnreadWrite("n1"),
  },
  {
    step: "6b",
    mistake: "leaves writes out of its reply",
    condition: "all-steps",
    edits: [['results.push(["w", key, value]);', ""]],
    failure: regex`${ALTERED_WRITES}`,
  },
  {
    step: "6b",
    mistake: "waits for the other node",
    condition: "availability",
    edits: [
      ["txn({ txn })", "async txn({ txn })"],
      [
        "peers) node.sendUntilAcknowledged(peer, replicate, write)",
        "peers) await node.rpc(peer, replicate, write)",
      ],
    ],
    failure: toPattern(
      phrase("too-few-succeeded", { failedCount: ANY_NUMBER, totalCount: ANY_NUMBER, requiredShare: 1 }),
    ),
  },
  {
    step: "6c",
    mistake: "sends each write as it makes it",
    condition: "read-committed",
    edits: [
      [
        "buffer.set(key, value);",
        "buffer.set(key, value);\nnode.send(node.peers[0], replicate, { writes: [[key, value]], timestamp: ++clock, writer: node.id });",
      ],
    ],
    failure: regex`${PARTIAL_TRANSACTIONS}`,
  },
];
