import { runInNewContext } from "node:vm";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { expect, it } from "vitest";
import { createHooks, HOOKS_GLOBAL } from "./hooks.ts";
import { instrumentScript } from "./instrument.ts";
import { ScriptRecorder } from "./script-recorder.ts";

const NO_STACK = { listStack: () => [] };

const locate = (line: number) => ({ file: "a.js", line, isDependency: false });

it.each([
  ["has no semicolons", "let a = 1\na++\nif (a) a++\nelse a--\ndo a++\nwhile (a < 9)\nreturn a"],
  ["has no spaces", "let a=0;for(const b of[1,2])if(b>1)a+=b;else{a--}return await(a)"],
  ["has a dangling else", "let a = 0; if (a) if (a > 1) a = 2; else a = 3; return a;"],
  ["continues a label", "let a = 0; outer: for (;a < 3;) { for (;;) { a++; continue outer; } } return a;"],
  ["returns objects from arrows", "const f = (a) => (b = () => 1) => ({ a, b: b() }); return f(2)();"],
  ["has an arrow in a comment", "const f = (a) => // a => b\n a + 1; return f(2);"],
  ["is strict", 'function f() { "use strict"\n return this === undefined; } return f();'],
  [
    "counts the calls of a getter",
    "let n = 0; const o = { get a() { return ++n; } }; if (o.a) n += 9; return n;",
  ],
  [
    "counts the traps of a proxy",
    "let n = 0; const p = new Proxy({}, { ownKeys() { n++; return []; } }); return n;",
  ],
  ["tests a missing variable", 'if (typeof missing === "undefined") return 1;'],
  [
    "has classes",
    "class A { #a = 1; f = () => ++this.#a; } class B extends A { constructor() { super(); } } return new B().f();",
  ],
  ["declares a function twice", "function g() { var f = 1; function f() {} return f; } return g();"],
  [
    "stores what it awaits",
    "const o = { a: 1 }; o.a += await 2; const l = []; l.push(...(await [o.a])); return l;",
  ],
  [
    "names its functions",
    "const o = {}; const f = () => 1; o.g = [f].map(function h(a) { return a.name + h.name; }); return o;",
  ],
  [
    "has a private getter",
    "class A { #n = 0; get #next() { return ++this.#n; } f() { if (this.#next) return this.#next; } } return new A().f();",
  ],
  ["yields nothing", "function* f() { yield\n yield* [1] } return [...f()];"],
  [
    "inherits from a proxy",
    "let n = 0; const o = Object.create(new Proxy({}, { getPrototypeOf() { n++; return null; } })); String([o].length); return n;",
  ],
  ["falls through", "let a = 0; switch (a) { case 0: a++; default: a++; } return a;"],
  [
    "has a generator",
    "function* f() { const a = yield 1; yield a; } const g = f(); g.next(); return g.next(5);",
  ],
  ["catches a rejection", "try { await Promise.reject(3); } catch (e) { return e; } finally {}"],
  [
    "calls within a try",
    "let a = 0; const f = () => a++; try{f()}catch{} try { if (a) (f())\n f() } catch {} return a;",
  ],
  [
    "races two promises",
    "const o = []; const f = async () => o.push(await 1); f(); await 0; o.push(2); return o;",
  ],
])("code that %s keeps its result and its lines", async (_, body) => {
  const code = `(async () => {${body}})()`;
  const recorder = new Recorder();
  const process = recorder.addProcess(
    { node: "n0", now: () => 0 },
    (log) => new ScriptRecorder(log, NO_STACK),
  );
  const instrumented = instrumentScript(code, locate);
  const result = await runInNewContext(instrumented, { [HOOKS_GLOBAL]: createHooks(() => process) });
  expect(JSON.stringify(result)).toBe(JSON.stringify(await runInNewContext(code)));
  expect(instrumented.split("\n")).toHaveLength(code.split("\n").length);
  expect(recorder.lineCount).toBeGreaterThan(0);
});

function recordLines(body: string) {
  const process = new Recorder().addProcess(
    { node: "n0", now: () => 0 },
    (log) => new ScriptRecorder(log, NO_STACK),
  );
  const instrumented = instrumentScript(`(() => {${body}})()`, locate);
  runInNewContext(instrumented, { [HOOKS_GLOBAL]: createHooks(() => process) });
  return process.latestDraft?.lines ?? [];
}

it("shows no element whose index the statement has changed", () => {
  const lines = recordLines("const ids = [10, 20]; let i = 0; ids[i] = ++i;");
  expect(lines.at(-1)?.values).toEqual([{ name: "i", text: "1" }]);
});

it.each([
  ["m[name]", 'const m = {}; const name = "a";'],
  ["log[logKey]", 'const log = {}; const logKey = "a";'],
  ["offsets[msg.offsets]", 'const offsets = {}; const msg = { offsets: "a" };'],
])("shows the entry %s, although the text of its key contains the object's name", (entry, setup) => {
  const lines = recordLines(`${setup} ${entry} = 1;`);
  expect(lines.at(-1)?.values).toEqual([{ name: entry, text: "1" }]);
});

it.each([
  ["log", "const log = [];"],
  ["state.log", "const state = { log: [] };"],
])("shows all of %s after an append changes the key", (list, setup) => {
  const lines = recordLines(`${setup} ${list}[${list}.length] = 1;`);
  expect(lines.at(-1)?.values).toEqual([{ name: list, text: "[1]" }]);
});

it.each([
  ['node.log.info("a");', "minor"],
  ['node.log\n.info("a");', "minor"],
  ["node.log.push(1);", "normal"],
  ["switch (body.type) {}", "minor"],
  ['if (body?.type === "read");', "minor"],
  ['if (\nbody.type /* the request */ === "read"\n);', "minor"],
  ['if (body.type !== "read");', "normal"],
  ['if (body.subtype === "read");', "normal"],
  ['if (body.type === "read" && body.key);', "normal"],
])("only logging and dispatch are minor, whatever their layout: %j is %s", (statement, role) => {
  const lines = recordLines(
    `const body = {}, node = { log: Object.assign([], { info: String }) };\n${statement}`,
  );
  expect(lines[1]?.statement.role).toBe(role);
});

it("does not take a suspended generator for the caller of the next function", () => {
  const lines = recordLines("function* g() { yield 1; }\nconst f = (a) => a;\nf(g().next());");
  expect(lines.at(-1)?.call).toMatchObject({ name: "f", caller: { statement: { line: 3 } } });
});

it("records no call for the arrow functions that implement `??`", () => {
  const lines = recordLines(
    "function _nullishCoalesce(a, b) { return a ?? b(); }\n_nullishCoalesce(null, () => 1);",
  );
  expect(lines).toHaveLength(1);
});

it("lists the keys of a large object only once", () => {
  const lines = recordLines("const table = { ...Array(1000).fill(0) }; const alias = table;");
  expect(lines.flatMap(({ values }) => values.map(({ name }) => name))).toEqual(["table"]);
});

it("records only the first calls of a callback", () => {
  const lines = recordLines("Array(1000).fill(0).map((a) => a + 1); return;");
  expect(lines.at(-1)?.order).toBeLessThan(100);
});

it("does not record the type guard that our library calls", () => {
  const lines = recordLines(`function narrowValues(contract, guard) { guard(1); }
    narrowValues({},
      (value) => typeof value === "number");`);
  expect(lines.map(({ statement }) => statement.line)).toEqual([2, 1]);
});

it.each([
  ["try { send(); } catch {}", true],
  ["try { for (const a of [1]) send(); } catch {}", true],
  ["try { send().catch(() => {}); } catch {}", false],
  ["try { [1].forEach(() => { send(); }); } catch {}", false],
  ["try { send(); } finally {}", false],
  ["try { String(1); } catch {} send();", false],
])("whether a promise escapes a catch in `%s` is %s", (body, expected) => {
  const lines = recordLines(`const send = async () => {}; ${body}`);
  expect(lines.some(({ escapesCatch }) => escapesCatch)).toBe(expected);
});
