import { expect, it } from "vitest";
import { highlightLines } from "./highlight.ts";

it.each([
  ["main.go", 'package main\r\n/* a\r\nfunc */\r\nfunc main() { print("<b>", 1) }\r\n', "func"],
  ["node.ts", 'let a: number;\n/* a\nfunction */\nfunction main() { print("<b>", 1) }\n', "function"],
  ["main.rs", 'use std::io;\n/* a\nfn */\nfn main() { print("<b>", 1) }\n', "fn"],
])("keeps every line of %s, and tells a keyword from the same word in a comment", (file, text, keyword) => {
  const lines = highlightLines({ file, text });
  expect(lines.map((tokens) => tokens.map((token) => token.text).join(""))).toEqual(text.split(/\r?\n/));
  expect(lines[2]).toEqual([{ text: `${keyword} */`, className: "comment" }]);
  expect(lines[3]).toContainEqual({ text: keyword, className: "keyword" });
  expect(lines[3]).toContainEqual({ text: '"<b>"', className: "string" });
});

it("knows the keywords and comments of Python", () => {
  const [line] = highlightLines({ file: "node.py", text: "def main(): pass # don't\n" });
  expect(line).toContainEqual({ text: "def", className: "keyword" });
  expect(line).toContainEqual({ text: "# don't", className: "comment" });
});
