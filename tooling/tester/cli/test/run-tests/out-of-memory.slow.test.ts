/** A small heap stands in for a large run. */
import { appendFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { createFolder, glomers } from "../utils/built-cli.ts";

/** With the argument `large`, its replies take much memory. */
const ECHO = `
import { createInterface } from "node:readline";
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const drawItem = () => [Math.floor(Math.random() * 100)];
  const padding = process.argv.includes("large") ? Array.from({ length: 2000 }, drawItem) : undefined;
  const reply = { type: \`\${body.type}_ok\`, in_reply_to: body.msg_id, echo: body.echo, padding };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
`;

const TEST = "test -w echo --module node.mjs --node-count 1 --seed 1";

function withHeap(megabytes: number): Record<string, string> {
  return { NODE_OPTIONS: `--max-old-space-size=${megabytes} --max-semi-space-size=4`, BROWSER: "none" };
}

it("a run that outgrows the heap ends with a message that names the limit", () => {
  const folder = createFolder({ "node.mjs": ECHO });
  const { code, out, err } = glomers(folder, `${TEST} --rate 100 --time-limit 12 -- large`, withHeap(100));
  const text = `${out}${err}`.replace(/\s+/g, " ");
  expect(text).toMatch(/Node's heap of [\d.]+ MB\. Lower --rate or --time-limit, or set NODE_OPTIONS/);
  expect(text).not.toMatch(/FATAL|debugger/);
  expect(code).toBe(255);
});

it("open shows the page of a run that is too large to read, and shrink and debug name the limit", () => {
  const folder = createFolder({ "node.mjs": ECHO });
  expect(glomers(folder, `${TEST} --time-limit 1`).code).toBe(0);
  const invocations = '{"kind":"op","op":{"type":"invoke"}}\n'.repeat(400_000);
  appendFileSync(join(folder, "store/latest/trace.jsonl.gz"), gzipSync(invocations));
  const page = join(folder, "store/latest/page.html");
  const writtenAt = statSync(page).mtimeMs;

  expect(glomers(folder, "open", withHeap(64))).toMatchObject({
    code: 0,
    out: expect.stringContaining("page.html"),
  });
  expect(statSync(page).mtimeMs).toBe(writtenAt);
  for (const command of ["shrink", "debug"]) {
    const { code, err } = glomers(folder, command, withHeap(64));
    expect(err.replace(/\s+/g, " ")).toMatch(/is too large: .* too many for Node's heap/);
    expect(code).toBe(254);
  }
});
