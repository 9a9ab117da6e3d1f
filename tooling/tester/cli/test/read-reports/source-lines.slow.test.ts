/** A report must cite the user's source lines, even though most runs capture no stack traces. */
import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { broadcast, message, type Node } from "@gossip-glomers/protocol";
import { writeFiles } from "@gossip-glomers/test-utils/create-project";
import type { RunCode } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { glomers, glomersInChild, type TempDirectory, useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

/** Reads forget the total. Each line that sends a message ends with a label. */
const COUNTER = `import { linKv } from "@gossip-glomers/kv-client";
import { gCounter, message } from "@gossip-glomers/protocol";

const ping = message("ping");
const hello = message("hello");

export function server(node) {
  const kv = linKv(node);
  node.serve(gCounter, {
    async add({ delta }) { // add
      node.send(node.id, hello, {}); // send
      await node.rpc(node.id, ping, {}); // rpc
      await kv.update("total", (total = 0) => total + delta); // update
    },
    read: () => ({ value: -1 }), // read
  });
  node.on(ping, () => {}); // on
  node.on(hello, () => {});
}
`;

const OPTIONS = "-w g-counter --node-count 2 --time-limit 2 --rate 5 --seed 1".split(" ");

function writeModule(file: string, source: string): TempDirectory {
  const directory = createDirectory();
  writeFiles(directory.path, { [file]: source, "package.json": '{ "type": "module" }' });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(directory.path, "node_modules"));
  return directory;
}

/** Returns the distinct messages of the nodes, each as its type and the line that sent it. */
function listSenders(directory: TempDirectory): ReadonlySet<string> {
  const lines = directory.readCurrentRun("trace.jsonl").trim().split("\n");
  const sends = lines.map((line) => JSON.parse(line)).filter(({ body, src }) => body && /^n\d/.test(src));
  return new Set(sends.map(({ body, source }) => `${body.type} ${source?.file}:${source?.line}`));
}

const findLine = (label: string): number =>
  COUNTER.split("\n").findIndex((line) => line.endsWith(`// ${label}`)) + 1;

test("each message has the line of its send, rpc, call of kv-client or handler, even if it is a retry", async () => {
  const directory = writeModule("src/server.js", COUNTER);
  // Requests need time to fail, and to be retried.
  const losses = ["--time-limit", "10", "--loss", "0.3"];
  await glomers(directory.path, "test", "--module", "src/server.js", ...OPTIONS, ...losses);
  expect(listSenders(directory)).toEqual(
    new Set([
      "init_ok undefined:undefined",
      `hello src/server.js:${findLine("send")}`,
      `ping src/server.js:${findLine("rpc")}`,
      `ping_ok src/server.js:${findLine("on")}`,
      `read src/server.js:${findLine("update")}`,
      `cas src/server.js:${findLine("update")}`,
      `add_ok src/server.js:${findLine("add")}`,
      // A timeout has no stack. The error that `update` throws has the line that awaits it.
      `error src/server.js:${findLine("add")}`,
      `error src/server.js:${findLine("update")}`,
      `read_ok src/server.js:${findLine("read")}`,
    ]),
  );
});

test("the report, the JSON and the stored run name the line, and the page gets its code", async () => {
  const directory = writeModule("server.js", COUNTER);
  const location = `server.js:${findLine("read")}`;
  const { out } = await glomers(directory.path, "test", "--module", "server.js", ...OPTIONS);
  expect(out).toContain(`${location}  read: () => ({ value: -1 }),`);
  expect(JSON.parse(directory.readCurrentRun("code.json")).sources).toEqual([
    { file: "server.js", text: COUNTER },
  ]);
  expect((await glomers(directory.path, "check", "store/latest")).out).toContain(location);
  const json = await glomers(directory.path, "test", "--module", "server.js", ...OPTIONS, "--json");
  expect(json.out).toMatch(new RegExp(`"file": ?"server.js",\\s*"line": ?${findLine("read")}\\b`));
});

/** Every node counts from 1, so the IDs collide. */
const BUILD_REPLY = `const msg = JSON.parse(line);
  const body = { type: msg.body.type + "_ok", in_reply_to: msg.body.msg_id };
  if (msg.body.type === "generate") body.id = ++count;`;

const SHARED_PRELUDE = `import { createInterface } from "node:readline";
let count = 0;
function send({ src, dest }, body) {
  console.log(JSON.stringify({ src: dest, dest: src, body }));
}`;

const onLine = (ending: string): string => `createInterface({ input: process.stdin }).on("line", (line) => {
  ${BUILD_REPLY}
  ${ending} // cited
});`;

const AWAITED_ANSWER = `async function answer(line) {
  ${BUILD_REPLY}
  await new Promise((resolve) => { setTimeout(resolve, 5); });
  return JSON.stringify({ src: msg.dest, dest: msg.src, body }); // cited
}
createInterface({ input: process.stdin }).on("line", async (line) => {
  console.log(await answer(line));
});`;

const BLOCKING_LOOP = `import { readSync } from "node:fs";
const buffer = Buffer.alloc(65536);
for (let length; (length = readSync(0, buffer)) > 0; ) {
  for (const line of buffer.toString("utf8", 0, length).trim().split("\\n")) {
    ${BUILD_REPLY}
    send(msg, body); // cited
  }
}`;

test.each([
  ["calls a helper", onLine("send(msg, body);")],
  ["calls a helper from a timer", onLine("setTimeout(() => send(msg, body), 5);")],
  ["awaits the reply that it writes", AWAITED_ANSWER],
  ["reads stdin synchronously", BLOCKING_LOOP],
])("if one function builds every reply, a finding cites it when the program %s", async (_, program) => {
  const source = `${SHARED_PRELUDE}\n${program}`;
  const directory = writeModule("node.js", source);
  const args = "-w unique-ids --module node.js --node-count 2 --time-limit 2 --seed 1 --json";
  const { out } = await glomers(directory.path, "test", ...args.split(" "));
  const line = source.split("\n").findIndex((text) => text.endsWith("// cited")) + 1;
  expect(JSON.parse(out).tests[0].findings[0]).toMatchObject({ file: "node.js", line });
});

const WRAPPING_COUNTER = `let count = 0;
export function nextId() {
  count = (count + 1) % 3;
  return count;
}`;

const ID_PROGRAM = `import { createInterface } from "node:readline";
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + "_ok", id: nextId(), in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});`;

const ID_SERVER = `import { uniqueIds } from "@gossip-glomers/protocol";
export function server(node) {
  node.serve(uniqueIds, { generate: () => ({ id: nextId() }) });
}`;

describe.each([["program", ID_PROGRAM], ...includeIfNightly(["server module", ID_SERVER])])(
  "for a %s in a workspace, the listing",
  (_, source) => {
    test.each([
      ["shows a sibling package", "counter", true],
      ["omits an installed package", "node_modules/counter", false],
    ])("%s", async (_title, folder, isShown) => {
      const directory = writeModule(
        "packages/app/node.js",
        `import { nextId } from "../${folder}/index.js";\n${source}`,
      );
      writeFiles(join(directory.path, "packages"), {
        "app/package.json": '{ "name": "app", "type": "module" }',
        [`${folder}/package.json`]: '{ "name": "counter", "type": "module" }',
        [`${folder}/index.js`]: WRAPPING_COUNTER,
      });
      const args = "-w unique-ids --module packages/app/node.js --node-count 1 --time-limit 2 --seed 1";
      const { code, out } = await glomers(directory.path, "test", ...args.split(" "));
      expect(code, out).toBe(1);
      expect(out.includes("count = (count + 1) % 3;"), out).toBe(isShown);
      const { sources }: RunCode = JSON.parse(directory.readCurrentRun("code.json"));
      const expected = ["packages/app/node.js", ...(isShown ? ["packages/counter/index.js"] : [])];
      expect(sources.map(({ file }) => file).sort()).toEqual(expected);
    });
  },
);

test("a bundle without a source map gets no lines", async () => {
  const directory = writeModule("dist/index.js", COUNTER);
  const { code } = await glomers(directory.path, "test", "--module", "dist/index.js", ...OPTIONS);
  expect(code).toBe(1);
  expect(directory.readCurrentRun("trace.jsonl")).not.toContain('"source"');
});

test("a server whose repeat differs keeps its first run", async () => {
  // With this call, the nodes of all runs share a realm.
  const source = `import vm from "node:vm"; vm.isContext({});\nglobalThis.starts ??= 0;\n${COUNTER.replace("-1", "-starts").replace("const kv", "starts += 1; const kv")}`;
  const directory = writeModule("server.js", source);
  await glomers(directory.path, "test", "--module", "server.js", ...OPTIONS);
  expect(directory.readCurrentRun("trace.jsonl")).toContain('"value":-2');
  expect(directory.readCurrentRun("trace.jsonl")).not.toContain('"source"');
});

test("the repeat does not log a node's console a second time", async () => {
  const directory = writeModule("server.js", COUNTER.replace("// add", 'console.log("adding", delta);'));
  const { out } = await glomersInChild({}, directory.path, "test", "--module", "server.js", ...OPTIONS);
  const adds = directory.readCurrentRun("history.edn").match(/:type :invoke, :process \d+, :f :add/g) ?? [];
  const logs = ["n0", "n1"].map((node) => directory.readCurrentRun(`node-logs/${node}.log`)).join("");
  expect(out).toContain(`server.js:${findLine("read")}`);
  expect(out).not.toMatch(/^adding /m);
  expect(logs.match(/^adding /gm)).toHaveLength(adds.length);
});

test("a run that passes is not repeated, and a failure of simulate names the line in this file", async () => {
  const tell = message<{ value: number }>("tell");
  let starts = 0;
  function server(node: Node): void {
    const values: number[] = [];
    starts += 1;
    node.on(tell, ({ value }) => values.push(value));
    node.serve(broadcast, {
      topology() {},
      broadcast({ message: value }) {
        for (const id of node.nodeIds) node.send(id, tell, { value: Number(value) }); // tells
      },
      read: () => ({ messages: values }),
    });
  }
  await simulate(server, { workload: "broadcast", nodes: 3, seeds: 1 });
  expect(starts).toBe(3);

  const lines = readFileSync(import.meta.filename, "utf8").split("\n");
  const line = lines.findIndex((text) => text.endsWith("// tells")) + 1;
  const failing = simulate(server, { workload: "broadcast", nodes: 3, faults: ["partition"] });
  await expect(failing).rejects.toThrow(`test/read-reports/source-lines.slow.test.ts:${line})`);
});

describe("a program in JavaScript", () => {
  /** An echo node with the given handlers, each on a line of its own. */
  function createEcho(onInit: string, onEcho: string): TempDirectory {
    const lines = [
      'import { createInterface } from "node:readline";',
      "for await (const line of createInterface({ input: process.stdin })) {",
      "  const { src, dest, body } = JSON.parse(line);",
      "  const reply = (fields) => console.log(JSON.stringify({ src: dest, dest: src, body: { in_reply_to: body.msg_id, ...fields } }));",
      `  if (body.type === "init") { ${onInit} }`,
      `  if (body.type === "echo") { ${onEcho} }`,
      "}",
    ];
    return writeModule("echo.mjs", lines.join("\n"));
  }

  const INIT_OK = 'reply({ type: "init_ok" });';
  const ECHO_OK = 'reply({ type: "echo_ok", echo: body.echo });';
  const WRONG_ECHO = 'reply({ type: "echo_ok", echo: "wrong" });';
  const BOTH_LINES = new Set(["init_ok echo.mjs:5", "echo_ok echo.mjs:6"]);
  const CHALLENGE = "challenges 1 --virtual --module echo.mjs --seed 1".split(" ");

  test("takes no stacks for a challenge that it passes", async () => {
    const directory = createEcho(INIT_OK, ECHO_OK);
    expect((await glomers(directory.path, ...CHALLENGE)).code).toBe(0);
    expect(directory.readCurrentRun("trace.jsonl")).not.toContain('"source"');
  });

  test("has its lines in a pass of glomers test", async () => {
    const directory = createEcho(INIT_OK, ECHO_OK);
    const args = "test -w echo --module echo.mjs --time-limit 2 --seed 1".split(" ");
    expect((await glomers(directory.path, ...args)).code).toBe(0);
    expect(listSenders(directory)).toEqual(BOTH_LINES);
  });

  test.each([
    ["a failure", WRONG_ECHO, 1],
    ["a warning", ECHO_OK + ECHO_OK, 0],
  ])("has its lines for %s in a challenge", async (_, onEcho, exitCode) => {
    const directory = createEcho(INIT_OK, onEcho);
    const { code, out } = await glomers(directory.path, ...CHALLENGE, "--json");
    expect(code).toBe(exitCode);
    expect(out).toMatch(/"file": ?"echo.mjs",\s*"line": ?6\b/);
    expect(listSenders(directory)).toEqual(BOTH_LINES);
  });

  test("has its lines for a failed setup in a challenge", async () => {
    const directory = createEcho('reply({ type: "ready" });', ECHO_OK);
    await glomers(directory.path, ...CHALLENGE, "--virtual");
    expect(listSenders(directory)).toEqual(new Set(["ready echo.mjs:5"]));
  });

  test("has its lines for a failure in a sweep", async () => {
    const directory = createEcho(INIT_OK, WRONG_ECHO);
    await glomers(directory.path, ..."sweep -w echo --module echo.mjs --seeds 1 --budget 0".split(" "));
    expect(listSenders(directory)).toEqual(BOTH_LINES);
  });
});
