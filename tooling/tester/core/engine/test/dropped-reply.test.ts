/**
 * The library drops a late reply, and only logs that it did. The checkers parse that line to tell a slow node
 * from a stuck one (checkers/src/final-phase/asking-again.ts). The test is here because it needs both
 * packages.
 */
import { expect, test } from "vitest";
import {
  collectSimulationOutput,
  getStatus,
  inVirtualTime,
  judgeSimulation,
  parseTestArguments,
} from "../src/index.ts";
import { wrap } from "./altered-nodes.ts";
import { unreplicatedNodes } from "./unreplicated-nodes.ts";

const SLOW_FROM_MS = 2_000;
const SLOW_ADD_MS = 14_000;

const slowCounter = wrap(unreplicatedNodes["g-counter"], async (node, type, next) => {
  if (type === "add" && node.runtime.now() >= SLOW_FROM_MS) await node.sleep(SLOW_ADD_MS);
  return next();
});

test("a slow node passes only if its log contains the library's line about a dropped reply", async () => {
  const args =
    "-w g-counter --module any --node-count 1 --concurrency 2n --rate 50 --time-limit 4 --recovery 10";
  const config = { options: parseTestArguments(args.split(" ")), seed: 1 };
  const output = await collectSimulationOutput({ ...config, environment: inVirtualTime(slowCounter) });
  expect(getStatus(await judgeSimulation(config, output))).toBe("valid");

  const events = output.events.filter(({ kind }) => kind !== "log");
  const withoutLogs = await judgeSimulation(config, { ...output, events });
  expect(withoutLogs.results["final-phase"]).toMatchObject({ "valid?": false });
});
