/** A run in virtual time is a function of its seed. */
import { expect, test } from "vitest";
import { repeat } from "../generator/sources.ts";
import { eachThread } from "../generator/threads.ts";
import { seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { afterInit, createEchoWorkload, runScenario } from "./scenario.fixture.ts";

/** Replies after a delay that depends on the value, and never replies to multiples of 11. */
const erratic = afterInit((request, self) => {
  const n = Number(request.echo);
  if (n % 11 === 0) return;
  self.after((n * 37) % 400, () => self.reply({ type: "echo_ok", echo: n }));
});

function runWithSeed(seed: number, config: Partial<SimulationConfig> = {}) {
  const randomEchoes = repeat(({ random }) => ({ f: "echo", value: random.integer(128) }));
  const workload = createEchoWorkload(0, { generator: () => eachThread(randomEchoes) });
  const common = { nodes: ["n0", "n1", "n2"], concurrency: 6, rate: 20, timeLimit: seconds(15) };
  return runScenario({ behaviour: erratic, workload, seed, config: { ...common, ...config } });
}

const partitions = { interval: seconds(1) };

test("the same seed gives the same trace, byte for byte", async () => {
  const first = await runWithSeed(42, { partitions });
  const second = await runWithSeed(42, { partitions });
  expect(JSON.stringify(second.trace)).toBe(JSON.stringify(first.trace));
  expect(first.trace.length).toBeGreaterThan(500);
});

test("another seed gives another trace", async () => {
  const first = await runWithSeed(42);
  const second = await runWithSeed(43);
  expect(JSON.stringify(second.trace)).not.toBe(JSON.stringify(first.trace));
});

test("removing the faults changes no operation", async () => {
  const invocations = async (config: Partial<SimulationConfig>) =>
    (await runWithSeed(42, config)).run.history
      .filter((op) => op.type === "invoke")
      .map(({ time, f, value }) => ({ time, f, value }));
  // Partitions never affect clients, and these nodes send nothing to each other.
  expect(await invocations({ partitions })).toEqual(await invocations({}));
});

test("an observer does not change the trace", async () => {
  const observed = await runWithSeed(7, { observer: { progress: () => {}, log: () => {} } });
  expect(JSON.stringify(observed.trace)).toBe(JSON.stringify((await runWithSeed(7)).trace));
});
