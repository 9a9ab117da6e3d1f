/** For each condition of each part, a node that breaks it. Each is the part's solution with one mistake. */
import { listConditions } from "@gossip-glomers/challenges";
import { getPart, getStep } from "../../src/lessons/steps.ts";
import { NUMBERS_IN_STORE, WRONG_SOLUTIONS, type WrongSolution } from "../expected-failures.ts";
import { type Edit, editSolution } from "../run-in-node.ts";

export interface BrokenNode extends Pick<WrongSolution, "step" | "mistake" | "condition"> {
  readonly code: string;
  readonly conditionText: string;
}

/** A mistake that the solutions of several steps can make. */
interface Mistake extends Pick<WrongSolution, "mistake" | "condition" | "edits"> {
  readonly steps: readonly string[];
}

const BROADCAST = ["3a", "3b", "3c", "3d", "3e"];
const LOG = ["5a", "5b", "5c"];
const TRANSACTIONS = ["6a", "6b", "6c"];
const ALL = ["1", "2", ...BROADCAST, "4", ...LOG, ...TRANSACTIONS];

/** Adds statements to the start of `server`. */
function prepend(code: string): readonly Edit[] {
  return [["node: Node): void {", `node: Node): void {\n${code}`]];
}

/**
 * Replaces the handler of one type of request. `body` can use the `request`, call the solution's handler as
 * `handle(request)`, and keep things in the map `memory`.
 */
function intercept(type: string, body: string): readonly Edit[] {
  const serve = `const memory = new Map();
function serve(contract, handlers) {
  async function intercept(request, context) {
    const handle = (changed) => handlers.${type}(changed, context);
    if (context.src.startsWith("n")) return handle(request);
    ${body}
  }
  node.serve(contract, { ...handlers, ${type}: intercept });
}`;
  return [["node.serve(", "serve("], ...prepend(serve)];
}

const NEVER_REPLY = "return new Promise(() => {});";

const FAIL_THIRD_REQUEST = `memory.set("count", (memory.get("count") ?? 0) + 1);
if (memory.get("count") === 3) throw new Error("not now");
return handle(request);`;

/** Answers every poll through `change`, which gets and returns the entries of one log. */
function changePolls(change: string): readonly Edit[] {
  return intercept(
    "poll",
    `const { msgs } = await handle(request);
const change = ${change};
return { msgs: Object.fromEntries(Object.entries(msgs).map(([key, entries]) => [key, change(entries)])) };`,
  );
}

/** Changes each read of a transaction. `change` can use the `key`, its `value`, and `hasWritten`. */
function changeReads(change: string, preparation = ""): readonly Edit[] {
  return intercept(
    "txn",
    `${preparation}
const written = new Set();
const txn = handle(request).txn.map(([operation, key, value]) => {
  if (operation === "w") written.add(key);
  const hasWritten = written.has(key);
  return [operation, key, operation === "r" ? ${change} : value];
});
return { txn };`,
  );
}

/** Two concurrent transactions each read the other's write of a key, and then overwrite it. */
const READ_CONCURRENT_WRITES = changeReads(
  'hasWritten ? value : (concurrent.find((step) => step[0] === "w" && step[1] === key)?.[2] ?? value)',
  `memory.set(request, true);
node.after(20, () => memory.delete(request));
await node.sleep(10);
const concurrent = [...memory.keys()].filter((other) => other !== request).flatMap((other) => other.txn);`,
);

const MISTAKES: readonly Mistake[] = [
  {
    steps: ALL,
    mistake: "sends a message to a node that does not exist",
    condition: "protocol",
    edits: prepend('node.after(100, () => node.send("n99", { type: "hello" }));'),
  },
  {
    steps: ALL,
    mistake: "throws as it starts",
    condition: "no-crash",
    edits: prepend('throw new Error("no configuration");'),
  },
  {
    steps: ALL,
    mistake: "answers each ping with two",
    condition: "no-storm",
    edits: [
      [/^/, 'import { message as defineMessage } from "@gossip-glomers/protocol";\n'],
      ...prepend(`const ping = defineMessage("ping");
const sendPing = () => node.send(node.peers[0] ?? node.id, ping, {});
node.on(ping, () => { sendPing(); sendPing(); });
node.after(100, sendPing);`),
    ],
  },
  {
    steps: ["3b", "5b"],
    mistake: "answers each ping with another",
    condition: "no-storm",
    edits: [
      [/^/, 'import { message as defineMessage } from "@gossip-glomers/protocol";\n'],
      ...prepend(`const ping = defineMessage("ping");
node.on(ping, (_, { src }) => node.send(src, ping, {}));
node.after(100, () => node.send(node.peers[0], ping, {}));`),
    ],
  },
  {
    steps: LOG,
    mistake: "lists commits that are no numbers, and loses messages",
    condition: "protocol",
    edits: [
      ...intercept("list_committed_offsets", 'return { offsets: { "0": [] } };'),
      ["entries.slice(Math.max(0, from))", "entries.slice(Math.max(0, from)).slice(1)"],
    ],
  },
  {
    steps: ["1"],
    mistake: "answers only its first request",
    condition: "replies",
    edits: intercept(
      "echo",
      `if (memory.size > 0) ${NEVER_REPLY}\nmemory.set(1, 1);\nreturn handle(request);`,
    ),
  },
  {
    steps: [...BROADCAST, "4"],
    mistake: "never answers a read",
    condition: "replies",
    edits: intercept("read", NEVER_REPLY),
  },
  {
    steps: ["5b", "5c"],
    mistake: "never lists its commits",
    condition: "replies",
    edits: intercept("list_committed_offsets", NEVER_REPLY),
  },
  {
    steps: ["2"],
    mistake: "fails one request",
    condition: "availability",
    edits: intercept("generate", FAIL_THIRD_REQUEST),
  },
  {
    steps: ["6a"],
    mistake: "aborts one transaction",
    condition: "no-aborts",
    edits: intercept("txn", FAIL_THIRD_REQUEST),
  },
  {
    steps: ["6c"],
    mistake: "aborts one transaction",
    condition: "availability",
    edits: intercept("txn", FAIL_THIRD_REQUEST),
  },
  {
    steps: ["3a", "3b", "3d", "3e"],
    mistake: "returns a value that nobody sent",
    condition: "only-sent-values",
    edits: [["[...seen]", "[...seen, -1]"]],
  },
  {
    steps: ["3d", "3e"],
    mistake: "keeps its numbers in lin-kv",
    condition: "own-values",
    edits: [[/^.*$/s, NUMBERS_IN_STORE]],
  },
  {
    steps: ["3d"],
    mistake: "sends each value twice",
    condition: "msgs/op",
    edits: [["of neighbours", "of [...neighbours, ...neighbours]"]],
  },
  {
    steps: ["3d"],
    mistake: "holds every value for 380 ms",
    condition: "median latency",
    edits: intercept("broadcast", "node.after(380, () => handle(request));"),
  },
  {
    steps: ["3e"],
    mistake: "holds every value for 900 ms",
    condition: "median latency",
    edits: intercept("broadcast", "node.after(900, () => handle(request));"),
  },
  {
    steps: ["3d", "3e"],
    mistake: "holds one value for 3 s",
    condition: "max latency",
    edits: intercept("broadcast", "node.after(request.message === 7 ? 3_000 : 0, () => handle(request));"),
  },
  {
    steps: ["4"],
    mistake: "first reads a total that nobody added",
    condition: "possible-totals",
    edits: intercept(
      "read",
      "if (memory.size > 0) return handle(request);\nmemory.set(1, 1);\nreturn { value: 1_000 };",
    ),
  },
  {
    steps: ["5a", "5c"],
    mistake: "acknowledges every message at offset 0",
    condition: "unique-offsets",
    edits: intercept("send", "await handle(request);\nreturn { offset: 0 };"),
  },
  {
    steps: LOG,
    mistake: "swaps the first two offsets of each log",
    condition: "rising-offsets",
    edits: [
      ...intercept(
        "send",
        `memory.get("timer")?.cancel();
memory.set("timer", node.after(3_000, () => memory.set("isIdle", true)));
const { offset } = await handle(request);
return { offset: offset < 2 ? 1 - offset : offset };`,
      ),
      // Polls agree with those offsets. They hide a log's only message while a second one may still precede it.
      [
        "entries.slice(Math.max(0, from))",
        `(entries.length > 1 || memory.has("isIdle") ? entries : [])
  .map(([offset, msg]) => [offset < 2 ? 1 - offset : offset, msg])
  .filter(([offset]) => offset >= from)
  .sort(([a], [b]) => a - b)`,
      ],
    ],
  },
  {
    steps: LOG,
    mistake: "returns each poll's messages backwards",
    condition: "ordered-polls",
    edits: changePolls("(entries) => entries.toReversed()"),
  },
  {
    steps: LOG,
    mistake: "starts each log with a message of its own",
    condition: "only-sent-messages",
    edits: intercept(
      "send",
      `if (node.id === "n0" && !memory.has(request.key)) {
  memory.set(request.key, true);
  await handle({ key: request.key, msg: -1 });
}
return handle(request);`,
    ),
  },
  {
    steps: ["5a", "5b"],
    mistake: "returns only the first two messages of a log",
    condition: "messages-arrive",
    edits: changePolls("(entries) => entries.filter(([offset]) => offset < 2)"),
  },
  {
    steps: LOG,
    mistake: "keeps only the first commit of each key",
    condition: "commits",
    edits: [[/Math\.max\(offset, (current|committed\.get\(key\) \?\? offset)\)/, "Math.min(offset, 1)"]],
  },
  {
    steps: ["6a", "6c"],
    mistake: "leaves writes out of its reply",
    condition: "all-steps",
    edits: [['results.push(["w", key, value]);', ""]],
  },
  {
    steps: TRANSACTIONS,
    mistake: "hides a transaction's writes from its own reads",
    condition: "possible-reads",
    edits: changeReads("hasWritten ? null : value"),
  },
  {
    steps: ["6a", "6b"],
    mistake: "lets two transactions overwrite each other",
    condition: "read-uncommitted",
    edits: READ_CONCURRENT_WRITES,
  },
  {
    steps: ["6b", "6c"],
    mistake: "sends each write only once",
    condition: "writes-arrive",
    edits: [["node.sendUntilAcknowledged(", "node.send("]],
  },
  {
    steps: ["6b", "6c"],
    mistake: "waits for lin-kv in each transaction",
    condition: "own-transactions",
    edits: [
      [/^/, 'import { linKv } from "@gossip-glomers/kv-client";\n'],
      ...intercept("txn", "await linKv(node).write(node.id, 1);\nreturn handle(request);"),
    ],
  },
];

export function listBrokenNodes(): readonly BrokenNode[] {
  const nodes = WRONG_SOLUTIONS.map((wrong) => createNode(wrong.step, wrong));
  for (const mistake of MISTAKES) nodes.push(...mistake.steps.map((step) => createNode(step, mistake)));
  return nodes;
}

function createNode(step: string, { mistake, condition, edits }: Omit<Mistake, "steps">): BrokenNode {
  const conditionText = listConditions(getPart(getStep(step))).find(({ id }) => id === condition)?.text;
  if (conditionText === undefined) throw new Error(`${step} has no condition ${condition}`);
  return { step, mistake, condition, conditionText, code: editSolution(step, ...edits) };
}
