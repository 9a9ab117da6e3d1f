/** `challenges` and `test` show a failure on one screen, with one verdict. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Finding, phrase } from "@gossip-glomers/diagnostics";
import { splitShellWords } from "@gossip-glomers/engine";
import { countRows, createStyle, renderAlsoFound } from "@gossip-glomers/report/terminal";
import { afterAll, expect, it } from "vitest";
import { stateVerdict } from "../../src/challenges/print/render-conclusion.ts";
import {
  createTempDirectory,
  fixture,
  glomers,
  glomersAtHeight,
  glomersAtSmallTerminal,
  SMALL_TERMINAL,
} from "../utils/glomers.ts";
import { MAX_ROWS, run } from "../utils/one-screen.ts";
import { ANY_WORD, expectShown, readFindings, toPattern } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it("a failed challenge has one verdict, and a command that prints the rest", async () => {
  const { folder, out, rows } = await run("challenges 3c", "subtle-nodes.mjs", "no-retry");
  expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
  const verdict = toPattern(stateVerdict("3c", "healed partition"));
  expect(out).toMatch(verdict);
  expect(out.replace(verdict, "")).not.toMatch(/invalid|\bfail(ed)?\b/i);
  const [lead = ""] = /^✗ 3c .*/m.exec(out) ?? [];
  expectShown(lead, await readFindings(folder), "value-missing", { absence: "never-received" });
  expect(rows.slice(-3).map((row) => row.split(" ")[0])).toEqual(["HTML", "More", "Again"]);

  const [, command = ""] = /^More +glomers (.*)$/m.exec(out) ?? [];
  const checked = await glomers(folder, ...splitShellWords(command));
  expect(checked.out).toMatch(/^INVALID .*^Messages /ms);
});

it.each(["challenges 3b", "test -w broadcast --node-count 3 --time-limit 2"])(
  "%s repeats its headline at the end, only if the report is higher than the terminal",
  async (command) => {
    const args = [...command.split(" "), "--module", fixture("configurable-broadcast.mjs"), "--seed", "1"];
    async function findInLastLines(rows: number): Promise<boolean> {
      const { out } = await glomersAtHeight(rows, directory.path, ...args, "--", "--mode", "silent");
      const [finding] = await readFindings(directory.path);
      return toPattern(finding?.story.headline ?? "none").test(out.split("\n").slice(-9).join("\n"));
    }
    expect([await findInLastLines(12), await findInLastLines(80)]).toEqual([true, false]);
  },
);

it.each(["challenges 3c", "test -w broadcast --time-limit 10 --nemesis partition --nemesis-interval 2"])(
  "the last screen of %s shows the headline and the cause at 80 by 24",
  async (command) => {
    const { columns, rows } = SMALL_TERMINAL;
    const program = ["--module", fixture("subtle-nodes.mjs"), "--seed", "1", "--", "no-retry"];
    const { out } = await glomersAtSmallTerminal(directory.path, ...command.split(" "), ...program);
    const [, lead = ""] = /^(?:✗ 3c|INVALID) +(.*\n(?: {9}\S.*\n)+)/m.exec(out) ?? [];
    const lost = { from: ANY_WORD, to: ANY_WORD, value: ANY_WORD, attemptCount: 1, isFinal: true };
    expect(lead).toMatch(toPattern(phrase("write-lost", { ...lost, reason: "partition" })));
    expect(countRows(out.slice(out.indexOf(lead)), columns)).toBeGreaterThan(rows);
    expect(countRows(out.slice(out.lastIndexOf(lead)), columns), out).toBeLessThanOrEqual(rows);
  },
);

it("of several parts that fail, only the first is explained", async () => {
  const { out } = await run("challenges 3b 3c", "configurable-broadcast.mjs", "--mode", "silent");
  expect(out.match(/^✗ 3. +\d+\.\d s /gm)).toHaveLength(2);
  expect(out.match(/^HTML/gm)).toHaveLength(1);
  expect(out).toMatch(toPattern(stateVerdict("3b", "smoke"), "HTML"));
  expect(out).not.toMatch(toPattern(stateVerdict("3c", "smoke")));
});

it("a malformed reply leads the report of its part, which never says that the run is valid", async () => {
  const { out, prose } = await run("challenges 1", "subtle-nodes.mjs", "sometimes-malformed");
  expect(out).not.toMatch(/VALID|WARNING/);
  const [, headline = "no headline"] = /^✗ 1 +(.*)$/m.exec(out) ?? [];
  expect(prose.split(headline)).toHaveLength(2);
  expect(out).toMatch(toPattern(stateVerdict("1", "official")));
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

function isAlsoFound(finding: Finding, out: string): boolean {
  return toPattern(renderAlsoFound(finding, createStyle(false))).test(out);
}

it.each([
  ["challenges 2", "count++ === 0 ? { id: 0, first: true } : { id: count }", "duplicate-id"],
  ["challenges 3a", "{ messages: [] }", "value-missing"],
] as const)(
  "in %s, a protocol error leaves one line for an independent failure",
  async (command, fields, headline) => {
    const out = await runLoners(command, fields);
    const [, ...further] = await readFindings(directory.path);
    const shown = further.filter((finding) => isAlsoFound(finding, out));
    expect(
      shown.map(({ story }) => story.phrases.headline.id),
      out,
    ).toEqual([headline]);
  },
);

it("the consequences of a failure get no line, and Maelstrom's reaction is left to --verbose", async () => {
  const fields = "{ id: dest + count++, extra: true }";
  const out = await runLoners("challenges 2", fields);
  expect((await readFindings(directory.path)).filter((finding) => isAlsoFound(finding, out))).toEqual([]);
  expect(out).not.toContain("Maelstrom");
  const reaction = toPattern(phrase("advice-maelstrom-cannot-use-reply"));
  expect(await runLoners("challenges 2 --verbose", fields)).toMatch(reaction);
});
