/** An error that nothing catches belongs to the execution that caused it, and not to the handler that ran last. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readTrace } from "@gossip-glomers/trace/store";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createTempDirectory, glomers, glomersInChild } from "../utils/glomers.ts";
import { echoNode, SHORT_ECHO, writeFiles } from "../utils/javascript-programs.ts";
import { expectShown, readFindings } from "../utils/wording.ts";

const directory = createTempDirectory();
const folder = join(directory.path, "node");
beforeAll(() => glomers(directory.path, "new", "node", "--lang", "ts", "-w", "echo"));
afterAll(() => directory.remove());

const MISTAKE_LINE = 8;
const GOSSIP = 'rpc("n1", { type: "gossip" })';

/**
 * Runs a node that contains `mistake`. The node catches the error of its first, lost message to n1. It then
 * handles a read before the mistake throws.
 */
async function runMistake(mistake: string) {
  const code = `import { rpc, seqKv, serve } from "./maelstrom.ts";
serve({
  topology: () => ({ type: "topology_ok" }),
  gossip: () => ({ type: "gossip_ok" }),
  read: () => ({ type: "read_ok", messages: [] }),
  broadcast() {
    ${GOSSIP}.catch(() => {});
    ${mistake};
    return { type: "broadcast_ok" };
  },
});`;
  writeFileSync(join(folder, "mistake.ts"), code);
  const script = ["0-5s cut n0", "1s n0 broadcast 7", "1.5s n0 read"].flatMap((line) => ["--at", line]);
  const options = "-w broadcast --node-count 2 --module mistake.ts --seed 1".split(" ");
  const { out } = await glomers(folder, "test", ...options, ...script);
  expect(out).toContain(mistake.slice(0, 30));
  return { out, findings: await readFindings(folder) };
}

test.each([
  GOSSIP,
  `${GOSSIP}.then(() => {})`,
  `Promise.all([${GOSSIP}])`,
  `[1].forEach(async () => await ${GOSSIP})`,
  `setTimeout(async () => await ${GOSSIP}, 100)`,
  'seqKv.cas("missing", 0, 1)',
])("the request of %s is marked, and its line is listed", async (mistake) => {
  const { out, findings } = await runMistake(mistake);
  expectShown(out, findings, "call-error-uncaught");
  const marked = findings[0]?.story.steps.filter(({ isRootCause }) => isRootCause);
  expect(marked).toMatchObject([{ source: { line: MISTAKE_LINE } }]);
  expect(out).not.toContain("read_ok");
});

test("a throw in a timer is put down to no message", async () => {
  const { findings } = await runMistake('setTimeout(() => { throw new Error("boom"); }, 700)');
  expect(findings[0]).toMatchObject({ messages: [], story: { failedAt: [{ line: MISTAKE_LINE }] } });
  const { events } = readTrace(join(folder, "store/latest"));
  const timer = { lines: [{ line: MISTAKE_LINE }] };
  expect(events.find(({ kind }) => kind === "fault")).toMatchObject({ fault: { timer } });
});

test("a timer that remembers its call keeps no earlier timer alive", { tags: "nightly" }, async () => {
  const tick = "(function tick(batch) { setTimeout(tick, 20, Array(200_000).fill(0)); })();";
  const { path } = writeFiles({ "main.mjs": echoNode(tick) });
  const limit = { GLOMERS_MEMORY_MB: "100" };
  const { code, err } = await glomersInChild(limit, path, ...SHORT_ECHO, "--module", "main.mjs");
  expect({ code, err }).toEqual({ code: 0, err: "" });
});
