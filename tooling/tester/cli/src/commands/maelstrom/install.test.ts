import { expect, test } from "vitest";
import { describeInterruption, describeOutcome } from "./install.ts";

test.each([
  [
    "installed",
    /^Maelstrom 0\.2\.4 is installed: \/m\/maelstrom\nTo check its dependencies, run: .* maelstrom doctor$/,
  ],
  ["present", /^Maelstrom 0\.2\.4 is already installed and intact: \/m\/maelstrom$/],
] as const)("the outcome %s names the version and the launcher", (kind, text) => {
  expect(describeOutcome({ kind, installation: { launcher: "/m/maelstrom", version: "0.2.4" } })).toMatch(
    text,
  );
});

test("an interruption says that nothing was installed", () => {
  expect(describeInterruption("interrupted by SIGTERM")).toBe(
    "install: interrupted by SIGTERM; nothing was installed",
  );
});
