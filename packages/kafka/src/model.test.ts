/** Plays random scenarios, and checks every reply against the model in `test/model.ts`. */
import { checkScenarios } from "@gossip-glomers/scenarios";
import { test } from "vitest";
import { Model } from "../test/model.ts";
import { play } from "../test/play.ts";
import { drawKafkaLastCopyScenario, drawKafkaScenario } from "../test/scenario.ts";

test.each([
  { strategy: "gossip", numRuns: 30 },
  { strategy: "lin-kv", numRuns: 25 },
] as const)(
  "$strategy: every reply keeps the guarantees, under any delays, losses, partitions and restarts",
  async ({ strategy, numRuns }) => {
    await checkScenarios(drawKafkaScenario(strategy), numRuns, async (scenario) => {
      new Model(scenario, await play(scenario)).check();
    });
  },
);

test.each([
  { setting: "acks", eager: false, numRuns: 10 },
  { setting: "eager acks", eager: true, numRuns: 15 },
])("$setting: every reply keeps the guarantees if only one copy of a write survives", async (row) => {
  await checkScenarios(drawKafkaLastCopyScenario(row.eager), row.numRuns, async (scenario) => {
    new Model(scenario, await play(scenario)).check();
  });
});
