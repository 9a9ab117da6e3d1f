/** The lines of JavaScript that a report lists for a lost value. */
import { parseTrace } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import {
  ADDS_AT_TWO_NODES,
  CUT_OFF,
  CUT_OFF_LONG,
  DESCENDING,
  runFixture,
  script,
  TWO_ADDS,
  testMistakes,
} from "./lost-values.ts";

testMistakes([
  { file: "overwrites.mjs", mistake: "overwrite", args: ADDS_AT_TWO_NODES, note: "→ lin-kv write" },
  { file: "merges.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4" },
  { file: "shares.mjs", mistake: "drop", args: DESCENDING, note: "value = 4" },
  { file: "shares.mjs", mistake: "give-up", args: CUT_OFF, note: '"timeout"' },
  { file: "retries-late.mjs", mistake: "give-up", args: CUT_OFF, note: "n1 runs at 2.1 s" },
  { file: "retries-twice.mjs", mistake: "give-up", args: CUT_OFF_LONG, note: "tries = 1" },
  { file: "miscounts.mjs", mistake: "miscount", args: TWO_ADDS, note: '{"value":2}' },
  { file: "server.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4 (was " },
]);

test.each([
  ["merges.mjs", "process.exit(3)"],
  ["merges.mjs", "total += 1"],
  ["server.mjs", "process.exit(3)"],
])("%s keeps its verdict if only its recording runs %s", async (file, statement) => {
  const sabotage = (source: string) =>
    source.replace("let total = 0;", `$& if (typeof $glomers === "object") ${statement};`);
  const { code, out, recorded } = await runFixture(file, ADDS_AT_TWO_NODES, sabotage);
  expect([code, recorded.executions]).toEqual([1, []]);
  expect(out).toContain("sum to 7");
});

test("a stack names a function as its author did", async () => {
  const { out } = await runFixture("merges.mjs", ADDS_AT_TWO_NODES, (source) =>
    source.replace("body.total", "body.sum.total"),
  );
  expect(out).toContain("at on.state (merges.mjs:");
});

test("of a long loop, the pass that turned the value away is listed", async () => {
  const source = `import { answer, on, post, self } from "./wire.mjs";
    const seen = new Set();
    on.broadcast = (request) => { seen.add(request.body.message); answer(request); };
    on.read = (request) => answer(request, { messages: [...seen] });
    on.state = ({ body }) => {
      for (const value of body.values) {
        if (value === 70) continue;
        seen.add(value);
      }
    };
    setInterval(() => post(self.peers[0], { type: "state", values: [...seen] }), 1000);`;
  const args = [...script("broadcast", 2), "--rate", "100", "--time-limit", "3"];
  const { out } = await runFixture("merges.mjs", args, () => source);
  expect(out).toMatch(/\/\/ value = 70\n.* if \(value === 70\) continue;$/m);
});

test("a returned reply is cited with the line that ran, and not with a function of its name", async () => {
  const source = `import { answer, on } from "./wire.mjs";
    const unused = { read() { return 0; } };
    const reply = (request, handle) => answer(request, handle(request.body));
    function sum() {
      return { value: 99 };
    }
    const handlers = new Map([["add", () => ({})], ["read", sum]]);
    for (const [type, handle] of handlers) on[type] = (request) => reply(request, handle);`;
  const { out } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(out).toMatch(/n0 answers 99 .*merges\.mjs:5\)/);
  expect(out).not.toContain("merges.mjs:2");
});

test("the handling of another peer's reply is not passed off as that of a lost message", async () => {
  const { out } = await runFixture("retries-twice.mjs", [...CUT_OFF_LONG, "--verbose"]);
  expect(out).toMatch(/return confirm\(peer\);\s+\/\/ perhaps for another call/);
  expect(out).toMatch(/confirmed\.add\(peer\);\s+\/\/ perhaps for another call/);
  expect(out).not.toMatch(/tries -= 1.*perhaps/);
});

test.each([
  ['new Map([["read", sum]]).get(type)', "sum"],
  ["({ read: sum })[type]", "sum"],
  ["({ read })[type]", "read"],
  ["[handleRead].find(({ name }) => name.toLowerCase().endsWith(type))", "handleRead"],
  ['{ switch (type) { case "read": return sum; } }', "sum"],
])("the trace and --json cite no line that never ran, if the handler is %s", async (lookup, name) => {
  const source = `import { answer, on } from "./wire.mjs";
    const unused = { read() { return 0; } };
    const findHandler = (type) => ${lookup};
    function ${name}({ key }) {
      if (key !== undefined)
        return { type: "read_ok", value: 0 };
      return { type: "read_ok", value: 99 };
    }
    const reply = (request) => answer(request, findHandler(request.body.type)?.(request.body));
    Object.setPrototypeOf(on, new Proxy({}, { get: () => reply }));`;
  const args = [...TWO_ADDS, "--json"];
  const { out, directory } = await runFixture("merges.mjs", args, () => source);
  const { events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
  const sources = events.flatMap((event) => (event.kind === "send" ? (event.source ?? []) : []));
  for (const line of [2, 6]) expect(sources).not.toContainEqual({ file: "merges.mjs", line });
  expect(out).not.toMatch(/merges\.mjs:[26]\b|"line": [26]\b/);
  expect(out).toContain("n0 answers 99 (merges.mjs:7)");
});

test.each([
  ["if (request.body.text) answer(request);", "The request is never answered."],
  ["await new Promise(() => {});", "The request is never answered."],
  ["setTimeout(answer, 6000, request, { echo: 1 });", "The reply is late: the client has given up."],
])("JavaScript's listing notes what became of the request after %s", async (statement, note) => {
  const source = `import { answer, on } from "./wire.mjs";
    on.echo = async (request) => {
      ${statement}
    };`;
  const { out } = await runFixture("merges.mjs", [...script("echo", 1), "--time-limit", "12"], () => source);
  expect(/merges\.mjs:3 .*\n +▲ (.*)/.exec(out)?.[1], out).toBe(note);
});

test("the trace cites a handler whose name is also a key of some data", async () => {
  const source = `import { answer, on } from "./wire.mjs";
    const counts = { read: 0 };
    const handlers = { read() { return { value: counts.read }; } };
    const reply = (request) => answer(request, handlers[request.body.type]?.());
    Object.setPrototypeOf(on, new Proxy({}, { get: () => reply }));`;
  const { directory } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  const { events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
  const sources = events.flatMap((event) => (event.kind === "send" ? (event.source ?? []) : []));
  expect(sources).toContainEqual({ file: "merges.mjs", line: 3 });
});

test("a message from the condition of a do-while loop is listed with that condition", async () => {
  const source = `import { answer, ask, on } from "./wire.mjs";
    on.add = (request) => answer(request);
    on.read = async (request) => {
      let tries = 0;
      do tries += 1;
      while ((await ask("lin-kv", { type: "write", key: "tries", value: tries })).type === "error");
      answer(request, { value: tries });
    };`;
  const { recorded } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  const senders = recorded.executions.at(-1)?.lines.filter(({ messages }) => messages.length > 0);
  expect(senders?.map(({ line }) => line)).toEqual([6, 7]);
});

test.each([
  ["a timer", "setInterval(flush, 700)", "n0 runs at"],
  ["another handler", 'on.tick = flush; setInterval(() => post("n0", { type: "tick" }), 700)', ": tick"],
])("queued requests that %s answers are cited with the line that does so", async (_, trigger, title) => {
  const source = `import { answer, on, post } from "./wire.mjs";
    const queue = [];
    on.read = (request) => { queue.push(request); };
    function flush() {
      for (const request of queue.splice(0))
        reply(request, { value: 99 });
    }
    function reply(request, body) {
      answer(request, body);
    }
    on.add = (request) => reply(request, {});
    ${trigger};`;
  const { out } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(out).toMatch(/n0 answers 99 .*merges\.mjs:6\)/);
  expect(out).not.toMatch(/queue\.push.*read_ok/);
  expect(out).toMatch(new RegExp(`${title}.*merges\\.mjs:6 +reply`, "s"));
});
