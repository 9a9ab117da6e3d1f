import { type Run, runOfEvents, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Script } from "../../test/script.ts";
import { checkUniqueIds } from "../index.ts";
import { judge } from "../results/judge.ts";
import { countServerBytes } from "./server-bytes.ts";

function countJudgedBytes(run: Run): number | null {
  return judge(run, checkUniqueIds, { availability: null, maelstromCompat: false }).countServerBytes();
}

test("lost messages and those of services count, and those of clients do not", () => {
  const script = new Script();
  script.message(0, "c0", "n0", { type: "init" });
  script.message(1, "n0", "c0", { type: "init_ok" });
  script.lost(2, "n0", "n1", { id: 9007199254740993n });
  script.message(3, "lin-kv", "n0", {});
  const lines =
    '{"src":"n0","dest":"n1","body":{"id":9007199254740993}}\n{"src":"lin-kv","dest":"n0","body":{}}\n';
  expect(countJudgedBytes(runOfEvents(script.events))).toBe(lines.length);
});

test("a history without messages has no figure", () => {
  expect(countJudgedBytes(runOfHistory([]))).toBeNull();
});

test("text counts in UTF-8", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => {
      const script = new Script();
      script.message(0, "n0", "n1", { text });
      const line = `${JSON.stringify({ src: "n0", dest: "n1", body: { text } })}\n`;
      expect(countServerBytes(script.events)).toBe(Buffer.byteLength(line));
    }),
  );
});
