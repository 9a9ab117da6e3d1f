/** What is said of single transactions, where another reason is easily taken for the right one. */

import { runOfHistory } from "@gossip-glomers/checkers";
import { concurrent, info, ok, serial, timed } from "@gossip-glomers/checkers/testing";
import { expect, test } from "vitest";
import { checkListAppend, checkRwRegister } from "../checkers-with-findings.ts";

test("a read that shows a value does not lack it, whoever wrote that again", () => {
  const again = serial(ok("[[:w 9 3]]"), ok("[[:r 9 4] [:w 9 4]]"), ok("[[:r 9 4] [:w 9 7]]"));
  const { findings } = checkRwRegister(runOfHistory(again));
  expect(findings.map(({ story }) => story.headline)).toStrictEqual([
    "process 1 showed 4 in key 9, which the transaction writes only after that read.",
  ]);
});

test("lists that grow until they are sent explain what seems to come between steps, too", () => {
  const grown = serial(
    ok("[[:append 1 1] [:r 1 [1 2]]]"),
    ok("[[:r 1 [1 2]] [:append 1 2]]"),
    ok("[[:r 1 [1 2 3]] [:append 1 3]]"),
    ok("[[:r 1 [1 2 3 4]] [:append 1 4]]"),
  );
  const { findings } = checkListAppend(runOfHistory(grown));
  expect(findings.map(({ story }) => story.because)).toStrictEqual([
    expect.stringContaining("does the answer hold the list itself, which then grows?"),
  ]);
});

test("of more than two transactions that missed each other, it matters whether updates were ever lost", () => {
  const missing = ["[[:r 2 nil] [:append 1 1]]", "[[:r 3 nil] [:append 2 1]]", "[[:r 1 nil] [:append 3 1]]"];
  const reasonAfter = (updates: number) => {
    const numbers = Array.from({ length: updates }, (_, number) => number);
    const history = timed(
      ...missing.map((steps) => [0, 1, ok(steps)] as const),
      [2, 3, ok("[[:r 1 [1]] [:r 2 [1]] [:r 3 [1]]]")],
      ...numbers.map((number) => {
        const steps = `[[:r 9 [${numbers.slice(0, number).join(" ")}]] [:append 9 ${number}]]`;
        return [2 * number + 4, 2 * number + 5, ok(steps)] as const;
      }),
    );
    return checkListAppend(runOfHistory(history)).findings.map(({ story }) => story.because);
  };
  expect(reasonAfter(0)).toStrictEqual(["No order of them explains that."]);
  expect(reasonAfter(25)).toStrictEqual([
    expect.stringMatching(/^No two clients were shown the same value .*\. This looks like write skew/),
  ]);
});

test("a transaction that timed out is not said to be confirmed", () => {
  const half = serial(info("[[:w 9 1] [:w 9 2]]"), ok("[[:r 9 1]]"));
  const [finding] = checkRwRegister(runOfHistory(half)).findings;
  expect(finding?.story.steps.map(({ sentence }) => sentence)).toContain("process 0 gives no answer");
});

test("two transactions that read different values of a key did not both read one of them", () => {
  const apart = concurrent(ok("[[:r 9 nil] [:append 9 2]]"), ok("[[:append 9 1] [:r 9 [1]]]"));
  const { findings } = checkListAppend(runOfHistory(apart));
  expect(findings.map(({ story }) => story.headline)).toStrictEqual([
    "process 0 missed process 1's 1 in key 9.",
  ]);
});
