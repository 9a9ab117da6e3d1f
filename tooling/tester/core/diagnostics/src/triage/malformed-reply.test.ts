import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { type ExactRecord, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkExceptions } from "../../test/checkers-with-findings.ts";
import { verifyFactsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { REPLY_SHAPES } from "../exceptions/reply-shapes.ts";

function explain({ events }: RunBuilder): string | undefined {
  const { findings } = checkExceptions(runOfEvents(events));
  expect(verifyFactsOf(findings, events)).toEqual([]);
  return findings[0]?.summary;
}

const POLL = { type: "poll", offsets: { 7: 0 } };
const SEND = { type: "send", key: "7", msg: 1 };

test.each<[request: ExactRecord & { type: string }, reply: ExactRecord, expected: string]>([
  [
    POLL,
    { type: "poll_ok", msgs: { 7: [1, 2, 3] } },
    'a poll request has [1,2,3] in the field "msgs". Each entry must be [offset, value].',
  ],
  [
    POLL,
    { type: "poll_ok", msgs: null },
    'a poll request has null in the field "msgs". That field must be {key: [[offset, value], …]}.',
  ],
  [
    SEND,
    { type: "send_ok", offset: "3" },
    'a send request has "3" in the field "offset". That field must be an integer.',
  ],
  [SEND, { type: "send_ok" }, 'a send request is missing the field "offset".'],
  [SEND, { type: "send_ok", offset: 3, key: "7" }, 'a send request has an unexpected field, "key".'],
  [SEND, { type: "send_ok", index: 3 }, 'is missing the field "offset". It has "index" instead.'],
  [
    POLL,
    { type: "poll_ok", offsets: {}, msgs: btoa("{}") },
    'has "e30=" in the field "msgs". It also has an unexpected field, "offsets". That field must be',
  ],
  [SEND, { type: "send", offset: 3 }, 'a send request has the wrong type: expected "send_ok", got "send".'],
  [SEND, { offset: 3 }, 'a send request is missing the field "type", which must be "send_ok".'],
])("says what is wrong with the reply to %j: %j", (request, reply, expected) => {
  const run = new RunBuilder();
  run.replyMalformed(run.call("n0", request), reply);
  expect(explain(run)).toContain(expected);
});

test.each([
  [["w", 1, 2], 'Each entry must be ["r", key, value] or ["w", key, value].'],
  [["append", 1, 2], 'Each entry must be ["r", key, list] or ["append", key, value].'],
  [["r", 1, null], "That field must be [[op, key, value], …]."],
])("names only the micro-operations of the run's workload, if a later one is %j", (later, advice) => {
  const run = new RunBuilder();
  run.replyMalformed(run.call("n0", { type: "txn", txn: [["r", 1, null]] }), {
    type: "txn_ok",
    txn: [["r", 1]],
  });
  run.call("n0", { type: "txn", txn: [later] });
  expect(explain(run)).toContain(advice);
});

test("finds a malformed reply to an operation's follow-up request", () => {
  const run = new RunBuilder();
  const poll = run.call("n0", POLL);
  run.replyMalformed(poll, { type: "poll_ok", msgs: {} });
  const completion = run.events.splice(-1);
  run.send(poll.client, "n0", { type: "commit_offsets", offsets: { 7: 0 }, msg_id: 2 });
  run.send("n0", poll.client, { type: "commit_offsets_ok", offsets: {}, in_reply_to: 2 });
  run.events.push(...completion);
  expect(explain(run)).toContain('a commit_offsets request has an unexpected field, "offsets".');
});

test.each(Object.entries(REPLY_SHAPES))(
  "the shapes of %s have the fields of its schema",
  (workload, shapes) => {
    const file = createRequire(import.meta.url).resolve(`@gossip-glomers/protocol/schema/${workload}.json`);
    const schema: { definitions: Record<string, { required?: string[] }> } = JSON.parse(
      readFileSync(file, "utf8"),
    );
    const expected: Record<string, readonly string[]> = {};
    for (const [name, { required = [] }] of Object.entries(schema.definitions)) {
      const fields = required.filter((field) => field !== "type" && field !== "in_reply_to");
      if (name.endsWith("_ok") && fields.length > 0) expected[name] = fields;
    }
    const actual = Object.entries(shapes).map(([type, shape]) => [`${type}_ok`, Object.keys(shape)]);
    expect(Object.fromEntries(actual)).toEqual(expected);
  },
);

test("finds a malformed reply that a trace from Maelstrom's journal does not link to its operation", () => {
  const run = new RunBuilder();
  run.replyMalformed(run.call("n0", SEND), { type: "send_ok" });
  const completion = run.events.pop();
  if (completion?.kind !== "op") throw new Error("the completion must be the last event");
  const { reply: _, op, ...unlinked } = completion;
  run.events.push({ ...unlinked, op: { ...op, time: op.time + 1 } });
  expect(explain(run)).toContain('a send request is missing the field "offset".');
});
