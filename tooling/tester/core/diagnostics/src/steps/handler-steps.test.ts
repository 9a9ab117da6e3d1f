/** A story shows what the handlers of its operations sent, although no cause is recognised in these runs. */
import { checkCounter, checkUniqueIds } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import type { Finding } from "../finding/finding.ts";

function listSentences([finding]: readonly Finding[]): readonly string[] {
  return finding?.story.steps.map(({ sentence }) => sentence) ?? [];
}

/** n0 and then n1 issue the id 7. `handle` runs while n0 handles its request. */
function explainDuplicate(handle: (run: RunBuilder) => void): readonly string[] {
  const run = new RunBuilder();
  for (const node of ["n0", "n1"]) {
    const call = run.call(node, { type: "generate" });
    if (node === "n0") handle(run);
    run.reply(call, { type: "generate_ok", id: 7 }, { type: "ok", value: 7 });
    run.wait(100);
  }
  return listSentences(run.diagnose(checkUniqueIds));
}

function callService(run: RunBuilder, msgId: number, request: ExactRecord, reply: ExactRecord): void {
  run.send("n0", "seq-kv", { ...request, msg_id: msgId });
  run.send("seq-kv", "n0", { ...reply, in_reply_to: msgId });
}

test("a lost message is shown although its payload cannot be read", () => {
  const sentences = explainDuplicate((run) =>
    run.drop(run.sendInFlight("n0", "n1", { type: "x", data: "Nw==" })),
  );
  expect(sentences).toContain('n0 sends n1 "x": data "Nw==", but the message is lost');
});

test("a refused call is shown however many calls follow it", () => {
  const sentences = explainDuplicate((run) => {
    callService(run, 0, { type: "cas", key: "next", from: 6, to: 7 }, { type: "error", code: 22 });
    for (let id = 1; id <= 20; id++)
      callService(run, id, { type: "read", key: "a" }, { type: "read_ok", value: id });
  });
  expect(sentences).toContain(`seq-kv rejects n0's request to set "next" from 6 to 7`);
  expect(sentences.length).toBeLessThanOrEqual(12);
});

test("a lost reply is shown with its request", () => {
  const sentences = explainDuplicate((run) => {
    run.send("n0", "n2", { type: "take", msg_id: 1 });
    run.drop(run.sendInFlight("n2", "n0", { type: "take_ok", in_reply_to: 1 }));
  });
  expect(sentences.slice(1, 3)).toEqual([
    'n0 sends n2 "take"',
    'n2 sends n0 "take_ok", but the message is lost',
  ]);
});

test("a stale read is shown with the write that was meant to prevent it", () => {
  const run = new RunBuilder();
  const refresh = (msgId: number) =>
    callService(run, msgId, { type: "write", key: "sync", value: 0 }, { type: "write_ok" });
  refresh(1);
  const add = run.callAdd("n0", 5);
  callService(run, 2, { type: "write", key: "sum", value: 5 }, { type: "write_ok" });
  run.reply(add, { type: "add_ok" });
  const read = run.wait(5000).call("n0", { type: "read" });
  refresh(3);
  callService(run, 4, { type: "read", key: "sum" }, { type: "read_ok", value: 0 });
  run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: 0, final: true });

  const findings = run.diagnose(checkCounter);
  expect(findings[0]?.story.because).toContain("a node must first change a key itself.");
  expect(findings[0]?.story.because).toContain("Writing a key's existing value is not a change.");
  // n0 did change a key: it stored the sum that its read now misses.
  expect(findings[0]?.story.because).not.toContain("had changed no key");
  expect(listSentences(findings)).toContain('seq-kv sets "sync" to 0 for n0, which changes nothing');
});

test("a wrong total is shown with an add whose message to the reader was lost, although a service is used", () => {
  const run = new RunBuilder();
  const add = run.callAdd("n0", 5);
  callService(run, 1, { type: "write", key: "n0", value: 5 }, { type: "write_ok" });
  run.drop(run.sendInFlight("n0", "n1", { type: "packed", data: "NQ==" }));
  run.reply(add, { type: "add_ok" });
  callService(run, 2, { type: "read", key: "n0" }, { type: "read_ok", value: 5 });
  const read = run.wait(5000).call("n1", { type: "read" });
  run.reply(read, { type: "read_ok", value: 0 }, { type: "ok", value: 0, final: true });
  expect(listSentences(run.diagnose(checkCounter))).toContain(
    'n0 sends n1 "packed": data "NQ==", but the message is lost',
  );
});

test.each([
  ["long before", 10, false],
  ["in the same instant", 0, true],
])(
  "a call may belong to another open request only if the trace leaves that open: one that came %s",
  (_, gapMs, isDoubtful) => {
    const run = new RunBuilder();
    run.reply(run.call("n1", { type: "generate" }), { type: "generate_ok", id: 7 }, { type: "ok", value: 7 });
    const other = run.call("n0", { type: "generate" });
    const call = run.wait(gapMs).call("n0", { type: "generate" });
    callService(run, 1, { type: "read", key: "next" }, { type: "read_ok", value: 7 });
    run.reply(call, { type: "generate_ok", id: 7 }, { type: "ok", value: 7 });
    run.wait(10).reply(other, { type: "generate_ok", id: 8 }, { type: "ok", value: 8 });
    const quotes = run.diagnose(checkUniqueIds)[0]?.story.quotes ?? [];
    expect(quotes.some((quote) => quote.includes("may belong to another request"))).toBe(isDoubtful);
  },
);
