/** `challenges` and `test` show a failure on one screen, with one verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, glomers } from "./glomers.ts";
import { MAX_ROWS, run } from "./one-screen.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it("a failed challenge has one verdict, and a command that prints the rest", async () => {
  const { folder, out, rows } = await run("challenges 3c", "subtle-nodes.mjs", "no-retry");
  expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
  expect(out.match(/invalid|\bfail(ed)?\b/gi)).toEqual(["failed"]);
  expect(out).toMatch(/^✗ 3c +n\d.* never heard of/m);
  expect(out).toMatch(/^Challenge 3c .*healed partition/m);
  expect(rows.slice(-3).map((row) => row.split(" ")[0])).toEqual(["Page", "More", "Again"]);

  const [, command = ""] = /^More +glomers (.*)$/m.exec(out) ?? [];
  const checked = await glomers(folder, ...splitShellWords(command));
  expect(checked.out).toMatch(/^INVALID .*^Messages /ms);
});

it("of several rows that fail, only the first is explained", async () => {
  const { out } = await run("challenges 3b 3c", "configurable-broadcast.mjs", "--mode", "silent");
  expect(out.match(/^✗ 3. +\d+\.\d s /gm)).toHaveLength(2);
  expect(out.match(/^(Page|Challenge ..)/gm)).toEqual(["Challenge 3b", "Page"]);
});

it("a malformed reply leads the report of its row, which never says that the run is valid", async () => {
  const { out, prose } = await run("challenges 1", "subtle-nodes.mjs", "sometimes-malformed");
  expect(out).not.toMatch(/VALID|WARNING/);
  const [, headline = "no headline"] = /^✗ 1 +(.*)$/m.exec(out) ?? [];
  expect(prose.split(headline)).toHaveLength(2);
  expect(out).toMatch(/^Challenge 1 failed\.$/m);
});

it("a failed test ends with Maelstrom's line, and --verbose adds the rest without joining Again", async () => {
  const command = "test -w broadcast --node-count 3 --time-limit 2";
  const brief = await run(command, "configurable-broadcast.mjs", "--mode", "silent");
  expect(brief.rows.length).toBeLessThanOrEqual(MAX_ROWS);
  expect(brief.rows.at(-1)).toMatch(/^Analysis invalid!/);
  expect(brief.out).not.toMatch(/^Messages /m);

  const verbose = await run(`${command} --verbose`, "configurable-broadcast.mjs", "--mode", "silent");
  expect(verbose.out).toMatch(/^Messages /m);
  expect(verbose.out).not.toContain("--verbose");
});

/** Runs nodes that never talk to each other. `fields` is the code for the payload of a reply. */
async function runLoners(command: string, fields: string): Promise<string> {
  const source = `import { createInterface } from "node:readline";
    let count = 0;
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { src, dest, body } = JSON.parse(line);
      if (body.type === "broadcast") console.log("a stray line");
      const fields = ["generate", "read"].includes(body.type) ? ${fields} : {};
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`;
  writeFileSync(join(directory.path, "loner.mjs"), source);
  const { out } = await glomers(
    directory.path,
    ...command.split(" "),
    "--module",
    "loner.mjs",
    "--seed",
    "1",
  );
  return out;
}

it.each([
  ["challenges 2", "count++ === 0 ? { id: 0, first: true } : { id: count }", "same id"],
  ["challenges 3a", "{ messages: [] }", "acknowledged"],
])(
  "in %s, a protocol error leaves one line for an independent failure",
  async (command, fields, headline) => {
    const out = await runLoners(command, fields);
    expect(out.match(/Also found.*/g)).toEqual([expect.stringContaining(headline)]);
  },
);

it("the consequences of a failure get no line, and Maelstrom's reaction is left to --verbose", async () => {
  const fields = "{ id: dest + count++, extra: true }";
  expect(await runLoners("challenges 2", fields)).not.toMatch(/Also found|Maelstrom/);
  expect(await runLoners("challenges 2 --verbose", fields)).toContain("Maelstrom cannot");
});
