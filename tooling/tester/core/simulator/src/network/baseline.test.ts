/**
 * Tests that a rerun without one kind of fault matches the original run (its baseline) in every other
 * respect.
 */
import { involvesClient, type TraceEvent } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { Random } from "../random/random.ts";
import type { SimulationConfig } from "../run/config.ts";
import { runSimulation } from "../run/run-simulation.ts";
import { afterInit, createEchoWorkload, prepareScenario } from "../run/scenario.fixture.ts";
import { seconds } from "../vocabulary.ts";
import { type BaselineSend, listBaselineSends, type NetworkBaseline } from "./baseline.ts";
import type { Delays, Impairment } from "./message.ts";
import { SimulatedNetwork } from "./simulated-network.ts";

const NODES = ["n0", "n1", "n2"];
const FAULTS = ["loss", "duplicate", "reorder", "slow", "partition", "one-way", "kill", "pause"] as const;
type Fault = (typeof FAULTS)[number];

/** Acknowledges each copy that arrives, so that every fault changes how many messages are sent. */
const gossiper = afterInit((request, self) => {
  if (request.type === "gossip") self.reply({ type: "gossip_ok" });
  if (request.type !== "echo") return;
  self.reply({ type: "echo_ok", echo: request.echo ?? null });
  for (const peer of NODES) if (peer !== self.name) self.send(peer, { type: "gossip" });
});

function configureFaults(faults: readonly Fault[]): Partial<SimulationConfig> {
  const interval = seconds(0.3);
  const impairment: Impairment = {
    loss: faults.includes("loss") ? 0.1 : 0,
    duplicate: faults.includes("duplicate") ? 0.1 : 0,
    reorderMs: faults.includes("reorder") ? 20 : 0,
    slowMs: new Map(faults.includes("slow") ? [["n1", 30]] : []),
  };
  const kinds = faults.filter((fault) => fault === "one-way" || fault === "kill" || fault === "pause");
  return {
    impairment,
    faults: { kinds, interval },
    ...(faults.includes("partition") && { partitions: { interval } }),
  };
}

async function simulate(seed: number, faults: readonly Fault[], sends?: readonly BaselineSend[]) {
  const { config, trace } = prepareScenario({
    behaviour: gossiper,
    workload: createEchoWorkload(1000),
    seed,
    config: { nodes: NODES, concurrency: 3, rate: 30, timeLimit: seconds(1), ...configureFaults(faults) },
  });
  const { clock } = config;
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "uniform", mean: 10 },
    random: config.random.split("latency"),
    trace: config.trace,
    ...(sends && { baseline: { sends, now: () => clock.now() } }),
  });
  await runSimulation({ ...config, network });
  return trace;
}

const seeds = fc.nat();
const options = { seed: 1, numRuns: 40 };

test("a repeat that changes nothing has the trace of its baseline", async () => {
  const property = fc.property(seeds, fc.subarray([...FAULTS]), async (seed, faults) => {
    const original = await simulate(seed, faults);
    expect(await simulate(seed, faults, listBaselineSends(original))).toEqual(original);
  });
  await fc.assert(property, options);
});

/**
 * Omits operations. Nemesis operations list the enabled faults, so they differ between the two runs from the
 * start.
 */
function listMessageEvents(trace: readonly TraceEvent[], before: number): readonly TraceEvent[] {
  return trace.filter(({ kind, at }) => kind !== "op" && at < before);
}

/** Returns the send time of the first message that `fault` affected. */
function findFirstEffect(trace: readonly TraceEvent[], fault: "loss" | "duplicate"): number {
  const send = listBaselineSends(trace).find(({ id }) => {
    const fates = trace.filter(
      (event) => (event.kind === "recv" || event.kind === "drop") && event.id === id,
    );
    const isLost = fates.some((event) => event.kind === "drop" && event.reason === "loss");
    // A copy that is still in flight at the end leaves no event, so a late duplicate can go unseen.
    return fault === "loss" ? isLost : fates.length > 1;
  });
  return send?.at ?? 0;
}

test("until the first message is lost or duplicated, a repeat without that fault has the same events", async () => {
  const others = fc.subarray<Fault>(["reorder", "slow", "partition", "one-way"]);
  const removed = fc.constantFrom<"loss" | "duplicate">("loss", "duplicate");
  let comparedCount = 0;
  const property = fc.property(seeds, others, removed, async (seed, kept, fault) => {
    const original = await simulate(seed, [...kept, fault]);
    const repeat = await simulate(seed, kept, listBaselineSends(original));
    const firstEffect = findFirstEffect(original, fault);
    const expected = listMessageEvents(original, firstEffect);
    expect(listMessageEvents(repeat, firstEffect)).toEqual(expected);
    comparedCount += expected.filter((event) => event.kind === "send" && !involvesClient(event)).length;
  });
  await fc.assert(property, options);
  expect(comparedCount).toBeGreaterThan(100);
});

/**
 * Sends one message per second, so that messages never queue. For each message, returns the delay of every
 * delivered copy.
 */
async function measureDelays(seed: number, isSent: readonly boolean[], sends?: NetworkBaseline["sends"]) {
  const clock = new VirtualClock();
  const trace: TraceEvent[] = [];
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "exponential", mean: 10 },
    random: Random.fromSeed(seed),
    trace: { write: (event) => void trace.push(event) },
    ...(sends && { baseline: { sends, now: () => clock.now() } }),
  });
  const delays = isSent.map((): number[] => []);
  network.attach("n0", () => {});
  network.attach("n1", ({ body }) => delays[Number(body)]?.push(clock.now() - seconds(Number(body))));
  const send = (second: number): void => {
    if (isSent[second]) network.send({ src: "n0", dest: "n1", body: second });
  };
  network.impair({ loss: 0.2, duplicate: 0, reorderMs: 20, slowMs: new Map() }, new Set(NODES));
  for (const second of isSent.keys()) clock.schedule(seconds(second), () => send(second));
  await clock.run(new Promise<void>((resolve) => clock.schedule(seconds(isSent.length), resolve)));
  return { trace, delays };
}

test("a message of both runs keeps its latency and its faults, whatever else is sent", async () => {
  const plans = fc.array(fc.record({ inOriginal: fc.boolean(), inRepeat: fc.boolean() }), { minLength: 10 });
  const property = fc.property(seeds, plans, async (seed, plan) => {
    const original = await measureDelays(
      seed,
      plan.map(({ inOriginal }) => inOriginal),
    );
    const repeat = await measureDelays(
      seed,
      plan.map(({ inRepeat }) => inRepeat),
      listBaselineSends(original.trace),
    );
    const isCommon = (_: Delays, second: number) => plan[second]?.inOriginal && plan[second].inRepeat;
    expect(repeat.delays.filter(isCommon)).toEqual(original.delays.filter(isCommon));
  });
  await fc.assert(property, options);
});
