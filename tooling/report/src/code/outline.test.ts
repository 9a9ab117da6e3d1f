import { expect, it } from "vitest";
import { Outline } from "./outline.ts";

it.each([
  "pick(\n  ids,\n) {",
  "const pick = ids => {",
  "const pick = <T>(ids: T[]): T[] => {",
  "const pick: Picker = (ids) => {",
  "const pick = (\n  ids,\n) => {",
])("finds the function that starts with %j", (head) => {
  const text = `${head}\n  return ids.slice(1); // this function skips ourselves\n}`;
  const outline = new Outline({ sources: [{ file: "a.ts", text }], executions: [] });
  expect(outline.locate({ file: "a.ts", line: head.split("\n").length + 1 }).functionName).toBe("pick");
});
