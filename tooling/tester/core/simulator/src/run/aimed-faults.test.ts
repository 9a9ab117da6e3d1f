import { listFaults, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { type FaultKind, seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { type Behaviour, countUp, createEchoWorkload, echoNode, runScenario } from "./scenario.fixture.ts";

/** n0 sends a message every 20 ms, and n1 one of another type every 700 ms. n2 serves the client. */
const chatter: Behaviour = (request, self) => {
  if (request.type === "often" || request.type === "seldom") return;
  echoNode(request, self);
  const sendEvery = (ms: number, type: string): void =>
    self.after(ms, () => {
      self.send("n2", { type });
      sendEvery(ms, type);
    });
  if (request.type === "init" && self.name === "n0") sendEvery(20, "often");
  if (request.type === "init" && self.name === "n1") sendEvery(700, "seldom");
};

async function runAimed(
  kind: FaultKind,
  seed: number,
  overrides: Partial<SimulationConfig> = {},
  behaviour = chatter,
) {
  const workload = createEchoWorkload(0, {
    generator: () => countUp("echo"),
    finalGenerator: () => once(repeat(() => ({ f: "echo", value: 0, final: true }))),
  });
  const config = {
    nodes: ["n0", "n1", "n2"],
    rate: 0,
    timeLimit: seconds(10),
    recovery: seconds(4),
    faults: { kinds: [kind], interval: seconds(0.3) },
    isAimed: true,
    ...overrides,
  };
  const { trace } = await runScenario({ behaviour, workload, seed, config });
  return runOfEvents(trace);
}

test("a fault follows a send, and both a rare type and the busiest node draw a good share", async () => {
  const targets: string[] = [];
  for (let seed = 1; seed <= 5; seed++) {
    const run = await runAimed("pause", seed);
    const sends = [...run.messages.values()];
    for (const fault of listFaults(run)) {
      expect(sends.some(({ at }) => at < fault.from && fault.from - at < 2_000)).toBe(true);
      targets.push(fault.kind === "pause" ? fault.node : "");
    }
  }
  // n1 sends one message in 36.
  expect(targets.filter((node) => node === "n1").length).toBeGreaterThan(targets.length / 12);
  expect(targets.filter((node) => node === "n0").length).toBeGreaterThan(targets.length / 2);
});

test("even the first message of a type can be followed by a quick restart", async () => {
  const faults = { kinds: ["kill" as const], interval: seconds(20) };
  const downtimes: number[] = [];
  for (let seed = 1; seed <= 12; seed++) {
    const [kill] = listFaults(await runAimed("kill", seed, { faults, timeLimit: seconds(1) }));
    if (kill?.kind === "kill" && kill.point?.type === "seldom") downtimes.push(kill.to - kill.from);
  }
  expect(downtimes).not.toEqual([]);
  expect(Math.max(...downtimes)).toBeLessThan(seconds(0.002));
});

test("stragglers take seconds, are overtaken, and all arrive before the final operations", async () => {
  const run = await runAimed("straggle", 1);
  const sends = [...run.messages.values()].filter(({ src, at }) => src === "n0" && at < seconds(10));
  const arrivals = sends.map(({ id }) => run.deliveries.get(id) ?? Number.POSITIVE_INFINITY);
  expect(arrivals.some((at, index) => at - (sends[index]?.at ?? 0) > seconds(0.5))).toBe(true);
  expect(arrivals).not.toEqual(arrivals.toSorted((a, b) => a - b));
  expect(Math.max(...arrivals)).toBeLessThanOrEqual(seconds(12));
});

test.each([
  [0.01, true],
  [0, false],
])("with duplicates at a rate of %d, copies that come seconds late are %s", async (duplicate, expected) => {
  const impairment = { loss: 0, duplicate, reorderMs: 0, slowMs: new Map<string, number>() };
  const talkBack: Behaviour = (request, self) => {
    if (request.type === "often") self.send("n0", { type: "seldom" });
    chatter(request, self);
  };
  const run = await runAimed("straggle", 1, { impairment }, talkBack);
  const lateCopies = [...run.repeats].filter(
    ([id, at]) => at - (run.deliveries.get(id) ?? at) >= seconds(0.5),
  );
  expect(lateCopies.length > 0).toBe(expected);
  expect(Math.max(...run.repeats.values())).toBeLessThanOrEqual(seconds(12));
});
