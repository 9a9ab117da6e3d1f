/** A large run without a wrong result is repeated only up to the last message that its report cites. */
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import { isNode } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { expect, test } from "vitest";
import { glomers, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Sends its values through n0 every second, which is too slow for 3d. */
const SLOW_BROADCAST = `import { createInterface } from "node:readline";
const values = new Set();
let unsent = [];
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "init") setInterval(() => {
    for (const peer of dest === "n0" ? body.node_ids.slice(1) : ["n0"])
      console.log(JSON.stringify({ src: dest, dest: peer, body: { type: "gossip", values: unsent } }));
    unsent = [];
  }, 1000);
  for (const value of body.type === "broadcast" ? [body.message] : body.values ?? []) {
    if (!values.has(value)) unsent.push(value);
    values.add(value);
  }
  if (body.type === "gossip") return;
  const reply = { type: body.type + "_ok", in_reply_to: body.msg_id };
  if (body.type === "read") reply.messages = [...values];
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

/** Replicates each write separately, so a peer can read an intermediate value. In 6b, that is only a warning. */
const UNCOMMITTED_STORE = `import { createInterface } from "node:readline";
const registers = new Map();
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  if (body.type === "write") return registers.set(body.key, body.value);
  const txn = body.txn?.map(([f, key, value]) => {
    if (f === "r") return [f, key, registers.get(key) ?? null];
    console.log(JSON.stringify({ src: dest, dest: dest === "n0" ? "n1" : "n0", body: { type: "write", key, value } }));
    registers.set(key, value);
    return [f, key, value];
  });
  console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id, txn } }));
});`;

async function runPart(part: string, source: string) {
  const { path } = createDirectory();
  writeFiles(path, { "node.mjs": source });
  const command = `challenges ${part} --module node.mjs --maelstrom-compat --virtual --seed 1 --json`;
  const { code, out } = await glomers(path, ...command.split(" "));
  const [{ findings, store }] = JSON.parse(out).tests;
  const { events } = readTrace(join(path, store));
  const sent = events.filter((event) => event.kind === "send").filter(({ src }) => isNode(src));
  const labelledFraction = sent.filter(({ source }) => source !== undefined).length / sent.length;
  return { code, findings, labelledFraction };
}

test.each([
  { part: "3d", source: SLOW_BROADCAST, code: 1, kind: "missed-limit", line: 8 },
  ...includeIfNightly({ part: "6b", source: UNCOMMITTED_STORE, code: 0, kind: "G1b", line: 8 }),
])(
  "the $kind finding of $part cites its line, after repeating only the start of the run",
  async (expected) => {
    const { code, findings, labelledFraction } = await runPart(expected.part, expected.source);
    expect(code).toBe(expected.code);
    expect(findings[0]).toMatchObject({ kind: expected.kind, file: "node.mjs", line: expected.line });
    expect(labelledFraction).toBeGreaterThan(0);
    expect(labelledFraction).toBeLessThan(0.3);
  },
);
