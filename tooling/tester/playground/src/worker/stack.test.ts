import { expect, test } from "vitest";
import { findSourceLines, replaceUselessStack, shiftLibraryLines } from "./stack.ts";

function createError(fields: object): Error {
  return Object.assign(new Error("failed"), fields);
}

test.each([
  ["V8", "Error: failed\n    at send (glomers.js:3:9)\n    at tell (server.ts:9:12)\n    at server.ts:20:5"],
  ["SpiderMonkey", "send@glomers.js:3:9\ntell@server.ts:9:12\n@server.ts:20:5"],
])("the lines in a stack of %s are listed innermost first", (_, stack) => {
  expect(findSourceLines(createError({ stack }), 1)).toEqual([9, 20]);
});

test("in JavaScriptCore, the code's error has its own line, and a library's has that of the last call", () => {
  expect(findSourceLines(createError({ stack: "tell@", line: 9 }), 4)).toEqual([9]);
  const firstLibraryLine = shiftLibraryLines("send()").split("\n").length;
  const fromLibrary = createError({ stack: "send@\ntell@", line: firstLibraryLine });
  expect(findSourceLines(fromLibrary, 4)).toEqual([4]);
  replaceUselessStack(fromLibrary);
  expect(fromLibrary.stack).toBe("Error: failed");
});

test("in JavaScriptCore, an error keeps a stack that is read-only", () => {
  // Freezing would not do, because V8's own `stack` has a setter.
  const error = Object.defineProperty(createError({ line: 9 }), "stack", { value: "tell@", writable: false });
  replaceUselessStack(error);
  expect(error.stack).toBe("tell@");
});
