/** A pass under random faults means that the faults took place. `--maelstrom-compat` injects them as Maelstrom does. */

import { broadcast, type Json, type Node } from "@gossip-glomers/protocol";
import { type Run, typeOf } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import {
  inVirtualTime,
  parseTestArguments,
  type RunResult,
  runAndJudge,
  type TestOptions,
} from "../src/index.ts";

function server(node: Node): void {
  const values: Json[] = [];
  node.serve(broadcast, {
    topology() {},
    broadcast: ({ message }) => void values.push(message),
    read: () => ({ messages: values }),
  });
}

async function judge(args: string, changes: Partial<TestOptions> = {}): Promise<RunResult> {
  const options = parseTestArguments(`-w broadcast --module any --rate 1 ${args}`.split(" "));
  const outcome = await runAndJudge({
    options: { ...options, ...changes },
    seed: 1,
    environment: inVirtualTime(server),
  });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}

async function run(args: string): Promise<Run> {
  return (await judge(args)).run;
}

/** Returns how many links each partition of a run has cut. */
async function countCutLinks(args: string): Promise<readonly number[]> {
  const { history } = await run(`--nemesis partition --nemesis-interval 0.1 --time-limit 10 ${args}`);
  const grudges = history.flatMap(({ value }) =>
    Array.isArray(value) && value[1] instanceof Map ? [value[1]] : [],
  );
  expect(grudges.length).toBeGreaterThan(20);
  return grudges.map((grudge) => [...grudge.values()].reduce((sum, sources) => sum + sources.size, 0));
}

test.each([2, 3, 4])("every random partition of %i nodes cuts a link", async (count) => {
  expect(await countCutLinks(`--node-count ${count}`)).not.toContain(0);
});

test("with --maelstrom-compat, a partition of three nodes may cut no link", async () => {
  expect(await countCutLinks("--node-count 3 --maelstrom-compat")).toContain(0);
});

test.each([
  ["gets topology again", [], 3],
  ["gets only init with --maelstrom-compat", ["--maelstrom-compat"], 2],
])("a restarted node %s", async (_, flags, topologies) => {
  const { messages } = await run(
    ["--node-count 2 --time-limit 1 --faults kill --max-down 1 --nemesis-interval 1000", ...flags].join(" "),
  );
  const types = [...messages.values()].map((message) => typeOf(message));
  expect(types.filter((type) => type === "init")).toHaveLength(3);
  expect(types.filter((type) => type === "topology")).toHaveLength(topologies);
});

test.each([
  ["none of the requests that it missed", "", 0],
  ["ten of the requests that it missed with --maelstrom-compat", " --maelstrom-compat", 10],
])("a restarted node gets %s", async (_, flags, count) => {
  const { messages, deliveries } = await run(
    `--node-count 1 --concurrency 20 --rate 100 --time-limit 1 --faults kill --nemesis-interval 1000${flags}`,
  );
  const sent = [...messages.values()];
  const init = sent.findLast((message) => typeOf(message) === "init");
  const missed = sent.filter(({ id, at }) => id < (init?.id ?? 0) && (deliveries.get(id) ?? 0) > at + 100e6);
  expect(missed).toHaveLength(count);
});

const SINGLE_NODE = "--node-count 1 --rate 20 --time-limit 1";

test.each(["--faults kill --max-down minority", "--faults pause --aim --nemesis-interval 1000"])(
  "a run has no verdict if its fault never fires, unless a sweep drew it: %s",
  async (args) => {
    const judged = await judge(`${SINGLE_NODE} ${args}`);
    expect(judged).toMatchObject({ valid: "unknown", findings: [{ kind: "unfired-fault" }] });
    expect((await judge(`${SINGLE_NODE} ${args}`, { hasDrawnFaults: true })).valid).toBe(true);
  },
);

test("a single node passes faults of the links between nodes", async () => {
  expect((await judge(`${SINGLE_NODE} --faults partition,one-way,straggle`)).valid).toBe(true);
});
