import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder, glomers, WRONG_ECHO } from "../utils/built-cli.ts";

const LINE_COUNT = 2_000;

/** Prints 20 MB. */
const FLOOD = `for (let index = 0; index < ${LINE_COUNT}; index++) log(String(index).padStart(10_000));`;

/** Node queues what does not fit into a pipe, and the queue dies with the process. So the program empties it first. */
const AWAIT_STDERR = 'await new Promise((resolve) => process.stderr.write("", resolve));';

const FILES = {
  "program.mjs": `#!/usr/bin/env node\nconst log = console.error;\n${FLOOD}\n${AWAIT_STDERR}\n${WRONG_ECHO}`,
  "server.mjs": `export function server(node) {
    const log = (line) => node.log.info(line);
    node.onInit(() => { ${FLOOD} });
    node.on({ type: "echo", replyType: "echo_ok" }, () => ({ echo: "wrong" }));
  }`,
};

it.each([
  "test -w echo --bin program.mjs --node-count 1 --time-limit 2",
  "test -w echo --module program.mjs --node-count 1 --time-limit 1",
  "test -w echo --module server.mjs --node-count 1 --time-limit 1",
  "challenges 1 --module program.mjs --maelstrom-compat",
])("node-logs has a node's whole stderr: %s", (command) => {
  const folder = createFolder(FILES);
  // With --verbose, a failure is not shrunk.
  expect(glomers(folder, `${command} --seed 1 --verbose`).code).toBe(1);
  const log = readFileSync(join(folder, "store/latest/node-logs/n0.log"), "utf8");
  const numbers = log
    .split("\n")
    .filter((line) => line.length >= 10_000)
    .map((line) => Number(line.slice(-10)));
  expect(numbers).toEqual(Array.from({ length: LINE_COUNT }, (_, index) => index));
});
