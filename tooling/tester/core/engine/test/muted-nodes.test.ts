import { join } from "node:path";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { checkRun, NO_OVERRIDES } from "../src/stored/index.ts";

test("a node that Maelstrom ignores after a late reply has not fallen silent", () => {
  const checked = checkRun(join(MAELSTROM_RUNS, "defects/echo--answers-after-6s"), NO_OVERRIDES, disk);
  const kinds = new Set(checked.listAnomalies().map(({ kind }) => kind));
  expect(kinds).toEqual(new Set(["unanswered-request"]));
});
