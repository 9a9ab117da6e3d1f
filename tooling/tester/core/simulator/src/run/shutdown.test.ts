/** The end of a run is final, even though a wall clock keeps running afterwards. */
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { attachServices } from "../service/attach-services.ts";
import { seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { runSimulation } from "./run-simulation.ts";
import { afterInit, createEchoWorkload, prepareScenario } from "./scenario.fixture.ts";

const WRITE_COUNT = 100;

/** Sends writes to seq-kv just before the reply that ends the run. */
const floodsService = afterInit((request, self) => {
  if (request.type !== "echo") return;
  for (let value = 0; value < WRITE_COUNT; value++) self.send("seq-kv", { type: "write", key: "k", value });
  self.reply({ type: "echo_ok", echo: request.echo ?? null });
});

/** Runs one operation, and leaves the node's writes in flight. */
async function runUntilEnd(overrides: Partial<SimulationConfig>) {
  const clock = new VirtualClock();
  const { config, trace } = prepareScenario({
    behaviour: floodsService,
    workload: createEchoWorkload(1),
    clock,
    latencyMs: 100,
    config: overrides,
  });
  const warnings: string[] = [];
  attachServices({ network: config.network, random: config.random, warn: (_, line) => warnings.push(line) });
  await runSimulation(config);

  const countEvents = (kind: string) => trace.filter((event) => event.kind === kind).length;
  expect(countEvents("send") - countEvents("recv")).toBe(WRITE_COUNT);
  return { clock, trace, warnings };
}

const slowNode = { loss: 0, duplicate: 0, reorderMs: 0, slowMs: new Map([["n0", 1000]]) };

test.each<[where: string, overrides: Partial<SimulationConfig>]>([
  ["queued at a service", {}],
  ["delayed by a fault", { impairment: slowNode }],
])("messages that are %s when the run ends are never delivered or traced", async (_, overrides) => {
  const { clock, trace, warnings } = await runUntilEnd(overrides);
  const traceAtEnd = [...trace];
  await clock.run(new Promise<void>((resolve) => clock.schedule(clock.now() + seconds(60), resolve)));
  expect(trace).toEqual(traceAtEnd);
  expect(warnings).toEqual([]);
});

test("a delayed message leaves no timer that would keep the process alive", async () => {
  const { clock } = await runUntilEnd({ impairment: slowNode });
  const eventsAtEnd = clock.eventCount;
  await expect(clock.run(new Promise(() => {}))).rejects.toThrow("no event is left");
  expect(clock.eventCount).toBe(eventsAtEnd);
});
