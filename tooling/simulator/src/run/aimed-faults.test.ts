import { listFaults, runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { once } from "../generator/combinators.ts";
import { repeat } from "../generator/sources.ts";
import { type FaultKind, seconds } from "../vocabulary.ts";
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

async function runAimed(kind: FaultKind, seed: number) {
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
  };
  const { trace } = await runScenario({ behaviour: chatter, workload, seed, config });
  return runOfEvents(trace);
}

test("a fault hits a node that has just sent, and a rare type draws a good share of them", async () => {
  const targets: string[] = [];
  for (let seed = 1; seed <= 5; seed++) {
    const run = await runAimed("pause", seed);
    const sends = [...run.messages.values()];
    for (const fault of listFaults(run)) {
      const node = fault.kind === "pause" ? fault.node : "";
      expect(sends.some(({ src, at }) => src === node && at < fault.from && fault.from - at < 2_000)).toBe(
        true,
      );
      targets.push(node);
    }
  }
  // n1 sends one message in 36.
  expect(targets.filter((node) => node === "n1").length).toBeGreaterThan(targets.length / 6);
});

test("stragglers take seconds, are overtaken, and all arrive before the final operations", async () => {
  const run = await runAimed("straggle", 1);
  const sends = [...run.messages.values()].filter(({ src, at }) => src === "n0" && at < seconds(10));
  const arrivals = sends.map(({ id }) => run.deliveries.get(id) ?? Number.POSITIVE_INFINITY);
  expect(arrivals.some((at, index) => at - (sends[index]?.at ?? 0) > seconds(0.5))).toBe(true);
  expect(arrivals).not.toEqual(arrivals.toSorted((a, b) => a - b));
  expect(Math.max(...arrivals)).toBeLessThanOrEqual(seconds(12));
});
