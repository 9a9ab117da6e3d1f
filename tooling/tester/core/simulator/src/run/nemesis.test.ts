/** Tests pauses, kills, one-way faults and impairments in whole runs. */
import type { TraceEvent } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { eachThread } from "../generator/threads.ts";
import { FAULT_KINDS, type FaultKind, seconds } from "../vocabulary.ts";
import type { SimulationConfig } from "./config.ts";
import {
  afterInit,
  countUp,
  createEchoWorkload,
  echoNode,
  formatFaults,
  formatHistory,
  runScenario,
} from "./scenario.fixture.ts";

const NODES = ["n0", "n1", "n2"];

/** Runs 20 s of echoes on three nodes, followed by a final echo on each thread. */
function runWithFaults(config: Partial<SimulationConfig>, behaviour = echoNode) {
  const workload = createEchoWorkload(0, {
    generator: () => countUp("echo"),
    finalGenerator: () => eachThread(once(repeat(() => ({ f: "echo", value: 0, final: true })))),
  });
  const common = { nodes: NODES, concurrency: 3, rate: 10, timeLimit: seconds(20) };
  return runScenario({ behaviour, workload, seed: 3, config: { ...common, ...config } });
}

const everyTwoSeconds = (...kinds: FaultKind[]) => ({ kinds, interval: seconds(2) });

function listDropReasons(trace: readonly TraceEvent[]): string[] {
  return trace.flatMap((event) => (event.kind === "drop" ? [event.reason] : []));
}

const START_AND_STOP = {
  pause: ["pause", "resume"],
  kill: ["kill", "start"],
  "one-way": ["start-one-way", "stop-one-way"],
  "power-loss": ["power-loss", "start"],
  clock: ["skew-clock", "reset-clock"],
} as const;

test.each(FAULT_KINDS.filter((kind) => kind !== "straggle"))(
  "%s starts immediately, alternates with its stop operation, and is healed before recovery",
  async (kind) => {
    const { run, host } = await runWithFaults({ faults: everyTwoSeconds(kind) });
    const nemesis = run.history.filter((op) => op.process === "nemesis");
    const [start, stop] = START_AND_STOP[kind];
    expect(nemesis.length).toBeGreaterThan(12);
    expect(nemesis[0]?.time).toBe(0);
    expect(nemesis.slice(0, -2).map((op) => op.f)).toEqual(
      nemesis.slice(0, -2).map((_, i) => (Math.floor(i / 2) % 2 === 0 ? start : stop)),
    );
    expect(nemesis.slice(-2).map((op) => op.f)).toEqual([stop, stop]);
    expect([...host.paused]).toEqual([]);
    expect(run.history.filter((op) => op.final).map((op) => op.type)).toEqual(
      expect.arrayContaining(["ok", "ok", "ok"]),
    );
    expect(run.faults).toEqual([]);
  },
);

test("the history records which nodes were paused and resumed", async () => {
  const { run } = await runWithFaults({ nodes: ["n0"], faults: everyTwoSeconds("pause"), rate: 0 });
  const [pauseLine, , resumeLine] = formatHistory(run.history);
  const [, paused, , resumed] = run.history;
  expect(pauseLine).toMatch(/^0\.000 nemesis info pause :(one|minority|minority-third|majority|all)$/);
  expect(resumeLine).toMatch(/nemesis info resume :all$/);
  expect(paused?.value).toEqual(new Map([["n0", expect.objectContaining({ name: "paused" })]]));
  expect(resumed?.value).toEqual(new Map([["n0", expect.objectContaining({ name: "resumed" })]]));
});

describe("a node that was killed", () => {
  test("restarts, receives init first, and loses the messages sent while it was down", async () => {
    const { run, trace, host } = await runWithFaults({ faults: everyTwoSeconds("kill") });
    const kills = run.history.filter((op) => op.f === "kill" && op.value instanceof Map);
    const killed = kills.flatMap((op) => (op.value instanceof Map ? [...op.value.keys()] : []));
    expect(killed.length).toBeGreaterThan(3);
    // Shutdown kills all three nodes once more.
    expect([...host.killed].sort()).toEqual([...killed.map(String), ...NODES].sort());
    expect(new Set(listDropReasons(trace))).toEqual(new Set(["down"]));

    for (const node of NODES) {
      const sentToNode = trace.flatMap((event) =>
        event.kind === "send" && event.dest === node ? [event] : [],
      );
      const dropped = new Set(trace.flatMap((event) => (event.kind === "drop" ? [event.id] : [])));
      const inits = sentToNode.filter(({ body }) => JSON.stringify(body).includes('"init"'));
      expect(inits).toHaveLength(1 + killed.filter((name) => name === node).length);
      // The first message delivered after a kill is init.
      for (const op of kills) {
        if (!(op.value instanceof Map) || !op.value.has(node)) continue;
        const next = sentToNode.find(({ at, id }) => at >= op.time && !dropped.has(id));
        expect(JSON.stringify(next?.body)).toContain('"init"');
      }
    }
  });

  test("makes its clients time out, which is not a node fault", async () => {
    const { run } = await runWithFaults({ nodes: ["n0"], concurrency: 1, faults: everyTwoSeconds("kill") });
    const errors = run.history.flatMap(({ error }) => (error === undefined ? [] : [JSON.stringify(error)]));
    expect(new Set(errors)).toEqual(new Set(['{"name":"net-timeout"}']));
    expect(formatFaults(run)).toEqual([]);
  });

  test("fails the run if it does not restart, and says why", async () => {
    let inits = 0;
    const silent = afterInit(() => {});
    const outcome = runWithFaults({ nodes: ["n0"], faults: everyTwoSeconds("kill") }, (request, self) => {
      if (request.type === "init" && inits++ > 0) self.reply({ type: "error", code: 13, text: "no disk" });
      else silent(request, self);
    });
    await expect(outcome).rejects.toMatchObject({
      message: expect.stringMatching(/n0 replied to init with .*no disk/),
      failure: { node: "n0", problem: "wrong-type", type: "init" },
    });
  });

  test("is never restarted if it exited by itself", async () => {
    const { run, host } = await runWithFaults(
      { nodes: ["n0"], faults: everyTwoSeconds("kill"), concurrency: 1 },
      afterInit((_, self) => self.exit(3)),
    );
    expect(formatFaults(run)).toEqual([expect.stringMatching(/ n0 exited$/)]);
    const after = run.faults[0]?.at ?? 0;
    const kills = run.history.filter((op) => op.f === "kill" && op.value instanceof Map && op.time > after);
    expect(kills.length).toBeGreaterThan(1);
    expect(kills.every((op) => op.value instanceof Map && op.value.size === 0)).toBe(true);
    expect(host.killed.length).toBeLessThanOrEqual(2);
  });
});

test("an impairment lasts from the first operation until recovery", async () => {
  const gossips = afterInit((request, self) => {
    if (request.type !== "echo") return;
    for (const peer of NODES) if (peer !== self.name) self.send(peer, { type: "gossip" });
    self.reply({ type: "echo_ok", echo: request.echo ?? null });
  });
  const impairment = { loss: 0.5, duplicate: 0.5, reorderMs: 10, slowMs: new Map([["n1", 20]]) };
  const { run, trace } = await runWithFaults({ impairment }, gossips);
  const nemesis = run.history.filter((op) => op.process === "nemesis");
  expect(nemesis.map((op) => op.f)).toEqual([
    "start-impairment",
    "start-impairment",
    "stop-impairment",
    "stop-impairment",
  ]);
  expect(nemesis[0]?.value).toEqual({
    loss: 0.5,
    duplicate: 0.5,
    "reorder-ms": 10,
    "slow-ms": new Map([["n1", 20]]),
  });
  expect(run.history[0]?.f).toBe("start-impairment");
  const healed = nemesis.at(-1)?.time ?? 0;
  const losses = trace.filter((event) => event.kind === "drop");
  expect(losses.length).toBeGreaterThan(50);
  expect(losses.every(({ at }) => at < healed)).toBe(true);
  expect(new Set(listDropReasons(trace))).toEqual(new Set(["loss"]));
});

test("a run with all faults at the same time is determined by its seed", async () => {
  const all: Partial<SimulationConfig> = {
    faults: everyTwoSeconds(...FAULT_KINDS),
    partitions: { interval: seconds(1) },
    impairment: { loss: 0.1, duplicate: 0.1, reorderMs: 50, slowMs: new Map() },
    recovery: seconds(3),
  };
  const first = await runWithFaults(all);
  const second = await runWithFaults(all);
  expect(JSON.stringify(second.trace)).toBe(JSON.stringify(first.trace));
  expect(first.trace.length).toBeGreaterThan(300);
});

test("removing one kind of fault changes neither the times nor the targets of another", async () => {
  const listOneWayOps = async (...kinds: FaultKind[]) =>
    (await runWithFaults({ faults: everyTwoSeconds(...kinds) })).run.history
      // Ignore the recovery phase: it waits for the last reply, which other faults can delay.
      .filter(({ f, time }) => f.endsWith("one-way") && time < seconds(20))
      .map(({ f, time, value }) => ({ f, time, value }));
  const alone = await listOneWayOps("one-way");
  expect(alone.length).toBeGreaterThan(10);
  expect(await listOneWayOps("pause", "one-way")).toEqual(alone);
});
