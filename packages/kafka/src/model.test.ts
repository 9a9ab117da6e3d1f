/** Plays random scenarios, and checks every reply against the model in `test/model.ts`. */
import { checkScenarios } from "@gossip-glomers/fault-scenarios";
import { expect, test } from "vitest";
import { Model } from "../test/model.ts";
import { play } from "../test/play.ts";
import { drawKafkaScenario } from "../test/scenario.ts";

test.each([
  { strategy: "gossip", numRuns: 30 },
  { strategy: "lin-kv", numRuns: 50 },
] as const)(
  "$strategy: every reply keeps the guarantees, under delays, losses, partitions, restarts and outages of lin-kv",
  async ({ strategy, numRuns }) => {
    let snapshotReadCount = 0;
    await checkScenarios(drawKafkaScenario(strategy), numRuns, async (scenario) => {
      const history = await play(scenario);
      new Model(scenario, history).check();
      snapshotReadCount += history.snapshotReadCount;
    });
    expect(snapshotReadCount > 0, "only lin-kv's scenarios reach a snapshot").toBe(strategy === "lin-kv");
  },
);
