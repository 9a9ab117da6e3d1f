/**
 * Tests automatic shrinking in reports, with more programs, with several parts, and with candidate runs that
 * hang.
 */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { phrase } from "@gossip-glomers/diagnostics";
import { parseTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { Trials } from "@gossip-glomers/runner/shrink/trials";
import { afterAll, expect, test } from "vitest";
import { SHRINKING } from "../../src/print/progress.ts";
import { PROGRAM } from "../utils/automatic-shrinking.ts";
import {
  createTempDirectory,
  fixture,
  glomers,
  glomersInChild,
  glomersInterruptedAt,
} from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_TEXT, ANY_WORD, regex, toPattern } from "../utils/wording.ts";

const directory = createTempDirectory();
afterAll(() => directory.remove());

test("every part has its verdict before the first failure is shrunk", async () => {
  const { code, out } = await glomersInterruptedAt(
    SHRINKING,
    directory.path,
    "challenges",
    "4",
    "6a",
    ...PROGRAM,
  );
  expect(out).toMatch(/^✗ 4 .*\n✗ 6a /m);
  expect(code).toBe(130);
});

test("a log that hides a key's only message is shrunk to one send, under the same headline", async () => {
  const program = ["--module", fixture("skips-only-message.mjs"), "--seed", "1"];
  const args = ["-w", "kafka", "--node-count", "1", "--rate", "20", "--time-limit", "1", ...program];
  const { out } = await glomers(directory.path, "test", ...args);
  const headline = phrase("record-never-polled", { key: ANY_WORD, value: ANY_WORD });
  expect(out).toMatch(regex`(^|\n)INVALID +${headline}`);
  expect(out).toMatch(/^Shrunk run .* on 1 node:/m);
  expect(out).not.toMatch(regex`${phrase("all-polls-empty")}|${phrase("no-sent-record-polled")}`);
  const request = phrase("request-log", {
    microOps: [{ f: "send", key: ANY_WORD, value: ANY_WORD }],
    omittedCount: 0,
    isThirdPerson: false,
  });
  const send = toPattern(phrase("step-requests", { client: ANY_WORD, node: ANY_WORD, request }));
  expect(out.match(new RegExp(send, "g"))).toHaveLength(1);
  expect(out).toMatch(/poll_ok.*\d+ more/);
});

test("a candidate whose node hangs is abandoned when the time is up", async () => {
  const source = readFileSync(fixture("newest-total.mjs"), "utf8");
  writeFileSync(
    join(directory.path, "hangs.mjs"),
    source.replace("const reply =", "for (;;);\nconst reply ="),
  );
  const options = parseTestArguments(["-w", "g-counter", "--module", "hangs.mjs"]);
  const candidate = createBuiltInTest(await resolveSubject(options.subject, directory.path), options, 1);
  const trials = new Trials(() => true, candidate, { ms: 2000 });
  expect(await trials.tryCandidate(candidate)).toBeNull();
  expect(trials.hasRunOutOfBudget).toBe(true);
});

test.each([
  ["is shrunk", ""],
  ["keeps its verdict and is shrunk, although a smaller cluster hangs", "while (node.peers.length < 2);"],
])("a server's failure %s", async (_, hang) => {
  writeFileSync(
    join(directory.path, "server.mjs"),
    `const define = (type) => ({ type, replyType: type + "_ok", checkRequest: null, checkReply: null });
     const add = define("add");
     export function server(node) {
       let total = 0;
       node.on(define("read"), () => ({ value: total }));
       node.on(add, ({ delta }, { src }) => {
         ${hang}
         total += delta;
         if (!node.peers.includes(src)) for (const peer of node.peers) node.send(peer, add, { delta: total });
       });
     }`,
  );
  const { code, out } = await glomersInChild(
    { GLOMERS_STEP_SECONDS: "2" },
    directory.path,
    ..."challenges 4 --module server.mjs --seed 1".split(" "),
  );
  expect(out).toMatch(/✗ incorrect behaviour\n/);
  expect(out).toMatch(
    toPattern(
      phrase("wrong-total", {
        nodes: [ANY_TEXT],
        readCount: 1,
        total: ANY_WORD,
        min: ANY_NUMBER,
        max: ANY_NUMBER,
      }),
    ),
  );
  expect([code, out.includes("Shrunk run")]).toEqual([1, true]);
});
