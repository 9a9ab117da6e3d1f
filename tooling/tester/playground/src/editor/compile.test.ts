import { expect, test } from "vitest";
import { compile } from "./compile.ts";

/** Compiles and runs the source, and returns the probes that it called. */
function traceProbes(source: string): readonly string[] {
  const compiled = compile(source);
  if (!compiled.ok) throw new Error(compiled.error);
  const calls: string[] = [];
  const at = (line: number, value: unknown): unknown => {
    calls.push(`at ${line}`);
    return value;
  };
  new Function("exports", "$at", "$loop", "call", compiled.code)(
    {},
    at,
    (line: number) => calls.push(`loop ${line}`),
    (...values: readonly unknown[]) => values.at(-1),
  );
  return calls;
}

test("a call reports its line immediately before it is made", () => {
  expect(traceProbes("call(1);\ncall(\n  call(2),\n  3,\n);")).toEqual(["at 1", "at 3", "at 4"]);
});

test("a return value reports its line, in a block or an arrow function", () => {
  const source = "const a = () => 1;\nconst b = function () {\n  return { c: 1 };\n};\na();\nb();";
  expect(traceProbes(source)).toEqual(["at 1", "at 3"]);
});

test.each(["{ a: 1 }", "[1]", "(1)", '"a"', "-1"])("return%s needs no space", (value) => {
  expect(traceProbes(`function f() { return${value}; }\nf();`)).toEqual(["at 1"]);
});

test("a loop reports each iteration, with or without braces", () => {
  const source =
    "for (let i = 0; i < 2; i++) {}\nfor (const a of [1]) call(a);\nlet n = 0;\nwhile (n < 1) n++;\ndo n++; while (n < 2);";
  expect(traceProbes(source)).toEqual(["loop 1", "loop 1", "loop 2", "at 2", "loop 4", "loop 5"]);
});

test.each([
  "let n = 0; while (n++ < 2);",
  "for (let n = 0; n < 2; n++);",
  "for (const a of [1, 2]) ;",
  "let n = 0; do; while (++n < 2);",
  "let n = 0; do /* twice */ n++; while (n < 2)",
  "let n = 0; do {} while (++n < 2);",
  "let n = 0; while (n++ < 2) var last = n;",
  "let n = 0; while (n++ < 2) if (n);",
])("%s reports both iterations", (source) => expect(traceProbes(source)).toEqual(["loop 1", "loop 1"]));

test.each([
  'call();\ncall("a);\ncall("b");\n',
  "call();\nconst a = 'a;\nconst b = 'b;\n",
  'call();\ncall({ type: "a\\" });\ncall();',
  'call();\nconst a = "',
  "call();\ncall(`a);\ncall();\n",
])("the unterminated string in %j is reported on its own line", (source) => {
  expect(compile(source)).toEqual({ ok: false, error: expect.stringContaining("closing quote"), line: 2 });
});

test.each([
  `call("it's", '"', "\\\\", "a\\\nb", /["']/); // it's`,
  "const a = `'\n`",
  "call(...[1, 2]);",
  "call(1, 2,);",
  "call(/* nothing */);",
  "call((a, b) => a + b);",
  "const f = async () => ({ a: 1 }); f();",
  "const g = (a: number): number => a as number; g(1);",
  "label: for (const a of [1]) { if (a) continue label; }",
  "call(function* () { yield 1; });",
  "call(`${call(1)}`);",
])("%s still runs when instrumented", (source) => expect(() => traceProbes(source)).not.toThrow());

test("stripping types preserves line numbers", () => {
  const compiled = compile(
    'import { x } from "y";\ninterface A {\n  a: number;\n}\nexport const b: A = { a: 1 };\nthrow new Error();',
  );
  expect(compiled.ok && compiled.code.split("\n")[5]).toContain("throw");
});

test("a syntax error has a message and a line", () => {
  expect(compile("const a = 1;\nconst b = (;")).toMatchObject({ line: 2 });
  expect(compile("function f() {\n  return 1;\n")).toMatchObject({ error: expect.any(String) });
});

test.each([
  "function f() {\n await a;\n}",
  "async function f() {\n list.map((a) => await a);\n}",
  "const handlers = { add() {\n await a;\n} };",
  "class A { add() {\n await a;\n} }",
  "const a = 1;\nawait a;",
])("the misplaced await in %j is an error with its line", (source) => {
  expect(compile(source)).toEqual({ ok: false, error: expect.stringContaining("`async`"), line: 2 });
});

test.each([
  "export async function f() { await a; }",
  "const f = async function* () { await a; };",
  "const f = async (a: number): Promise<void> => { if (a) await a; };",
  "const f = async a => await a;",
  "const handlers = { async add() { return { sum: await a }; } };",
  "class A { private static async add() { await a; } }",
])("the await in %j is accepted", (source) => expect(compile(source).ok).toBe(true));
