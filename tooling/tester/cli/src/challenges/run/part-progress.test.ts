import { expect, test } from "vitest";
import { renderForPipe, renderForTerminal } from "./part-progress.ts";

test("a terminal shows the figures in rows that fit, and a pipe shows only the plain count", () => {
  const progress = {
    stage: "test",
    cost: "5 messages/op",
    text: "1 s",
    figures: ["a figure", "x".repeat(99)],
  };
  expect(renderForTerminal("3e ", progress, 20)).toBe(`3e test   1 s\n   a figure\n   ${"x".repeat(17)}`);
  expect(renderForPipe("3e ", progress)).toBe("  3e test   5 messages/op   1 s");
});

test("a narrow terminal shows a number whole, or not at all", () => {
  const progress = { text: "test", figures: ["messages per operation 17.8"] };
  expect(renderForTerminal("3e ", progress, 28)).toBe("3e test\n   messages per operation");
});
