/** Whatever a node or a build prints, GitHub's runner takes orders only from our own annotations. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, WRONG_ECHO } from "./released/user.ts";

const BIN = join(import.meta.dirname, "../dist/bin.js");

const ORDERS = "  ::warning::forged\nsee ##[error]forged";
const PRINT_ORDERS = `console.error(${JSON.stringify(ORDERS)});`;

const FILES = {
  "program.mjs": `${PRINT_ORDERS}\n${WRONG_ECHO.replace('"wrong"', '"##[error]forged"')}`,
  "crash.mjs": `#!/usr/bin/env node\n${PRINT_ORDERS}\nprocess.exit(1);`,
  "server.mjs": `${PRINT_ORDERS}\nexport function server() {}`,
};

function testEcho(...args: readonly string[]) {
  const cwd = createFolder(FILES);
  const env = { ...process.env, GITHUB_ACTIONS: "true", XDG_STATE_HOME: cwd };
  const command = [
    BIN,
    "test",
    "-w",
    "echo",
    "--node-count",
    "1",
    "--time-limit",
    "1",
    "--seed",
    "1",
    ...args,
  ];
  return spawnSync(process.execPath, command, { cwd, env, encoding: "utf8" });
}

it.each([
  ["--log-stderr", ["--module", "program.mjs", "--log-stderr"]],
  ["a crash", ["--bin", "crash.mjs"]],
  ["a build", ["--bin", "crash.mjs", "--build", "./crash.mjs"]],
  ["a module's console", ["--module", "server.mjs"]],
])("%s gives no orders", (_, args) => {
  const { stdout, stderr } = testEcho(...args);
  const lines = `${stdout}\n${stderr}`.split("\n");
  const commands = lines.filter((line) => /^\s*::|##\[/.test(line));
  expect(lines.filter((line) => !commands.includes(line)).join()).toContain("forged");
  expect(commands).not.toEqual([]);
  for (const command of commands)
    expect(command).toMatch(/^::(error|warning) [^:]*title=glomers%3A (?!.*##\[)/);
});

it("--json keeps the node's text", () => {
  const { stdout } = testEcho("--module", "program.mjs", "--json");
  expect(stdout).not.toContain("##[");
  expect(JSON.parse(stdout).tests[0].findings[0].headline).toContain("##[error]forged");
});
