import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkSetFull } from "../../src/set-full/set-full.ts";
import { historyOf } from "../script-lines.ts";

/** Process 1 lacks the element. Process 2 has it, and reads last. */
const DEAF_READER = `
  0 invoke add 7
  0 ok     add 7
  1 invoke read nil
  2 invoke read nil
  1 ok     read []
  2 ok     read [7]`;

function judge(history: readonly Operation[]) {
  const { valid, other } = checkSetFull(runOfHistory(history));
  return { definition: valid, maelstrom: other?.valid };
}

function pauseBefore(index: number, lines: string): readonly Operation[] {
  return historyOf(lines).map((op) => (op.index < index ? op : { ...op, time: op.time + 10e9 }));
}

test("every read that is marked as final counts, and for Maelstrom only the last", () => {
  const marked = historyOf(DEAF_READER.replaceAll("read nil", "read nil final"));
  expect(judge(marked)).toEqual({ definition: false, maelstrom: true });
});

test("unmarked reads are final if each process makes one after a recovery", () => {
  expect(judge(pauseBefore(2, DEAF_READER))).toEqual({ definition: false, maelstrom: true });
});

test("without a recovery, only the last read counts", () => {
  expect(judge(historyOf(DEAF_READER)).definition).toBe(true);
  expect(judge(pauseBefore(2, `${DEAF_READER}\n2 invoke read nil\n2 ok read [7]`)).definition).toBe(true);
  expect(judge(pauseBefore(2, `${DEAF_READER}\nnemesis info stop-partition nil`)).definition).toBe(true);
});

test("an earlier read does not stand in for final reads that failed", () => {
  const lines =
    "0 invoke add 7\n0 ok add 7\n1 invoke read nil\n1 ok read []\n1 invoke read nil\n1 fail read nil";
  expect(judge(pauseBefore(4, lines))).toEqual({ definition: "unknown", maelstrom: false });
});
