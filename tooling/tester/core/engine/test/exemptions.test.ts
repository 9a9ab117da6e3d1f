/**
 * An exemption is no wider than its reason. Each wrong node here imitates behaviour that docs/reference/verdicts.md
 * exempts, in a run where the reason for that exemption does not hold.
 */
import { message, type Node, RpcError } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";
import { type Body, createProxiedLog, refuseWhen, type Server, UNAVAILABLE, wrap } from "./altered-nodes.ts";
import { unreplicatedNodes } from "./unreplicated-nodes.ts";

const OPTIONS = "--module any --rate 20 --time-limit 4 --recovery 1";
const CRASH = 13;
const PRECONDITION_FAILED = 22;

interface Row {
  readonly exemption: string;
  readonly wrongNode: string;
  readonly args: string;
  readonly script?: readonly string[];
  readonly server: Server;
  /** The check that the node must fail. */
  readonly check: string;
}

const never = new Promise<never>(() => {});

/** Replaces the handler of one request type in a correct single node. */
function alter(
  workload: keyof typeof unreplicatedNodes,
  alteredType: string,
  handle: (next: () => unknown, node: Node) => unknown,
): Server {
  return wrap(unreplicatedNodes[workload], (node, type, next) =>
    type === alteredType ? handle(next, node) : next(),
  );
}

/** Replies with `body`, which the library would refuse to send. */
function replyRaw(workload: keyof typeof unreplicatedNodes, alteredType: string, body: Body): Server {
  return wrap(unreplicatedNodes[workload], (node, type, next, _, context) => {
    if (type !== alteredType) return next();
    const { src, msgId } = Object(context);
    node.runtime.send({ src: node.id, dest: src, body: { type: `${type}_ok`, ...body, in_reply_to: msgId } });
    return never;
  });
}

/** Keeps the first commit of each key, and never answers a poll of key 2 in the main phase. */
const keepsFirstCommit: Server = (node) => {
  const commits = new Map<string, number>();
  wrap(unreplicatedNodes.kafka, (_, type, next, request) => {
    const offsets = Object.entries<number>(Object(Object(request).offsets));
    if (type === "list_committed_offsets") return { offsets: Object.fromEntries(commits) };
    if (type === "poll" && offsets.length === 1 && offsets[0]?.[0] === "2") return never;
    if (type !== "commit_offsets") return next();
    for (const [key, offset] of offsets) commits.getOrInsert(key, offset);
    return undefined;
  })(node);
};

/** Both nodes execute their transactions on n0. */
const proxiedTransactions = wrap(unreplicatedNodes["txn-rw-register"], async (node, type, next, request) => {
  if (node.id === "n0") return next();
  const { txn } = await node.rpc("n0", message<Body, Body>(type), Object(request));
  return { txn };
});

function failPollsOnN1(fail: () => unknown): Server {
  return wrap(createProxiedLog(true), ({ id }, type, next, request) => {
    const hasKeys = type === "poll" && Object.keys(Object(request).offsets).length > 0;
    return id === "n1" && hasKeys ? fail() : next();
  });
}

const send = (key: number, value: number) => `0s n0 send [[:send "${key}" ${value}]]`;
const TWO_SENDS = [send(1, 1), send(1, 2)];
const ONE_NODE = "--node-count 1";

const ROWS: readonly Row[] = [
  {
    exemption: "a request that timed out may have taken effect",
    wrongNode: "applies it twice",
    args: `-w g-counter ${ONE_NODE}`,
    script: ["0s n0 add 1", "1s n0 add 5"],
    server: alter("g-counter", "add", (next, { runtime }) => {
      next();
      if (runtime.now() < 500 || runtime.now() > 1500) return undefined;
      next();
      return never;
    }),
    check: "wrong-total",
  },
  {
    exemption: "an echo may time out",
    wrongNode: "refuses one",
    args: `-w echo ${ONE_NODE}`,
    script: ['0s n0 echo "a"', '1s n0 echo "b"'],
    server: refuseWhen(unreplicatedNodes.echo, ({ runtime }) => runtime.now() < 500),
    check: "wrong-echo",
  },
  {
    exemption: "a type that succeeds only in the final phase leaves the verdict unknown",
    wrongNode: "gives a wrong answer there",
    args: `-w echo ${ONE_NODE}`,
    script: ['0s n0 echo "a"'],
    server: alter("echo", "echo", (_, { runtime }) => (runtime.now() < 500 ? never : { echo: "other" })),
    check: "wrong-echo",
  },
  {
    exemption: "a cas that does not match counts as a success",
    wrongNode: "rejects a cas that matches",
    args: `-w lin-kv ${ONE_NODE}`,
    script: ["0s n0 write [1 3]", "1s n0 cas [1 [3 4]]"],
    server: alter("lin-kv", "cas", () => Promise.reject(new RpcError(PRECONDITION_FAILED, "no"))),
    check: "model-violation",
  },
  {
    exemption: "another error says nothing about a register",
    wrongNode: "applies a write that it refuses",
    args: `-w lin-kv ${ONE_NODE}`,
    script: ["0s n0 write [1 3]", "1s n0 write [1 4]"],
    server: alter("lin-kv", "write", (next, { runtime }) => {
      next();
      if (500 < runtime.now() && runtime.now() < 1500) throw new RpcError(UNAVAILABLE, "no");
    }),
    check: "model-violation",
  },
  {
    exemption: "a fault that never fired leaves the verdict unknown",
    wrongNode: "gives a wrong answer",
    args: `-w echo ${ONE_NODE}`,
    script: ['0s n0 echo "a"', "0-1s kill n0 after send gossip"],
    server: alter("echo", "echo", () => ({ echo: "other" })),
    check: "wrong-echo",
  },
  {
    exemption: "a read of a set may be stale",
    wrongNode: "never replicates",
    args: "-w g-set --node-count 2",
    server: unreplicatedNodes["g-set"],
    check: "lost-element",
  },
  {
    exemption: "a read of a counter may be stale",
    wrongNode: "never replicates",
    args: "-w g-counter --node-count 2",
    server: unreplicatedNodes["g-counter"],
    check: "wrong-total",
  },
  {
    exemption: "a counter may return the sum of any subset of the adds",
    wrongNode: "returns another number in between",
    args: `-w g-counter ${ONE_NODE}`,
    script: ["0s n0 add 2", "0s n0 add 5", "1s n0 read"],
    server: alter("g-counter", "read", (next, { runtime }) => (runtime.now() < 2000 ? { value: 3 } : next())),
    check: "impossible-total",
  },
  {
    exemption: "a set that stays empty leaves the verdict unknown",
    wrongNode: "drops every add that it acknowledges",
    args: `-w g-set ${ONE_NODE}`,
    server: alter("g-set", "add", () => undefined),
    check: "lost-element",
  },
  {
    exemption: "a run without a successful final read is unknown",
    wrongNode: "refuses those reads",
    args: `-w g-set ${ONE_NODE}`,
    server: refuseWhen(unreplicatedNodes["g-set"], ({ runtime }) => runtime.now() > 4500),
    check: "no-final-answer",
  },
  {
    exemption: "a log in which no poll returned a message is unknown",
    wrongNode: "acknowledges messages and returns none",
    args: `-w kafka ${ONE_NODE}`,
    script: TWO_SENDS,
    server: alter("kafka", "poll", () => ({ msgs: {} })),
    check: "unseen-message",
  },
  {
    exemption: "a message need not appear if no poll succeeded",
    wrongNode: "refuses every poll",
    args: `-w kafka ${ONE_NODE}`,
    script: TWO_SENDS,
    server: refuseWhen(unreplicatedNodes.kafka, (_, type) => type === "poll"),
    check: "no-final-answer",
  },
  {
    exemption: "a message may become visible late",
    wrongNode: "never returns it",
    args: "-w kafka --node-count 2",
    script: TWO_SENDS,
    server: failPollsOnN1(() => ({ msgs: {} })),
    check: "unseen-message",
  },
  ...[UNAVAILABLE, CRASH].map((code) => ({
    exemption: "the final polls may run out of time",
    wrongNode: `answers every poll of a key with error ${code}`,
    args: "-w kafka --node-count 2",
    script: TWO_SENDS,
    server: failPollsOnN1(() => Promise.reject(new RpcError(code, "no"))),
    check: "no-final-answer",
  })),
  {
    exemption: "a key without a commit may have a placeholder",
    wrongNode: "lists it after a commit",
    args: `-w kafka ${ONE_NODE}`,
    script: TWO_SENDS,
    server: alter("kafka", "list_committed_offsets", () => ({ offsets: { 1: 0 } })),
    check: "wrong-commit",
  },
  {
    exemption: "a key without a commit may have a placeholder",
    wrongNode: "lists one that skips a message",
    args: `-w kafka ${ONE_NODE}`,
    script: [...TWO_SENDS, '1s n0 assign ["1"]'],
    server: alter("kafka", "list_committed_offsets", () => ({ offsets: { 1: 1 } })),
    check: "wrong-commit",
  },
  {
    exemption: "a poll that timed out may still commit a lower offset",
    wrongNode: "keeps an outdated offset for another key",
    args: `-w kafka ${ONE_NODE} --concurrency 1 --time-limit 8`,
    script: [
      ...TWO_SENDS,
      '1s n0 assign ["1"]',
      "1s n0 poll [[:poll]]",
      '2s n0 send [[:send "1" 3]]',
      '2s n0 assign ["2"]',
      "2s n0 poll [[:poll]]",
    ],
    server: keepsFirstCommit,
    check: "wrong-commit",
  },
  {
    exemption: "a follower may refuse requests",
    wrongNode: "stops serving in a store that must be totally available",
    args: "-w txn-rw-register --consistency-models read-committed --node-count 2 --availability total",
    server: refuseWhen(proxiedTransactions, ({ id, runtime }) => id === "n1" && runtime.now() > 4500),
    check: "no-final-answer",
  },
  {
    exemption: "a node may be working through a backlog",
    wrongNode: "has none, and hangs for good after one late reply",
    args: `-w g-counter ${ONE_NODE}`,
    script: ["0s n0 add 1", "1s n0 add 2"],
    server: alter("g-counter", "add", (next, node) => {
      if (node.runtime.now() < 500) return next();
      return node.runtime.now() < 1500 ? node.sleep(5100).then(next) : never;
    }),
    check: "no-final-answer",
  },
  {
    exemption: "an error may lack its code",
    wrongNode: "answers every request with such an error",
    args: `-w unique-ids ${ONE_NODE}`,
    server: replyRaw("unique-ids", "generate", { type: "error" }),
    check: "never-ok",
  },
  {
    exemption: "a service only logs a request of an unknown type",
    wrongNode: "waits for its reply",
    args: `-w echo ${ONE_NODE}`,
    script: ['0s n0 echo "a"'],
    server: alter("echo", "echo", (next, node) =>
      node.rpc("lin-kv", message<Body, Body>("get"), {}).then(next),
    ),
    check: "no-final-answer",
  },
  {
    exemption: "null may stand for an empty list",
    wrongNode: "returns it for a list that has values",
    args: `-w broadcast ${ONE_NODE}`,
    server: replyRaw("broadcast", "read", { messages: null }),
    check: "lost-element",
  },
  {
    exemption: "null may stand for an empty list",
    wrongNode: "returns it for a map",
    args: `-w kafka ${ONE_NODE}`,
    script: TWO_SENDS,
    server: replyRaw("kafka", "poll", { msgs: null }),
    check: "bad-output",
  },
  {
    exemption: "a second reply to init only gets a warning",
    wrongNode: "repeats a reply after its client was replaced",
    args: `-w g-counter ${ONE_NODE} --concurrency 1 --time-limit 8`,
    script: ["0s n0 add 1", "1s n0 add 2", "7s n0 add 4"],
    server: wrap(unreplicatedNodes["g-counter"], (node, type, next, request, context) => {
      const { src, msgId } = Object(context);
      const reply = { src: node.id, dest: src, body: { type: `${type}_ok`, in_reply_to: msgId } };
      if (Object(request).delta === 1) void node.sleep(7500).then(() => node.runtime.send(reply));
      return Object(request).delta === 2 ? never : next();
    }),
    check: "late-reply",
  },
];

const TITLED_ROWS = ROWS.map((row) => [row.exemption, row.wrongNode, row] as const);

test.each(TITLED_ROWS)("%s, but a node fails if it %s", async (_exemption, _wrongNode, row) => {
  const { args, script = [], server, check } = row;
  const argv = [...`${OPTIONS} ${args}`.split(" "), ...script.flatMap((line) => ["--at", line])];
  const environment = inVirtualTime(server);
  const outcome = await runAndJudge({ options: parseTestArguments(argv), seed: 1, environment });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  const reasons = outcome.judged.listAnomalies().filter(({ isTolerated }) => isTolerated !== true);
  expect(outcome.judged.valid).toBe(false);
  expect(reasons.map((reason) => reason.check)).toContain(check);
});
