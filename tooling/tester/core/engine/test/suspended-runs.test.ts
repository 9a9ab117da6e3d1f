/** A real-time run in which glomers was suspended neither passes nor fails, unless it proves a mistake. */

import { echo, type Node } from "@gossip-glomers/protocol";
import { type MachineLoad, NS_PER_SECOND, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { getStatus, inVirtualTime, parseTestArguments } from "../src/index.ts";
import { judgeSimulation } from "../src/run/judge-simulation.ts";
import { collectSimulationOutput, runAndJudge } from "../src/run/run-and-judge.ts";

const options = parseTestArguments(
  "-w echo --module any --node-count 1 --time-limit 3 --availability total".split(" "),
);

type Reply = (value: string) => string | Promise<string>;

const correct: Reply = (value) => value;
const wrong: Reply = () => "wrong";
const silent: Reply = () => new Promise(() => {});

/** The stall begins 2 s after the first operation. */
function createLoad(stallMs: number): MachineLoad {
  const samples = [
    { durationMs: 2_000, stallMs: 0, waitedMs: 0, nodes: [] },
    { durationMs: stallMs, stallMs, waitedMs: stallMs, nodes: [] },
  ];
  return { seconds: 2 + stallMs / 1000, latestMs: stallMs, starvedSeconds: 0, samples };
}

async function judge(reply: Reply, stallMs: number, added: readonly TraceEvent[] = []) {
  const server = (node: Node) =>
    node.serve(echo, { echo: async (request) => ({ echo: await reply(String(request.echo)) }) });
  const output = await collectSimulationOutput({ options, seed: 1, environment: inVirtualTime(server) });
  const config = { options, seed: 1, machineLoad: () => createLoad(stallMs) };
  const outcome = await judgeSimulation(config, { ...output, events: [...output.events, ...added] });
  if (outcome.kind === "crashed") throw new Error(outcome.reason);
  return outcome.judged;
}

test.each([
  ["withdraws a pass", correct, "valid", "unknown"],
  ["excuses a timeout", silent, "invalid", "unknown"],
  ["does not excuse a wrong answer", wrong, "invalid", "invalid"],
])("a suspension %s, and a short stall changes nothing", async (_, reply, afterStall, afterSuspension) => {
  expect((await judge(reply, 900)).status).toBe(afterStall);
  expect((await judge(reply, 40_000)).status).toBe(afterSuspension);
});

test("the only finding names the suspension", async () => {
  const { findings } = await judge(silent, 40_000);
  expect(findings.map(({ story }) => story.headline)).toEqual([
    expect.stringContaining("suspended for 40 s"),
  ]);
});

test.each([
  [1, "crashed"],
  [30, "unknown"],
])("a node that exits at %d s leaves the run %s", async (seconds, status) => {
  const fault = { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] } as const;
  const exit: TraceEvent = { kind: "fault", at: seconds * NS_PER_SECOND, node: "n0", fault };
  expect((await judge(correct, 40_000, [exit])).status).toBe(status);
});

test.each([
  [900, "crashed"],
  [40_000, "unknown"],
])("after a stall of %d ms, a setup that timed out leaves the run %s", async (stallMs, status) => {
  const environment = inVirtualTime((node) => node.onInit(() => new Promise(() => {})));
  const outcome = await runAndJudge({
    options,
    seed: 1,
    environment,
    machineLoad: () => createLoad(stallMs),
  });
  expect(getStatus(outcome)).toBe(status);
});

test.each([
  [900, undefined],
  [4_000, true],
  [40_000, undefined],
])(
  "after a stall of %d ms, a timeout is attributed to the machine's load: %s",
  async (stallMs, isDueToLoad) => {
    const { hasDelayFromLoad, findings } = await judge(silent, stallMs);
    expect(hasDelayFromLoad).toBe(isDueToLoad);
    expect(findings.some(({ kind }) => kind === "busy-machine")).toBe(isDueToLoad === true);
  },
);
