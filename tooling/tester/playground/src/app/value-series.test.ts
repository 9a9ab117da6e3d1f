import { expect, test } from "vitest";
import { assertFinished, editStarter, runStep } from "../../test/run-in-node.ts";
import { parseRun } from "../state/displayed-run.ts";
import { extractSeries, separateLabels } from "./value-series.ts";

test.each(["4", "6c"])(
  "the chart of step %s shows the write and the wrong read of its headline",
  async (id) => {
    const response = await runStep(id, editStarter(id));
    assertFinished(response);
    const run = parseRun(response);
    const story = response.data.findings[0]?.story;
    if (run === null || story === undefined) throw new Error(`step ${id} has no finding`);

    const series = extractSeries(run, response.data.workload, story);
    const numbersInHeadline = story.headline.match(/\b\d+\b/g)?.map(Number);
    expect(numbersInHeadline).toContain(series?.writes.at(-1)?.value);
    expect(numbersInHeadline).toContain(series?.reads.find(({ isWrong }) => isWrong)?.value);
  },
);

test("labels that would overlap move down, and the others stay in place", () => {
  expect(separateLabels([10, 10, 20, 90], 16)).toEqual([10, 26, 42, 90]);
});
