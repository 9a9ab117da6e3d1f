/** Where our random faults differ from Maelstrom's, `--maelstrom-compat` selects Maelstrom's. */
import { type Run, typeOf } from "@gossip-glomers/history";
import { broadcast, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";

function server(node: Node): void {
  node.serve(broadcast, { topology() {}, broadcast() {}, read: () => ({ messages: [] }) });
}

async function run(args: string): Promise<Run> {
  const options = parseTestArguments(`-w broadcast --module any --rate 1 ${args}`.split(" "));
  const outcome = await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged.run;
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
