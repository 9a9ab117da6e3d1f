import { join } from "node:path";
import { checkRun, NO_OVERRIDES } from "@gossip-glomers/engine/stored";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { selectTarget } from "./stored-run.ts";

test("finds the node to debug in a run that did not record its options", () => {
  const checked = checkRun(join(MAELSTROM_RUNS, "echo/015"), NO_OVERRIDES, disk);
  expect(selectTarget({ ...checked, header: null }, null)).toEqual(selectTarget(checked, null));
});
