import { createProject, type Files } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { MAX_SOURCES } from "../../files/large-project.ts";
import { createSourceTree } from "../../files/source-tree.ts";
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
    "function halfEdited( {",
  ])("is a program if it may run something: %j", (text) =>
    expect(listEntries({ "a.ts": NODE + text })).toEqual(["a.ts"]),
  );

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

it("in a large project, a script counts only if it reaches the protocol or has a shebang", () => {
  const files = {
    "wire.py": '"init_ok"',
    "node.py": "import wire",
    "start.sh": "#!/bin/sh",
    "plot.py": "print(1)",
  };
  expect(listEntries(files)).toEqual(["node.py", "start.sh", "plot.py"]);
  const others = Array.from({ length: MAX_SOURCES }, (_, index) => `${index}.c`);
  expect(listEntries(files, others)).toEqual(["node.py", "start.sh"]);
});
