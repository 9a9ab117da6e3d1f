import { expect, it } from "vitest";
import { parseSelection, printSelection } from "./selection.ts";

it("round-trips a selection through the URL", () => {
  const selection = { value: "4", finding: 1, other: 2, window: { from: 3.5e9, to: 3.6e9 }, follow: "9:6" };
  expect(printSelection(selection)).toBe("finding=1&other=2&value=4&window=3.5-3.6&follow=9:6");
  expect(parseSelection(`#${printSelection(selection)}`)).toEqual(selection);
});

it("ignores malformed parameters", () => {
  const empty = { value: null, finding: null, other: null, window: null, follow: null };
  expect(parseSelection("#finding=x&window=9-3")).toEqual(empty);
  expect(parseSelection("#%")).toEqual(empty);
});
