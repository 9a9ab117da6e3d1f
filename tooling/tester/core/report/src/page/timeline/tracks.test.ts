import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { hitTest } from "./hit-test.ts";
import { LATENCY_PLOT, layOutTimeline } from "./layout.ts";
import { buildTracks, countRepeats, findPlottedOperations, findUnfoldedMessages } from "./tracks.ts";

/** Each nanosecond, a new client polls n0, which reads a key from lin-kv. */
function trackPolls(getKey: (at: number) => number) {
  const events: TraceEvent[] = [];
  for (let at = 0; at <= 100; at += 1) {
    const id = 2 * at;
    const read = { type: "read", msg_id: at, key: getKey(at) };
    events.push({ kind: "send", at, id, src: `c${at}`, dest: "n0", body: { type: "poll", msg_id: 1 } });
    events.push({ kind: "send", at, id: id + 1, src: "n0", dest: "lin-kv", body: read });
  }
  return buildTracks(runOfEvents(events), ["n0"], []);
}

test("a stretch of repeated polls is folded, and its messages are left out", () => {
  const tracks = trackPolls((at) => (at <= 10 ? at : at % 2));
  const fold = { from: 10, to: 100 };
  expect(tracks.extent.folds).toEqual([fold]);
  expect(countRepeats(tracks, fold)).toBe(89);
  expect(findUnfoldedMessages(tracks, tracks.extent).filter(({ sentAt }) => sentAt > 10)).toEqual([]);
});

test("messages that differ stay to scale", () => {
  expect(trackPolls((at) => at).extent.folds).toEqual([]);
});

test("a timeout is plotted at its latency, on a scale that fits the visible operations", () => {
  const timeout = { index: 1, lane: 0, from: 0, to: 50, isOk: false };
  const success = { index: 3, lane: 0, from: 60, to: 62, isOk: true };
  const tracks = { ...trackPolls((at) => at), operations: [timeout, success] };
  const layout = layOutTimeline(1, 1000);
  const hitAt = (y: number) => hitTest(tracks, tracks.extent, layout, { x: layout.left, y });
  expect(hitAt(LATENCY_PLOT.top)).toEqual({ kind: "operation", index: timeout.index });
  expect(hitAt(LATENCY_PLOT.bottom)).toBeNull();
  expect(findPlottedOperations(tracks, { from: 55, to: 100 }).maxLatency).toBe(2);
});
