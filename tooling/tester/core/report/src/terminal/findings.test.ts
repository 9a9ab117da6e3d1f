import { expect, test } from "vitest";
import { renderQuotes } from "./findings.ts";
import { createStyle } from "./style.ts";

test("a narrow terminal wraps a long quote beneath its own indentation", () => {
  const quote = "Error\n  at the first, second and third handler";
  expect(renderQuotes([quote], createStyle(false, 30))).toEqual([
    "  Error\n    at the first, second and\n      third handler",
  ]);
});
