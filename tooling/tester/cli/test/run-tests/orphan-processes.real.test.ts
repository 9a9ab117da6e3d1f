/** On Linux, no process outlives its run, even if it has its own session. */

import { expect, it } from "vitest";
import { fixture, scriptOperations } from "../utils/glomers.ts";
import { expectAllKilled, startRun } from "../utils/orphan-processes.ts";

it.runIf(process.platform === "linux")("no process is left after a run that finishes", async (context) => {
  const test = ["test", "-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "hi"'), "--bin"];
  const { run, nodes } = await startRun(context, (pids) => [...test, fixture("stubborn.mjs"), "--", pids]);
  expect((await run.finished).code).toBe(0);
  await expectAllKilled(nodes);
});
