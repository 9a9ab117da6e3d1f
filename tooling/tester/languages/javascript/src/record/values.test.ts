import { expect, test } from "vitest";
import { printValue } from "./values.ts";

test("a promise is named, because a forgotten await looks like any other value", () => {
  expect(printValue(Promise.resolve(false))).toBe("Promise");
});

test("an error is printed with its name", () => {
  expect(printValue(new TypeError("no"))).toBe('TypeError("no")');
  expect(printValue(Object.assign(new Error("late"), { name: "Timeout" }))).toBe('Timeout("late")');
});

test("an instance is printed without the clients that it keeps", () => {
  class Log {
    readonly kv = { read() {}, write() {} };
    readonly offsets: number[] = [];
  }
  const log = new Log();
  expect(printValue(log)).toBe("{…}");
  log.offsets.push(1);
  expect(printValue(log)).toBe("{offsets: [1]}");
});

test("a node's runtime is not printed, although it has fields", () => {
  class SimulatedRuntime {
    readonly name = "n2";
    wallTime() {}
    setTimer() {}
    send() {}
  }
  expect(printValue(new SimulatedRuntime())).toBe("{…}");
});

test("a table of callbacks keeps its ids", () => {
  expect(printValue({ 7() {} })).toBe("{7: …}");
});
