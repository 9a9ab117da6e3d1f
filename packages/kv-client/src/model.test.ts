/** Plays random scenarios, and checks the outcome of every call against the model in `test/model.ts`. */
import { checkScenarios } from "@gossip-glomers/fault-scenarios";
import { test } from "vitest";
import { Model } from "../test/model.ts";
import { play } from "../test/play.ts";
import { drawBarrierScenario, drawKvScenario, drawResendingScenario } from "../test/scenario.ts";

test.each([
  { store: "lin-kv", numRuns: 60 },
  { store: "seq-kv", numRuns: 60 },
  { store: "lww-kv", numRuns: 10 },
] as const)(
  "$store: every call keeps the guarantees, under any delays, losses, errors and restarts",
  async ({ store, numRuns }) => {
    await checkScenarios(drawKvScenario(store), numRuns, async (scenario) => {
      new Model(store, await play(scenario)).check();
    });
  },
);

test("every call keeps the guarantees if a resent request races its first copy", async () => {
  await checkScenarios(drawResendingScenario("lin-kv"), 60, async (scenario) => {
    new Model("lin-kv", await play(scenario)).check();
  });
});

test("seq-kv: `sync` is a read barrier in each life of a node that keeps restarting", async () => {
  await checkScenarios(drawBarrierScenario(), 15, async (scenario) => {
    new Model("seq-kv", await play(scenario)).check();
  });
});
