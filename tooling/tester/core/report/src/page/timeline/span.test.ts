import { expect, it } from "vitest";
import { clampSpan, panSpan, zoomSpan } from "./span.ts";

const bounds = { from: 0, to: 1e9 };

it("keeps the pivot in place while zooming", () => {
  expect(zoomSpan({ from: 0, to: 1e9 }, 0.5, 2e8, bounds)).toEqual({ from: 1e8, to: 6e8 });
});

it("keeps a span within the bounds", () => {
  expect(panSpan({ from: 0, to: 5e8 }, 9e8, bounds)).toEqual({ from: 5e8, to: 1e9 });
  expect(clampSpan({ from: -5e8, to: 5e9 }, bounds)).toEqual(bounds);
});

it("never returns an empty span", () => {
  expect(clampSpan({ from: 5, to: 5 }, bounds).to).toBeGreaterThan(5);
});
