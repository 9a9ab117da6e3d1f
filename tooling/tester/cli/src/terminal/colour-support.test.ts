import { expect, test } from "vitest";
import { shouldUseColours } from "./colour-support.ts";

test.each([
  { output: "a terminal", isTerminal: true, env: {} },
  { output: "a terminal with an empty NO_COLOR", isTerminal: true, env: { NO_COLOR: "" } },
  { output: "a pipe with FORCE_COLOR=1", isTerminal: false, env: { FORCE_COLOR: "1" } },
])("$output gets colours", ({ isTerminal, env }) => {
  expect(shouldUseColours({ isTerminal, argv: [], env })).toBe(true);
});

test.each([
  { output: "a pipe", isTerminal: false, env: {} },
  { output: "a pipe in CI", isTerminal: false, env: { CI: "true" } },
  { output: "a dumb terminal", isTerminal: true, env: { TERM: "dumb" } },
  { output: "a terminal with NO_COLOR=1", isTerminal: true, env: { NO_COLOR: "1", FORCE_COLOR: "1" } },
  { output: "a terminal with FORCE_COLOR=0", isTerminal: true, env: { FORCE_COLOR: "0" } },
])("$output gets no colours", ({ isTerminal, env }) => {
  expect(shouldUseColours({ isTerminal, argv: [], env })).toBe(false);
});

test("--no-color overrides the terminal and FORCE_COLOR", () => {
  expect(shouldUseColours({ isTerminal: true, argv: ["--no-color"], env: { FORCE_COLOR: "1" } })).toBe(false);
});
