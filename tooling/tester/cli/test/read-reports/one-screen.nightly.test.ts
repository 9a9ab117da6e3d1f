/** A failure fits one screen also if it needs a long run, a long search or real time. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase, render } from "@gossip-glomers/diagnostics";
import { afterAll, expect, it } from "vitest";
import { createTempDirectory, glomers, glomersInChild } from "../utils/glomers.ts";
import { MAX_ROWS, run } from "../utils/one-screen.ts";
import { ANY_NUMBER, ANY_WORD, regex, toPattern } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

it("says so if the other nodes stop answering too", async () => {
  const { out } = await run("challenges 3b", "goes-silent.mjs");
  const headline = phrase("stopped-replying", { node: ANY_WORD, count: ANY_NUMBER });
  expect(out).toMatch(regex`(^|\n)✗ 3b +${headline}`);
  expect(out).toMatch(/^ +The same happened at (n\d, ){2}n\d and n\d\.$/m);
});

it("a shrunk run with endless gossip is folded to fit, and keeps the two messages that conflict", async () => {
  const { out, rows } = await run("challenges 6c", "newest-snapshot.mjs");
  expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
  expect(out).toMatch(/^Shrunk run/m);
  expect(out.match(/Maelstrom/g)).toHaveLength(1);
  expect(out).toMatch(toPattern(phrase("maelstrom-verdict", { verdict: "accepts", isOriginalOnly: false })));
  expect(out).toMatch(/n0 (?=.*n1).*"snapshot".* stamp \d+, data \{"9":3\}/);
  expect(out).toMatch(/n1 (?=.*n0).*"snapshot".* stamp \d+, data \{\}/);
  expect(out).toMatch(/^▶ .*\(message \d+, newest-snapshot\.mjs:\d+\)$/m);
});

it("a missed limit is a sentence with the measure first", async () => {
  const { out, prose } = await run("challenges 3d --maelstrom-compat", "flooding-broadcast.mjs");
  expect(prose).toMatch(/✗ 3d .*Median latency \d+ ms; the limit is 400 ms\./);
  expect(prose).toContain(render(phrase("followed-topology")));
  expect(prose).toContain(
    render(phrase("diameter-exceeds-limit", { hops: 8, hopDuration: 100e6, limit: 600e6 })),
  );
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
    toPattern(
      phrase("error-logged", {
        nodes: ["n0"],
        count: ANY_NUMBER,
        text: "ReferenceError: mesage is not defined",
        frame: { file: "typo.mjs", line: 5 },
      }),
    ),
  );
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
