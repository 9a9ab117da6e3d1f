import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { repeat } from "../generator/sources.ts";
import { seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import { runSimulation } from "./run-simulation.ts";
import {
  afterInit,
  type Behaviour,
  createEchoWorkload,
  echoNode,
  formatHistory,
  prepareScenario,
  runScenario,
} from "./scenario.fixture.ts";

/** Runs a scenario and aborts it at `second` in virtual time. */
async function runAndAbortAt(second: number, behaviour: Behaviour, config: object = {}) {
  const clock = new VirtualClock();
  const controller = new AbortController();
  clock.schedule(seconds(second), () => controller.abort());
  return runScenario({
    behaviour,
    workload: createEchoWorkload(1000),
    clock,
    config: { signal: controller.signal, ...config },
  });
}

test("an abort completes the operations in flight as info, and kills the nodes", async () => {
  const { run, trace, host } = await runAndAbortAt(
    7,
    afterInit(() => {}),
    { concurrency: 2 },
  );
  expect(run.interrupted).toBe(true);
  expect(formatHistory(run.history).filter((line) => /echo [23]/.test(line))).toEqual([
    "5.000 2 invoke echo 2",
    "5.000 3 invoke echo 3",
    "7.000 2 info echo 2 :interrupted",
    "7.000 3 info echo 3 :interrupted",
  ]);
  expect(host.killed).toEqual(["n0"]);
  expect(trace.filter((event) => event.kind === "op").at(-1)).toMatchObject({
    client: "c5",
    node: "n0",
    request: 5,
  });
  // The trace and the history agree.
  expect(trace.flatMap((event) => (event.kind === "op" ? [event.op] : []))).toEqual(run.history);
});

test("every invocation has exactly one completion, whenever the abort comes", async () => {
  for (const second of [0.0005, 0.1, 3, 3.0017, 5, 10]) {
    const slow = afterInit((request, self) =>
      self.after(1 + (Number(request.echo) % 7) * 900, () =>
        self.reply({ type: "echo_ok", echo: request.echo ?? null }),
      ),
    );
    const { run } = await runAndAbortAt(second, slow, {
      concurrency: 5,
      partitions: { interval: seconds(1) },
    });
    const open = new Set<unknown>();
    for (const { process, type } of run.history.filter((op) => op.process !== "nemesis")) {
      if (type === "invoke") {
        expect(open.has(process)).toBe(false);
        open.add(process);
      } else expect(open.delete(process)).toBe(true);
    }
    expect(open.size).toBe(0);
    expect(run.history.filter((op) => op.process === "nemesis").length % 2).toBe(0);
  }
});

test("an abort during init leaves an empty history", async () => {
  const { run, host } = await runAndAbortAt(2, () => {});
  expect(run).toMatchObject({ interrupted: true, history: [] });
  expect(host.killed).toEqual(["n0"]);
});

test("an abort during recovery skips the final operations", async () => {
  const workload = createEchoWorkload(1, { finalGenerator: () => repeat(() => ({ f: "echo", value: 9 })) });
  const clock = new VirtualClock();
  const controller = new AbortController();
  clock.schedule(seconds(4), () => controller.abort());
  const { run } = await runScenario({
    behaviour: echoNode,
    workload,
    clock,
    config: { signal: controller.signal },
  });
  expect(run.interrupted).toBe(true);
  expect(run.history).toHaveLength(2);
});

test("a signal that is already aborted starts nothing", async () => {
  const { config, trace } = prepareScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1),
    config: { signal: AbortSignal.abort() },
  });
  await expect(runSimulation(config)).resolves.toMatchObject({ interrupted: true, history: [] });
  expect(trace).toEqual([]);
});

test("an abort during startup also kills the nodes that start after it", async () => {
  const controller = new AbortController();
  const { config, host } = prepareScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(1),
    config: { signal: controller.signal, nodes: ["n0", "n1"] },
  });
  const start: SimulationConfig["host"]["start"] = (node, network, events) => {
    if (node === "n1") controller.abort();
    return host.start(node, network, events);
  };
  await expect(runSimulation({ ...config, host: { start } })).resolves.toMatchObject({ interrupted: true });
  expect(host.killed).toEqual(["n0", "n1"]);
});

test("an abort after the run has no effect", async () => {
  const controller = new AbortController();
  const { run } = await runScenario({
    behaviour: echoNode,
    workload: createEchoWorkload(2),
    config: { signal: controller.signal },
  });
  controller.abort();
  expect(run.interrupted).toBe(false);
  expect(run.history).toHaveLength(4);
});
