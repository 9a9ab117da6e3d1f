import { expect, test } from "vitest";
import { parseStack, parseStackFrame } from "./stack-frame.ts";

const PATHS = [
  "/home/me/node.js",
  "/home/me/glomers (1)/node.js",
  "/home/me/a é (1) (2)/node (copy).js",
  "/home/me/unbalanced (/node.js",
  "/home/me/unbalanced )/node.js",
  "/home/me/10:30:15/node.js",
  "/home/me/look  at this/node.js",
];

const FORMS = [
  "    at handle (FILE:31:14)",
  "    at async Node.handle [as send] (FILE:31:14)",
  "    at new Node (FILE:31:14) {",
  "    at handle (FILE:31)",
  "    at send (retry) (FILE:31:14)",
  "    at Object.on(echo) [as echo] (FILE:31:14)",
  "    at FILE:31:14",
  "    at async FILE:31:14 {",
  "[n1]     at handle (FILE:31:14)",
];

test.each(FORMS)("reads the file and line of %s, whatever the path", (form) => {
  for (const file of PATHS) {
    expect(parseStackFrame(form.replace("FILE", file))).toEqual({ file, line: 31 });
  }
});

test("turns a URL into its path", () => {
  const frame = parseStackFrame("    at handle (file:///a%20%C3%A9%20(1)/node.js?round=2:31:14)");
  expect(frame).toEqual({ file: "/a é (1)/node.js", line: 31 });
});

test.each(["/c#/node.js", "/why? é/node.js", "/a/part #2.ts"])("keeps all of %s in a URL of Deno", (file) => {
  expect(parseStackFrame(`    at handle (file://${file}:31:14)`)).toEqual({ file, line: 31 });
});

test("omits the message, and frames without a line", () => {
  const stack = [
    "Error: no entry at key:1:2",
    "  at 12:30",
    "n1 stopped  at key:1:2",
    "    at Array.map (<anonymous>)",
    "    at handle (/a/node.js:31:14)",
    "    at async Promise.all (index 0)",
    "    at process.processTimers (node:internal/timers:519:7)",
  ];
  expect(parseStack(stack.join("\n"))).toEqual([
    { file: "/a/node.js", line: 31 },
    { file: "node:internal/timers", line: 519 },
  ]);
});
