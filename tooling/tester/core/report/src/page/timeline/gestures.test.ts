import { NS_PER_SECOND } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { spanAfterKey } from "./gestures.ts";
import { layOutTimeline } from "./layout.ts";
import { foldIdleTime, listUnfoldedSpans } from "./time-scale.ts";

const listTenths = (from: number, to: number): number[] =>
  Array.from({ length: (to - from) * 10 + 1 }, (_, index) => (from + index / 10) * NS_PER_SECOND);

test.each([
  { name: "at the end", moments: [...listTenths(0, 5), ...listTenths(30, 30)] },
  { name: "in the middle", moments: [...listTenths(0, 5), ...listTenths(26, 30)] },
  { name: "where the zoomed span would end", moments: [...listTenths(0, 4), ...listTenths(29, 30)] },
])("+ zooms into the traffic, and never unfolds an idle period $name", ({ moments }) => {
  const bounds = foldIdleTime({ from: 0, to: 30 * NS_PER_SECOND }, moments);
  const idle = bounds.folds?.[0] ?? bounds;
  let span = bounds;
  for (let count = 0; count < 4; count++) {
    const zoomed = spanAfterKey("+", { layout: layOutTimeline(1, 1000), span, bounds }) ?? span;
    expect(zoomed.to - zoomed.from).toBeLessThan(span.to - span.from);
    span = foldIdleTime(zoomed, moments);
    expect(listUnfoldedSpans(span).filter(({ from, to }) => from < idle.to && to > idle.from)).toEqual([]);
  }
});
