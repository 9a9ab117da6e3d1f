/** A report says what became of the messages that matter. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { countConversation, phrase, render } from "@gossip-glomers/diagnostics";
import { describeMixedRow } from "@gossip-glomers/report/terminal";
import { runOfEvents } from "@gossip-glomers/trace";
import { readTrace } from "@gossip-glomers/trace/store";
import { assert, expect, test } from "vitest";
import { fixture, glomers, useTempDirectories } from "../utils/glomers.ts";
import { ANY_NUMBER, ANY_PHRASE, ANY_WORD, expectShown, readFindings, toPattern } from "../utils/wording.ts";

const createDirectory = useTempDirectories();

const COUNTER = "-w g-counter --node-count 3 --rate 50 --time-limit 2";
const LOST_BROADCAST = ["0-2s cut n1", "1s n0 broadcast 7"];

async function report(mode: string, options: string, script: readonly string[] = []) {
  const { path } = createDirectory();
  const program = ["--module", fixture("mishandled-messages.mjs"), "--seed", "1", "--", ...mode.split(" ")];
  const { out } = await glomers(
    path,
    "test",
    ...options.split(" "),
    ...script.flatMap((line) => ["--at", line]),
    ...program,
  );
  return { path, out };
}

test.each(["zero", ...includeIfNightly("null", "absent")])(
  "a message is a request if its in_reply_to is %s",
  async (style) => {
    expect((await report(`ignores-all ${style}`, COUNTER)).out).toMatch(
      /bump +node → node +\d+ +none|\d+ "bump" \(node → node\)/,
    );
    const { out } = await report(`reuses-ids ${style}`, "-w broadcast --node-count 4", LOST_BROADCAST);
    const reuse = { node: "n0", msgId: 1, count: 3, messageId: ANY_NUMBER };
    expect(out).toMatch(toPattern(phrase("detail-msg-id-reused", reuse)));
    expect(out).toMatch(/\bn2 .*\bn0 "share_ok"/);
    const groups = [{ type: ANY_WORD, count: ANY_NUMBER, links: [ANY_WORD] }];
    const [lossLabel = ""] = render(
      phrase("detail-touched-messages", { kind: "lost", groups, maxAge: 0 }),
    ).split(":");
    expect(out).not.toContain(lossLabel);
    expect(out).not.toMatch(toPattern(phrase("passes-without-faults", { faults: ["partition"] })));
  },
);

test.each([
  ["refuses-some", "refused", { refused: new Map([["11", expect.any(Number)]]), ignored: 0 }],
  ...includeIfNightly([
    "ignores-some",
    "ignored",
    { refused: new Map(), ignored: expect.toSatisfy((count) => count > 0) },
  ] as const),
] as const)("if a node %s, the requests are counted and one is marked", async (mode, outcome, counts) => {
  const { path, out } = await report(mode, COUNTER);
  const run = runOfEvents(readTrace(join(path, "store/latest")).events);
  const [row] = countConversation(run).filter(({ type }) => type === "bump");
  assert(row !== undefined);
  expect(row).toMatchObject(counts);
  const mark = toPattern(phrase("step-with-outcome", { step: ANY_PHRASE, to: ANY_WORD, outcome }));
  const checked = await glomers(path, "check", "store/latest");
  for (const text of [out, checked.out]) {
    const isBesideShrunkRun = text === out && existsSync(join(path, "store/latest/shrunk"));
    expect(text).toMatch(toPattern(describeMixedRow(row, isBesideShrunkRun)));
    expect(text.match(/"bump": by \d.*/g)).toContainEqual(expect.stringMatching(mark));
  }
  expect(out.match(/\bn\d .*\bread +\(/g)).toHaveLength(1);
});

test("a crash shows the message whose handler threw, and none of several that arrived together", async () => {
  const crash = (mode: string) => report(mode, "-w broadcast --node-count 2", ["1s n0 broadcast 7"]);
  const { out } = await crash("throws-in-handler");
  expect(out).toMatch(/\bn0 .*\bn1 "share": value 7/);
  expect(out).not.toContain('n1 "count"');
  expect((await crash("throws-in-helper")).out).not.toMatch(/\bn1 "(share|count)"/);
});

test.each([
  ["forwards-missing-key", "g-counter", "1s n0 add 11"],
  ["polls-stale-records", "kafka", '1s n0 send [[:send "1" 11]]'],
])("a stale read is named if a node %s", async (mode, workload, write) => {
  const { path, out } = await report(mode, `-w ${workload} --node-count 2 --seq-kv oldest --no-final-phase`, [
    write,
  ]);
  const staleRead = { service: "seq-kv", node: "n1", isMissing: true, by: "n0", lost: { json: "11" } };
  expectShown(out, await readFindings(path), "stale-service-read", staleRead);
});

test("a value that only the partition lost is not said to be lost without faults", async () => {
  const { path } = await report("prints-and-loses", "-w broadcast --node-count 2", LOST_BROADCAST);
  const { out } = await glomers(path, "check", "store/latest");
  const [, ...further] = await readFindings(path);
  expectShown(out, further, "value-missing", { nodes: ["n1"] });
  expect(out).not.toMatch(toPattern(phrase("fails-without-faults")));
});
