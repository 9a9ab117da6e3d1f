import { expect, test } from "vitest";
import { describeError, describeWithoutStack, toText } from "./describe-error.ts";

test("an error is described by its stack and those of its causes, anything else as text", () => {
  const error = new Error("no quorum", { cause: new TypeError("no peers", { cause: "a partition" }) });
  const described = describeError(error);
  expect(described).toMatch(/^Error: no quorum\n {4}at /);
  expect(described).toMatch(/\nCaused by: TypeError: no peers\n[\s\S]*\nCaused by: a partition$/);
  expect(describeError(undefined)).toBe("undefined");
  expect([toText(error), toText("boom"), toText(null)]).toEqual(["no quorum", "boom", "null"]);
});

test("an error that is its own cause is described once", () => {
  const error = new Error("round and round");
  error.cause = new Error("inner", { cause: error });
  expect(describeError(error).match(/Error: /g)).toHaveLength(2);
});

test.each([describeError, describeWithoutStack, toText])("%o shows a thrown object's fields", (describe) => {
  expect(describe({ code: 20 })).toBe("{ code: 20 }");
  expect(describe(Object.create(null))).toBe("{}");
});

const alwaysThrows = (): never => {
  throw new Error("no");
};

test.each<[string, unknown]>([
  ["an object whose toString throws", { toString: alwaysThrows }],
  [
    "a proxy whose traps throw",
    new Proxy({}, { get: alwaysThrows, has: alwaysThrows, getPrototypeOf: alwaysThrows }),
  ],
  [
    "an error with getters that throw",
    Object.defineProperties(new Error(), { stack: { get: alwaysThrows }, message: { get: alwaysThrows } }),
  ],
  [
    "an error whose stack and message are not strings",
    Object.assign(new Error(), { stack: Object.create(null), message: Object.create(null) }),
  ],
])("describing %s does not throw", (_what, thrown) => {
  expect(describeError(thrown)).toBe("an object that cannot be converted to a string");
  expect(toText(thrown)).toBe("an object that cannot be converted to a string");
});
