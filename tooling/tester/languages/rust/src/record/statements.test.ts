import { expect, it } from "vitest";
import { isInStatement, StatementTable } from "./statements.ts";
import { parseTokenTrees } from "./token-trees.ts";

/** `§` marks the column that the debug information gives. */
function isStatement(marked: string): boolean {
  return isInStatement(parseTokenTrees(marked.replace("§", "")), marked.indexOf("§"));
}

it.each([
  "fn f() { §g(); }",
  "impl A { fn f(&self) { if self.§seen() { return; } } }",
  "fn f() { if a { b(); } else if §c { d(); } }",
  "fn f() { match §a { A => b, } }",
  "fn f() { match a { A => §b(), B => c() } }",
  "fn f() { match a { A => { §b() } B => c() } }",
  "fn f() { match a { A(x) if §x > 0 => b(), _ => {} } }",
  "fn f() { let pair = §(a, b); }",
  "struct A; fn f() { let g: fn(u8) = §h; }",
])("takes the place for a statement in %s", (marked) => {
  expect(isStatement(marked)).toBe(true);
});

it.each([
  ["the entry of a function", "§pub async fn f() { g(); }"],
  ["the resumption of an async function", "async fn f() §{ g().await; }"],
  ["the end of an async block", "fn f() { spawn(§async move { g(); }); }"],
  ["a parameter", "fn f(\n§message: Message,\n) { g(); }"],
  ["a field of a type", "struct A { §id: String }"],
  ["the drops at the end of a scope", "fn f() { if a { b(); §} else { c(); } }"],
  ["the drops at the end of a statement", "fn f() { a.lock().push(1)§; }"],
  ["the test of a pattern", 'fn f() { match a { §"read" => b(), _ => {} } }'],
  ["a binding in a pattern", "fn f() { match a { A => {} B {\n§value,\n} => {} } }"],
])("does not take %s for a statement", (_what, marked) => {
  expect(isStatement(marked)).toBe(false);
});

it.each([
  ["if self.seen.insert(value) {", "branch"],
  ["} else if let Some(peer) = next {", "branch"],
  ["let reply = match body {", "branch"],
  ["let Some(log) = logs.get(key) else {", "branch"],
  ["matches.push(value);", "compute"],
  ["dest: peer.clone(),", "compute"],
])("takes %s for a %s", (text, action) => {
  const file = { file: "main.rs", text: "g();" };
  const place = { source: { file: file.file, line: 1, text }, file, offset: 0, isInLibrary: false };
  expect(new StatementTable().list([{ name: "f", place }])).toMatchObject([{ action }]);
});
