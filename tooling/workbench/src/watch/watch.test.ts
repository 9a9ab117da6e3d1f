import { expect, test } from "vitest";
import { exitCode } from "../cli/exit-code.ts";
import { describeRounds, describeWait } from "./watch.ts";

test("the wait names each watched path once", () => {
  expect(describeWait([".", ".", "./lock.ts"])).toBe(
    "Waiting for a change in this folder or ./lock.ts. Press Ctrl-C to stop.",
  );
});

test("a round's verdict is followed by the earlier ones", () => {
  const earlier = [
    { code: exitCode.valid, time: "9:03" },
    { code: exitCode.unknown, time: "9:02" },
    { code: exitCode.badArguments, time: "9:01" },
  ];
  expect(describeRounds(exitCode.invalid, earlier)).toBe(
    "This run failed. Earlier runs: passed at 9:03, had no verdict at 9:02, ended with an error at 9:01",
  );
});
