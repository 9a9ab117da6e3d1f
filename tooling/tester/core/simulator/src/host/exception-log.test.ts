import { expect, test } from "vitest";
import { toExceptionLog } from "./exception-log.ts";

class JestAssertionError extends Error {}

test.each([
  ["JestAssertionError: expected 1", new JestAssertionError("expected 1")],
  ["Error: first", new Error("first\nsecond")],
  ['{"code":20}', { code: 20 }],
])("a thrown value is summarized in one line: %s", (message, error) => {
  expect(toExceptionLog({ origin: "timer", error }, () => []).thrown.message).toBe(message);
});
