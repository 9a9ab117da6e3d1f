import { expect, it } from "vitest";
import { combineSignals } from "./abort-signal-any.ts";

it("a combined signal has the reason of the source that aborts first, before or after it was made", () => {
  const first = new AbortController();
  const second = new AbortController();
  const combined = combineSignals([first.signal, second.signal]);
  const unrelated = combineSignals([first.signal]);
  second.abort("second");
  expect([combined.reason, unrelated.aborted]).toEqual(["second", false]);
  expect(combineSignals([first.signal, second.signal]).reason).toBe("second");
  first.abort("first");
  expect([combined.reason, unrelated.reason]).toEqual(["second", "first"]);
});
