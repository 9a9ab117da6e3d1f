/** `challenges` and `test` show a failure on one screen, with one verdict. */
import { copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitShellWords } from "@gossip-glomers/engine";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, fixture, glomers, glomersInChild } from "./glomers.ts";

/** A terminal of 35 rows must also have room for the lines of `--watch`. */
const MAX_ROWS = 32;

const directory = createTempDirectory();
afterAll(() => directory.remove());

async function run(command: string, program: string, ...programArgs: readonly string[]) {
  // Steps name their lines by a path from here, and a user's is short.
  copyFileSync(fixture(program), join(directory.path, program));
  const args = [...command.split(" "), "--module", program, "--seed", "1", "--", ...programArgs];
  const piped = await glomers(directory.path, ...args);
  // A pipe gets the verdict ahead of the screen. A terminal has it in its status, which the screen replaces.
  const out = piped.out.replace(/^ {2}\w+ +✗ .*\n/m, "");
  return { out, rows: out.trimEnd().split("\n"), prose: out.replace(/\s+/g, " ") };
}

it("a failed challenge has one verdict, and a command that prints the rest", async () => {
  const { out, rows } = await run("challenges 3c", "subtle-nodes.mjs", "no-retry");
  expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
  expect(out.match(/invalid|\bfail(ed)?\b/gi)).toEqual(["failed"]);
  expect(out).toMatch(/^✗ 3c +n\d.* never heard of/m);
  expect(out).toMatch(
    /^Challenge 3c failed in the healed partition run, a short test before Fly\.io's official one\./m,
  );
  expect(rows.slice(-3).map((row) => row.split(" ")[0])).toEqual(["Page", "More", "Again"]);

  const [, command = ""] = /^More +glomers (.*)$/m.exec(out) ?? [];
  const checked = await glomers(directory.path, ...splitShellWords(command));
  expect(checked.out).toMatch(/^INVALID .*^Messages /ms);
});

it("says so if the other nodes stop answering too", async () => {
  const { out } = await run("challenges 3b", "goes-silent.mjs");
  expect(out).toMatch(/^✗ 3b +n\d stopped answering.*^ +The same happened at (n\d, ){2}n\d and n\d\.$/ms);
});

it("a shrunk run with endless gossip is folded to fit, and keeps the two messages that conflict", async () => {
  const { out, rows } = await run("challenges 6c", "newest-snapshot.mjs");
  expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
  expect(out).toMatch(/^The same failure in a simpler run/m);
  expect(out.match(/Maelstrom.*/g)).toEqual(["Maelstrom misses this bug.)"]);
  expect(out).toMatch(/n0 sends n1 "snapshot": stamp \d+, data \{"0":1\}/);
  expect(out).toMatch(/n1 sends n0 "snapshot": stamp \d+, data \{"1":1\}/);
  expect(out).toMatch(/^▶ .*\(message \d+, newest-snapshot\.mjs:\d+\)$/m);
});

it("of several rows that fail, only the first is explained", async () => {
  const { out } = await run("challenges 3b 3c", "configurable-broadcast.mjs", "--mode", "silent");
  expect(out.match(/^✗ 3. +\d+\.\d s /gm)).toHaveLength(2);
  expect(out.match(/^(Page|Challenge ..)/gm)).toEqual(["Challenge 3b", "Page"]);
});

it("a module that cannot be imported has its error printed once", async () => {
  const protocol = import.meta.resolve("@gossip-glomers/protocol");
  const source = `import { seqKv } from "${protocol}";\nexport const server = (node) => seqKv(node);\n`;
  writeFileSync(join(directory.path, "wrong-import.mjs"), source);
  const { code, out } = await glomersInChild(
    {},
    directory.path,
    "challenges",
    "4",
    "--module",
    "wrong-import.mjs",
  );
  expect(code).toBe(1);
  expect(out.match(/Import seqKv/g)).toHaveLength(1);
  expect(out).toMatch(/^Challenge 4 failed: the program cannot be run\.$/m);
});

it("a malformed reply leads the report of its row, which never says that the run is valid", async () => {
  const { out, prose } = await run("challenges 1", "subtle-nodes.mjs", "sometimes-malformed");
  expect(out).not.toMatch(/VALID|WARNING/);
  const [, headline = "no headline"] = /^✗ 1 +(.*)$/m.exec(out) ?? [];
  expect(prose.split(headline)).toHaveLength(2);
  expect(out).toMatch(/^Challenge 1 failed\.$/m);
});

it("a missed limit is a sentence with the measure first", async () => {
  const { out, prose } = await run("challenges 3d --official", "flooding-broadcast.mjs");
  expect(prose).toMatch(/✗ 3d .*Median latency \d+ ms; the limit is 400 ms\./);
  expect(prose).toContain("Messages went only along the links of the suggested topology");
  expect(prose).toContain("8 hops of 100 ms apart: 800 ms, above the limit of 600 ms.");
  expect(out).not.toContain("VALID");
});

it("a node that cannot start has the end of its stderr on the screen, and more of it with --verbose", async () => {
  const script = '#!/bin/sh\nfor n in $(seq 40); do echo "line $n." >&2; done\nexit 3\n';
  writeFileSync(join(directory.path, "node.sh"), script, { mode: 0o755 });
  const brief = await glomers(directory.path, "challenges", "1", "--bin", "node.sh");
  expect(brief.out).toContain("line 40.");
  expect(brief.out.split("\n").length).toBeLessThanOrEqual(MAX_ROWS);
  const verbose = await glomers(directory.path, "challenges", "1", "--bin", "node.sh", "--verbose");
  expect(verbose.out).toContain("line 9.");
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

it.each([
  ["replies all the same", "break;"],
  ["loops for ever", "if (tries > 1) for (;;);"],
])("an error is on the screen with its line and count, if the node then %s", async (_, ending) => {
  const source = `import { createInterface } from "node:readline";
    createInterface({ input: process.stdin }).on("line", (line) => {
      const { src, dest, body } = JSON.parse(line);
      for (let tries = 0; body.type === "echo"; tries++) {
        try { mesage.send(); } catch (error) { console.error(error); ${ending} }
      }
      const reply = { type: body.type + "_ok", in_reply_to: body.msg_id, echo: body.echo && "wrong" };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`;
  writeFileSync(join(directory.path, "typo.mjs"), source);
  const env = { GLOMERS_STEP_SECONDS: "2" };
  const { out } = await glomersInChild(env, directory.path, "challenges", "1", "--module", "typo.mjs");
  expect(out.replace(/\s+/g, " ")).toMatch(
    /n0 logged \d+ errors like "ReferenceError: mesage is not defined", from typo\.mjs:5\./,
  );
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
  ["challenges 2", "count++ === 0 ? { id: 0, first: true } : { id: count }", "gave out the same id"],
  ["challenges 3a", "{ messages: [] }", "although it was acknowledged"],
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
  expect(await runLoners("challenges 2 --verbose", fields)).toContain("Maelstrom cannot use this reply.");
});
