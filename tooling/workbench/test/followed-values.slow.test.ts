/**
 * The code on a screen is the code that stored, merged or dropped the value, and it has run.
 *
 * In the fixtures, `// at: name` marks a mistake, and `// innocent` a line that only reveals one or passes messages on.
 */
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { GO_BUILD_TIMEOUT_MS, hasGo } from "@gossip-glomers/config/go";
import { parseTrace, type RunCode } from "@gossip-glomers/history";
import { describe, expect, test } from "vitest";
import { fixture, glomers, useTempDirectories } from "./glomers.ts";

const SCREEN_ROWS = 30;

const createDirectory = useTempDirectories();

function script(workload: string, nodeCount: number, ...lines: readonly string[]): string[] {
  return ["-w", workload, "--node-count", String(nodeCount), ...lines.flatMap((line) => ["--at", line])];
}

const TWO_ADDS = script("g-counter", 1, "1s n0 add 3", "2s n0 add 4");
const ADDS_AT_TWO_NODES = script("g-counter", 2, "0.1s n0 add 3", "0.2s n1 add 4");
const DESCENDING = script("broadcast", 2, "1s n0 broadcast 9", "2s n0 broadcast 4", "3s n0 broadcast 12");
const CUT_OFF = script("broadcast", 3, "0s n1 broadcast 1", "1-3s cut n0", "2s n1 broadcast 4");
const CUT_OFF_LONG = script("broadcast", 3, "0s n1 broadcast 1", "1-9s cut n0", "2s n1 broadcast 4");

const CASES = [
  { file: "main.go", mistake: "overwrite", args: TWO_ADDS, note: "total = 4 (was 3)" },
  { file: "main.go", mistake: "drop", args: DESCENDING, note: "// false" },
  { file: "main.go", mistake: "give-up", args: CUT_OFF, note: "retry = false" },
  { file: "overwrites.mjs", mistake: "overwrite", args: ADDS_AT_TWO_NODES, note: "→ lin-kv write" },
  { file: "merges.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4" },
  { file: "shares.mjs", mistake: "drop", args: DESCENDING, note: "value = 4" },
  { file: "shares.mjs", mistake: "give-up", args: CUT_OFF, note: '"timeout"' },
  { file: "retries-late.mjs", mistake: "give-up", args: CUT_OFF, note: "n1 runs at 2.1 s" },
  { file: "retries-twice.mjs", mistake: "give-up", args: CUT_OFF_LONG, note: "tries = 1" },
  { file: "miscounts.mjs", mistake: "miscount", args: TWO_ADDS, note: '{"value":2}' },
  { file: "server.mjs", mistake: "merge", args: ADDS_AT_TWO_NODES, note: "total = 4 (was " },
];

async function runFixture(file: string, args: readonly string[], edit = (source: string) => source) {
  const directory = createDirectory();
  const folder = join(directory.path, "node");
  const isGo = file.endsWith(".go");
  if (isGo) await glomers(directory.path, "new", "node", "--lang", "go", "-w", "echo");
  cpSync(fixture("lost-values"), folder, { recursive: true });
  symlinkSync(join(import.meta.dirname, "../node_modules"), join(directory.path, "node_modules"));
  const source = edit(readFileSync(join(folder, file), "utf8"));
  writeFileSync(join(folder, file), source);
  const store = ["--store", join(directory.path, "store")];
  const result = await glomers(
    folder,
    "test",
    "--module",
    isGo ? "." : file,
    ...args,
    "--seed",
    "1",
    ...store,
  );
  const recorded: RunCode = JSON.parse(directory.readCurrentRun("code.json"));
  return { ...result, directory, recorded, lines: source.split("\n") };
}

/** Makes each line within a function log its number, which owes nothing to stacks or to the recorder. */
function addLogging(source: string, log: string): string {
  const lines = source.split("\n");
  const start = lines.findIndex((line) => line.startsWith("func "));
  const logged = lines.map((line, index) => {
    const call = `${log}("ran ${index + 1}.");`;
    if (/^\s+(\} catch|node\.on\()/.test(line)) return `${line} ${call}`;
    return index > start && /^\s+\w/.test(line) ? `${call} ${line}` : line;
  });
  return logged.join("\n");
}

describe.each(CASES)(
  "$file, with a mistake at $mistake",
  { timeout: GO_BUILD_TIMEOUT_MS },
  ({ file, mistake, args, note }) => {
    const isSkipped = file.endsWith(".go") && !hasGo;

    test.skipIf(isSkipped)("has that line on one screen, with its values, and no innocent one", async () => {
      const { code, out, lines } = await runFixture(file, args);
      const listed = [...out.matchAll(/^ {2}[ ⋮] \S+:(\d+) /gm)].map(([, line]) => lines[Number(line) - 1]);
      expect(code, out).toBe(1);
      expect(listed.join("\n"), out).toContain(`// at: ${mistake}`);
      expect(listed.join("\n"), out).not.toContain("// innocent");
      expect(out).toContain(note);
      expect(out).not.toContain("wire.mjs");
      // The lost message went to n0.
      expect(out).not.toContain('peer = "n2"');
      expect(out.trimEnd().split("\n").length, out).toBeLessThanOrEqual(SCREEN_ROWS);
    });

    test.skipIf(isSkipped)("is cited only for lines that the node has logged", async () => {
      const log = { "main.go": "println", "server.mjs": "node.log.warn" }[file] ?? "console.error";
      const { directory, recorded } = await runFixture(file, args, (source) => addLogging(source, log));
      const { events } = parseTrace(directory.readCurrentRun("trace.jsonl"));
      const sent = events.flatMap((event) =>
        event.kind === "send" && event.source ? { ...event.source, node: event.src } : [],
      );
      const listed = recorded.executions.flatMap(({ node, lines }) =>
        lines.map((line) => ({ ...line, node })),
      );
      for (const citations of [sent, listed]) {
        const own = citations.filter((citation) => citation.file === file);
        const unproven = own.filter(
          ({ node, line }) =>
            !events.some(
              (event) => event.kind === "log" && event.node === node && event.line.includes(`ran ${line}.`),
            ),
        );
        expect(own).not.toEqual([]);
        expect(unproven).toEqual([]);
      }
    });
  },
);

test.each([
  ["merges.mjs", "process.exit(3)"],
  ["merges.mjs", "total += 1"],
  ["server.mjs", "process.exit(3)"],
])("%s keeps its verdict if only its recording runs %s", async (file, statement) => {
  const sabotage = (source: string) =>
    source.replace("let total = 0;", `$& if (typeof $glomers === "object") ${statement};`);
  const { code, out, recorded } = await runFixture(file, ADDS_AT_TWO_NODES, sabotage);
  expect([code, recorded.executions]).toEqual([1, []]);
  expect(out).toContain("the adds sum to 7");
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

test.skipIf(!hasGo)(
  "in Go, a ticker's work is not listed under a message that arrives with a tick, but a worker's is",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const edit = (source: string) =>
      source.replace("total = body.Delta // at: overwrite", "deltas <- body.Delta").replace(
        "total := 0",
        `total := 0
        deltas := make(chan int, 1)
        go func() {
          for delta := range deltas {
            mu.Lock()
            total = delta // worker
            mu.Unlock()
          }
        }()
        tick := func() {
          for range time.Tick(time.Millisecond / 10) {
            go func() { // ticker
              time.Now() // ticker
            }()
          }
        }
        // Go runs the goroutine that woke last before it reads the message, and the others afterwards.
        go tick()
        go tick()`,
      );
    // The host wakes Go only after whole milliseconds, so a tick is overdue when these requests arrive.
    const args = [...script("g-counter", 1, "0.1007s n0 add 3", "0.2003s n0 add 4"), "--recovery", "1"];
    const { recorded, lines } = await runFixture("main.go", args, edit);
    const handlers = recorded.executions.filter(({ message }) => message !== null);
    const listed = handlers.flatMap((handler) => handler.lines.map(({ line }) => lines[line - 1]));
    expect(listed.join("\n")).toContain("// worker");
    expect(listed.join("\n")).not.toContain("// ticker");
  },
);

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

test.skipIf(!hasGo)(
  "in Go, a wrong reply that a timer sends is listed with both the request's handler and the timer's work",
  { timeout: GO_BUILD_TIMEOUT_MS },
  async () => {
    const edit = (source: string) =>
      source.replace(
        'return n.Reply(m, readReply{"read_ok", seen, total}) // innocent',
        `sum := total
        time.AfterFunc(0, func() {
          wrong := sum + 100
          n.Reply(m, readReply{"read_ok", nil, wrong})
        })
        return nil`,
      );
    const { out } = await runFixture("main.go", TWO_ADDS, edit);
    expect(out).toMatch(/from c\d: read\n.*time\.AfterFunc.*n0 runs at .*wrong := sum \+ 100/s);
  },
);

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
