import { join } from "node:path";
import { checkRun, NO_OVERRIDES, toJudgedRun } from "@gossip-glomers/engine/stored";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { runOfEvents } from "@gossip-glomers/trace";
import { disk } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { buildDebugCommand } from "./debug-command.ts";

const checked = checkRun(join(MAELSTROM_RUNS, "echo/015"), NO_OVERRIDES, disk);
const judged = { ...toJudgedRun(checked), maelstromArguments: ["--bin", process.execPath] };

test("suggests debugging a Maelstrom run whose program and messages exist", () => {
  expect(buildDebugCommand("run", judged)).toMatch(/ debug run$/);
});

test.each([
  { lack: "names no program", change: { maelstromArguments: null } },
  { lack: "names a program that is gone", change: { maelstromArguments: ["--bin", "no/such/program"] } },
  { lack: "has no messages", change: { run: runOfEvents([]) } },
])("does not suggest debugging a Maelstrom run that $lack", ({ change }) => {
  expect(buildDebugCommand("run", { ...judged, ...change })).toBeNull();
});
