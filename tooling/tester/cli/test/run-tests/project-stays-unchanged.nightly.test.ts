/** No command lets a real process that we start change the user's project. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createUserProject, listSuccesses, PROGRAMS, RUBY_NODE } from "../utils/destructive-nodes.ts";
import { readStoredText, scriptOperations } from "../utils/glomers.ts";

const TEST = "test -w echo --node-count 1 --seed 1";
const ONE_REQUEST = scriptOperations('n0 echo "hello"');

describe.each([...PROGRAMS, RUBY_NODE])("$name", (node) => {
  // A wrong node keeps the official test short. It is rerun in real time if virtual time refused a call.
  test.runIf(node.isTestable)("leaves the project unchanged under challenges", async () => {
    const project = createUserProject(node);
    const { code, out, err } = await project.run("challenges 1 --seed 1 --env WRONG=1");
    expect(code, out + err).toBe(exitCode.invalid);
    project.expectUnharmed();
  });

  test.runIf(node.isTestable)("leaves the project unchanged when a process confirms its pass", async () => {
    const project = createUserProject(node);
    const { code, out, err } = await project.run("challenges 1 --seed 1");
    expect(code, out + err).toBe(exitCode.valid);
    project.expectUnharmed();
  });
});

const [, JAVASCRIPT, , , , PYTHON] = PROGRAMS;

describe.each([
  { node: PYTHON, flags: [] },
  { node: RUBY_NODE, flags: [] },
  { node: JAVASCRIPT, flags: ["--bin", "node echo.mjs"] },
])("a script in real time: $node.name", ({ node, flags }) => {
  test.runIf(node.isTestable)("changes only a copy of the project, in every command", async () => {
    const project = createUserProject(node);
    const wrong = [...flags, "--env", "WRONG=1"];
    const { code, out, err } = await project.run(TEST, ...wrong, ...ONE_REQUEST);
    expect(code, out + err).toBe(exitCode.invalid);
    const run = join(project.folder, "store/latest");
    const successes = listSuccesses(readStoredText(join(run, "node-logs/n0.log")));
    expect([...successes]).toEqual(["variable", "read", "write", "delete", "rename"]);
    expect(readFileSync(join(run, "working-directory/notes.txt"), "utf8")).toBe("lost");

    expect((await project.run("debug store/latest n0 --dry-run")).code).toBe(exitCode.valid);
    await project.run("shrink store/latest");
    await project.run("sweep -w echo --seeds 1 --time-limit 1", ...wrong);
    project.expectUnharmed();
  });
});
