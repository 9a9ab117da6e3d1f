/** No process and no file of a Python program outlives its command. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { expect, onTestFinished, test } from "vitest";
import { describeOnPythons, load } from "./run-python.ts";

const COMMAND = join(import.meta.dirname, "fixtures/run-in-worker.ts");

const POLL_OPTIONS = { timeout: 30_000 };

/**
 * The log is long enough to be flushed immediately. The loop runs in C, so it blocks signal handlers and
 * other threads.
 */
const STUCK = `
  import itertools, sys
  sys.stderr.write("stuck " * 100_000 + "\\n")
  sum(itertools.repeat(0))`;

type End = readonly [name: string, end: (command: ChildProcess) => void];

const ENDS: readonly End[] = [
  ["SIGKILL", (command) => command.kill("SIGKILL")],
  ["the termination of its worker", (command) => command.stdin?.write("\n")],
  ...includeIfNightly<End>(
    ["an exit", (command) => command.stdin?.end()],
    ["SIGINT", (command) => command.kill("SIGINT")],
  ),
];

/** Lists the processes that have this folder in their command line: the keeper, the fork servers and the nodes. */
function listProcesses(folder: string): string[] {
  const commands = execFileSync("ps", ["-A", "-ww", "-o", "args="], { encoding: "utf8" }).split("\n");
  return commands.filter((line) => line.includes(folder) && !line.includes(COMMAND));
}

describeOnPythons("a command", (createProgram) => {
  test.each(ENDS)("leaves nothing after %s, while a node is stuck", async (_end, end) => {
    const program = createProgram(STUCK);
    const temporary = join(program.root, "tmp");
    mkdirSync(temporary);
    const command = spawn(process.execPath, [COMMAND, JSON.stringify(program)], {
      env: { ...process.env, TMPDIR: temporary },
      stdio: ["pipe", "pipe", "inherit"],
    });
    onTestFinished(() => void command.kill("SIGKILL"));
    await once(command.stdout, "data");
    expect(listProcesses(program.root)).not.toEqual([]);
    expect(readdirSync(temporary)).not.toEqual([]);

    end(command);
    await expect.poll(() => listProcesses(program.root), POLL_OPTIONS).toEqual([]);
    expect(readdirSync(temporary)).toEqual([]);
  });

  test("keeps only its two fork servers between runs, also after kills", async () => {
    const program = createProgram("import serving; serving.serve()");
    await load(program)(["--node-count", "3", "--faults", "kill", "--nemesis-interval", "0.2"]);
    await expect.poll(() => listProcesses(program.root), POLL_OPTIONS).toHaveLength(2);
  });
});
