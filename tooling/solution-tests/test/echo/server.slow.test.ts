import { simulate } from "@gossip-glomers/cli/simulate";
import { server } from "@gossip-glomers/echo";
import { test } from "vitest";

test("concurrent clients each get their own echo back", async () => {
  await simulate(server, { workload: "echo", options: "--concurrency 4n", seeds: 5 });
});
