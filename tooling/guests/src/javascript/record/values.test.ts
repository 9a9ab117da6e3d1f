import { expect, test } from "vitest";
import { printValue } from "./values.ts";

test("an error is printed with its name", () => {
  expect(printValue(new TypeError("no"))).toBe('TypeError("no")');
  expect(printValue(Object.assign(new Error("late"), { name: "Timeout" }))).toBe('Timeout("late")');
});
