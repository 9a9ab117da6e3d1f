import { createSourceTree } from "@gossip-glomers/host/files/source-tree";
import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { findScripts } from "./scripts.ts";

const NODE = "// init_ok\n";

function listEntries(files: Files, emptyFiles: readonly string[] = []): readonly string[] {
  const tree = createSourceTree(createProject(files), [...Object.keys(files), ...emptyFiles]);
  return findScripts(tree).map(({ entry }) => entry);
}

describe("a file that nothing imports", () => {
  it.each([
    'export const TYPES = ["init"];\nexport function reply<T>(body: T): void { send(body); }',
    "export type Handler = (body: Body) => void;\nexport interface Body { run(): void }",
    "export class Node { run() { process.stdin.on('data', f); } }\nconst pending = new Map<number, string>();",
    "export const read = async (size: number): Promise<void> => process.stdin.read(size);",
    'import { z } from "zod";\nexport const Init = z\n  .object({ type: z.literal("init") });',
    "// main();\nfunction main() {}\nmodule.exports = { main };",
    "export enum Code { Timeout = 0 }",
    "const open = /[(]/;\nconst text = `${open.source}(`;",
    'const TYPES = ["init"];\nexport class Node { reader = process.stdin.on("data", f); }',
    'export class Node { @on("init") init() {} @log [key]() {} @a.b.c() static async *run() {} @(a[0]) b = 1 }',
    "export class Node { constructor(@inject(Log) private log: Log) {} run(@body() body: Body) {} }",
    "export class Node { @on<Init>('init') private async init(): Promise<void> {} @field() readonly id!: string }",
    "export namespace Wire { export class Node { run(@body() body: Body) {} } }",
    "@sealed export class A {}\nexport @sealed class B {}\nconst C = @sealed class {};",
    "export default @sealed class {}\nconst a = 1;",
    "export class Node { accessor id = 1; static accessor #count: number; @log accessor [key]; accessor = 1 }",
    "export async function run() { using a = open(); await using b = open(); }",
    'import a from "./a.json" with { type: "json" };\nexport const b = a;',
    'import a from "./a.json" assert { type: "json" };\nexport const b = a;',
    "export const a = 1;\nexport namespace Wire.V1 { export const b = 1; export function f() { run(); } }",
    "export enum A { B }\nexport enum A { C = 1 }\nexport namespace A { export type D = 1; }",
    "declare global { namespace NodeJS { const a: 1; } }\nexport declare namespace A { const b: 1; }\nlet c;",
    'import wire = require("./wire");\nconst a = <const T,>(b: T) => <T>b satisfies T;\nexport = { a, wire };',
    "export abstract class A<in out T> { abstract f(): T; declare b: 1; g(): void; g() {} [key: string]: unknown }",
  ])("is no program if it only declares: %j", (text) =>
    expect(listEntries({ "a.ts": NODE + text })).toEqual([]),
  );

  it.each([
    "function main() {} main();",
    "const a = 1; (async () => {})()",
    "const f = () => 1; f()",
    "const node = new Node(process.stdin);",
    'import { Node } from "maelstrom";\nexport const done = new Node().run();',
    "let line; for await (line of console) {}",
    "const a = 1;\ntry { run(); } catch {}",
    'import "@/start"; const a = 1;',
    "const app = { reader: process.stdin.on('data', f) };",
    "class Main { static { run(); } }",
    "class Main { static readonly instance: Main = new Main(); }",
    'import { start } from "@me/core";\nexport const node = start({});',
    "const handle = (node) => {};\nexport { handle as server };",
    "const open = /[(]/; run();",
    "const a = 1;\nmodule.exports = { node: start() };",
    'class Node { @on("init") init() {} }\nnew Node().run();',
    "class Node { run(@body() body: Body) {} }\nnamespace Main { export const a = 1; new Node().run(); }",
    "@serve() export class Node {}",
    "namespace Main { interface Body {} run(); }",
    "using node = new Node(process.stdin);",
    "function halfEdited( {",
  ])("is a program if it may run something: %j", (text) =>
    expect(listEntries({ "a.ts": NODE + text })).toEqual(["a.ts"]),
  );

  it.each([
    "function reply(package) { return package.id; }",
    "var mode = 0644, await = 1;",
    "function read(body) { with (body) return type; }",
  ])("may be CommonJS that strict mode forbids: %j", (text) => {
    expect(listEntries({ "a.js": NODE + text, "b.cjs": `${NODE + text} run();` })).toEqual(["b.cjs"]);
  });

  it("is a program if it loads a file that runs something", () => {
    const files = {
      "a.ts": 'import { node } from "./b"; const a = node;',
      "b.ts": 'export { node } from "./c";',
      "c.ts": `${NODE}export const node = 1; start();`,
    };
    expect(listEntries(files)).toEqual(["a.ts"]);
  });
});

describe("a script with a statement stays a program if only its types are imported", () => {
  const TARGET =
    "export interface State {} export type Id = string; export const Body = 1; export type Body = 1; run();";

  it.each([
    ['import type { Node } from "./a"', true],
    ['import { type Node, State, Id as Name, } from "./a"', true],
    ['export { State } from "./a"', true],
    ['import { State, run } from "./a"', false],
    ['import { Body } from "./a"', false],
    ['import node, { State } from "./a"', false],
    ['import type from "./a"', false],
    ['import "./a"', false],
  ])("%s: %s", (statement, expected) =>
    expect(listEntries({ "a.ts": TARGET, "b.ts": statement }).includes("a.ts")).toBe(expected),
  );
});

it("among over 100 scripts, one counts only if it reaches the protocol or has a shebang", () => {
  const files = {
    "wire.py": '"init_ok"',
    "node.py": "import wire",
    "start.sh": "#!/bin/sh",
    "plot.py": "print(1)",
  };
  expect(listEntries(files)).toEqual(["node.py", "start.sh", "plot.py"]);
  const others = Array.from({ length: 100 }, (_, index) => `${index}.js`);
  expect(listEntries(files, others)).toEqual(["node.py", "start.sh"]);
});
