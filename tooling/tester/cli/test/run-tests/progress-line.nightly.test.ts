/** The CLI process shows progress in a terminal, but not in a pipe. Progress appears only after a delay. */
import { execFile } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, expect, it } from "vitest";
import {
  bin,
  createTempDirectory,
  environment,
  fixture,
  glomersInChild,
  scriptOperations,
} from "../utils/glomers.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

/** The run lasts long enough for its progress to be shown. */
const echoes = [...scriptOperations('n0 echo "first"'), "--at", '2s n0 echo "second"'];
const echoTest = ["test", "-w", "echo", "--node-count", "1", ...echoes, "--bin", fixture("echo.py")];

async function runInTerminal(args: readonly string[]): Promise<string> {
  // Python's pty module is a portable way to get a terminal. Its width is 0 until stty sets it.
  const script = "import pty, sys, os; sys.exit(os.waitstatus_to_exitcode(pty.spawn(sys.argv[1:])))";
  const sized = ["sh", "-c", 'stty cols 100 rows 30; exec "$@"', "sh", process.execPath, bin, ...args];
  const { stdout } = await promisify(execFile)("python3", ["-c", script, ...sized], {
    cwd: directory.path,
    env: { ...environment, TERM: "xterm", NO_COLOR: "", FORCE_COLOR: "" },
  });
  return stdout;
}

it("updates its progress line in place in a terminal", async () => {
  const stdout = await runInTerminal(echoTest);
  const progress = stdout.match(/\d\.\d s {3}[\d.]+ ops\/s/g) ?? [];
  expect(progress.length).toBeGreaterThan(0);
  expect(stdout).toContain("\u001b[2K");
  expect(stdout).toContain("Everything looks good!");
});

it("says in a terminal that the extra tests have passed, above the official test's bar", async () => {
  writeFileSync(
    join(directory.path, "server.mjs"),
    `const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
     export const server = (node) => node.on(echo, (request) => ({ echo: request.echo }));`,
  );
  const stdout = await runInTerminal(["challenges", "1", "--module", "server.mjs", "--seed", "1"]);
  expect(stdout).toMatch(/The extra tests passed\..*\r\n.*official test {3}[█░]{20}/);
  expect(stdout).toContain("1 part passed.");
});

it("writes no escape codes to a pipe, even in CI", async () => {
  const env = { CI: "true", NO_COLOR: undefined, FORCE_COLOR: undefined };
  const { out } = await glomersInChild(env, directory.path, ...echoTest);
  expect(out).toMatch(/^VALID/m);
  expect(out).not.toContain("\u001b");
});
