/** Tests how a sweep judges refusals and bad luck. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { expect, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, useTempDirectories } from "../utils/glomers.ts";
import { toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

/**
 * Each node has a separate store. `casCode` is a JavaScript expression that gives a cas's error code, or 0
 * for success.
 */
function writeStore(casCode: string): string {
  const { path } = createDirectory();
  const source = `
import { createInterface } from "node:readline";
const values = {};
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  let reply = { type: body.type + "_ok" };
  if (body.type === "write") values[body.key] = body.value;
  else if (body.type === "cas" && (${casCode})) reply = { type: "error", code: ${casCode} };
  else if (body.type === "cas") values[body.key] = body.to;
  else if (body.type === "read" && body.key in values) reply.value = values[body.key];
  else if (body.type === "read") reply = { type: "error", code: 20 };
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...reply, in_reply_to: body.msg_id } }));
});`;
  writeFileSync(join(path, "node.mjs"), source);
  return path;
}

const CORRECT_CAS = "!(body.key in values) ? 20 : values[body.key] === body.from ? 0 : 22";
const run = (path: string, line: string) => glomers(path, ...line.split(" "));
const STORE = "-w lin-kv --module node.mjs";

test("a run in which every cas is rightly refused is valid, except in Maelstrom's verdict", async () => {
  const path = writeStore(CORRECT_CAS);
  const line = `test ${STORE} --node-count 1 --concurrency 2n --rate 5 --time-limit 3 --seed 2`;
  const ours = await run(path, line);
  expect(ours.code).toBe(exitCode.valid);
  expect(ours.out).not.toMatch(toPattern(phrase("no-cas-succeeded")));
  const maelstroms = await run(path, `${line} --maelstrom-compat --json`);
  expect(maelstroms.code).toBe(exitCode.invalid);
  expect(JSON.parse(maelstroms.out).tests[0].findings[0]).toMatchObject({
    kind: "never-ok",
    headline: expect.stringContaining("cas"),
  });
});

test.each([20, 22])("a store that refuses every cas with %i fails", async (code) => {
  const line = `test ${STORE} --node-count 1 --concurrency 2n --rate 20 --time-limit 5 --seed 1`;
  expect((await run(writeStore(String(code)), line)).code).toBe(exitCode.invalid);
});

test("a wrong answer leads the report and is the cause, although no cas succeeds", async () => {
  const path = writeStore("11");
  const range = "--node-counts 3 --rate 10 --faults partition --seeds 3 --max-failures 1 --budget 0";
  const { code, out } = await run(path, `sweep ${STORE} ${range} --json`);
  expect(code).toBe(exitCode.invalid);
  expect(out).toContain("lin-kv: not-linearizable");
});

test("a type of operation that misses out in a run with few successes does not fail a sweep", async () => {
  const path = writeStore(`performance.now() < 1000 ? 11 : ${CORRECT_CAS}`);
  const range = "--node-counts 1 --rate 4 --time-limit 2 --faults slow --seeds 12 --no-final-phase";
  const { code, out } = await run(path, `sweep ${STORE} ${range}`);
  expect(code).toBe(exitCode.valid);
  expect(out).toMatch(/\d+ unavailable/);
});
