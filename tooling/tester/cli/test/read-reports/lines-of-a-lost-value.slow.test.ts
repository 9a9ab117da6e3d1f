/** The lines of JavaScript that a report lists for a lost value. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { describeExecution, describeFact } from "@gossip-glomers/report/terminal";
import { parseTrace, typeOf } from "@gossip-glomers/trace";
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
} from "../utils/lines-of-a-lost-value.ts";
import { ANY_NUMBER, expectShown, readFindings, toPattern } from "../utils/wording.ts";

const describeTimer = (node: string, at: number): string =>
  describeExecution({ node, at, message: null }, null);

const ANSWERS_99 = phrase("step-replies", { node: "n0", reply: phrase("reply-value", { value: "99" }) });

/** Returns the row of the step in which n0 answers 99. */
const findWrongReply = (out: string): string | undefined =>
  out.split("\n").find((row) => toPattern(ANSWERS_99).test(row));

testMistakes([
  { file: "overwrites.mjs", mistake: "overwrite", args: ADDS_AT_TWO_NODES, note: "→ lin-kv write" },
  { file: "shares.mjs", mistake: "drop", args: DESCENDING, note: "value = 4" },
  { file: "retries-late.mjs", mistake: "give-up", args: CUT_OFF, note: describeTimer("n1", 2.1e9) },
  { file: "server.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4 (" },
  ...includeIfNightly(
    { file: "merges.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4" },
    { file: "shares.mjs", mistake: "give-up", args: CUT_OFF, note: '"timeout"' },
    { file: "retries-twice.mjs", mistake: "give-up", args: CUT_OFF_LONG, note: "tries = 1" },
    { file: "miscounts.mjs", mistake: "miscount", args: TWO_ADDS, note: '{"value":2}' },
  ),
]);

test.each([
  ["merges.mjs", "process.exit(3)"],
  ["merges.mjs", "total += 1"],
  ...includeIfNightly(["server.mjs", "process.exit(3)"]),
])("%s keeps its verdict if only its recording runs %s", async (file, statement) => {
  const sabotage = (source: string) =>
    source.replace("let total = 0;", `$& if (typeof $glomers === "object") ${statement};`);
  const { code, out, recorded, directory } = await runFixture(file, ADDS_AT_TWO_NODES, sabotage);
  expect([code, recorded.executions]).toEqual([1, []]);
  expectShown(out, await readFindings(directory.path), "wrong-total");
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
  expect(findWrongReply(out)).toContain("merges.mjs:5)");
  expect(out).not.toContain("merges.mjs:2");
});

test("the handling of another peer's reply is not passed off as that of a lost message", async () => {
  const { out } = await runFixture("retries-twice.mjs", [...CUT_OFF_LONG, "--verbose"]);
  expect(out).toContain("tries -= 1");
  expect(out).not.toMatch(/return confirm\(peer\)|confirmed\.add/);
});

test("a reply that nobody awaits stands below the lines that ran before it, and so does a returned one", async () => {
  const source = `import { answer, ask, on } from "./wire.mjs";
    async function sum() {
      ask("lin-kv", { type: "write", key: "seen", value: 1 });
      await ask("lin-kv", { type: "read", key: "sum" });
      return 99;
    }
    async function read() {
      return { value: await sum() };
    }
    on.add = answer;
    on.read = async (request) => answer(request, await read());`;
  const { out } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(out).toMatch(toPattern(":3 ", "→ lin-kv write", ":4 ", ":3 │ │ ← write_ok", ":5 ", "→ c2 read_ok"));
});

test("an await that has thrown is no longer waiting", async () => {
  const source = `import { answer, on } from "./wire.mjs";
    async function fail() {
      await new Promise((_, reject) => setTimeout(reject, 100));
    }
    on.add = answer;
    on.read = (request) => fail().catch(() => answer(request, { value: 99 }));`;
  const { out } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(out).toContain("waited 100 ms");
  expect(out).not.toContain("still waiting");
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
  expect(findWrongReply(out)).toContain("(merges.mjs:7)");
});

test.each([
  ["if (request.body.text) answer(request);", "unanswered"],
  ["await new Promise(() => {});", "unanswered"],
  ["setTimeout(answer, 6000, request, { echo: 1 });", "late-reply"],
] as const)("JavaScript's listing notes what became of the request after %s", async (statement, kind) => {
  const source = `import { answer, on } from "./wire.mjs";
    on.echo = async (request) => {
      ${statement}
    };`;
  const { out } = await runFixture("merges.mjs", [...script("echo", 1), "--time-limit", "12"], () => source);
  expect(/merges\.mjs:3 .*\n +▲ (.*)/.exec(out)?.[1], out).toBe(describeFact({ kind }));
});

test("the report cites the line that returned a reply, and the trace does not cite the dispatcher", async () => {
  const source = `import { answer, on } from "./wire.mjs";
    const counts = { read: 99 };
    const handlers = { read() { return { value: counts.read }; } };
    const reply = (request) => answer(request, handlers[request.body.type]?.());
    Object.setPrototypeOf(on, new Proxy({}, { get: () => reply }));`;
  const { out, directory } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(findWrongReply(out), out).toContain("merges.mjs:3");
  const { events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
  const reply = events.filter((event) => event.kind === "send").find((event) => typeOf(event) === "read_ok");
  expect(reply).toBeDefined();
  expect(reply?.source).toBeUndefined();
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
  ["a timer", "setInterval(flush, 700)", describeTimer("n0", ANY_NUMBER * 1e9)],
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
  expect(findWrongReply(out)).toContain("merges.mjs:6)");
  expect(out).not.toMatch(/queue\.push.*read_ok/);
  expect(out).toMatch(toPattern(title, "merges.mjs:6 reply"));
});

test("only the handler that erased a value is listed before the marked read, and its message is drawn", async () => {
  const source = `import { answer, on, post, self } from "./wire.mjs";
    const slots = {};
    on.broadcast = (request) => {
      for (const peer of [self.id, ...self.peers]) post(peer, { type: "share", values: [request.body.message] });
      answer(request);
    };
    on.share = ({ src, body }) => { slots[src] = body.values; };
    on.read = (request) => answer(request, { messages: Object.values(slots).flat() });`;
  const lines = ["1s n0 broadcast 5", "2s n0 read", "3s n0 broadcast 6", "4s n1 broadcast 7"];
  const { out } = await runFixture("merges.mjs", script("broadcast", 2, ...lines), () => source);
  const [title, ...others] = out.matchAll(/handles message (\d+) from \w+: (\w+)/g);
  expect(
    others.map(([, , type]) => type),
    out,
  ).toEqual(["read"]);
  expect(out).toContain("slots[src] = [6] (was [5])");
  expect(out).toContain(`(message ${title?.[1]}, merges.mjs:4)`);
  expect(out).not.toContain("[7]");
});

test("a store that overwrites a value through a local variable is listed, and then the marked read", async () => {
  const source = `import { answer, on } from "./wire.mjs";
    const logs = { n0: [] };
    on.broadcast = (request) => {
      const log = logs[request.dest];
      log[0] = request.body.message;
      logs[request.dest] = log;
      answer(request);
    };
    on.read = (request) => answer(request, { messages: Object.values(logs).flat() });`;
  const lines = ["1s n0 broadcast 5", "2s n0 read", "3s n0 broadcast 6"];
  const { out } = await runFixture("merges.mjs", script("broadcast", 1, ...lines), () => source);
  expect(out).toMatch(toPattern('broadcast {"message":6}', "log[0] = request.body.message"));
  expect(out.match(/handles message.*: \w+/g), out).toEqual([
    expect.stringMatching(/broadcast$/),
    expect.stringMatching(/read$/),
  ]);
});

test("a late reply shows the call that it waited for, and is noted at the line that sent it", async () => {
  const source = `import { answer, ask, on, self } from "./wire.mjs";
    on.copy = (request) => answer(request);
    on.broadcast = async (request) => {
      for (const peer of self.peers) {
        await ask(peer, { type: "copy" }).catch(() => new Promise((resolve) => setTimeout(resolve, 4000)));
      }
      setTimeout(() => {
        self.isIdle = true;
      }, 100);
      answer(request);
    };
    on.read = (request) => answer(request, { messages: [5] });`;
  // The first client leaves when the read begins.
  const args = script("broadcast", 4, "0-9s cut n2", "1s n0 broadcast 5", "6.5s n0 read");
  const { out } = await runFixture("merges.mjs", args, () => source);
  expect(out).toMatch(toPattern("┄", "✕", 'peer = "n2"'));
  expect(/merges\.mjs:10 .*\n +▲ (.*)/.exec(out)?.[1], out).toBe(describeFact({ kind: "late-reply" }));
});

test("an add that stores another amount is listed, and the read is not", async () => {
  const source = `import { answer, ask, on } from "./wire.mjs";
    const load = async () => (await ask("lin-kv", { type: "read", key: "sum" })).body.value ?? 0;
    on.add = async (request) => {
      const amount = request.body.amount ?? 0;
      await ask("lin-kv", { type: "write", key: "sum", value: (await load()) + amount });
      answer(request);
    };
    on.read = async (request) => answer(request, { value: await load() });`;
  const { out } = await runFixture("merges.mjs", TWO_ADDS, () => source);
  expect(out).toContain("// amount = 0");
  expect(out.match(/handles message.*: \w+/g), out).toEqual([expect.stringMatching(/add$/)]);
});

test("a store that ran after the reply stands below it, in the pass of the story's key", async () => {
  const source = `import { answer, ask, on } from "./wire.mjs";
    const load = async (key) => (await ask("lin-kv", { type: "read", key })).body.value ?? [];
    on.send = async (request) => {
      const { key, msg } = request.body;
      const log = await load(key);
      await ask("lin-kv", { type: "write", key, value: [...log, [log.length, msg]] });
      answer(request, { offset: log.length });
    };
    on.poll = (request) => {
      const msgs = {};
      Object.keys(request.body.offsets).forEach(async (key) => {
        msgs[key] = (await load(key)).map((pair) => pair);
      });
      answer(request, { msgs });
    };
    on.commit_offsets = answer;
    on.list_committed_offsets = (request) => answer(request, { offsets: {} });`;
  const args = [...script("kafka", 1), "--concurrency", "1", "--rate", "20", "--time-limit", "2"];
  const { out } = await runFixture("merges.mjs", args, () => source);
  const [, key] = /▶.*key (\d+)/.exec(out) ?? [];
  const listing = out.slice(out.search(/handles message.*: poll/));
  expect(listing).toMatch(
    toPattern(":12 ", `read {"key":"${key}"}`, ":14 ", ":12 ", "resumed, msgs[key] = [["),
  );
});

test("a loop over stdin at the top of a module is listed with the await at which it stands", async () => {
  const source = `import { createInterface } from "node:readline";
    for await (const line of createInterface({ input: process.stdin })) {
      const { src, dest, body } = JSON.parse(line);
      if (body.type === "echo")
        await new Promise(() => {});
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: "init_ok", in_reply_to: body.msg_id } }));
    }`;
  const args = [...script("echo", 1), "--concurrency", "3", "--time-limit", "12"];
  const { out } = await runFixture("merges.mjs", args, () => source);
  const stall = describeFact({ kind: "stalled", duration: ANY_NUMBER * 1e9 });
  expect(out).toMatch(toPattern("merges.mjs:5 ", "still waiting after", stall));
});
