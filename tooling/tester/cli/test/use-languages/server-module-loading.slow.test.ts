/** How the modules of a server are loaded, and what they see of the machine. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject, type Files, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { bin, glomers, glomersInChild, installLibraries, useTempDirectories } from "../utils/glomers.ts";
import { endIdleWorkers } from "../utils/warm-workers.ts";

const createDirectory = useTempDirectories();

// Some of these servers define globals or register loaders.
afterAll(endIdleWorkers);

const ESM_HEADER = 'import { uniqueIds } from "@gossip-glomers/protocol";';

/** This server throws if it shares the counter `next` with another node. */
const SERVER_BODY = `function server(node) {
  if (next() !== 1) throw new Error("the counter is shared");
  node.serve(uniqueIds, { generate: () => ({ id: node.id + " " + next() }) });
}`;

const USES_VM = 'import vm from "node:vm"; vm.runInNewContext("1");';

const ESM_COUNTER = "let count = 0; export const next = () => ++count;";
const CJS_COUNTER = "let count = 0; exports.next = () => ++count;";

function toEsModule(preamble: string): string {
  return `${ESM_HEADER}\n${preamble}\nexport ${SERVER_BODY}`;
}

function writeBesideLibraries(files: Files) {
  const directory = createDirectory();
  writeFiles(directory.path, files);
  installLibraries(directory.path);
  return directory;
}

/** The first file is the entry point. n2 restarts, so it needs a second instance. */
function listArguments(files: Files): string[] {
  const options = `test -w unique-ids --module ${Object.keys(files)[0]} --node-count 3 --time-limit 5 --seed 1`;
  return [...options.split(" "), "--at", "2-3s kill n2", "--at", "4s n2 generate"];
}

test.each<[kind: string, files: Files]>([
  [
    "TypeScript",
    {
      "server.ts": toEsModule('import { type Count, next } from "./count.js";'),
      "count.ts": `export type Count = number; enum Step { One = 1 }\n${ESM_COUNTER.replace("++count", "(count += Step.One)")}`,
    },
  ],
  [
    "plugins that are loaded by computed names",
    {
      "server.mjs": toEsModule(`import { plugins } from "./plugins.mjs";
        for (const name of ["count.ts"]) await import(new URL("plugins/" + name, import.meta.url));
        const [next] = plugins;`),
      "plugins.mjs": "export const plugins = [];",
      "plugins/count.ts": `import { plugins } from "../plugins.mjs"; ${ESM_COUNTER} plugins.push(next);`,
    },
  ],
  ...includeIfNightly(
    [
      "an ES module",
      { "server.mjs": toEsModule('import { next } from "./count.mjs";'), "count.mjs": ESM_COUNTER },
    ],
    [
      "a module whose only await is before parentheses",
      { "server.mjs": toEsModule(`await (0); ${ESM_COUNTER}`) },
    ],
    [
      "CommonJS",
      {
        "server.cjs": `const { uniqueIds } = require("@gossip-glomers/protocol");
        const { next } = require("./count");
        if (require.main === module) throw new Error("it runs as a program");
        exports.server = ${SERVER_BODY}`,
        "count.js": CJS_COUNTER,
      },
    ],
    [
      "a module that creates its own require",
      {
        "server.mjs": toEsModule(`import { createRequire } from "node:module";
        const require = createRequire(import.meta.url);
        const { next } = require("./count.cjs");`),
        "count.cjs": CJS_COUNTER,
      },
    ],
    [
      "a module that awaits an import, a file and a timer",
      {
        "server.mjs": toEsModule(`import { readFile } from "node:fs/promises";
        const { next } = await import("./count.mjs");
        if ((await readFile(new URL("note.txt", import.meta.url), "utf8")) !== "hello") throw new Error("no file");
        await new Promise((resolve) => setTimeout(resolve, 5));
        await readFile(import.meta.filename);`),
        "count.mjs": ESM_COUNTER,
        "note.txt": "hello",
      },
    ],
    [
      "modules that import each other through an index",
      {
        "server.mjs": toEsModule('import { next } from "./index.mjs";'),
        "index.mjs": 'export * from "./count.mjs";\nexport { next } from "./next.mjs";',
        "count.mjs": "export class Counter { count = 0; }",
        "next.mjs": `import { Counter } from "./index.mjs";
        const counter = new Counter();
        export const next = () => ++counter.count;`,
      },
    ],
    [
      "a module whose function is called by an import as that loads",
      {
        "server.mjs": toEsModule(`import {
          first, // The comment must not hide the rest.
        } from "./first.mjs";
        import { next } from "./count.mjs";
        export default function getFirst() { return first; }
        export { getFirst as "get-first" };`),
        "first.mjs": "export const first = 1;",
        "count.mjs": `import getFirst from "./server.mjs";
        let count = getFirst();
        export const next = () => count++;`,
      },
    ],
    [
      "a module that declares a variable named exports",
      { "server.mjs": toEsModule(`const exports = {}; ${ESM_COUNTER}`) },
    ],
    [
      "a module that imports a file with a query",
      { "server.mjs": toEsModule(`import "./empty.mjs?v=2"; ${ESM_COUNTER}`), "empty.mjs": "" },
    ],
    [
      "a file that is required by a computed name",
      {
        "server.cjs": `const { uniqueIds } = require("@gossip-glomers/protocol");
        const { next } = require(__dirname + "/count");
        exports.server = ${SERVER_BODY}`,
        "count.js": CJS_COUNTER,
      },
    ],
    [
      "a module that imports packages and JSON",
      {
        "server.mjs": toEsModule(`import one from "old"; import { two } from "new";
        import data from "./data.json" with { type: "json" };
        const computed = await import(["n", "ew"].join(""));
        if (one + two + computed.two + data.three++ !== 8 || import.meta.main) throw new Error("wrong imports");
        ${ESM_COUNTER}`),
        "data.json": '{ "three": 3 }',
        "node_modules/old/package.json": "{}",
        "node_modules/old/index.js": "module.exports = 1;",
        "node_modules/new/package.json": '{ "type": "module", "exports": "./main.js" }',
        "node_modules/new/main.js": "export const two = await 2;",
      },
    ],
    [
      "a global that can be defined only once",
      {
        "server.ts": toEsModule(`Object.defineProperty(globalThis, "state", { value: { count: 0 } });
        const next = (): number => ++state.count;`),
      },
    ],
    [
      "a package that refuses a plugin's second entry",
      {
        "server.mjs": toEsModule(`import registry from "registry";
        await import(["./plugin", "mjs"].join("."));
        const { next } = registry;`),
        "plugin.mjs": `import registry from "registry"; ${ESM_COUNTER}
        Object.freeze(Object.assign(registry, { next }));`,
        "node_modules/registry/package.json": "{}",
        "node_modules/registry/index.js": "",
      },
    ],
    [
      "a module that only the server's own loader finds",
      {
        "server.mjs": toEsModule(`import { register } from "node:module";
        register("./aliases.mjs", import.meta.url);
        const { next } = await import("@/count");`),
        "aliases.mjs":
          'export const resolve = (name, context, next) => next(name === "@/count" ? "./count.mjs" : name, context);',
        "count.mjs": ESM_COUNTER,
      },
    ],
  ),
])("each node gets its own instance of %s, and the seed repeats the run", async (_, files) => {
  const { path, readCurrentRun } = writeBesideLibraries(files);
  const recordTrace = async (): Promise<string> => {
    const { out, err } = await glomers(path, ...listArguments(files));
    expect(err + out).not.toMatch(/Error|Failed/);
    return readCurrentRun("trace.jsonl");
  };
  const trace = await recordTrace();
  expect(trace).toMatch(/"src":"n2".*"id":"n2 2"/);
  expect((await recordTrace()) === trace).toBe(true);
});

test("ids from a package's counter collide, and the listing has what the handler logged", async () => {
  const files = {
    "server.mjs": `${ESM_HEADER} import { next } from "counter";
      export const server = (node) => node.on(uniqueIds.generate, () => {
        console.log("about to", "count");
        return { id: next() };
      });`,
    "node_modules/counter/package.json": "{}",
    "node_modules/counter/index.js": CJS_COUNTER,
  };
  const args = "test -w unique-ids --module server.mjs --node-count 2 --time-limit 2 --seed 1".split(" ");
  const { code, out } = await glomers(writeBesideLibraries(files).path, ...args);
  expect(out).toMatch(/server\.mjs:3 .*about to count/);
  expect(code).toBe(exitCode.invalid);
});

test("a package gets the seeded globals too", async () => {
  const files = {
    "server.mjs": `${ESM_HEADER} import draw from "ids";
      export const server = (node) => node.serve(uniqueIds, { generate: () => ({ id: draw() }) });`,
    "node_modules/ids/package.json": "{}",
    "node_modules/ids/index.js":
      "module.exports = () => [Date.now(), Math.random(), crypto.randomUUID()].join();",
  };
  const { path, readCurrentRun } = writeBesideLibraries(files);
  expect(await glomers(path, ...listArguments(files))).toMatchObject({ code: exitCode.valid });
  const trace = readCurrentRun("trace.jsonl");
  await glomers(path, ...listArguments(files));
  expect(readCurrentRun("trace.jsonl") === trace).toBe(true);
});

test.each<[mistake: string, preamble: string, message: string]>([
  ["a name that its own file lacks", 'import { nxt } from "./count.mjs";', "'nxt'"],
  [
    "a name that a package lacks",
    'import { seqKv } from "@gossip-glomers/protocol";',
    "@gossip-glomers/kv-client",
  ],
  ["a package that is not installed", 'import "absent";', "absent"],
  ["a file that throws", 'import "./throws.mjs";', "throws.mjs:2"],
])("importing %s is a bad argument", async (_, preamble, message) => {
  const files = { "server.mjs": toEsModule(preamble), "count.mjs": ESM_COUNTER, "throws.mjs": "\nnull.x;" };
  const { code, err } = await glomers(writeBesideLibraries(files).path, ...listArguments(files));
  expect(err).toContain(message);
  expect(code).toBe(exitCode.badArguments);
});

test.each([
  ["one realm", ""],
  ["a whole program", "process.pid;"],
])("an exception at the top of a server for %s is marked, without a frame of ours", async (_, preamble) => {
  const files = { "server.mjs": toEsModule(`${preamble}\nconst size = config.size;`) };
  // The path of a linked library has no `node_modules`, which makes its frames harder to recognise.
  const path = createProject(files);
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(path, "node_modules"));
  const { code, err } = await glomers(path, ...listArguments(files));
  expect(err).toMatch(/^▶ +server\.mjs:3 +const size = config\.size;$/m);
  expect(err.match(/^ +at .*/gm)).toEqual(["    at server.mjs:3"]);
  expect(code).toBe(exitCode.badArguments);
});

test("a module sees --env and the shell's variables, and prints once for each start of a node", async () => {
  const preamble = `console.log(process.env.GREETING, process.env.WHO); ${ESM_COUNTER}`;
  const files = { "server.mjs": toEsModule(preamble) };
  const { path, readCurrentRun } = writeBesideLibraries(files);
  const args = [...listArguments(files), "--env", "WHO=you"];
  const { out } = await glomersInChild({ GREETING: "hello" }, path, ...args);
  expect(readCurrentRun("node-logs/n0.log")).toBe("hello you\n");
  expect(readCurrentRun("node-logs/n2.log")).toBe("hello you\nhello you\n");
  expect(out).not.toContain("hello");
  expect(out).toMatch(/store\S+node-logs$/m);
});

test("a handler reads real files, and each node has a data directory of its own", async () => {
  const files = {
    "server.mjs": `${ESM_HEADER} import fs from "node:fs"; import { readFile } from "node:fs/promises";
      fs.appendFileSync(process.env.GLOMERS_DATA_DIR + "/starts", ".");
      const log = fs.createWriteStream("ids.log", { flags: "a" });
      let count = 0;
      export const server = (node) => node.serve(uniqueIds, {
        async generate() {
          const starts = fs.readFileSync(process.env.GLOMERS_DATA_DIR + "/starts", "utf8");
          const id = (await readFile("prefix.txt", "utf8")) + node.id + starts + ++count;
          await new Promise((resolve) => log.write(id, resolve));
          console.error(await readFile("ids.log", "utf8"));
          return { id };
        },
      });`,
    "prefix.txt": "id-",
  };
  const { path, readCurrentRun } = writeBesideLibraries(files);
  expect(await glomers(path, ...listArguments(files))).toMatchObject({ code: exitCode.valid, err: "" });
  expect(readCurrentRun("node-logs/n2.log")).toContain("id-n2..1\n");
  expect(existsSync(join(path, "ids.log"))).toBe(false);
});

/** Runs two nodes that are never restarted. */
function testOnce(path: string, module: string) {
  return glomers(
    path,
    ...`test -w unique-ids --module ${module} --node-count 2 --time-limit 2 --seed 1`.split(" "),
  );
}

const SERVE_IDS = "node.serve(uniqueIds, { generate: () => ({ id: crypto.randomUUID() }) });";

test("a seed gives a server the same random numbers as a whole program and in one realm", async () => {
  const server = `${ESM_HEADER} import { randomInt } from "node:crypto";
    export const server = (node) => node.serve(uniqueIds, {
      generate: () => ({ id: [Math.random(), node.runtime.random(), crypto.randomUUID(), randomInt(99)].join() }),
    });`;
  const { path, readCurrentRun } = writeBesideLibraries({
    "one.mjs": server,
    "whole.mjs": `${server} process.pid;`,
  });
  async function recordHistory(module: string): Promise<string> {
    expect(await testOnce(path, module)).toMatchObject({ code: exitCode.valid });
    return readCurrentRun("history.edn");
  }
  expect(await recordHistory("whole.mjs")).toBe(await recordHistory("one.mjs"));
});

test("the nodes of a run find no file that our trial start has written or removed", async () => {
  const server = `${ESM_HEADER} import fs from "node:fs";
    export function server(node) {
      node.onInit(() => {
        fs.mkdirSync(node.id);
        fs.renameSync(node.id + ".todo", node.id + "/members");
        fs.appendFileSync(node.id + "/members", node.nodeIds.join());
        if (!fs.readFileSync(node.id + "/members", "utf8").startsWith("all: ")) throw new Error("lost");
      });
      ${SERVE_IDS}
    }`;
  const { path } = writeBesideLibraries({ "server.mjs": server, "n0.todo": "all: ", "n1.todo": "all: " });
  expect(await testOnce(path, "server.mjs")).toMatchObject({ code: exitCode.valid, err: "" });
  expect(readFileSync(join(path, "n0.todo"), "utf8")).toBe("all: ");
});

test("a handler may call a package that loads a file by a computed path", async () => {
  const files = {
    "server.mjs": `${ESM_HEADER} import load from "lazy";
      export const server = (node) => node.serve(uniqueIds, {
        generate: () => ({ id: load("prefix") + crypto.randomUUID() }),
      });`,
    "node_modules/lazy/package.json": "{}",
    "node_modules/lazy/index.js": "module.exports = (name) => require([__dirname, name].join('/'));",
    "node_modules/lazy/prefix.js": 'module.exports = "id-";',
  };
  expect(await testOnce(writeBesideLibraries(files).path, "server.mjs")).toMatchObject({
    code: exitCode.valid,
    err: "",
  });
});

test.each([
  '"./handlers/" + name',
  ...includeIfNightly(
    'new URL("handlers/" + name, import.meta.url)',
    'import.meta.dirname + "/handlers/" + name',
    'process.cwd() + "/handlers/" + name',
  ),
])("a handler may import %s, and each node gets its own instance", async (specifier) => {
  const { path } = writeBesideLibraries({
    "server.mjs": `${ESM_HEADER} const name = "count.ts"; let calls = 0;
      export const server = (node) => node.serve(uniqueIds, {
        async generate() {
          const { next } = await import(${specifier});
          return { id: next() === ++calls ? node.id + " " + calls : "shared" };
        },
      });`,
    "handlers/count.ts": ESM_COUNTER,
  });
  expect(await testOnce(path, "server.mjs")).toMatchObject({ code: exitCode.valid, err: "" });
});

test("a report quotes a file that was imported by a computed name", async () => {
  const bug = "export const generate = (request) => request.missing.id;";
  const { path } = writeBesideLibraries({
    "server.mjs": `${ESM_HEADER} export const server = (node) => node.serve(uniqueIds, {
      generate: async (request) => (await import(["./ids", "mjs"].join("."))).generate(request),
    });`,
    "ids.mjs": bug,
  });
  expect((await testOnce(path, "server.mjs")).out).toContain(bug);
});

test.each(["pre", ...includeIfNightly("./node_modules/pre")])(
  "a handler may require what only Node can load, by a name computed from %s",
  async (start) => {
    const { path } = writeBesideLibraries({
      "server.cjs": `const { uniqueIds } = require("@gossip-glomers/protocol");
        exports.server = (node) => node.serve(uniqueIds, {
          generate: () => ({ id: require("${start}" + "fix") + crypto.randomUUID() }),
        });`,
      // Like a native addon, this file has an extension that virtual time does not compile.
      "node_modules/prefix/package.json": '{ "main": "main.addon" }',
      "node_modules/prefix/main.addon": 'module.exports = "id-";',
    });
    expect(await testOnce(path, "server.cjs")).toMatchObject({ code: exitCode.valid });
  },
);

test("a handler reaches the files around its package, and copies them to its data directory", async () => {
  const server = `${ESM_HEADER} import fs from "node:fs";
    export const server = (node) => node.serve(uniqueIds, {
      generate() {
        const copy = process.env.GLOMERS_DATA_DIR + "/prefix.txt";
        fs.copyFileSync(new URL("../prefix.txt", import.meta.url), copy);
        fs.renameSync(copy, new URL("../used.txt", import.meta.url));
        console.error(fs.readFileSync("used.txt", "utf8"));
        return { id: crypto.randomUUID() };
      },
    });`;
  const { path, readCurrentRun } = writeBesideLibraries({
    "node/server.mjs": server,
    "node/package.json": "{}",
    "prefix.txt": "id-",
  });
  expect(await testOnce(path, "node/server.mjs")).toMatchObject({ code: exitCode.valid, err: "" });
  expect(readCurrentRun("node-logs/n0.log")).toMatch(/^id-$/m);
});

test.each<[need: string, preamble: string, handler: string]>([
  ["as a package loads", 'import one from "sandbox";', "one"],
  ["in a handler", 'import { runInNewContext } from "node:vm";', 'runInNewContext("1")'],
])(
  "a server that needs Node's real modules %s passes in one realm, with a note",
  { tags: "nightly" },
  async (_, preamble, one) => {
    const files = {
      "server.mjs": toEsModule(`${preamble} let count = 0; const next = () => (count += ${one});`),
      "node_modules/sandbox/package.json": "{}",
      "node_modules/sandbox/index.js": 'module.exports = require("node:vm").runInNewContext("1");',
    };
    const { code, err } = await glomersInChild({}, writeBesideLibraries(files).path, ...listArguments(files));
    expect(err).toMatch(/^note: n0 uses vm\.runInNewContext/);
    expect(code).toBe(exitCode.valid);
  },
);

test.each(["test --seed 1", ...includeIfNightly("sweep --seeds 3")])(
  "under %s, a server whose package needs Node's real modules only in a handler passes, with one note",
  async (command) => {
    const { path, readCurrentRun } = writeBesideLibraries({
      "server.mjs": `${ESM_HEADER} import evaluate from "sandbox"; let count = 0;
        export const server = (node) => node.serve(uniqueIds, {
          generate: () => ({ id: node.id + " " + (count += evaluate("1")) }),
        });`,
      "node_modules/sandbox/package.json": "{}",
      "node_modules/sandbox/index.js": 'module.exports = (code) => require("node:vm").runInNewContext(code);',
    });
    const options = "-w unique-ids --module server.mjs --time-limit 1";
    const { code, err } = await glomersInChild({}, path, ...`${command} ${options}`.split(" "));
    expect(err.match(/^note: .*runInNewContext/gm)).toHaveLength(1);
    expect(code).toBe(exitCode.valid);
    // The stored run has none of the first attempt's events.
    if (command.startsWith("test")) expect(readCurrentRun("node-logs/n1.log")).toBe("");
  },
);

test.each([
  ["test -w echo --time-limit 1 --seed 1", USES_VM],
  ...includeIfNightly(
    ["test -w echo --time-limit 1 --seed 1", 'import evaluate from "sandbox";'],
    ["sweep -w echo --time-limit 1 --seeds 1 --budget 0", 'import evaluate from "sandbox";'],
    ["challenges 1 --virtual", USES_VM],
  ),
])("under %s, a failure says that the nodes had real files after %s", async (command, preamble) => {
  const { path, readCurrentRun } = writeBesideLibraries({
    "server.mjs": `import { echo } from "@gossip-glomers/protocol"; ${preamble}
      const compute = () => (typeof evaluate === "function" ? evaluate("1") : 1);
      export const server = (node) => node.serve(echo, { echo: () => ({ echo: compute() }) });`,
    "node_modules/sandbox/package.json": "{}",
    "node_modules/sandbox/index.js": 'module.exports = (code) => require("node:vm").runInNewContext(code);',
  });
  const { code, out } = await glomers(path, ...command.split(" "), "--module", "server.mjs");
  expect(out.replace(/\s+/g, " ")).toContain("had real files");
  // This sweep writes no page.
  if (!command.startsWith("sweep"))
    expect(readCurrentRun("page.html")).toMatch(/"caveat":"[^"]*had real files/);
  expect(code).toBe(exitCode.invalid);
});

const RUN_SERVER = `import { runServer } from "@gossip-glomers/protocol/stdio";
  import { server } from "./server.mjs";
  runServer(server);`;

const PRINTS_AT_LOAD = `console.log("starting up"); ${ESM_COUNTER}`;
const PRINTS_LATER =
  'let count = 0; const next = () => { if (count > 3) console.log("busy"); return ++count; };';

test.each<[when: string, preamble: string, bin: string, quote: string | null]>([
  ["before runServer", PRINTS_AT_LOAD, RUN_SERVER, '"starting up"'],
  ...includeIfNightly(
    ["under runServer", PRINTS_LATER, RUN_SERVER, null],
    [
      "after a redirect",
      PRINTS_AT_LOAD,
      `import "@gossip-glomers/protocol/console-to-stderr";\n${RUN_SERVER}`,
      null,
    ],
  ),
])("a console.log %s gets a warning only if it reaches the bin's stdout", async (_, preamble, bin, quote) => {
  const files = { "server.mjs": toEsModule(preamble), "bin.mjs": bin };
  const { code, err } = await glomersInChild({}, writeBesideLibraries(files).path, ...listArguments(files));
  expect(err).toEqual(quote === null ? "" : expect.stringContaining(quote));
  expect(code).toBe(exitCode.valid);
});

test("challenges fails a server whose bin prints to stdout", async () => {
  const { path } = writeBesideLibraries({ "server.mjs": toEsModule(PRINTS_AT_LOAD), "bin.mjs": RUN_SERVER });
  const args = "challenges 2 --module server.mjs --virtual --json".split(" ");
  const { code, out } = await glomers(path, ...args);
  expect(JSON.parse(out).tests[0].findings[0]).toMatchObject({ kind: "not-json" });
  expect(code).toBe(exitCode.invalid);
});

test("servers that must run in one realm, and share their values there, get no verdict", async () => {
  const server = `import { broadcast } from "@gossip-glomers/protocol";
    ${USES_VM}
    const values = (globalThis.values ??= new Set());
    export const server = (node) => node.serve(broadcast, {
      topology() {},
      broadcast: ({ message }) => void values.add(message),
      read: () => ({ messages: [...values] }),
    });`;
  const { path } = writeBesideLibraries({ "server.mjs": server });
  const { code, err } = await glomers(path, ..."test -w broadcast --module server.mjs --seed 1".split(" "));
  // Only the advice on shared state names this function.
  expect(err).toContain("`server`");
  expect(code).toBe(exitCode.crashed);
});

test("an error that the host creates is an instance of the server's RpcError", async () => {
  const server = `import { kv, RpcError, uniqueIds } from "@gossip-glomers/protocol";
    export const server = (node) => node.serve(uniqueIds, {
      async generate() {
        const error = await node.rpc("lin-kv", kv.read, { key: "missing" }).catch((thrown) => thrown);
        return { id: error instanceof RpcError ? crypto.randomUUID() : "foreign" };
      },
    });`;
  const files = { "server.mjs": server };
  expect(await glomers(writeBesideLibraries(files).path, ...listArguments(files))).toMatchObject({
    code: exitCode.valid,
  });
});

test("a debugger that knows only the main thread stops at a breakpoint in a server", {
  tags: "nightly",
}, async () => {
  const files = { "server.ts": toEsModule(ESM_COUNTER) };
  const { path } = writeBesideLibraries(files);
  const child = spawn(process.execPath, ["--inspect-brk=0", bin, ...listArguments(files)], { cwd: path });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [banner] = await once(child.stderr, "data");
  const socket = new (Reflect.get(globalThis, "WebSocket"))(/ws:\S+/.exec(String(banner))?.[0] ?? "");
  await once(socket, "open");
  const send = (method: string, params = {}): void => socket.send(JSON.stringify({ id: 1, method, params }));
  const functionName = new Promise((resolve) => {
    socket.onmessage = ({ data }: { data: string }) => {
      const { method, params } = JSON.parse(data);
      // Node prints its address before it waits, and ignores this command until then.
      if (method === "NodeRuntime.waitingForDebugger") send("Runtime.runIfWaitingForDebugger");
      if (method !== "Debugger.paused") return;
      if (params.hitBreakpoints.length > 0) resolve(params.callFrames[0].functionName);
      else send("Debugger.resume");
    };
  });
  send("Debugger.enable");
  // Lines count from 0, and this one checks the counter.
  send("Debugger.setBreakpointByUrl", { url: `file://${path}/server.ts`, lineNumber: 3 });
  send("NodeRuntime.enable");
  expect(await functionName).toBe("server");
});

test("Ctrl-C ends a run that is simulated faster than it is stored", { tags: "nightly" }, async () => {
  // By 8 s, the worker has sent more event batches than its backpressure limit.
  const files = {
    "server.mjs": toEsModule(`setTimeout(() => console.log("under way"), 8_000); ${ESM_COUNTER}`),
  };
  const args = "test -w unique-ids --module server.mjs --time-limit 100000 --rate 1000 --seed 1".split(" ");
  const child = spawn(process.execPath, [bin, ...args, "--log-stderr"], {
    cwd: writeBesideLibraries(files).path,
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  await new Promise<void>((resolve) => {
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk) => String(chunk).includes("under way") && resolve());
  });
  child.kill("SIGINT");
  const [code] = await once(child, "exit");
  expect(code).toBe(exitCode.interrupted);
});
