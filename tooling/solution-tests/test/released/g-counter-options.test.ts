// Holds since release 97e378c32.

import { createServer } from "@gossip-glomers/g-counter";
import { simulate } from "@gossip-glomers/workbench/simulate";
import { test } from "vitest";

test("the deprecated option shareFrom is still accepted", async () => {
  await simulate(createServer({ shareFrom: 2 }), { workload: "g-counter", nodes: 3, timeLimit: 2, seeds: 1 });
});
