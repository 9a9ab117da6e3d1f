/** Plays random scenarios, and checks every reply against the model in `test/model.ts`. */
import { checkScenarios } from "@gossip-glomers/config/scenarios";
import { test } from "vitest";
import { Model } from "../test/model.ts";
import { play } from "../test/play.ts";
import { drawKafkaScenario } from "../test/scenario.ts";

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
