/** Our verdict and figures must equal Maelstrom's on every stored run. */

import { existsSync } from "node:fs";
import { checkRun } from "@gossip-glomers/engine/stored";
import { checkToJson } from "@gossip-glomers/report/terminal";
import { MAELSTROM_RUNS } from "@gossip-glomers/test-utils/corpus";
import { disk } from "@gossip-glomers/trace/store";
import { describe, expect, test } from "vitest";
import { CORPUS, listStoredCases } from "../utils/corpus.ts";

const cases = [MAELSTROM_RUNS, CORPUS].flatMap(listStoredCases);

test(`there are runs in the sample${existsSync(CORPUS) ? " and in the corpus" : "; of the corpus there are none: set GLOMERS_CORPUS to its folder"}`, () => {
  expect(cases).not.toHaveLength(0);
});

describe("the verdict and every figure that the history defines", () => {
  test.each(cases)("match Maelstrom's for $name", ({ directory, settings }) => {
    const run = checkRun(directory, settings, disk);
    expect(run.comparison?.differences ?? []).toStrictEqual([]);
    expect(checkToJson(run)).toMatchObject({ agrees: run.stored === null ? null : true, differences: [] });
    for (const { summary } of run.findings) expect(summary).not.toMatch(/undefined|\[object|NaN/);
  });
});

test(":net matches Maelstrom's for runs with a journal", () => {
  // A run in which a node exited has no results.
  const journals = cases.filter(({ directory }) =>
    ["net-journal", "results.edn"].every((name) => existsSync(`${directory}/${name}`)),
  );
  expect(journals).not.toHaveLength(0);
  for (const { directory, settings } of journals.slice(0, 10)) {
    const { results, stored } = checkRun(directory, settings, disk);
    expect([directory, results.net]).toStrictEqual([directory, stored?.net]);
  }
});
