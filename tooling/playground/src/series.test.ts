import { expect, test } from "vitest";
import { runIn } from "./app/use-run.ts";
import { stepOf } from "./lessons/steps.ts";
import { orderOf } from "./order.ts";
import { type Series, seriesOf, spread } from "./series.ts";
import { freshWork } from "./work.ts";
import { run } from "./worker/run.ts";

/** The chart and the headline of the run that a step begins with. */
async function firstOf(id: string): Promise<{ series: Series | null; headline: string }> {
  const step = stepOf(id);
  const order = step === null ? null : orderOf(freshWork(step));
  if (order === null || "text" in order) throw new Error(`step ${id} cannot be run`);
  const outcome = await run(order, () => {});
  const [events, data] = [runIn(outcome), "data" in outcome ? outcome.data : null];
  const story = data?.findings[0]?.story;
  if (events === null || data === null || story === undefined) throw new Error(`step ${id} has no story`);
  return { series: seriesOf(events, data.workload, story), headline: story.headline };
}

test.each(["4", "6c"])("the chart of step %s has the numbers of its headline", async (id) => {
  const { series, headline } = await firstOf(id);
  const numbers = headline.match(/\b\d+\b/g)?.map(Number);
  expect(numbers).toContain(series?.written.at(-1)?.value);
  expect(numbers).toContain(series?.reads.find(({ isWrong }) => isWrong)?.value);
});

test("labels that would collide move down, and the others stay", () => {
  expect(spread([10, 10, 20, 90], 16)).toEqual([10, 26, 42, 90]);
});
