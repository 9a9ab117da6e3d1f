/** The warnings about replies that Maelstrom's verdict accepts. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder, summarize } from "../run-builder.ts";

/** Key 7 gets a write and a cas. The returned function reads a key. */
function startRun() {
  const run = new RunBuilder();
  run.reply(run.callRegister("n0", { type: "write", key: 7, value: 1 }), { type: "write_ok" });
  run.reply(run.callRegister("n0", { type: "cas", key: 7, from: 1, to: 2 }), { type: "cas_ok" });
  const read = (key: number) => run.callRegister("n0", { type: "read", key });
  run.reply(read(7), { type: "read_ok", value: 2 }, { type: "ok", value: [7, 2] });
  return { run, read };
}

function diagnoseAsMaelstrom(run: RunBuilder): readonly string[] {
  const findings = run.diagnose(checkLinearizableByKey, { maelstromCompat: true });
  return summarize(findings.filter(({ kind }) => kind !== "verdicts-differ"));
}

test.each([
  [
    7,
    [
      expect.stringMatching(
        /^warning missing-key: n0 replied that key 7 does not exist, although the key had held value 2/,
      ),
    ],
  ],
  [8, []],
])("error 20 for key %i gets a warning only if the key was written", (key, expected) => {
  const { run, read } = startRun();
  run.reply(
    read(key),
    { type: "error", code: 20 },
    { type: "fail", error: [keyword("key-does-not-exist"), null] },
  );
  expect(diagnoseAsMaelstrom(run)).toEqual(expected);
});

test("reads of null are counted", () => {
  const { run, read } = startRun();
  run.reply(read(7), { type: "read_ok", value: null });
  expect(diagnoseAsMaelstrom(run)).toEqual([
    expect.stringMatching(/^warning read-of-null: 1 of 2 reads returned null, first on n0\./),
  ]);
});

test("an update that a service applied and the node reported as failed gets a warning", () => {
  const { run } = startRun();
  const write = run.callRegister("n0", { type: "write", key: 7, value: 3 });
  run.send("n0", "lin-kv", { type: "write", key: 7, value: 3, msg_id: 1 });
  run.reply(
    write,
    { type: "error", code: 11 },
    { type: "fail", error: [keyword("temporarily-unavailable"), null] },
  );
  run.send("lin-kv", "n0", { type: "write_ok", in_reply_to: 1 });
  expect(diagnoseAsMaelstrom(run)).toEqual([
    expect.stringMatching(
      /^warning done-yet-refused: n0 returned an error for a request to set key 7 to 3, but the change was accepted/,
    ),
  ]);
});

test.each([
  [{ type: "write_ok" }, 1],
  [{ type: "result", result: { type: "write_ok" } }, 1],
  [{ type: "write_ok", success: false }, 0],
  [{ type: "put_ok", status: "busy" }, 0],
  [{ type: "not_leader" }, 0],
])("a failed update that the leader answered with %j gets %i warnings", (reply, count) => {
  const { run } = startRun();
  const forwarded = run.callRegister("n1", { type: "write", key: 7, value: 4 });
  run.send("n1", "n0", { type: "write", key: 7, value: 4, msg_id: 1 });
  run.send("n0", "n1", { type: "write_ok", in_reply_to: 1 });
  run.reply(forwarded, { type: "write_ok" });
  const read = run.callRegister("n1", { type: "read", key: 7 });
  run.send("n1", "n0", { type: "read", key: 7, msg_id: 3 });
  run.send("n0", "n1", { type: "read_ok", value: 4, in_reply_to: 3 });
  run.reply(read, { type: "read_ok", value: 4 }, { type: "ok", value: [7, 4] });
  const refused = run.callRegister("n1", { type: "write", key: 7, value: 3 });
  run.send("n1", "n0", { type: "write", key: 7, value: 3, msg_id: 2 });
  run.send("n0", "n1", { ...reply, in_reply_to: 2 });
  run.reply(
    refused,
    { type: "error", code: 11 },
    { type: "fail", error: [keyword("temporarily-unavailable"), null] },
  );
  expect(diagnoseAsMaelstrom(run)).toEqual(Array(count).fill(expect.stringContaining("done-yet-refused")));
});
