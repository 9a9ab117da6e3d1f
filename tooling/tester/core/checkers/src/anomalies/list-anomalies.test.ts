import { runOfHistory } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { historyOf } from "../../test/script-lines.ts";
import { checkCounter } from "../counter/counter.ts";
import { type Checker, judge } from "../results/judge.ts";
import { checkSetFull } from "../set-full/set-full.ts";
import { listAnomalies } from "./list-anomalies.ts";

/** Classifies a history that adds 2, reads `early`, and then reads `last` in a final read. */
function classify(checker: Checker, early: string, last: string, isCutShort = false) {
  const run = runOfHistory(
    historyOf(`
      0 invoke add 2
      0 ok     add 2
      0 invoke read nil
      0 ok     read ${early}
      0 invoke read nil final
      0 ok     read ${last} final`),
  );
  return listAnomalies(run, judge(run, checker, { availability: null, maelstromCompat: false }), isCutShort);
}

const EARLY_WRONG_ANSWER = { kind: "wrong-answer", at: 3_000_000 };
const WRONG_TOTAL = { kind: "wrong-total", check: "wrong-total" };

test.each([
  ["a correct counter has no anomaly", "2", "2", []],
  ["a lost add is no wrong answer", "0", "0", [WRONG_TOTAL]],
  ["an add that counts twice may follow a timeout", "4", "4", [WRONG_TOTAL]],
  [
    "a total that no adds explain is a wrong answer",
    "7",
    "2",
    [{ ...EARLY_WRONG_ANSWER, check: "impossible-total" }],
  ],
])("%s", (_, early, last, anomalies) => {
  expect(classify(checkCounter, early, last)).toEqual(anomalies);
});

test("a run that was cut short keeps its wrong answers, but lacks no update", () => {
  const impossible = { ...EARLY_WRONG_ANSWER, check: "impossible-element" };
  const lost = { kind: "missing-update", check: "lost-element" };
  expect(classify(checkSetFull, "[9]", "[]")).toEqual([impossible, lost]);
  expect(classify(checkSetFull, "[9]", "[]", true)).toEqual([impossible]);
});
