import { expect, it } from "vitest";
import { formatProgramQuestion } from "../assign/assign-programs.ts";
import { getPart } from "../results.fixture.ts";
import { describePartialPass } from "./print-results.ts";

it("a pass with options of `test` names those that a full pass must not have", () => {
  expect(describePartialPass(["--preempt", "5"])).toBe(
    "This is not a full pass. For that, rerun without --preempt 5.",
  );
});

it("the question for a program names its part", () => {
  expect(formatProgramQuestion(getPart("4"))).toBe("Which program solves challenge 4?");
});
