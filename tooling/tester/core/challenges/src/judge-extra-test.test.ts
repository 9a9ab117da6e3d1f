import { inVirtualTime, runAndJudge } from "@gossip-glomers/engine";
import { parseTestArguments, type TestOptions } from "@gossip-glomers/engine/data";
import { gCounter, kv, type Node } from "@gossip-glomers/protocol";
import { describe, expect, test } from "vitest";
import { PARTS } from "./challenges.ts";
import { listExtraTests } from "./extra-tests.ts";
import { judgeExtraTest } from "./judge-extra-test.ts";

type Server = (node: Node) => void;

const FOR_EVER = Number.POSITIVE_INFINITY;

/** With this seed, Maelstrom's seq-kv catches up in time for every node that gives up. */
const LUCKY_SEED = 5;

const hang = (): Promise<never> => new Promise(() => {});

/** Returns null if seq-kv does not show the key. */
function read(node: Node, key: string): Promise<number | null> {
  return node.rpc("seq-kv", kv.read, { key }).then(
    ({ value }) => Number(value),
    () => null,
  );
}

async function add(node: Node, delta: number): Promise<void> {
  const from = (await read(node, "total")) ?? 0;
  const swap = { key: "total", from, to: from + delta, create_if_not_exists: true };
  await node.rpc("seq-kv", kv.cas, swap).catch(() => add(node, delta));
}

/** Serves a counter. Its reads are fresh only if `prepare`, which precedes each request, makes them so. */
function serveCounter(node: Node, prepare: () => Promise<unknown>): void {
  node.serve(gCounter, {
    async add({ delta }) {
      await prepare();
      await add(node, delta);
    },
    async read() {
      await prepare();
      return { value: (await read(node, "total")) ?? 0 };
    },
  });
}

/** Writes a new value, which brings the node up to seq-kv's newest state. */
function sync(node: Node): Promise<unknown> {
  return node.rpc("seq-kv", kv.write, { key: "sync", value: `${node.id} ${node.runtime.now()}` });
}

/** n0 writes a key, and the others wait for it. A node that runs out of tries hangs. */
async function waitForLeader(node: Node, maxTries: number): Promise<void> {
  if (node.id === "n0") await node.rpc("seq-kv", kv.write, { key: "ready", value: 1 });
  for (let tries = 0; tries < maxTries; tries++) {
    await node.sleep(100);
    if ((await read(node, "ready")) !== null) return;
  }
  await hang();
}

function waitInInit(maxTries: number): Server {
  return (node) => {
    node.onInit(() => waitForLeader(node, maxTries));
    serveCounter(node, () => sync(node));
  };
}

function waitInRequests(maxTries: number): Server {
  return (node) =>
    serveCounter(node, async () => {
      await waitForLeader(node, maxTries);
      await sync(node);
    });
}

function pollInBackground(node: Node): void {
  node.every(200, () => read(node, "total"));
  serveCounter(node, async () => {});
}

function readFiveTimes(node: Node): void {
  serveCounter(node, async () => {
    for (let count = 0; count < 5; count++) await read(node, "total");
  });
}

/** After two seconds, every `add` calls seq-kv and then hangs. */
function forgetToReply(node: Node): void {
  node.serve(gCounter, {
    async add({ delta }) {
      await add(node, delta);
      if (node.runtime.now() >= 2000) await hang();
    },
    async read() {
      await sync(node);
      return { value: (await read(node, "total")) ?? 0 };
    },
  });
}

async function judge(name: string, server: Server, changes: Partial<TestOptions> = {}) {
  const extraTests = PARTS.filter(({ id }) => id === "4").flatMap((part) => listExtraTests(part));
  const args = extraTests.find((extraTest) => extraTest.name === name)?.args ?? [];
  const options = { ...parseTestArguments([...args, "--module", "any"]), ...changes };
  const environment = inVirtualTime(server);
  const outcome = await runAndJudge({ options, seed: LUCKY_SEED, environment, omitsCostlyWarnings: true });
  return judgeExtraTest(outcome, options);
}

describe("with a stale seq-kv", () => {
  test.each([
    ["polls in the background", pollInBackground],
    ["polls before it replies to init", waitInInit(FOR_EVER)],
    ["polls before it replies to a request", waitInRequests(FOR_EVER)],
    ["polls only until the client times out", waitInRequests(50)],
  ])("a node that %s is excused", async (_, server) => {
    expect(await judge("last add", server)).toBe("waits for seq-kv");
  });

  test.each([
    ["reads five times without a sync", readFiveTimes],
    ["gives up and never replies to init", waitInInit(1)],
    ["gives up and never replies to a request", waitInRequests(3)],
  ])("a node that %s fails, although Maelstrom's seq-kv lets it pass", async (_, server) => {
    expect(await judge("last add", server)).toBe("failed");
    expect(await judge("last add", server, { seqKv: "wrapping" })).toBe("passed");
  });

  test("a node that calls seq-kv and then forgets to reply fails", async () => {
    expect(await judge("stale reads", forgetToReply)).toBe("failed");
  });
});

test("polling excuses nothing if seq-kv is not stale", async () => {
  function pollAndForgetToReply(node: Node): void {
    node.every(200, () => read(node, "total"));
    forgetToReply(node);
  }
  expect(await judge("stale reads", pollAndForgetToReply, { seqKv: "wrapping" })).toBe("failed");
});
