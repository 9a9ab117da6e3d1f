import type { StoryStep, StoryView } from "@gossip-glomers/diagnostics";
import { type ExecutedLine, type Execution, runOfEvents } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { ANY_PHRASE as phrase } from "../phrase.fixture.ts";
import { FoldCache } from "./dependences.ts";
import { Links } from "./links.ts";
import { listShownExecutions, selectListing } from "./select-lines.ts";
import { Selection } from "./selection.ts";

const SOURCE = `def accept(value):
    queue.append(value)
def tick():
    for peer in find_peers():
        if len(queue) < limit:
            continue
        send(peer, queue)
def find_peers():
    return ids[1:]
def read():
    return seen
def configure():
    limit = 10
    after(1, tick)`;

const run = runOfEvents([
  { kind: "send", at: 1, id: 1, src: "c1", dest: "n0", body: { type: "broadcast", message: 7 } },
  { kind: "send", at: 5, id: 8, src: "c2", dest: "n1", body: { type: "read" } },
  { kind: "send", at: 5, id: 9, src: "n1", dest: "c2", body: { type: "read_ok", messages: [] } },
]);

const wrongReply: StoryStep = {
  role: "answer",
  sentence: "",
  phrase,
  at: 5,
  node: "n1",
  message: 9,
  isWrong: true,
};
const failure = { steps: [wrongReply], topic: { value: "7" } };

type LineFields = Partial<ExecutedLine> & { readonly line: number };

function createExecution(at: number, fields: Partial<Execution>, lines: readonly LineFields[]): Execution {
  const blank = { file: "a.py", role: "normal", values: [], messages: [], facts: [], visits: [] } as const;
  return {
    node: "n0",
    message: null,
    at,
    lines: lines.map((line, index) => ({ ...blank, order: 1000 * at + index, ...line })),
    omittedLineCount: 0,
    hasEnded: true,
    crashedAt: null,
    ...fields,
  };
}

const setup = createExecution(0, {}, [{ line: 13, role: "major", writes: ["limit"] }]);
const write = createExecution(1, { message: 1, isWitness: true }, [
  { line: 2, role: "major", writes: ["queue"] },
]);
const read = createExecution(5, { node: "n1", message: 8 }, [{ line: 11, action: "compute", messages: [9] }]);

const IDLE_PASS: readonly LineFields[] = [
  { line: 4, action: "pass" },
  { line: 5, action: "guard", reads: ["queue", "limit"] },
  { line: 6, action: "jump" },
];
const idleTimer = createExecution(2, {}, IDLE_PASS);

const toCode = (executions: readonly Execution[]) => ({
  sources: [{ file: "a.py", text: SOURCE }],
  executions,
});

/** Returns the line numbers of each listed execution. */
function list(executions: readonly Execution[], view: StoryView = "screen"): string[] {
  const { excerpts, marked } = selectListing(failure, toCode(executions), run, view);
  return excerpts.map(({ lines }) =>
    lines.map((line) => (marked.has(line) ? `▶${line.line}` : line.line)).join(" "),
  );
}

it("follows a value to the timer that held it back, and shows where that timer's state came from", () => {
  expect(list([setup, write, idleTimer, read])).toEqual(["13", "2", "4 5 6", "11"]);
});

it.each([
  { key: "user-1", sentKey: "user-1", isFollowed: true },
  { key: "-5", sentKey: -5, isFollowed: true },
  { key: "clé (a)", sentKey: "clé (a)", isFollowed: true },
  { key: "5", sentKey: "log-5", isFollowed: true },
  { key: "user-1", sentKey: "user-10", isFollowed: false },
  { key: "5", sentKey: 1.5, isFollowed: false },
])("follows key $key into a write of $sentKey: $isFollowed", ({ key, sentKey, isFollowed }) => {
  const keyedRun = runOfEvents([
    { kind: "send", at: 1, id: 1, src: "c1", dest: "n0", body: { type: "write", key: sentKey } },
    { kind: "send", at: 5, id: 8, src: "c2", dest: "n1", body: { type: "read", key } },
    { kind: "send", at: 5, id: 9, src: "n1", dest: "c2", body: { type: "read_ok" } },
  ]);
  const code = toCode([write, idleTimer, read]);
  const { excerpts } = selectListing({ ...failure, topic: { key } }, code, keyedRun, "screen");
  expect(excerpts.some(({ execution }) => execution === idleTimer)).toBe(isFollowed);
});

it("goes on to the wrong reply in a full report", () => {
  expect(list([write, idleTimer, read], "full-report")).toEqual(["2", "4 5 6", "11"]);
});

it("lists a helper after the loop head that called it", () => {
  const calls = [{ name: "tick" }, { name: "find_peers", caller: 2000 }];
  const pass = IDLE_PASS.map((line) => ({ ...line, call: 0 }));
  const timer = createExecution(2, { calls }, [
    { line: 4, action: "call", call: 0 },
    { line: 9, call: 1 },
    ...pass,
  ]);
  expect(list([write, timer, read])).toContain("4 9 4 5 6");
});

it("lists a line of another pass under that pass's condition", () => {
  const timer = createExecution(2, {}, [
    ...IDLE_PASS,
    { line: 4, action: "pass" },
    { line: 5, action: "guard", isFalse: true },
    { line: 7, action: "compute" },
  ]);
  expect(list([write, timer, read], "full-report")).toContain("4 5 6 4 5 7");
});

it("finds the store behind a read in an earlier release's recording", () => {
  const store = createExecution(1, { node: "n1" }, [{ line: 2, role: "major" }]);
  const reader = createExecution(5, { node: "n1", message: 8 }, [
    { line: 11, action: "jump", messages: [9], origins: [1000] },
  ]);
  expect(list([store, reader])).toEqual(["2", "11"]);
});

it("drops copies before computations from a path that is too long for a screen", () => {
  const copies = Array.from(
    { length: 100 },
    (_, index): LineFields => ({ line: 100 + index, action: "copy" }),
  );
  const long = createExecution(1, { message: 1, isWitness: true }, [
    ...copies,
    { line: 200, action: "compute" },
  ]);
  expect(list([long, read])[0]).toMatch(/^(\d+ ){20,40}199 200$/);
  expect(list([long, read], "full-report")[0]?.split(" ")).toHaveLength(101);
});

it("lists the end of every execution, however many lines their helpers ran before", () => {
  const compute = (first: number): LineFields[] =>
    Array.from({ length: 50 }, (_, index) => ({ line: first + index, action: "compute" }));
  const writer = createExecution(1, { message: 1, isWitness: true }, compute(100));
  const reader = createExecution(5, { node: "n1", message: 8 }, [
    ...compute(200),
    { line: 250, action: "compute", messages: [9] },
  ]);
  expect(list([writer, reader])).toEqual([expect.stringMatching(/ 149$/), expect.stringMatching(/ 250$/)]);
});

it("keeps only the executions that a report shows", () => {
  const laterTimer = createExecution(3, {}, IDLE_PASS);
  const shown = listShownExecutions(failure, toCode([setup, write, idleTimer, laterTimer, read]), run);
  expect(shown).toEqual([setup, write, idleTimer, read]);
});

it("lists a background loop that ran only during the setup", () => {
  const startup = createExecution(0, {}, [
    { line: 5, reads: ["queue"] },
    { line: 7, waited: 1e9 },
  ]);
  expect(list([startup, write, read])).toEqual(["5 7", "2", "11"]);
});

it("lists the line that started a timer only if that timer has stopped", () => {
  const startup = createExecution(0, {}, [{ line: 14 }]);
  expect(list([startup, write, idleTimer, read])).toContain("14");
  expect(list([startup, write, idleTimer, createExecution(3, {}, IDLE_PASS), read])).not.toContain("14");
});

it("restores a condition that an optimized Rust build did not record", () => {
  const sources = [{ file: "a.rs", text: "fn add() {\n  if is_new {\n    store();\n  }\n}" }];
  const handler = createExecution(1, { message: 1, isWitness: true }, [{ file: "a.rs", line: 3 }]);
  const { excerpts } = selectListing(failure, { sources, executions: [handler] }, run, "screen");
  expect(excerpts[0]?.lines.map(({ line }) => line)).toEqual([2, 3]);
});

it("lists the retry timer that an earlier release's recording names", () => {
  const startup = createExecution(0, {}, [{ line: 5 }]);
  const sender = createExecution(1, { message: 1, isWitness: true }, [{ line: 2, retry: 0 }]);
  expect(list([startup, sender, read])).toEqual(["5", "2", "11"]);
});

it.each([
  ["0", false],
  ["10", true],
])("lists a variable's initial value only if it is not a zero value: %s", (text, isListed) => {
  const startup = createExecution(0, {}, [
    { line: 13, role: "major", action: "copy", writes: ["limit"], values: [{ name: "limit", text }] },
  ]);
  expect(list([startup, write, idleTimer, read]).includes("13")).toBe(isListed);
});

/**
 * Lists the first write, at time 1, and the reader, at time 9. Returns the times of all listed executions.
 */
function listLastWrites(writes: readonly Partial<ExecutedLine>[], reader: readonly LineFields[]): number[] {
  const [first, ...later] = writes.map(
    (fields): Partial<ExecutedLine> => ({ role: "major", writes: [".state"], ...fields }),
  );
  const executions = [
    createExecution(1, { message: 1 }, [{ line: 2, ...first }]),
    ...later.map((fields, index) => createExecution(2 + index, {}, [{ line: 13, ...fields }])),
    createExecution(9, { message: 8 }, reader),
  ];
  const selection = new Selection(
    new FoldCache({ run, topic: {}, cited: [], replier: undefined, marked: undefined }, toCode(executions)),
  );
  for (const execution of executions.filter(({ message }) => message !== null)) selection.addWhole(execution);
  selection.addLastWrites(new Links(executions, run));
  return selection.toExcerpts().map(({ execution }) => execution.at);
}

const assign = (name: string, text: string, before?: string): Partial<ExecutedLine> => ({
  values: [{ name, text, ...(before !== undefined && { before }) }],
});
const load = (name: string, text: string): LineFields => ({
  line: 11,
  reads: [".state"],
  assigns: ["found"],
  values: [{ name, text }],
});

it.each([
  {
    kind: "a lookup in a map",
    writes: [assign("this.state", "{1 => 0}"), assign("this.state", "{1 => 1}", "{1 => 0}")],
    reader: [load("found", "1")],
  },
  {
    kind: "a read of a list that was written through an alias",
    writes: [assign("found", "[3]", "[]"), assign("found", "[3, 4]", "[3]")],
    reader: [load("found", "[3, 4]")],
  },
  {
    kind: "a read of a field that a Go method incremented",
    writes: [assign("r.state", "1"), assign("r.state", "2")],
    reader: [load("r.state", "2")],
  },
  {
    kind: "a read whose handler goes on to write the variable",
    writes: [assign("this.state", "1"), assign("this.state", "2", "1")],
    reader: [load("this.state", "2"), { line: 13, writes: [".state"], ...assign("this.state", "3", "2") }],
  },
])("lists the last write before $kind", ({ writes, reader }) => {
  expect(listLastWrites(writes, reader)).toEqual([1, 2, 9]);
});

it("lists no write for a lookup whose result the last write does not contain", () => {
  const writes = [assign("this.state", "{1 => 0}"), assign("this.state", "{1 => 2}", "{1 => 0}")];
  expect(listLastWrites(writes, [load("found", "1")])).toEqual([1, 9]);
});
