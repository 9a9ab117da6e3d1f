/** `--jitter` staggers the nodes, but does nothing to them that Maelstrom could not. */
import { broadcast, message, type Node } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { inVirtualTime, parseTestArguments, runAndJudge } from "../src/index.ts";

const NODE_COUNT = 5;
const hello = message<{ sequence: number }>("hello");

interface Step {
  readonly node: Node;
  readonly name: string;
  readonly atMs: number;
}

/** Runs nodes that have a timer from the start. n0 sends to its peers as soon as it gets `init`. */
async function listSteps(flags: string): Promise<readonly Step[]> {
  const steps: Step[] = [];
  function server(node: Node): void {
    const record = (name: string) => void steps.push({ node, name, atMs: node.runtime.now() });
    record("start");
    node.runtime.setTimer(1, () => record("timer"));
    node.onInit(() => {
      record("init");
      if (node.id !== "n0") return;
      for (let sequence = 0; sequence < 40; sequence++) {
        node.after(10 * Math.floor(sequence / 2), () => {
          for (const peer of node.peers) node.send(peer, hello, { sequence });
        });
      }
    });
    node.on(hello, ({ sequence }) => record(`hello ${sequence}`));
    node.serve(broadcast, {
      topology: () => record("topology"),
      broadcast() {},
      read: () => ({ messages: [] }),
    });
  }
  const args = `-w broadcast --module x --node-count ${NODE_COUNT} --time-limit 1 ${flags}`;
  const options = parseTestArguments(args.split(" "), []);
  await runAndJudge({ options, seed: 1, environment: inVirtualTime(server) });
  return steps;
}

test.each(["start", "init", "topology"])(
  "only with --jitter does each node have its own time for %s",
  async (name) => {
    async function countTimes(flags: string): Promise<number> {
      const steps = (await listSteps(flags)).filter((step) => step.name === name);
      return new Set(steps.map(({ atMs }) => atMs)).size;
    }
    expect(await countTimes("--latency 0")).toBe(1);
    expect(await countTimes("--latency 0 --jitter")).toBe(NODE_COUNT);
  },
);

test.each([0, 100])(
  "a late node gets init first, then its peer's messages in order, at %d ms",
  async (latencyMs) => {
    const steps = await listSteps(`--latency ${latencyMs} --jitter`);
    const lastNode = steps.findLast(({ name }) => name === "start")?.node;
    const names = steps.filter(({ node }) => node === lastNode).map(({ name }) => name);
    expect(names.slice(0, 2)).toEqual(["start", "init"]);
    expect(names.filter((name) => name.startsWith("hello"))).toEqual(
      Array.from({ length: 40 }, (_, sequence) => `hello ${sequence}`),
    );
  },
);
