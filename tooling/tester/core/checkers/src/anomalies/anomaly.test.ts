import { expect, test } from "vitest";
import { type AnomalyKind, isWrongAnswer, mayFollowTimeout, provesBug } from "./anomaly.ts";

test.each<AnomalyKind>(["exit", "deadlock", "bad-output", "wrong-answer", "unanswered-type"])(
  "load cannot cause %s",
  (kind) => expect(provesBug({ kind, check: null })).toBe(true),
);

test.each<AnomalyKind>(["late-reply", "silence", "low-availability", "missing-update", "undecided"])(
  "load can cause %s",
  (kind) => expect(provesBug({ kind, check: null })).toBe(false),
);

test.each<[AnomalyKind, boolean]>([
  ["wrong-answer", true],
  ["bad-output", true],
  ["exit", false],
  ["unanswered-type", false],
  ["missing-update", false],
])("%s proves a bug even in a node that waits in vain: %s", (kind, isWrong) =>
  expect(isWrongAnswer({ kind, check: null })).toBe(isWrong),
);

test.each<[AnomalyKind, boolean]>([
  ["exit", true],
  ["missing-update", true],
  ["lost-write", false],
  ["deadlock", false],
  ["wrong-answer", false],
])("%s may follow a timeout inside the node: %s", (kind, mayFollow) =>
  expect(mayFollowTimeout({ kind, check: null })).toBe(mayFollow),
);

test("a tolerated anomaly does not decide whether a part is run again", () => {
  expect(provesBug({ kind: "bad-output", check: "bad-output", isTolerated: true })).toBe(false);
});
