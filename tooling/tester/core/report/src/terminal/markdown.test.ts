import { expect, test } from "vitest";
import { escapeMarkdown, fenceMarkdown, inlineCodeMarkdown } from "./markdown.ts";

test("escaped text cannot end its table cell", () => {
  expect(escapeMarkdown("a < b & c | d\ne")).toBe("a &lt; b &amp; c \\| d<br>e");
});

test("fenced text cannot end its code block", () => {
  expect(fenceMarkdown("a\n```\nb")).toBe("````text\na\n```\nb\n````");
  expect(fenceMarkdown("`a`")).toBe("```text\n`a`\n```");
});

test.each([
  ["HTML", "</details><img src=x>", "&lt;/details>&lt;img src=x>"],
  ["an image", "![alt](target)", "!\\[alt\\](target)"],
  ["a bare URL", "https://example.org www.example.org", "https\\://example.org www\\.example.org"],
  ["emphasis and code", "**a** _b_ ~c~ `d`", "\\*\\*a\\*\\* \\_b\\_ \\~c\\~ \\`d\\`"],
  ["a backslash before a cell's end", "\\|", "\\\\\\|"],
  ["a mention", "@someone", "@&#8203;someone"],
  ["a heading", "# a\n# b", "\\# a<br># b"],
  ["a list item", "1. a", "1\\. a"],
  ["a terminal control", "\u001b[2J", "\\\\u001b\\[2J"],
])("escapes %s", (_, text, escaped) => {
  expect(escapeMarkdown(text)).toBe(escaped);
});

test("leaves an ordinary sentence unchanged", () => {
  const sentence = "15 values are missing on n0 (msgs/op 1.04, row 3d+f): see lin-kv.";
  expect(escapeMarkdown(sentence)).toBe(sentence);
});

test("inline code cannot end its span", () => {
  expect(inlineCodeMarkdown("store/echo")).toBe("`store/echo`");
  expect(inlineCodeMarkdown("`a\n\nb")).toBe("`` `a\\n\\nb ``");
});
