import { expect, test } from "vitest";
import { StormLimit } from "./storm-limit.ts";

function isAborted(operations: number, messages: number, seconds: number): boolean {
  const limit = new StormLimit();
  const op = { index: 0, time: 0, type: "invoke", process: 0, f: "read", value: null } as const;
  for (let count = 0; count < operations; count++) limit.write({ kind: "op", at: 0, op });
  const send = { kind: "send", at: seconds * 1e9, id: 0, src: "n0", dest: "n1", body: {} } as const;
  for (let count = 0; count < messages; count++) limit.write(send);
  return limit.signal.aborted;
}

test("a storm ends the run", () => {
  expect(isAborted(20, 500_001, 30)).toBe(true);
});

test("a small storm, a run with many operations and a long run go on", () => {
  expect(isAborted(20, 400_000, 30)).toBe(false);
  expect(isAborted(2_000, 600_000, 30)).toBe(false);
  expect(isAborted(20, 600_000, 3_600)).toBe(false);
});
