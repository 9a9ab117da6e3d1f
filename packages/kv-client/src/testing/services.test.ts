import type { Json } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { linKvInMemory } from "./services.ts";

test.each<{ written: Json; read: Json; reply: string }>([
  { written: { a: 1, b: null, c: 3 }, read: { c: 3, a: 1, b: null }, reply: "read_ok" },
  { written: [{ a: 1, b: 2 }], read: [{ b: 2, a: 1 }], reply: "read_ok" },
  { written: { a: 1, b: 2 }, read: { a: 2, b: 1 }, reply: "error" },
  { written: [1], read: { 0: 1 }, reply: "error" },
])("keys are compared by structure: after a write of $written, a read of $read gets $reply", (row) => {
  const service = linKvInMemory();
  service("n0", { type: "write", key: row.written, value: 7 });
  expect(service("n0", { type: "read", key: row.read })).toMatchObject({ type: row.reply });
});

test("a failed cas names the current value and the expected one", () => {
  const service = linKvInMemory();
  service("n0", { type: "write", key: "k", value: [5] });
  const reply = service("n0", { type: "cas", key: "k", from: [4], to: [6] });
  expect(reply).toMatchObject({ code: 22, text: expect.stringMatching(/\[5\].*\[4\]/) });
});
