import { checkScenarios } from "@gossip-glomers/fault-scenarios";
import { test } from "vitest";
import { anyScenario, checkConvergenceBound } from "../../test/log-network.ts";

test("on 300 connected networks, an entry crosses each link within 15 s and a round per node", async () => {
  await checkScenarios(anyScenario, 300, checkConvergenceBound);
});
