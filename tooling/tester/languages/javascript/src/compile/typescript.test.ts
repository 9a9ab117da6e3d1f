import { join } from "node:path";
import { runInThisContext } from "node:vm";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { compileTypeScript } from "./typescript.ts";

function compile(text: string, compilerOptions: object = {}) {
  const path = join(createProject({ "tsconfig.json": { compilerOptions } }), "main.ts");
  return compileTypeScript(text, path, path);
}

const FIELDS = `class A { constructor() { Object.assign(this, { a: 1 }); } }
  class B extends A { b = 2
    a!: number
    #c?: number; get c() { return this.#c; } }
  const result = new B().a;`;

const LEGACY = { experimentalDecorators: true, emitDecoratorMetadata: true };

it.each<[feature: string, text: string, options: object, result: unknown, needsCompiler: boolean]>([
  ["a field without a value", FIELDS, {}, undefined, false],
  ["a field without a value before ES2022", FIELDS, { target: "es2020" }, 1, false],
  [
    "a parameter property",
    "class A { b = this.a + 1; constructor(private a = 1) {} } const result = new A().b;",
    {},
    2,
    false,
  ],
  [
    "a parameter property beside a namespace",
    "namespace T {} class A { b = this.a + 1; constructor(private a = 1) {} } const result = new A().b;",
    {},
    2,
    true,
  ],
  [
    "a static block beside a parameter property",
    "class A { static a = [1]; static { A.a.push(2); } constructor(private b: 1) {} } const result = A.a;",
    {},
    [1, 2],
    true,
  ],
  ["a comment with a tag", "/**\n * @param a\n */ const result = 'using @';", {}, "using @", false],
  ["a namespace", "namespace A.B { export const a = 1 } const result = A.B.a;", {}, 1, true],
  ["a declared namespace", "declare namespace A { const a: 1 } const result = 1;", {}, 1, false],
  [
    "using",
    "const result: number[] = []; { using a = { [Symbol.dispose]: () => result.push(2) }; result.push(1); }",
    {},
    [1, 2],
    true,
  ],
  ["an accessor", "class A { accessor a = 1 } const result = new A().a;", {}, 1, true],
  [
    "a standard decorator",
    "let result; const mark = (_, { kind }) => { result = kind; }; class A { /** A. */ @mark a() {} }",
    {},
    "method",
    true,
  ],
  [
    "a legacy decorator",
    "let result; const mark = (_, __, index) => { result = index; }; class A { a(b, @mark c) {} }",
    LEGACY,
    1,
    true,
  ],
  [
    "the metadata of a decorator",
    `const result = []; const Reflect = { metadata: (_, types) => void result.push(types[0].name) };
    class B {} @((_) => {}) class A { constructor(private b: B) {} }`,
    LEGACY,
    ["B"],
    true,
  ],
])("%s works as with tsc", (_, text, options, result, needsCompiler) => {
  const { code, map } = compile(text, options);
  expect(runInThisContext(`(() => {${code}\nreturn result; })()`)).toEqual(result);
  expect(map !== undefined).toBe(needsCompiler);
});

it("the cache tells settings apart", () => {
  const text = "@mark class A {}";
  expect(compile(text, LEGACY).code).not.toBe(compile(text).code);
  expect(compile(text)).toEqual(compile(text));
});

it("a syntax error has its line and column", () => {
  expect(() => compile("@mark class A {}\nconst a: number = ;")).toThrow(
    expect.objectContaining({ name: "SyntaxError", loc: { line: 2, column: 19 } }),
  );
});

it.each(["", "namespace A { export const a = 1; }"])(
  "verbatimModuleSyntax keeps an unused import, but none of types, beside %j",
  (other) => {
    const text = `import * as handlers from "./handlers.ts"; import type { T } from "./types.ts"; ${other}`;
    const listImports = (options: object) => compile(text, options).code.match(/\w+\.ts/g);
    expect([listImports({ verbatimModuleSyntax: true }), listImports({})]).toEqual([["handlers.ts"], null]);
  },
);
