/**
 * Code that runs in the terminal must also run in the playground, or get an error that names the unsupported
 * feature.
 */
import { expect, test } from "vitest";
import { runCode } from "../../test/run-code.ts";

const OPTIONS = "-w unique-ids --node-count 2 --time-limit 1 --rate 10";

/** The top of the module is on line 1, and the id's expression on line 4. */
function runIds(top: string, id: string) {
  const source = `${top}
import { uniqueIds } from "@gossip-glomers/protocol";
export const server = (node) => node.serve(uniqueIds, {
  generate: async (request) => ({ id: ${id} }),
});`;
  return runCode(source, OPTIONS, 1);
}

async function listLoggedLines(statement: string): Promise<string> {
  const response = await runIds("", `(${statement}, crypto.randomUUID())`);
  if (response.kind === "stopped") throw new Error(response.headline);
  expect(response.error).toBeNull();
  const events = response.trace.split("\n").map((line) => JSON.parse(line));
  return events.map(({ line }) => line ?? "").join("\n");
}

const COUNTER = "let count = 0;";
const NEXT_ID = "node.id + count++";

test.each([
  ['import { randomUUID } from "node:crypto";', "randomUUID()"],
  ['import crypto from "crypto";', "crypto.randomInt(2 ** 40)"],
  ['import * as crypto from "node:crypto";', 'crypto.randomBytes(8).toString("hex")'],
  ['const crypto = require("node:crypto");', "crypto.randomBytes(8).readUInt32BE()"],
  ["", '(await import("node:crypto")).randomBytes(8).toString("base64url")'],
  [`import { setTimeout } from "node:timers/promises"; ${COUNTER}`, `await setTimeout(20, ${NEXT_ID})`],
  [`import { layOut } from "@gossip-glomers/protocol/topology"; ${COUNTER}`, `layOut.name + ${NEXT_ID}`],
  [COUNTER, '[process.env.PREFIX, process.pid, count++].join("-")'],
  [`${COUNTER} const process = (id) => id;`, `process(${NEXT_ID})`],
  [COUNTER, `await new Promise((done) => { AbortSignal.timeout(9).onabort = () => done(${NEXT_ID}); })`],
  [`${COUNTER} namespace Ids { export type Id = string; interface A {} /* types */ }`, NEXT_ID],
  [`${COUNTER} declare namespace Ids { const first: number; }`, NEXT_ID],
])("a node runs with %s %s", async (top, id) => {
  const response = await runIds(top, id);
  expect(response).toMatchObject({ kind: "finished", data: { valid: true }, error: null });
});

test.each([
  ["module node:fs", 1, 'import { readFileSync } from "node:fs";', "readFileSync()"],
  ["package lodash", 1, 'import _ from "lodash";', "_.uniqueId()"],
  ["second file, such as ./ids.ts", 1, 'import { next } from "./ids.ts";', "next()"],
  ["crypto.createHash", 4, 'import { createHash } from "node:crypto";', 'createHash("md5")'],
  ["crypto.createHash", 4, 'import * as crypto from "node:crypto";', 'crypto.createHash("md5")'],
  ["method readInt8", 4, 'import { randomBytes } from "node:crypto";', "randomBytes(1).readInt8()"],
  ["process.exit", 4, "", "process.exit(1)"],
  ["Buffer.from", 4, "", 'Buffer.from("a")'],
  ["console.table", 4, "", "console.table([])"],
  ["`namespace`", 1, "namespace Ids { export const next = () => 1; }", "Ids.next()"],
  ["`namespace`", 1, "export namespace A { export namespace B { export let id = 1; } }", "A.B.id++"],
  ["top-level `await`", 1, "const first = await 1;", "first"],
  ["top-level `await`", 1, "for await (const id of []) {}", "1"],
  ["decorators", 1, "class Ids { @logged next() {} }", "1"],
  ["`import.meta`", 4, "", "import.meta.url"],
])("the run stops, because the playground has no %s (line %i: %s %s)", async (feature, line, top, id) => {
  const headline = expect.stringContaining(`The playground has no ${feature}`);
  expect(await runIds(top, id)).toMatchObject({ kind: "stopped", headline, line });
});

test("the console formats values as Node.js does", async () => {
  const log = await listLoggedLines('console.log("%d seen:", 2, new Set([1, 2]), { a: "b" }, request)');
  expect(log).toContain("2 seen: Set(2) { 1, 2 } { a: 'b' } {}");
});

test("a printed error has only the learner's lines", async () => {
  const log = await listLoggedLines('console.log(new Error("oops"))');
  expect(new Set(log.match(/at \S+/g))).toEqual(new Set(["at server.ts:4:1"]));
});

test("a printed request goes to the log, and is not delivered again", async () => {
  const message = '{ src: "c1", dest: node.id, body: { type: "generate", msg_id: 1 } }';
  expect(await listLoggedLines(`console.log(JSON.stringify(${message}))`)).toContain(
    '{"src":"c1","dest":"n0"',
  );
});

test.each([
  'typeof Buffer === "undefined" ? "fallback" : Buffer.from("a")',
  'globalThis.Buffer ? Buffer.from("a") : "fallback"',
  'globalThis.Buffer?.from("a") ?? "fallback"',
  '"Buffer" in globalThis ? Buffer.from("a") : "fallback"',
  'process.versions?.node ?? "fallback"',
  'process.platform || "fallback"',
  'typeof console.table === "function" ? console.table([]) : "fallback"',
  'crypto.subtle !== undefined ? crypto.subtle.digest() : "fallback"',
])("a feature test takes its fallback: %s", async (expression) => {
  expect(await listLoggedLines(`console.log(${expression})`)).toContain("fallback");
});
