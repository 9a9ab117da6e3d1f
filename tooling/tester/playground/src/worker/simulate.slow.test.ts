/**
 * Whatever a node does, its run must end with a message and a line.
 *
 * The page terminates the worker of a stopped run. Here, that run continues during the next tests, so keep it
 * short.
 */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { ANY_NUMBER, ANY_TEXT, ANY_WORD, toPattern } from "@gossip-glomers/diagnostics/testing";
import { expect, test } from "vitest";
import { FULL_MESH } from "../../test/expected-failures.ts";
import { editSolution, runStep, runWorkspace } from "../../test/run-in-node.ts";
import { prepareRun } from "../editor/prepare-run.ts";
import { simulate } from "./simulate.ts";

const LOG_ERROR = 'console.error(new Error("earlier"));';

/** Returns an echo node whose handler runs a statement on line 6. */
function createEchoNode(statement: string): string {
  return `import { echo } from "@gossip-glomers/protocol";

export function server(node) {
  node.serve(echo, {
    async echo({ echo }) {
      ${statement}
      return { echo };
    },
  });
}
`;
}

test("progress is reported once per simulated second", async () => {
  const options = "-w echo --node-count 1 --time-limit 4 --rate 20";
  const request = prepareRun({ step: "1", code: createEchoNode(""), options, seed: 1 });
  if (request.kind === "stopped") throw new Error(request.headline);
  const reported: number[] = [];
  await simulate(
    request,
    () => {},
    (seconds) => reported.push(seconds),
  );
  expect(reported.slice(0, 3)).toEqual([1, 2, 3]);
});

test("a scripted fault that never fired leaves the run without a verdict", async () => {
  const line = "0.5-0.6s kill n0 after send eko_ok";
  const options = `-w echo --node-count 1 --time-limit 1 --at '${line}'`;
  const request = prepareRun({ step: "1", code: createEchoNode(""), options, seed: 1 });
  if (request.kind === "stopped") throw new Error(request.headline);
  const ignore = (): void => {};
  const findings = [{ kind: "unfired-fault", story: { headline: expect.stringContaining(line) } }];
  expect(await simulate(request, ignore, ignore)).toMatchObject({ data: { valid: "unknown", findings } });
});

test("a storm of unhandled requests names their type and the line that sends them", async () => {
  // The node gives up just after the guard's limit of 2,000 errors, so that the stopped run ends soon.
  const code = `import { broadcast, message } from "@gossip-glomers/protocol";
let retries = 2_020;
export function server(node) {
  async function tell(other, number) {
    await node.rpc(other, message("news"), { number }).catch(() => retries-- > 0 && tell(other, number));
  }
  node.serve(broadcast, {
    topology() {},
    broadcast: ({ message }) => node.peers.forEach((other) => tell(other, message)) ?? {},
    read: () => ({ messages: [] }),
  });
}
`;
  const options = "-w broadcast --node-count 9 --at '0s n0 broadcast 1'";
  expect(await runWorkspace({ step: "3d", code, options, seed: 1 })).toMatchObject({
    headline: expect.stringMatching(/^n\d has no handler for “news”\.$/),
    because: expect.stringContaining("from line 5."),
    line: null,
  });
});

test.each(["", ...includeIfNightly("--latency 10 --jitter")])(
  "a storm gets the terminal's explanation, and its line %s",
  async (flags) => {
    const code = `import { broadcast } from "@gossip-glomers/protocol";

export function server(node) {
  node.serve(broadcast, {
    topology() {},
    broadcast({ message }) {
      for (const other of node.peers) node.send(other, broadcast.broadcast, { message });
    },
    read: () => ({ messages: [] }),
  });
}
`;
    const options = `-w broadcast --node-count 3 --rate 10 ${flags}`;
    expect(await runWorkspace({ step: "3d", code, options, seed: 1 })).toMatchObject({
      because: expect.stringMatching(
        toPattern(
          phrase("sent-repeatedly", {
            from: ANY_WORD,
            to: ANY_TEXT,
            count: ANY_NUMBER,
            duration: ANY_NUMBER * 1e6,
          }),
          phrase("received-repeatedly", { node: ANY_WORD, count: ANY_NUMBER }),
          "from line 7.",
        ),
      ),
      line: null,
    });
  },
);

test("a storm caused by a throwing handler is explained by the error and the misspelt field", {
  tags: "nightly",
}, async () => {
  const code = editSolution(
    "3e",
    ...FULL_MESH,
    ["({ values }, ", "({ value: values }, "],
    [
      /node\.sendUntilAcknowledged.*/,
      "(function send() { node.rpc(neighbour, gossip, { values: batch }).catch(send); })();",
    ],
  );
  expect(await runStep("3e", code)).toMatchObject({
    headline: "values is not iterable. gossip has no `value`; it has `values`",
    line: code.split("\n").findIndex((text) => text.includes("of values")) + 1,
  });
});

test.each([
  {
    name: "an endless loop",
    code: createEchoNode("while (true) {}"),
    text: /loop does not seem to end/,
    line: 6,
  },
  {
    name: "an endless loop that logs",
    code: createEchoNode('while (true) {\nconsole.log("hi");\n}'),
    text: /loop does not seem to end/,
    line: 6,
  },
  {
    name: "endless asynchronous recursion that logs",
    code: createEchoNode("async function f(n) { try { await null; console.log(n); f(n); } catch {} } f(1);"),
    text: /code does not seem to end/,
    line: 6,
  },
  {
    name: "an error that is caught, logged and retried",
    code: createEchoNode('for (;;) try { hello(); } catch { console.log("again"); }'),
    text: /^hello is not defined$/,
    line: 6,
  },
  {
    name: "endless asynchronous recursion",
    code: createEchoNode("async function f(n) { try { await null; f(n); } catch {} } f(1);"),
    text: /code does not seem to end/,
    line: 6,
  },
  {
    name: "an exception in a handler",
    code: createEchoNode("null.length;"),
    text: /^Cannot read properties of null/,
    line: 6,
  },
  {
    name: "an exception in a timer",
    code: createEchoNode("node.after(1, async () => null.length);"),
    text: /^Cannot read properties of null/,
    line: 6,
  },
  {
    name: "an exception in an init hook",
    code: "export function server(node) {\n  node.onInit(() => null.length);\n}",
    text: /^Cannot read properties of null/,
    line: 2,
  },
  {
    name: "an error that is only logged",
    code: createEchoNode('await Promise.reject(new Error("logged")).catch(console.error);'),
    text: /^logged$/,
    line: 6,
  },
  {
    name: "an exception in a handler, after a logged error",
    code: createEchoNode(`${LOG_ERROR}\nnull.length;`),
    text: /^Cannot read properties of null/,
    line: 7,
  },
  {
    name: "an exception in a global timer, after a logged error",
    code: createEchoNode(`${LOG_ERROR}\nsetTimeout(() => null.length);`),
    text: /^Cannot read properties of null/,
    line: 7,
  },
  {
    name: "an exception in a handler, before one in a global timer",
    code: createEchoNode('setTimeout(() => null.length);\nthrow new Error("earlier");'),
    text: /^earlier$/,
    line: 7,
  },
  {
    name: "a thrown string that ends the run, after a logged error",
    code: `export function server(node) {\n${LOG_ERROR}\nnode.onInit(() => { throw "last"; });\n}`,
    text: /^last$/,
    line: null,
  },
  {
    name: "an exception in an init hook, after a logged error",
    code: `export function server(node) {\n${LOG_ERROR}\nnode.onInit(() => null.length);\n}`,
    text: /^Cannot read properties of null/,
    line: 3,
  },
  {
    name: "an endless retry, after a logged error",
    code: createEchoNode(`${LOG_ERROR}\nfunction f() { try { hello(); } catch { f(); } } f();`),
    text: /^hello is not defined$/,
    line: 7,
  },
  {
    name: "a storm, after a logged error",
    code: createEchoNode(`${LOG_ERROR}\nsetTimeout(() => { for (;;) node.send("n0", { type: "x" }, {}); });`),
    text: /too many messages/,
    line: null,
  },
  { name: "an undeclared name", code: createEchoNode("sent(echo);"), text: /^sent is not defined$/, line: 6 },
  {
    name: "a missing import",
    code: 'export function server(node) {\n  const news = message("news");\n}',
    text: /^message is not defined: import it from "@gossip-glomers\/protocol"$/,
    line: 2,
  },
  {
    name: "a missing import of linKv",
    code: "export function server(node) {\n  const store = linKv(node);\n}",
    text: /^linKv is not defined: import it from "@gossip-glomers\/kv-client"$/,
    line: 2,
  },
  {
    name: "an import from the wrong package",
    code: 'import { seqKv } from "@gossip-glomers/protocol";\nexport const server = (node) => seqKv(node);',
    text: /^"@gossip-glomers\/protocol" does not export seqKv: import it from "@gossip-glomers\/kv-client"$/,
    line: 2,
  },
  {
    name: "an error that is caught and retried immediately",
    code: createEchoNode("function f() { try { hello(); } catch { f(); } } f();"),
    text: /^hello is not defined$/,
    line: 6,
  },
  {
    name: "using node outside of server",
    code: 'import { seqKv } from "@gossip-glomers/kv-client";\nconst store = seqKv(node);',
    text: /^`node` is only available inside `server`$/,
    line: 2,
  },
  { name: "a syntax error", code: createEchoNode("const = 1;"), text: /Unexpected token/, line: 6 },
  {
    name: "an exception at the top level",
    code: "\n\nthrow new Error('not today');",
    text: /^not today$/,
    line: 3,
  },
  {
    name: "an unknown package",
    code: 'import { x } from "lodash";\nx();',
    text: /no package lodash/,
    line: 1,
  },
  { name: "a missing server", code: "const a = 1;", text: /must export a function named server/, line: null },
])("$name is reported with its line", async ({ code, text, line }) => {
  const options = "-w echo --node-count 1 --time-limit 1 --rate 1 --no-final-phase";
  const response = await runWorkspace({ step: "1", code, options, seed: 1 });
  const note =
    response.kind === "finished" ? response.error : { text: response.headline, line: response.line };
  expect(note).toEqual({ text: expect.stringMatching(text), line });
});

test("log lines do not count as messages", async () => {
  const code = createEchoNode("for (let i = 0; i < 30_000; i++) console.log(i);");
  const options = "-w echo --node-count 1 --time-limit 1 --rate 1 --no-final-phase";
  const response = await runWorkspace({ step: "1", code, options, seed: 1 });
  expect(response.kind === "stopped" ? response.headline : response.kind).toBe("finished");
});

test("options cannot put a build command into the line that repeats the run", async () => {
  const options = "-w echo --node-count 1 --time-limit 1 --build 'touch file'";
  const request = prepareRun({ step: "1", code: createEchoNode(""), options, seed: 1 });
  if (request.kind === "stopped") throw new Error(request.headline);
  const ignore = (): void => {};
  expect(await simulate(request, ignore, ignore)).toMatchObject({ headline: "These options cannot be run." });
});
