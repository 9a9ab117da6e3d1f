import { expect, test } from "vitest";
import { describeWait } from "./watch.ts";

test("the wait names each watched path once", () => {
  expect(describeWait([".", ".", "./lock.ts"])).toBe(
    "Watching this folder and ./lock.ts for changes. Press Ctrl-C to stop.",
  );
});
