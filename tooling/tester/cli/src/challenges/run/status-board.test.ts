import { nameRun, PARTS, planRuns } from "@gossip-glomers/challenges";
import { captionRun } from "@gossip-glomers/runner/parts/run-progress";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { createRecordedOutput } from "../../terminal/recorded-output.fixture.ts";
import { StatusBoard } from "./status-board.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it("counts the seconds of a step that reports nothing, until it is closed", () => {
  const output = createRecordedOutput({ interactive: true });
  const board = new StatusBoard(output);
  board.update("2  ", { text: "starting nodes" });
  vi.advanceTimersByTime(3_000);
  expect(output.statuses.at(-1)).toBe("2  starting nodes   for 3 s");
  board.update("2  ", { caption: "Why.", stage: "smoke run", text: "checking" });
  expect(output.statuses.at(-1)).toBe("2  Why.\n   smoke run   checking");
  board.close();
  vi.advanceTimersByTime(3_000);
  expect(output.statuses.at(-1)).toBeNull();
});

it("numbers the extra tests of a part, and does not count the process run among them", () => {
  const part = PARTS.find(({ id }) => id === "3c");
  if (part === undefined) throw new Error("there is no part 3c");
  const captions = planRuns(part, { hasProcessRun: true }).map((run) => captionRun(part, run) ?? "");
  const positions = captions.flatMap((caption) => /^Extra test (\d of \d)/.exec(caption)?.[1] ?? []);
  expect(positions).toEqual(positions.map((_, index) => `${index + 1} of ${positions.length}`));
  expect(positions.length).toBeGreaterThan(1);
});

it("shows the progress of challenge 1 without a term that only the manual explains", () => {
  const part = PARTS.find(({ id }) => id === "1");
  if (part === undefined) throw new Error("there is no part 1");
  const texts = planRuns(part).flatMap((run) => [captionRun(part, run), nameRun(run.name)]);
  expect(texts).toEqual([
    "Extra test 1 of 1, to catch common bugs early.",
    "first extra test",
    null,
    "official test",
  ]);
});
