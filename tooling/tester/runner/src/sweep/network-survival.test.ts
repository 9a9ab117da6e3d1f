import { isDeepStrictEqual } from "node:util";
import { Random } from "@gossip-glomers/simulator";
import { expect, test } from "vitest";
import { type Network, NetworkSurvival } from "./network-survival.ts";

function drawNetwork(seed: number, attempt: number): Network {
  const random = Random.fromSeed(seed).split(`attempt ${attempt}`);
  return {
    latencyMs: random.choice([0, 10, 100]),
    loss: random.choice([0, 0.2]),
    reorderMs: random.choice([0, 5, 500]),
    slowMs: new Map(),
    nemesis: [],
    faults: random.choice<Network["faults"]>([["pause"], ["pause", "clock"], ["pause", "kill"]]),
    nemesisIntervalSeconds: 1,
  };
}

function runSweep(isDeadly: (network: Network) => boolean) {
  const survival = new NetworkSurvival();
  const networks: Network[] = [];
  for (let seed = 0; seed < 1000; seed++) {
    const network = survival.choose(seed, (attempt) => drawNetwork(seed, attempt));
    survival.add(network, isDeadly(network));
    networks.push(network);
  }
  return { survival, networks };
}

test("deadly settings get few seeds, but some, and a harmless one keeps its share", () => {
  const isDeadly = ({ latencyMs, reorderMs }: Network) => latencyMs === 100 || reorderMs === 500;
  const { survival, networks } = runSweep(isDeadly);
  expect(networks.filter(isDeadly).length).toBeLessThan(100);
  expect(networks.slice(500).some(isDeadly)).toBe(true);
  expect(networks.filter(({ loss }) => loss > 0).length).toBeGreaterThan(400);
  const named = survival.listDeadlySettings().map(({ setting }) => setting);
  expect(named.toSorted()).toEqual(["100 ms of latency", "500 ms of reordering"]);
});

test("a deadly mix of faults gets few seeds, and the links of its runs are not blamed", () => {
  const isDeadly = ({ faults }: Network) => faults.includes("kill");
  const { survival, networks } = runSweep(isDeadly);
  expect(networks.filter(isDeadly).length).toBeLessThan(50);
  const hasKeptFirstDraw = (network: Network, seed: number) =>
    isDeadly(drawNetwork(seed, 0)) || isDeepStrictEqual(network, drawNetwork(seed, 0));
  expect(networks.every(hasKeptFirstDraw)).toBe(true);
  expect(survival.listDeadlySettings().map(({ setting }) => setting)).toEqual(["2 kinds of fault every 1 s"]);
});

test("a program that never dies gets the first draw of every seed", () => {
  const { networks } = runSweep(() => false);
  expect(networks).toEqual(networks.map((_, seed) => drawNetwork(seed, 0)));
});

test("a program that is always dead still gets every network", () => {
  const { networks } = runSweep(() => true);
  expect(new Set(networks.slice(500).map((network) => JSON.stringify(network))).size).toBe(54);
});
