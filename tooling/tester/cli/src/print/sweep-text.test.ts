import { type SweepStatus, Tally } from "@gossip-glomers/runner/sweep/tally";
import { expect, test } from "vitest";
import { exitCode } from "../terminal/exit-code.ts";
import {
  describeAvailability,
  describeEarlyStop,
  describeShortEndings,
  formatSweepProgress,
  formatSweepSummary,
  formatWarning,
} from "./sweep-text.ts";

const HOUR = 3.6e12;

function createTally(...runs: readonly (readonly [status: SweepStatus, messages: number])[]): Tally {
  const tally = new Tally();
  for (const [status, messages] of runs)
    tally.add(status, new Map([["msgs/op", messages] as const]), HOUR / 4);
  return tally;
}

test("figures come from valid runs only", () => {
  const tally = createTally(["valid", 3], ["valid", 1], ["valid", 2], ["invalid", 99]);
  expect(tally.spreads).toEqual([{ name: "msgs/op", min: "1", median: "2", max: "3" }]);
  expect(formatSweepSummary(tally, 2000, false)).toBe(
    "4 seeds: 3 valid, 1 invalid, 0 unknown.   2.0 runs/s, 1 h simulated in 2.0 s\n\n" +
      "of the valid runs  min  median  max\n" +
      "msgs/op            1    2       3",
  );
});

test.each([
  [[], exitCode.valid],
  [["valid", "valid"], exitCode.valid],
  [["valid", "unknown"], exitCode.unknown],
  [["unknown", "invalid", "valid"], exitCode.invalid],
  [["crashed", "invalid", "valid"], exitCode.crashed],
] as const)("the statuses %j give the exit code of the worst, %i", (statuses, worst) => {
  const tally = createTally(...statuses.map((status) => [status, 0] as const));
  expect(exitCode[tally.worstStatus]).toBe(worst);
});

test("unavailable runs are not counted as valid", () => {
  expect(
    formatSweepProgress(createTally(["valid", 1], ["unavailable", 1], ["unavailable", 1]), 20, 1000),
  ).toBe("3 of 20 seeds   3.0 runs/s   1 valid, 0 invalid, 0 unknown, 2 unavailable");
});

test("crashes are listed only if there were any", () => {
  expect(formatSweepProgress(createTally(["valid", 1]), 20, 50)).toBe(
    "1 of 20 seeds   20 runs/s   1 valid, 0 invalid, 0 unknown",
  );
  expect(createTally(["crashed", 1]).countsText).toBe("0 valid, 0 invalid, 0 unknown, 1 crashed");
});

test("the summary of an empty sweep has no NaN and no table", () => {
  expect(formatSweepSummary(new Tally(), 0, false)).toBe(
    "0 seeds: 0 valid, 0 invalid, 0 unknown.   0.0 runs/s, 0 s simulated in 0.0 s",
  );
});

test("a sweep that stops early says how to see more failures", () => {
  expect(describeEarlyStop(2, 190)).toBe(
    "Stopped after 2 failures, with 190 seeds left. To see more, run it again with --max-failures 20.",
  );
});

test("runs that ended early are counted, with the option that runs them in full", () => {
  expect(describeShortEndings(26, 10)).toBe(
    "26 runs ended early to save time. To run them in full, add --recovery 10.",
  );
});

test("valid runs in which an operation never succeeded are counted", () => {
  expect(describeAvailability(createTally(["unavailable", 0], ["unavailable", 0]), [])).toBe(
    "In 2 unavailable runs, too few operations succeeded, which faults or bad luck can explain.",
  );
});

test("a warning has the number of its runs, and the command for the first", () => {
  expect(formatWarning({ headline: "n0 was slow.", again: "glomers test", count: 2 })).toBe(
    "WARNING  In 2 valid runs: n0 was slow.\nAgain    glomers test",
  );
});
