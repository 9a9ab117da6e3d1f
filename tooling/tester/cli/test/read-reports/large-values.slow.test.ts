import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { createTestDirectory, runLine } from "../utils/glomers.ts";

const VALUE_CHARS = 1_000_000;

const SERVER = `
export function server(node) {
  const echo = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
  node.on(echo, () => ({ echo: "x".repeat(${VALUE_CHARS}) }));
}`;

test("the terminal and --json shorten a reply of a megabyte", async () => {
  const { path } = createTestDirectory();
  writeFileSync(join(path, "node.mjs"), SERVER);
  const run = "test -w echo --module node.mjs --node-count 1 --rate 1 --time-limit 1 --seed 1";
  for (const line of [run, `${run} --json`, "check store/latest", "check store/latest --json"]) {
    const { code, out } = await runLine(path, line);
    expect(code, line).toBe(exitCode.failed);
    expect(out.length, line).toBeLessThan(VALUE_CHARS);
  }
});
