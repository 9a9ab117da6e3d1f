import type { FailureTopic, StoryStep } from "@gossip-glomers/diagnostics";
import {
  type ExecutedLine,
  type Execution,
  NO_PLACE,
  type RunCode,
  runOfEvents,
} from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { citeExecutedLines } from "../code/cite-lines.ts";
import { INCOMPLETE_NOTE } from "../code/describe-code.ts";
import { ANY_PHRASE as phrase } from "../phrase.fixture.ts";
import { renderExecutedLines } from "./code.ts";
import { createStyle } from "./style.ts";

const SOURCE = ["log()", "sum := 0", "for key {", "read(key)", "sum += share", "reply(sum)"];

const SCREEN = { givenPaths: ["cmd/node/main.go"] };

function createLine(line: number, fields: Partial<ExecutedLine> = {}): ExecutedLine {
  return { file: "a.go", line, role: "normal", values: [], messages: [], facts: [], visits: [], ...fields };
}

function createExecution(node: string, message: number, lines: readonly ExecutedLine[]): Execution {
  return { node, message, lines, at: 0, omittedLineCount: 0, hasEnded: true, crashedAt: null };
}

function createStep(fields: Partial<StoryStep>): StoryStep {
  return { role: "told", sentence: "", phrase, at: 0, node: "n0", ...fields };
}

/** Each loop iteration sends message 10 + `key`. The reply is message 20. */
const summing = createExecution("n0", 1, [
  createLine(1, { role: "minor" }),
  createLine(2),
  ...[0, 1, 2].flatMap((key) => [
    createLine(3, { values: [{ name: "key", text: String(key) }] }),
    createLine(4, { messages: [10 + key] }),
    createLine(5, { values: [{ name: "sum", text: String(key + 1) }] }),
  ]),
  createLine(6, { messages: [20] }),
]);

function list(
  steps: readonly StoryStep[],
  executions: readonly Execution[],
  topic: FailureTopic = {},
  source: readonly string[] = SOURCE,
): string[] {
  const code = { sources: [{ file: "a.go", text: source.join("\n") }], executions };
  const [listing = ""] = renderExecutedLines({ steps, topic }, code, runOfEvents([]), createStyle(false));
  return listing.split("\n");
}

it("lists a loop in the pass of the root cause's step, and marks the gaps around it", () => {
  expect(list([createStep({ message: 11, isRootCause: true })], [summing])).toEqual([
    "  n0 handles message 1  (⋮ marks skipped lines)",
    "  ⋮ a.go:2  sum := 0",
    "  ⋮ a.go:3  for key {  // key = 1",
    "    a.go:4  read(key)",
    "    a.go:5  sum += share  // sum = 2",
    "  ⋮ a.go:6  reply(sum)",
  ]);
});

it.each([
  ["pending[body.msg_id] = value", "n0 handles message 1 from c1 with msg_id 7: add"],
  ["send({ in_reply_to: body.msg_id })", "n0 handles message 1 from c1: add"],
])("names the msg_id of a request only if its handler has a use for it: %s", (text, title) => {
  const body = { type: "add", msg_id: 7 };
  const run = runOfEvents([{ kind: "send", at: 0, id: 1, src: "c1", dest: "n0", body }]);
  const code = { sources: [{ file: "a.go", text }], executions: [createExecution("n0", 1, [createLine(1)])] };
  const failure = { steps: [createStep({ message: 1, isRootCause: true })], topic: {} };
  expect(renderExecutedLines(failure, code, run, createStyle(false))[0]).toContain(title);
});

it("lists the pass that has a message of the story, if the wrong reply follows the loop", () => {
  const steps = [createStep({ message: 10 }), createStep({ role: "answer", message: 20, isWrong: true })];
  expect(list(steps, [summing])).toEqual([
    "  n0 handles message 1  (⋮ marks skipped lines)",
    "  ⋮ a.go:2  sum := 0",
    "    a.go:3  for key {  // key = 0",
    "    a.go:4  read(key)",
    "    a.go:5  sum += share  // sum = 1",
    "  ⋮ a.go:6  reply(sum)",
  ]);
});

it("lists a line with a fact in the same pass as the others", () => {
  const facts = [{ kind: "no-reply" }] as const;
  const lines = summing.lines.map((line) => (line.line === 5 ? { ...line, facts } : line));
  const rows = list([createStep({ message: 11, isRootCause: true })], [{ ...summing, lines }]);
  expect(rows).toContain("    a.go:5  sum += share  // sum = 2");
});

it("lists every statement of a long handler", () => {
  const lines = Array.from({ length: 50 }, (_, index) => createLine(index + 1));
  const rows = list([createStep({ message: 1, isRootCause: true })], [createExecution("n0", 1, lines)]);
  expect(rows).toHaveLength(51);
  expect(rows.join()).not.toContain("⋮");
});

it("marks each line that is left out within a handler, and the passes after its last", () => {
  const plumbing = createLine(1, { role: "plumbing" });
  const passes = [10, 11].map((id) => createLine(4, { messages: [id] }));
  const execution = createExecution("n0", 1, [plumbing, createLine(2), plumbing, ...passes, plumbing]);
  expect(list([createStep({ message: 10, isRootCause: true })], [execution]).slice(1)).toEqual([
    "    a.go:2  sum := 0",
    "  ⋮ a.go:4  read(key)",
    "  ⋮",
  ]);
});

it("lists every line that has waited, with the time of all its passes", () => {
  const execution = createExecution("n0", 1, [
    createLine(1, { role: "plumbing", waited: 5.5e9 }),
    ...[1e9, 2e9].map((waited) => createLine(4, { waited })),
    createLine(6, { waited: 2e6, isWaiting: true }),
  ]);
  expect(list([createStep({ message: 1, isRootCause: true })], [execution]).slice(1)).toEqual([
    "    a.go:1  log()  // waited 5.5 s",
    "  ⋮ a.go:4  read(key)  // waited 3 s in 2 passes",
    "    a.go:6  reply(sum)  // still waiting after 2 ms",
  ]);
});

it("says that a handler whose recording broke off may have run more lines", () => {
  const steps = [createStep({ message: 11, isRootCause: true })];
  expect(list(steps, [{ ...summing, isIncomplete: true }]).at(-1)).toContain(INCOMPLETE_NOTE);
});

it("lists only the sender of the root cause's message", () => {
  const receiver = createExecution("n1", 11, [createLine(2)]);
  const steps = [createStep({ node: "n1", message: 11 }), createStep({ message: 11, isRootCause: true })];
  const titles = list(steps, [receiver, summing]).filter((row) => row.includes("handles"));
  expect(titles).toEqual(["  n0 handles message 1  (⋮ marks skipped lines)"]);
});

it("lists both handlers of a race", () => {
  const visits = [2, 5].map((line) => ({ file: "a.go", line, node: "n0", by: line }));
  const racers = visits.map((visit) =>
    createExecution("n0", visit.line, [createLine(visit.line, { visits: [visit] }), createLine(6)]),
  );
  const steps = visits.map((visit) => createStep({ role: "silence", visit }));
  expect(list(steps, [summing, ...racers])).toEqual([
    "  n0 handles message 2",
    "    a.go:2  sum := 0",
    "    a.go:6  reply(sum)",
    "  n0 handles message 5",
    "    a.go:5  sum += share",
    "    a.go:6  reply(sum)",
  ]);
});

describe("for a failure at lines that its steps name", () => {
  const visits = [5, 2].map((line) => ({ file: "a.go", line, node: "n0", by: line }));
  const racers = visits.map((visit) => {
    const lines = [1, 2, 3, 4, 5, 6].map((line) =>
      createLine(line, { visits: line === visit.line ? [visit] : [] }),
    );
    return createExecution("n0", visit.line, lines);
  });
  const bystander = createExecution("n0", 9, [createLine(6, { facts: [{ kind: "no-reply" }] })]);
  const steps = visits.map((visit) => createStep({ role: "silence", visit }));

  function listPlaces(isAtNamedLines: boolean, view: typeof SCREEN | null, executions = racers): string[] {
    const failure = { steps, topic: {}, isAtNamedLines };
    const code = { sources: [], executions };
    const [listing = ""] = renderExecutedLines(failure, code, runOfEvents([]), createStyle(false), view);
    return [...listing.matchAll(/^(▶?).*a\.go:(\d)/gm)].map(([, mark, line]) => `${mark}${line}`);
  }

  it("a screen marks each of them, and has only the three lines before it", () => {
    expect(listPlaces(true, SCREEN, [...racers, bystander])).toEqual(["2", "3", "4", "▶5", "1", "▶2"]);
  });

  it("a full report has the whole executions, as has the screen of another failure", () => {
    expect(listPlaces(true, null)).toHaveLength(12);
    expect(listPlaces(false, SCREEN)).toHaveLength(12);
  });
});

it("gives a path that the screen lacks, and then the shortest name that no other file has", () => {
  const files = ["cmd/node/main.go", "cmd/node/log/store.go", "cmd/node/kv/store.go"];
  const lines = files.slice(0, 2).map((file) => createLine(1, { file }));
  const code = {
    sources: files.map((file) => ({ file, text: "run()" })),
    executions: [createExecution("n0", 1, lines)],
  };
  const failure = { steps: [createStep({ message: 1 })], topic: {} };
  const render = (view: typeof SCREEN | null) =>
    renderExecutedLines(failure, code, runOfEvents([]), createStyle(false), view)[0];
  expect(render(SCREEN)?.split("\n")).toEqual([
    "  Full path: cmd/node/log/store.go",
    "  n0 handles message 1",
    "    main.go:1       run()",
    "    log/store.go:1  run()",
  ]);
  expect(render(null)).toContain("cmd/node/main.go:1");
});

it.each(["\t", "    "])("keeps the relative indentation of code that is indented with %j", (indent) => {
  const text = [3, 4, 5, 3].map((depth) => `${indent.repeat(depth)}run()`).join("\n");
  const execution = createExecution(
    "n0",
    1,
    [1, 2, 3, 4].map((line) => createLine(line)),
  );
  const code = { sources: [{ file: "a.go", text }], executions: [execution] };
  const failure = { steps: [createStep({ message: 1 })], topic: {} };
  expect(
    renderExecutedLines(failure, code, runOfEvents([]), createStyle(false))[0]?.split("\n").slice(1),
  ).toEqual(["    a.go:1  run()", "    a.go:2    run()", "    a.go:3      run()", "    a.go:4  run()"]);
});

it("lists the pass that waited longest before a late reply", () => {
  const execution = createExecution("n0", 1, [
    ...[2e6, 12e9, 2e6].flatMap((waited, key) => [
      createLine(3, { values: [{ name: "key", text: String(key) }] }),
      createLine(4, { waited }),
    ]),
    createLine(6, { facts: [{ kind: "late-reply" }] }),
  ]);
  expect(list([createStep({ role: "request", message: 1 })], [execution]).join()).toContain("key = 1");
});

it("lists the handler of the message before a silence, and the sender of the lost message", () => {
  const timer = { ...createExecution("n1", 0, [createLine(4, { messages: [7], order: 1 })]), message: null };
  const sender = createExecution("n0", 7, [createLine(6, { messages: [8], order: 2 })]);
  const handler = createExecution("n1", 8, [createLine(2, { order: 3 })]);
  const steps = [
    createStep({ role: "lost", node: "n1", to: "n2", message: 7 }),
    createStep({ node: "n0", to: "n1", message: 8, isRootCause: true, precedesSilence: true }),
  ];
  const lines = list(steps, [timer, sender, handler]).filter((row) => row.includes("a.go"));
  expect(lines).toEqual(["    a.go:4  read(key)", "    a.go:2  sum := 0"]);
});

it("lists the whole execution that awaited the message before a silence", () => {
  const awaiting = createExecution("n0", 1, [
    createLine(2),
    createLine(4, { messages: [7, 8] }),
    createLine(5),
  ]);
  const steps = [
    createStep({ node: "seq-kv", to: "n0", message: 8, isRootCause: true, precedesSilence: true }),
  ];
  expect(list(steps, [awaiting]).slice(1)).toEqual([
    "    a.go:2  sum := 0",
    "    a.go:4  read(key)",
    "    a.go:5  sum += share",
  ]);
});

it("writes notes as comments of Python, and does not take its division for one", () => {
  const values = [{ name: "quorum", text: "3" }];
  const execution = createExecution("n0", 1, [createLine(1, { file: "a.py", values, messages: [11] })]);
  const code = { sources: [{ file: "a.py", text: "quorum = count // 2 + 1" }], executions: [execution] };
  const steps = [createStep({ message: 11, isRootCause: true })];
  const [listing] = renderExecutedLines({ steps, topic: {} }, code, runOfEvents([]), createStyle(false));
  expect(listing).toContain("quorum = count // 2 + 1  # quorum = 3");
});

it("leaves the legend out of a listing that programs read", () => {
  const code = { sources: [{ file: "a.go", text: SOURCE.join("\n") }], executions: [summing] };
  const steps = [createStep({ role: "answer", message: 20, isWrong: true })];
  const style = { ...createStyle(false), omitsLegends: true };
  const [listing] = renderExecutedLines({ steps, topic: {} }, code, runOfEvents([]), style);
  expect(listing).toMatch(/^ {2}n0 handles message 1\n {2}⋮ a\.go:2/);
});

it("lists a loop in the pass of the failure's key, and no line that only other passes ran", () => {
  const execution = createExecution("n0", 1, [
    ...["1", "8", "9"].flatMap((key) => [
      createLine(3, { action: "pass", values: [{ name: "key", text: `"${key}"` }] }),
      createLine(4, { values: [{ name: "offset", text: "8" }] }),
      ...(key === "8" ? [] : [createLine(5)]),
    ]),
    createLine(6, { messages: [20] }),
  ]);
  const steps = [createStep({ role: "answer", message: 20, isWrong: true })];
  const indented = SOURCE.with(3, "\tread(key)").with(4, "\tsum += share");
  expect(list(steps, [execution], { key: "8" }, indented).slice(1)).toEqual([
    '  ⋮ a.go:3  for key {  // key = "8"',
    "    a.go:4    read(key)  // offset = 8",
    "  ⋮ a.go:6  reply(sum)",
  ]);
});

it("lists the pass that skipped its work after a message of the story, and not the last one", () => {
  const execution = createExecution("n0", 1, [
    ...[3, 4].flatMap((offset) => [
      createLine(4, { messages: [10 + offset], values: [{ name: "offset", text: String(offset) }] }),
      createLine(5, { action: "branch", isFalse: offset === 3 }),
    ]),
    createLine(6, { messages: [20] }),
  ]);
  const reads = [13, 14].map((message) => createStep({ message }));
  const rows = list([...reads, createStep({ role: "answer", message: 20, isWrong: true })], [execution]);
  expect(rows).toContain("    a.go:4  read(key)  // offset = 3");
});

it("lists the callback of the marked request's reply, and not that of another", () => {
  const call = (thread: number, order: number, arrival: number): ExecutedLine => {
    const arrivals = [{ id: 20 + thread, sentOrder: order + 1, order: arrival }];
    return createLine(4, { thread, order, messages: [10 + thread, 20 + thread], arrivals });
  };
  const execution = createExecution("n0", 1, [
    call(1, 1, 5),
    call(2, 3, 7),
    createLine(2, { thread: 3, order: 6 }),
    createLine(1, { thread: 4, order: 8, role: "minor" }),
    createLine(5, { thread: 4, order: 9 }),
  ]);
  expect(list([createStep({ message: 12, isRootCause: true })], [execution]).slice(1)).toEqual([
    "  ⋮ a.go:4  read(key)",
    "  ⋮ a.go:5  sum += share",
  ]);
});

describe("a reply's arrival", () => {
  const run = runOfEvents([{ kind: "send", at: 0, id: 21, src: "n1", dest: "n0", body: { type: "pong" } }]);
  const arrivals = [{ id: 21, sentOrder: 2, order: 6 }];
  const call = createLine(4, { thread: 1, order: 1, messages: [11, 21], arrivals });

  function listRows(lines: readonly ExecutedLine[], steps: readonly StoryStep[]): string[] {
    const code = { sources: [], executions: [createExecution("n0", 1, lines)] };
    const [listing = ""] = renderExecutedLines({ steps, topic: {} }, code, run, createStyle(false));
    return [...listing.matchAll(/a\.go:(\d) *(←)?/g)].map(([, line, arrow]) => arrow ?? line ?? "");
  }

  it("stands above a line that began earlier, and waited for it", () => {
    const values = [{ name: "reply", text: "{}" }];
    const steps = [createStep({ message: 11, isRootCause: true })];
    expect(listRows([call, createLine(5, { order: 3, values, waited: 1e6 })], steps)).toEqual([
      "4",
      "←",
      "5",
    ]);
    expect(listRows([call, createLine(5, { order: 3, values })], steps)).toEqual(["4", "5", "←"]);
  });

  it("stands between its own request and its callback, although another pass of that line is listed", () => {
    const lost = createLine(4, { thread: 1, order: 3, messages: [12] });
    const callback = createLine(5, { thread: 2, order: 7, facts: [{ kind: "not-decoded", name: "values" }] });
    const steps = [createStep({ role: "lost", message: 12, isRootCause: true }), createStep({ message: 21 })];
    expect(listRows([call, lost, callback], steps)).toEqual(["4", "4", "←", "5"]);
  });
});

it.each([
  { logged: [], isListed: false },
  { logged: ["TypeError: x is not a function", "    at handle (a.js:2:3)"], isListed: true },
])("lists another request's handler without a reply only if it threw: $isListed", ({ logged, isListed }) => {
  const run = runOfEvents(logged.map((line) => ({ kind: "log", at: 0, node: "n1", line })));
  const other = createExecution("n1", 7, [createLine(2, { file: "a.js", facts: [{ kind: "no-reply" }] })]);
  const failure = { steps: [createStep({ message: 11, isRootCause: true })], topic: {} };
  const [listing] = renderExecutedLines(
    failure,
    { sources: [], executions: [summing, other] },
    run,
    createStyle(false),
  );
  expect(listing?.includes("n1 handles")).toBe(isListed);
});

it("counts the messages of a line for which there is no room", () => {
  const ids = [10, 11, 12, 13, 14];
  const body = { type: "read", key: "a key that takes much room" };
  const run = runOfEvents(ids.map((id) => ({ kind: "send", at: 0, id, src: "n0", dest: "lin-kv", body })));
  const code = { sources: [], executions: [createExecution("n0", 1, [createLine(4, { messages: ids })])] };
  const failure = { steps: [createStep({ message: 10 })], topic: {} };
  expect(renderExecutedLines(failure, code, run, createStyle(false))[0]).toMatch(/→ .*→ .*, 3 more$/);
});

it("does not count the replies for which there is no room as more requests", () => {
  const body = { type: "total", key: "a key that takes so much room that two fill the row" };
  const requests = [10, 11].map((id) => ({ kind: "send", at: 0, id, src: "n0", dest: "n1", body }) as const);
  const replies = [12, 13].map((id) => ({ kind: "send", at: 0, id, src: "n1", dest: "n0", body }) as const);
  const line = createLine(4, { messages: [10, 11, 12, 13] });
  const code = { sources: [], executions: [createExecution("n0", 1, [line])] };
  const failure = { steps: [createStep({ message: 10 })], topic: {} };
  const [listing] = renderExecutedLines(
    failure,
    code,
    runOfEvents([...requests, ...replies]),
    createStyle(false),
  );
  expect(listing).toMatch(/→ .*, 1 more, 2 messages received$/);
});

describe("for a value that a read lacks", () => {
  const run = runOfEvents([
    { kind: "send", at: 0, id: 1, src: "n1", dest: "n0", body: { type: "share", values: [7] } },
    { kind: "send", at: 1, id: 2, src: "n1", dest: "n0", body: { type: "share", values: [8] } },
    { kind: "send", at: 2, id: 3, src: "c1", dest: "n0", body: { type: "read" } },
  ]);
  const steps = [createStep({ role: "answer", at: 3, message: 20, isWrong: true })];
  const reader = createExecution("n0", 3, [createLine(6, { action: "compute", messages: [20], order: 9 })]);

  function createCode(receipt: Partial<ExecutedLine>, ...others: readonly Execution[]) {
    const given = createExecution("n0", 1, [createLine(5, { order: 1, ...receipt })]);
    return {
      sources: [],
      executions: [{ ...given, isWitness: true, wasGivenValue: true }, ...others, reader],
    };
  }

  function listHandled(code: RunCode): (string | undefined)[] {
    const [listing = ""] = renderExecutedLines(
      { steps, topic: { value: "7" } },
      code,
      run,
      createStyle(false),
      SCREEN,
    );
    return [...listing.matchAll(/handles message (\d+)/g)].map(([, id]) => id);
  }

  it("lists the handler that was given it, and the read that computed its reply", () => {
    expect(listHandled(createCode({ effect: "keeps" }))).toEqual(["1", "3"]);
  });

  it.each([{ action: "guard" }, { facts: [{ kind: "not-decoded", name: "values" }] }] as const)(
    "leaves out the read if the handler has dropped it: %j",
    (receipt) => {
      expect(listHandled(createCode(receipt))).toEqual(["1"]);
    },
  );

  it("draws the messages that may have erased it only while the one that did is unknown", () => {
    const withSuspects = [...[1, 2].map((message) => createStep({ message, mayHaveErased: true })), ...steps];
    const erased = createCode({}, createExecution("n0", 2, [createLine(5, { effect: "erases" })]));
    expect(citeExecutedLines(withSuspects, createCode({}), run)).toEqual(withSuspects);
    expect(citeExecutedLines(withSuspects, erased, run).map(({ message }) => message)).toEqual([2, 20]);
  });

  it("lists only the handler that erased it, and draws its message", () => {
    const code = createCode(
      { effect: "keeps" },
      createExecution("n0", 2, [createLine(5, { effect: "erases" })]),
    );
    expect(listHandled(code)).toEqual(["2"]);
    expect(citeExecutedLines(steps, code, run).map(({ message }) => message)).toEqual([2, 20]);
  });
});

it("notes a message on no line, if its sender is unknown", () => {
  const run = runOfEvents([{ kind: "send", at: 0, id: 20, src: "n0", dest: "c1", body: { type: "add_ok" } }]);
  const execution = createExecution("n0", 1, [createLine(2), createLine(0, { ...NO_PLACE, messages: [20] })]);
  const code = { sources: [{ file: "a.go", text: SOURCE.join("\n") }], executions: [execution] };
  const failure = { steps: [createStep({ message: 20, isRootCause: true })], topic: {} };
  expect(renderExecutedLines(failure, code, run, createStyle(false))[0]).toMatch(
    /sum := 0\n +\(line unknown\) +→ c1 add_ok$/,
  );
});

const request = { kind: "send", at: 0, id: 30, src: "c1", dest: "n0", body: { type: "read" } } as const;
const waiting = { node: "n0", request, at: 0, reply: undefined, until: 5e9, hasTimedOut: true };
const silence = [
  createStep({ role: "request", message: 30 }),
  createStep({ role: "silence", isWrong: true }),
];

it("says that no handler ran for a request that waits, and lists no other in its place", () => {
  const steps = [createStep({ message: 11 }), ...silence];
  expect(list(steps, [summing], { waiting })).toEqual(["  No handler of n0 was seen to run for message 30."]);
});

it("lists the line at which the node stalled, and neither lists nor marks the last message before", () => {
  const stalled = createExecution("n0", 2, [createLine(4, { facts: [{ kind: "stalled", duration: 5e9 }] })]);
  const steps = [
    createStep({ node: "n1", to: "n0", message: 1, isRootCause: true, precedesSilence: true }),
    ...silence,
  ];
  const rows = list(steps, [summing, stalled], { waiting });
  expect(rows.filter((row) => row.includes("a.go"))).toEqual(["▶   a.go:4  read(key)"]);
  const cited = citeExecutedLines(steps, { sources: [], executions: [summing, stalled] }, runOfEvents([]));
  expect(cited.filter(({ isRootCause }) => isRootCause)).toMatchObject([{ role: "silence" }]);
});

describe("a statement of several lines", () => {
  function listSource(text: string, lines: readonly ExecutedLine[]): string[] {
    const code = { sources: [{ file: "a.go", text }], executions: [createExecution("n0", 1, lines)] };
    const failure = { steps: [createStep({ message: 1, isRootCause: true })], topic: {} };
    const [listing = ""] = renderExecutedLines(failure, code, runOfEvents([]), createStyle(false));
    return listing.split("\n").slice(1);
  }

  it("is listed once, even if each of its lines was recorded", () => {
    expect(listSource("add(\nfirst(),\n)", [createLine(2), createLine(1)])).toEqual([
      "    a.go:1  add(first())",
    ]);
  });

  it("is wrapped to the terminal's width, and loses nothing", () => {
    const names = Array.from({ length: 30 }, (_, index) => `argument${index}`);
    const rows = listSource(`add(\n${names.join(",\n")},\n)`, [createLine(1)]);
    expect(rows.map((row) => row.trim()).join(" ")).toBe(`a.go:1  add(${names.join(", ")})`);
    expect(rows.filter((row) => row.length > createStyle(false).columns)).toEqual([]);
  });
});

it("explains the marker of skipped lines only if the listing shows one", () => {
  const passes = [10, 11].map((id) => createLine(4, { messages: [id] }));
  const executions = [createExecution("n0", 1, passes)];
  const code = { sources: [{ file: "a.go", text: SOURCE.join("\n") }], executions };
  const steps = [createStep({ role: "answer", message: 10, isRootCause: true, isWrong: true })];
  const args = [{ steps, topic: {} }, code, runOfEvents([]), createStyle(false)] as const;
  expect(renderExecutedLines(...args)[0]?.match(/⋮/g)).toHaveLength(2);
  expect(renderExecutedLines(...args, SCREEN)[0]).not.toContain("⋮");
});
