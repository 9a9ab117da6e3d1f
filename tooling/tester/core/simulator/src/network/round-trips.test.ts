import { expect, test } from "vitest";
import { milliseconds } from "../vocabulary.ts";
import { RoundTrips } from "./round-trips.ts";

/** Lets n0 call n1 again and again, and returns how long that takes. */
function measureCallsMs(
  count: number,
  { isCalledBack = false, roundTrips = new RoundTrips(), from = 0 } = {},
) {
  let now = from;
  const send = (src: string, dest: string, body: Record<string, number>): void => {
    now += milliseconds(roundTrips.measureLatencyMs({ id: 0, src, dest, body }, now));
  };
  for (let id = 0; id < count; id++) {
    send("n0", "n1", { msg_id: id });
    send("n1", "n0", { in_reply_to: id });
    if (isCalledBack) send("n1", "n0", { msg_id: id });
  }
  return Math.round((now - from) / 1e6);
}

test("a short exchange takes no time", () => {
  expect(measureCallsMs(1_000)).toBe(0);
});

test("a long wait takes time, but 10,000 calls are within a client's timeout", () => {
  expect(measureCallsMs(10_000)).toBe(1_800);
});

test("a node that has rested starts afresh", () => {
  const roundTrips = new RoundTrips();
  measureCallsMs(2_000, { roundTrips });
  expect(measureCallsMs(1_000, { roundTrips, from: milliseconds(500) })).toBe(0);
});

test("a message that goes round, and a wait without end, stop the clock, so that the run is ended", () => {
  expect(measureCallsMs(10_000, { isCalledBack: true })).toBe(0);
  expect(measureCallsMs(250_000)).toBe(measureCallsMs(210_000));
});
