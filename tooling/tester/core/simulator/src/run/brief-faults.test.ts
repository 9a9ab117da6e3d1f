import { listCrashes, listFaults, type Run, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { type FaultKind, milliseconds, seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { type Behaviour, countUp, createEchoWorkload, echoNode, runScenario } from "./scenario.fixture.ts";

const NODES = ["n0", "n1", "n2"];
const SEEDS = [1, 2, 3];
const TIME_LIMIT = seconds(5);

/** Each node sends a heartbeat to its peers every 20 ms. */
const sendHeartbeats: Behaviour = (request, self) => {
  if (request.type === "heartbeat") return;
  echoNode(request, self);
  function beat(): void {
    for (const peer of NODES.filter((node) => node !== self.name)) self.send(peer, { type: "heartbeat" });
    self.after(20, beat);
  }
  if (request.type === "init") self.after(20, beat);
};

async function runBrief(kind: FaultKind, seed: number, overrides: Partial<SimulationConfig> = {}) {
  const workload = createEchoWorkload(0, {
    generator: () => countUp("echo"),
    finalGenerator: () => once(repeat(() => ({ f: "echo", value: 0, final: true }))),
  });
  const config = {
    nodes: NODES,
    rate: 100,
    concurrency: 30,
    timeLimit: TIME_LIMIT,
    recovery: seconds(1),
    faults: { kinds: [kind], interval: seconds(0.2) },
    hasBriefFaults: true,
    ...overrides,
  };
  const { trace } = await runScenario({ behaviour: sendHeartbeats, workload, seed, config });
  return runOfEvents(trace);
}

function listTransitTimes(run: Run): readonly number[] {
  const sends = [...run.messages.values()].filter(({ at }) => at < TIME_LIMIT);
  return sends.map(({ id, at }) => (run.deliveries.get(id) ?? Number.POSITIVE_INFINITY) - at);
}

test.each(SEEDS)("many messages are late, but most are prompt (seed %d)", async (seed) => {
  const times = listTransitTimes(await runBrief("straggle", seed, { rate: 0 }));
  const lateCount = times.filter((time) => time >= milliseconds(20)).length;
  expect(lateCount).toBeGreaterThan(20);
  expect(lateCount).toBeLessThan(times.length / 3);
});

test("no message is delayed by more than half of the recovery period", async () => {
  const run = await runBrief("straggle", 1, { recovery: milliseconds(200) });
  expect(Math.max(...listTransitTimes(run))).toBe(milliseconds(100));
});

test("stalls deliver late copies only if the network may duplicate messages", async () => {
  const impairment = { loss: 0, duplicate: 1e-9, reorderMs: 0, slowMs: new Map<string, number>() };
  expect((await runBrief("straggle", 1, { impairment })).repeats.size).toBeGreaterThan(0);
  expect((await runBrief("straggle", 1)).repeats.size).toBe(0);
});

test.each(["kill", "power-loss"] as const)("a node restarts immediately after each %s", async (kind) => {
  const crashes = listCrashes(await runBrief(kind, 1));
  expect(crashes.length).toBeGreaterThan(10);
  for (const { from, to } of crashes) expect(to - from).toBeLessThan(milliseconds(2));
});

test("kills can interrupt a broadcast between its messages", async () => {
  const kills = listFaults(await runBrief("kill", 1)).filter((fault) => fault.kind === "kill");
  expect(kills.map(({ point }) => point)).toContainEqual({
    when: "before",
    event: "send",
    type: "heartbeat",
    occurrence: 2,
  });
});

test("no node is restarted while the cluster serves no requests", async () => {
  expect(listCrashes(await runBrief("kill", 1, { rate: 0 }))).toEqual([]);
});

test("restarts never take down more nodes than allowed", async () => {
  async function hasOverlappingCrashes(maxDown: number): Promise<boolean> {
    const crashes = listCrashes(await runBrief("kill", 1, { rate: 1000, maxDown, timeLimit: seconds(1) }));
    return crashes.some(({ from }, index) => from < (crashes[index - 1]?.to ?? 0));
  }
  expect(await hasOverlappingCrashes(3)).toBe(true);
  expect(await hasOverlappingCrashes(1)).toBe(false);
});
