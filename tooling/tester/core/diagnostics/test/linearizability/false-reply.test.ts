/** A refused write is blamed only if the value that was read can have no other origin. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../run-builder.ts";

function refuseWrite(run: RunBuilder, value: number): void {
  const call = run.callRegister("n0", { type: "write", key: 7, value });
  run.reply(call, { type: "error", code: 11 }, { type: "fail", error: keyword("temporarily-unavailable") });
}

function read(run: RunBuilder, value: number): void {
  const call = run.callRegister("n0", { type: "read", key: 7 });
  run.reply(call, { type: "read_ok", value }, { type: "ok", value: [7, value] });
}

function listFactIds(run: RunBuilder): readonly string[] {
  const finding = run.diagnose(checkLinearizableByKey).find(({ kind }) => kind === "not-linearizable");
  expect(finding).toBeDefined();
  return finding?.story.phrases.because.map(({ id }) => id) ?? [];
}

function blamesRefusal(run: RunBuilder): boolean {
  return listFactIds(run).includes("register-failed-update-applied");
}

test("a refused write is blamed if its value is read, even if no message carried it", () => {
  const run = new RunBuilder();
  refuseWrite(run, 3);
  read(run, 3);
  expect(blamesRefusal(run)).toBe(true);
});

test("a cas that found another value is not blamed, because a faulty read may return its value by chance", () => {
  const run = new RunBuilder();
  run.reply(run.callRegister("n0", { type: "write", key: 7, value: 2 }), { type: "write_ok" });
  const cas = run.callRegister("n0", { type: "cas", key: 7, from: 4, to: 3 });
  run.reply(cas, { type: "error", code: 22 }, { type: "fail", error: keyword("precondition-failed") });
  read(run, 3);
  expect(blamesRefusal(run)).toBe(false);
});

test("a refused write of 0 is not blamed, because a node may return 0 for a missing key", () => {
  const run = new RunBuilder();
  refuseWrite(run, 0);
  read(run, 0);
  expect(blamesRefusal(run)).toBe(false);
});

test("a refused write is not blamed if another key holds its value", () => {
  const run = new RunBuilder();
  run.reply(run.callRegister("n0", { type: "write", key: 8, value: 3 }), { type: "write_ok" });
  refuseWrite(run, 3);
  read(run, 3);
  expect(blamesRefusal(run)).toBe(false);
});

test("a refused write is named, but not blamed, if a cas finds its value: the cas may not compare", () => {
  const run = new RunBuilder();
  refuseWrite(run, 3);
  run.reply(run.callRegister("n0", { type: "cas", key: 7, from: 3, to: 4 }), { type: "cas_ok" });
  expect(listFactIds(run)).toContain("register-only-origin-refused");
  expect(blamesRefusal(run)).toBe(false);
});
