import { expect, test } from "vitest";
import { digestRun } from "./record-run.ts";

function digestWrite(value: string): string {
  const body = { type: "write", key: "sync", value };
  return digestRun([{ kind: "send", at: 0, id: 1, src: "n0", dest: "seq-kv", body }], 0);
}

test("a repeat counts as the same run if only it knows the lines that sent the messages", () => {
  const send = { kind: "send", at: 0, id: 1, src: "n0", dest: "n1", body: { type: "gossip" } } as const;
  expect(digestRun([{ ...send, source: { file: "node.mjs", line: 3 } }], 0)).toBe(digestRun([send], 0));
});

test("a repeat counts as the same run if its messages differ only in memory addresses", () => {
  const digest = digestWrite("<function uuid4 at 0x7ff68c1e5f80>");
  expect(digestWrite("<function uuid4 at 0x7f01aa2b0040>")).toBe(digest);
  expect(digestWrite("<function uuid1 at 0x7ff68c1e5f80>")).not.toBe(digest);
  expect(digestWrite("0x1f")).not.toBe(digestWrite("0x2f"));
});
