import { expect, test } from "vitest";
import { printValue } from "./values.ts";

test("a promise is named, because a forgotten await looks like any other value", () => {
  expect(printValue(Promise.resolve(false))).toBe("Promise");
});

test("an error is printed with its name", () => {
  expect(printValue(new TypeError("no"))).toBe('TypeError("no")');
  expect(printValue(Object.assign(new Error("late"), { name: "Timeout" }))).toBe('Timeout("late")');
});
