import { createProgram } from "@gossip-glomers/programs/program";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, onTestFinished, test, vi } from "vitest";
import { toSurroundings } from "../../src/program/surroundings.ts";
import { createRecordedOutput } from "../../src/terminal/recorded-output.fixture.ts";

test("a slow compile prints its progress through the output that owns the status line", async () => {
  const directory = createProject({
    "node.mjs": 'import "large";\nprocess.stdin.resume();',
    "node_modules/large/index.js": "",
  });
  const output = createRecordedOutput({ interactive: true });
  let nowMs = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => {
    if (output.errors.length === 0) nowMs += 3000;
    return nowMs;
  });
  onTestFinished(() => clock.mockRestore());

  await createProgram(
    { kind: "module", file: "node.mjs", args: [] },
    toSurroundings({ directory, output }),
  ).load();
  expect(output.errors).toEqual([expect.stringContaining("still compiling packages")]);
});
