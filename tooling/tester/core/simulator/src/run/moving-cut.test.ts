import { listFaults, runOfEvents, summarizePartition } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { seconds } from "../vocabulary.ts";
import { type Behaviour, createEchoWorkload, echoNode, runScenario } from "./scenario.fixture.ts";

/** Node i leads during second i: it sends `elect` once, and then a beat every 20 ms. */
function takeTurns(nodes: readonly string[]): Behaviour {
  return (request, self) => {
    if (request.type !== "init") return;
    echoNode(request, self);
    const peer = self.name === "n0" ? "n1" : "n0";
    const turnMs = 1000 * nodes.indexOf(self.name);
    self.after(5, () => self.send(peer, { type: "beat" }));
    self.after(turnMs + 10, () => self.send(peer, { type: "elect" }));
    for (let ms = 20; ms < 1000; ms += 20) self.after(turnMs + ms, () => self.send(peer, { type: "beat" }));
  };
}

async function listCuts(nodes: readonly string[], intervalSeconds: number, behaviour = takeTurns(nodes)) {
  const config = {
    nodes,
    rate: 0,
    timeLimit: seconds(nodes.length),
    partitions: { interval: seconds(intervalSeconds) },
    isCutMoving: true,
  };
  const { trace } = await runScenario({ behaviour, workload: createEchoWorkload(0), seed: 1, config });
  return listFaults(runOfEvents(trace))
    .filter((fault) => "grudge" in fault)
    .map(({ from, to, grudge }) => ({ from, to, cutOff: summarizePartition(grudge, nodes).cutOff }));
}

test("the cut moves to a node that takes over, without a gap and before the interval ends", async () => {
  const [first, second, ...others] = await listCuts(["n0", "n1", "n2"], 1.5);
  expect(first?.cutOff).toEqual(["n1"]);
  expect(second).toMatchObject({ cutOff: ["n2"], from: first?.to });
  expect(second?.from).toBeLessThan(seconds(2.5));
  expect(others).toEqual([]);
});

test("if no node takes over, the cut moves only after the interval", async () => {
  const beatSteadily: Behaviour = (request, self) => {
    if (request.type !== "init") return;
    echoNode(request, self);
    const peer = self.name === "n0" ? "n1" : "n0";
    for (let ms = 20; ms < 3000; ms += 20) self.after(ms, () => self.send(peer, { type: "beat" }));
  };
  const nodes = ["n0", "n1", "n2"];
  expect((await listCuts(nodes, 0.5, beatSteadily)).length).toBeGreaterThanOrEqual(3);
  expect(await listCuts(nodes, 1.5, beatSteadily)).toHaveLength(1);
});

test("the cut leaves a bare majority", async () => {
  const cuts = await listCuts(["n0", "n1", "n2", "n3", "n4"], 0.5);
  expect(new Set(cuts.map(({ cutOff }) => cutOff.length))).toEqual(new Set([2]));
});

test("each run uses one heuristic: a new type, a change to the main type, or the busiest node", async () => {
  const nodes = ["n0", "n1", "n2", "n3"];
  // n0 is cut off first. Then n1 sends a rare type, n2 changes to the main type, and n3 floods.
  const behaviour: Behaviour = (request, self) => {
    if (request.type !== "init") return;
    echoNode(request, self);
    const sendAt = (ms: number, node: string, type: string, count: number): void => {
      if (node !== self.name) return;
      for (let i = 0; i < count; i++) self.after(ms, () => self.send(node === "n0" ? "n1" : "n0", { type }));
    };
    sendAt(10, "n0", "beat", 20);
    sendAt(2100, "n0", "beat", 20);
    sendAt(2600, "n1", "elect", 1);
    sendAt(2700, "n2", "beat", 1);
    sendAt(2800, "n3", "flood", 20);
  };
  const config = {
    nodes,
    rate: 0,
    timeLimit: seconds(4),
    partitions: { interval: seconds(2) },
    isCutMoving: true,
  };
  const targets = new Set<string | undefined>();
  for (let seed = 1; seed <= 30; seed++) {
    const { trace } = await runScenario({ behaviour, workload: createEchoWorkload(0), seed, config });
    const [, second] = listFaults(runOfEvents(trace)).filter((fault) => "grudge" in fault);
    targets.add(second && summarizePartition(second.grudge, nodes).cutOff.join());
  }
  expect(targets).toEqual(new Set(["n1", "n2", "n3"]));
});
