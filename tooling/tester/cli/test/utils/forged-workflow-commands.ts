/** Imitates GitHub's runner while testing programs that print forged workflow commands. */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect } from "vitest";
import { createFolder, WRONG_ECHO } from "./built-cli.ts";
import { SHORT_RUN_FLAGS } from "./v8-flags.ts";

const BIN = join(import.meta.dirname, "../../dist/bin.js");

const ORDERS = "  ::warning::forged\nsee ##[error]forged";
const PRINT_ORDERS = `console.error(${JSON.stringify(ORDERS)});`;

const FILES = {
  "program.mjs": `${PRINT_ORDERS}\n${WRONG_ECHO.replace('"wrong"', '"##[error]forged"')}`,
  "crash.mjs": `#!/usr/bin/env node\n${PRINT_ORDERS}\nprocess.exit(1);`,
  "exits.mjs": `${PRINT_ORDERS}\n${WRONG_ECHO.replace('"wrong"', "process.exit(1)")}`,
  "server.mjs": `${PRINT_ORDERS}\nexport function server() {}`,
};

export function testEcho(...args: readonly string[]) {
  const cwd = createFolder(FILES);
  const env = { ...process.env, GITHUB_ACTIONS: "true", XDG_STATE_HOME: cwd };
  const command = [
    ...SHORT_RUN_FLAGS,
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

export function expectOnlyOurOrders(...args: readonly string[]): void {
  const { stdout, stderr } = testEcho(...args);
  const lines = `${stdout}\n${stderr}`.split("\n");
  const commands = lines.filter((line) => /^\s*::|##\[/.test(line));
  expect(lines.filter((line) => !commands.includes(line)).join()).toContain("forged");
  expect(commands).not.toEqual([]);
  for (const command of commands)
    expect(command).toMatch(/^::(error|warning) [^:]*title=glomers%3A (?!.*##\[)/);
}
