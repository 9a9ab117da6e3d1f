/** Tests the proofs for facts that appear in no recorded run. */

import { Script } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { type Phrase, phrase } from "../../src/wording/phrase.ts";
import { createRecordDecoder } from "./kafka-trace.ts";
import { verifyFact } from "./proofs.ts";
import { readRawTrace } from "./raw-trace.ts";

function expectProven({ events }: Script, ...facts: readonly Phrase[]): void {
  const raw = readRawTrace(events, createRecordDecoder(events));
  expect(facts.flatMap((fact) => verifyFact(fact, raw))).toEqual([]);
}

const node = "n0";

test("proves facts about logs", () => {
  const script = new Script();
  for (const [index, msg] of [5, 6, 7].entries())
    script.operation(10 * index, 0, node, "send", null, {
      at: 10 * index + 5,
      type: "ok",
      asked: { key: "1", msg },
      reply: { type: "send_ok", offset: -index, in_reply_to: index + 1 },
    });
  script.operation(30, 1, "n1", "poll", null, {
    at: 35,
    type: "ok",
    asked: { offsets: { 1: 0, 2: 0 } },
    reply: { type: "poll_ok", msgs: { 1: [[0, 9]], 2: [] }, in_reply_to: 4 },
  });
  expectProven(
    script,
    phrase("no-sent-record-polled"),
    phrase("unsent-record-polled", { node: "n1", key: "1", value: "9" }),
    phrase("key-always-polled-empty", { key: "2" }),
  );
});

test.each([
  ["fail", []],
  ["info", [expect.stringMatching(/^False: /)]],
] as const)("decides whether a value was never written, after a write that ended in %s", (type, problems) => {
  const script = new Script();
  script.operation(0, 0, node, "write", [7, 9], { at: 5, type, reply: { type: "error" } });
  script.operation(10, 1, node, "read", [7, 9], { at: 15, type: "ok", reply: { type: "read_ok", value: 9 } });
  const fact = phrase("register-value-never-written", {
    node,
    f: "read",
    key: "7",
    from: null,
    outcome: { type: "ok", output: "9" },
    operation: { node, f: "read", found: "9", written: null },
    hasFailedUpdate: true,
  });
  const raw = readRawTrace(script.events, () => []);
  expect(verifyFact(fact, raw)).toEqual(problems);
});
