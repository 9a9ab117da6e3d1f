import * as fc from "fast-check";
import { expect, test } from "vitest";
import { exactJson } from "../test/arbitraries.ts";
import { type ExactJson, printExactJson } from "./exact-json.ts";
import { measureJson } from "./measure-json.ts";

function expectSizeOfText(value: ExactJson): void {
  const text = printExactJson(value);
  expect(measureJson(value)).toBe(text.length);
  expect(measureJson(value, Buffer.byteLength)).toBe(Buffer.byteLength(text));
}

test("a value has the size of its printed text, in characters and in bytes", async () => {
  await fc.assert(fc.property(exactJson, expectSizeOfText), { seed: 1 });
});

test.each<[string, ExactJson]>([
  ["numbers", [0, -0, 9, 10, -10, 1e15 - 1, 1e15, 1e21, 0.5, Number.POSITIVE_INFINITY]],
  ["escapes", ['"', "\\", "\n", "\u0001", "\u007f", "\ud800"]],
  ["characters beyond ASCII", { é: "😀" }],
  ["empty values", [[], {}, ""]],
])("%s have the size of their printed text", (_, value) => {
  expectSizeOfText(value);
});
