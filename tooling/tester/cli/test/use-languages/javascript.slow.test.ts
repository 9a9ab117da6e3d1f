/** Plain JavaScript and TypeScript programs with `--module`. */

import { existsSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { phrase } from "@gossip-glomers/diagnostics";
import { parseTrace } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { describeEarlyStop } from "../../src/print/sweep-text.ts";
import { VIRTUAL_TIME_NOTE } from "../../src/program/virtual-time-advice.ts";
import { ProgramRunner } from "../../src/serve/program-runner.ts";
import { createTestDirectory, glomers, type TempDirectory } from "../utils/glomers.ts";
import { echoNode, REPLY, SHORT_ECHO, writeFiles } from "../utils/javascript-programs.ts";
import { ANY_NUMBER, ANY_PHRASE, ANY_WORD, toPattern } from "../utils/wording.ts";

async function runEcho(directory: TempDirectory, module: string, ...args: readonly string[]) {
  const result = await glomers(directory.path, ...SHORT_ECHO, "--module", module, "--seed", "1", ...args);
  const trace = result.code === 254 ? null : directory.readCurrentRun("trace.jsonl");
  const events = trace === null ? [] : parseTrace(trace).events;
  const logs = events.flatMap((event) => (event.kind === "log" && event.node === "n0" ? [event.line] : []));
  return { ...result, trace, events, logs };
}

/** Returns the distinct source lines with which a report's diagram labels its messages. */
function listLabels(report: string): readonly string[] {
  return [...new Set(report.match(/(?<=\(message\s+\d+,\s+)\S+:\d+/g))];
}

describe("modules", () => {
  it("an ES module has top-level await, import.meta, JSON, cycles and npm dependencies", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`
        import { createRequire } from "node:module";
        import { slow, isMain } from "./slow.mjs";
        import legacy, { named } from "legacy";
        import { condition } from "dual";
        import data from "./data.json" with { type: "json" };
        const require = createRequire(import.meta.url);
        const { late } = await import("./late.mjs");
        console.error(slow, isMain, import.meta.main, legacy.named, named, data.x, late, condition, require("dual"));`),
      "slow.mjs": `import { setTimeout } from "node:timers/promises";
        export const slow = await setTimeout(5, "slow"), isMain = import.meta.main;`,
      "late.mjs": `import { slow } from "./slow.mjs"; export default function prefix() { return "late-"; }
        import { early } from "./cycle.mjs"; export let late; late = early() + slow;`,
      "cycle.mjs": 'import prefix from "./late.mjs"; export const early = () => prefix();',
      "data.json": '{ "x": 7 }',
      "node_modules/legacy/index.js": 'exports.named = "named"; require("node:net");',
      "node_modules/dual/package.json": '{ "exports": { "import": "./a.mjs", "require": "./b.cjs" } }',
      "node_modules/dual/a.mjs": 'export const condition = "import";',
      "node_modules/dual/b.cjs": 'module.exports = "require";',
    });
    const { code, logs } = await runEcho(directory, "main.mjs");
    expect([code, logs]).toEqual([0, ["slow false true named named 7 late-slow import require"]]);
  });

  it("a module in an import cycle sees the names that are re-exported from modules that run later", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode('import { get } from "./index.mjs"; console.error(get());'),
      "index.mjs": 'export * from "./first.mjs"; export * from "./second.mjs";',
      "first.mjs": 'import { value } from "./alias.mjs"; export const get = () => value;',
      "alias.mjs": 'export * from "./index.mjs";',
      "second.mjs": 'export const value = "second";',
    });
    expect((await runEcho(directory, "main.mjs")).logs).toEqual(["second"]);
  });

  it("a program with an import cycle starts, although exponentially many import paths lead to a module", async () => {
    const files: Record<string, string> = {
      "main.mjs": echoNode('import "./index.mjs";'),
      "index.mjs": 'export * from "./first.mjs"; export * from "./layer-60.mjs";',
      "first.mjs": 'import "./index.mjs";',
      "layer-0.mjs": "export {};",
      "layer-1.mjs": "export {};",
    };
    for (let layer = 2; layer <= 60; layer++) {
      files[`layer-${layer}.mjs`] = `import "./layer-${layer - 1}.mjs"; import "./layer-${layer - 2}.mjs";`;
    }
    expect((await runEcho(writeFiles(files), "main.mjs")).code).toBe(0);
  });

  it("a module that no string literal names is loaded on demand, once for each node", async () => {
    const directory = writeFiles({
      "main.cjs": echoNode(`const load = (name) => require(require("node:path").join(__dirname, name));
        import(["./la", "te.mjs"].join("")).then(({ late }) =>
          console.error(load("typed.ts").count, load("data.json").x, require("generated"), late));`),
      "typed.ts": 'import state from "./state.cjs"; export const count: number = ++state.count;',
      "late.mjs": 'import state from "./state.cjs"; export const late = await ++state.count;',
      "state.cjs": "exports.count = 0;",
      "data.json": '{ "x": 7 }',
      "node_modules/generated/index.js": "module.exports = require(String.raw`./snippet.js`);",
      "node_modules/generated/snippet.js": 'module.exports = "snippet";',
    });
    const { code, events } = await runEcho(directory, "main.cjs");
    const logs = events.flatMap((event) => (event.kind === "log" ? [event.line] : []));
    expect([code, logs]).toEqual([0, ["2 7 snippet 1", "2 7 snippet 1"]]);
  });

  it("a CommonJS module has Node's `module` and `require.cache`", async () => {
    const directory = writeFiles({
      "main.cjs": echoNode(`const first = require("./lib.cjs");
        const file = require.resolve("./lib.cjs");
        const isCached = Object.keys(require.cache).includes(file) && require.cache[file] === module.children[0];
        delete require.cache[file];
        const isFresh = module.require("./lib.cjs") !== first;
        console.error(module.id, module.parent, first.parent === module, isCached, isFresh, require("./chosen.mjs"));
        console.error(module.paths[0] === module.path + "/node_modules", module.paths.at(-1));
        console.error(require("./uncached.cjs").name, require("./uncached.cjs") === require("./uncached.cjs"));`),
      "uncached.cjs": 'delete require.cache[__filename]; exports.name = "uncached";',
      "lib.cjs": "exports.parent = module.parent;",
      "chosen.mjs": 'const value = "chosen"; export { value as "module.exports" };',
    });
    const { logs } = await runEcho(directory, "main.cjs");
    expect(logs).toEqual([". null true true true chosen", "true /node_modules", "uncached false"]);
  });

  it("each node has its own modules, globals and prototypes", async () => {
    const directory = writeFiles({
      "main.js": echoNode(`const state = require("./state"), next = (n) => (n ?? 0) + 1;
        implicit = next(globalThis.implicit);
        Array.prototype.uses = next([].uses);
        console.error(++state.count, implicit, [].uses, require.main === module);`),
      "state.js": "exports.count = 0;",
    });
    const { events } = await runEcho(directory, "main.js");
    expect(events.flatMap((event) => (event.kind === "log" ? [event.line] : []))).toEqual([
      "1 1 1 true",
      "1 1 1 true",
    ]);
  });

  it("TypeScript may have enums, parameter properties and imports without extensions", async () => {
    const directory = writeFiles({
      "main.ts": echoNode(`import { Box, type Shape } from "./box"; import { Kind } from "./kind.js";
        console.error(new Box(2).double, Kind.Second, process.argv.slice(2));`),
      "box.ts": `export interface Shape {}
        export class Box { double = this.size * 2; constructor(private size: number) {} }`,
      "kind.ts": "export enum Kind { First, Second }",
    });
    expect((await runEcho(directory, "main.ts", "--", "-x")).logs).toEqual(["4 1 [ '-x' ]"]);
  });

  it("a module that passes on a server is still imported", async () => {
    const directory = writeFiles({
      "index.mjs": 'export * from "./server.cjs";',
      "server.cjs": 'exports.server = () => { throw new Error("set up as a server"); };',
    });
    expect((await runEcho(directory, "index.mjs")).err).toContain("set up as a server");
  });
});

describe("Node's API", () => {
  it("time and chance follow the seed", async () => {
    const directory = writeFiles({
      "main.cjs": echoNode(`const c = require("crypto");
        console.error(Date.now(), new Date(), performance.now(), process.hrtime(), process.pid, Math.random());
        console.error(c.randomUUID(), c.randomBytes(4), c.randomInt(1e9), crypto.getRandomValues(new Uint32Array(1)));`),
    });
    const first = await runEcho(directory, "main.cjs");
    expect(first.logs[0]).toContain("2031-06-26T");
    expect((await runEcho(directory, "main.cjs")).trace).toBe(first.trace);
    const other = await runEcho(directory, "main.cjs", "--seed", "2");
    expect(other.logs[1]).not.toBe(first.logs[1]);
  });

  it("a function that one node adds to a built-in module is not refused to the next node", async () => {
    const directory = writeFiles({
      "main.cjs": echoNode('const stream = require("stream"); stream.added ??= () => {}; stream.added();'),
    });
    expect((await runEcho(directory, "main.cjs")).code).toBe(0);
  });

  it("timers fire in Node's order, on the virtual clock", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`import timers from "node:timers/promises"; import { promisify } from "node:util";
        const log = (name) => console.error(name, Math.round(performance.now()));
        clearTimeout(+setTimeout(log, 1, "cleared"));
        setTimeout(log, 20, "timeout");
        setImmediate(log, "immediate");
        queueMicrotask(() => log("microtask"));
        await promisify(setTimeout)(30);
        await timers.setTimeout(1e6, 0, { signal: AbortSignal.timeout(10) }).catch((error) => log(error.name));
        for await (const name of timers.setInterval(5, "interval")) { log(name); break; }
        while (performance.now() < 50) await timers.setImmediate();
        log(await new File([new Blob(["read"])], MessagePort.name).text());
        log(structuredClone(new Map()) instanceof Map && Buffer.alloc(1) instanceof Uint8Array);`),
    });
    const { code, logs } = await runEcho(directory, "main.mjs");
    expect(logs).toEqual([
      "microtask 0",
      "immediate 0",
      "timeout 20",
      "AbortError 40",
      "interval 45",
      "read 50",
      "true 50",
    ]);
    expect(code).toBe(0);
  });

  it("structuredClone copies a graph of 300 objects that has 20^15 paths, and keeps its parts shared", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`let layer = [];
        for (let depth = 0; depth < 15; depth++) {
          const below = layer;
          layer = Array.from({ length: 20 }, () => [...below]);
        }
        const [first, second] = structuredClone(layer);
        console.error(first[0] === second[0], first[0] === layer[0][0]);`),
    });
    const { code, logs } = await runEcho(directory, "main.mjs");
    expect(logs).toEqual(["true false"]);
    expect(code).toBe(0);
  });

  it.each<[style: string, loop: string]>([
    [
      "readline/promises",
      'for await (const line of (await import("node:readline/promises")).createInterface({ input: process.stdin })) answer(line);',
    ],
    [
      "an async iterator",
      "for await (const chunk of process.stdin) String(chunk).trim().split('\\n').forEach(answer);",
    ],
    [
      "fs.read",
      "const next = () => fs.read(0, (_, count, bytes) => { answer(bytes.toString('utf8', 0, count)); next(); }); next();",
    ],
    [
      "a blocking fs.readSync",
      "for (const bytes = Buffer.alloc(999); ; ) { answer(bytes.toString('utf8', 0, fs.readSync(0, bytes))); fs.appendFileSync('log', 'x'); fs.readFileSync('log'); }",
    ],
  ])("stdin can be read with %s", async (_, loop) => {
    const answer = 'const answer = (line) => fs.writeSync(1, reply(JSON.parse(line)) + "\\n");';
    const directory = writeFiles({ "main.mjs": `import fs from "node:fs";\n${answer}\n${loop}\n${REPLY}` });
    const { code, out, err } = await runEcho(directory, "main.mjs");
    expect([code, out + err]).toEqual([0, expect.stringMatching(/^VALID/)]);
  });

  it("a node that blocks on stdin can loop on the clock, and reads the same times as one that does not", async () => {
    const answer = `import fs from "node:fs";
      function answer(line) {
        if (line.includes('"init"')) for (const end = Date.now() + 100; Date.now() < end; );
        console.error(process.hrtime.bigint(), process.hrtime.bigint(), Date.now());
        console.log(reply(JSON.parse(line)));
      }
      ${REPLY}`;
    const directory = writeFiles({
      "events.mjs": `${answer} process.stdin.on("data", (chunk) => answer(String(chunk)));`,
      "blocking.mjs": `${answer} for (const bytes = Buffer.alloc(999); ; ) answer(bytes.toString("utf8", 0, fs.readSync(0, bytes)));`,
    });
    const skew = ["--at", "0.5-1.5s clock n0 +3s +10%"];
    const expected = await runEcho(directory, "events.mjs", ...skew);
    const { code, out, err, logs } = await runEcho(directory, "blocking.mjs", ...skew);
    expect([code, out + err]).toEqual([0, expect.stringMatching(/^VALID/)]);
    expect(logs.length).toBeGreaterThan(3);
    expect(logs).toEqual(expected.logs);
  });

  it.each<[when: string, script: readonly string[]]>([
    ["at one instant", []],
    ["during a pause", ["--at", "0.4-0.8s pause n0"]],
  ])("messages that arrive %s come in one chunk, and others do not", async (_, script) => {
    const delayMs = script.length === 0 ? 0 : 100;
    const directory = writeFiles({
      "main.mjs": `const note = (ms) => setTimeout(console.log, ms, '{"src":"n1","dest":"n0","body":{"type":"note"}}');
        process.stdin.on("data", (chunk) => {
          const messages = String(chunk).trim().split("\\n").map((line) => JSON.parse(line));
          const notes = messages.filter(({ body }) => body.type === "note");
          if (notes.length > 0) console.error(notes.length);
          for (const message of messages) {
            if (message.body.node_id === "n1") [100, 500, 500 + ${delayMs}, 1000].forEach(note);
            if (message.body.type !== "note") console.log(reply(message));
          }
        });
        ${REPLY}`,
    });
    expect((await runEcho(directory, "main.mjs", "--latency", "10", ...script)).logs).toEqual([
      "1",
      "2",
      "1",
    ]);
  });

  it("a long line comes in several chunks", async () => {
    const directory = writeFiles({
      "main.mjs": `import { createInterface } from "node:readline";
        process.stdin.on("data", (chunk) => chunk.includes("xxx") && console.error(chunk.includes("\\n")));
        createInterface({ input: process.stdin }).on("line", (line) => {
          const message = JSON.parse(line);
          const { dest, body } = message;
          if (body.type === "init") console.log(JSON.stringify({ src: dest, dest, body: { text: "x".repeat(9000) } }));
          if (body.type !== undefined) console.log(reply(message));
        });
        ${REPLY}`,
    });
    expect((await runEcho(directory, "main.mjs")).logs).toEqual(["false", "true"]);
  });

  it("an asynchronous call of the disk takes a time that follows the seed, in which messages arrive", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`import { appendFile } from "node:fs/promises";
        const start = performance.now();
        let hasInput = false;
        process.stdin.once("data", () => { hasInput = true; });
        appendFile("log", "x").then(() => console.error(hasInput, (performance.now() - start).toFixed(3)));`),
    });
    const { logs } = await runEcho(directory, "main.mjs");
    expect(logs).toEqual([expect.stringMatching(/^true 0\.[012]\d\d$/)]);
    expect((await runEcho(directory, "main.mjs")).logs).toEqual(logs);
    expect((await runEcho(directory, "main.mjs", "--seed", "2")).logs).not.toEqual(logs);
  });

  it("the data directory starts empty and survives a kill", async () => {
    const directory = writeFiles({
      "main.mjs":
        echoNode(`import fs from "node:fs"; import { open, rename, readFile } from "node:fs/promises";
        const folder = process.env.GLOMERS_DATA_DIR;
        console.error(fs.readdirSync(folder).join() || "empty", await readFile("a", "utf8").catch(({ code }) => code));
        const file = await open(folder + "/new", "w");
        await file.write("kept"); await file.sync(); await file.close();
        await rename("new", "a");
        await new Promise((resolve) => fs.createWriteStream("a", { flags: "a" }).end("!", resolve));`),
    });
    const { logs } = await runEcho(directory, "main.mjs", "--at", "0.5-1s kill n0");
    expect(logs).toEqual(["empty ENOENT", "a kept!"]);
  });

  it("errors and other values pass instanceof between the program and Node's modules", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`import fs from "node:fs"; import assert from "node:assert";
        import { EventEmitter } from "node:events"; import { setTimeout } from "node:timers/promises";
        class Own extends Error {}
        const thrown = async (task) => { try { await task(); } catch (error) { return error; } };
        const missing = await thrown(() => fs.readFileSync("none"));
        const own = new Own();
        console.error(missing.code, missing.errno, missing.syscall, missing.path);
        console.error([
          missing instanceof Error && !(missing instanceof Own) && !(missing instanceof TypeError),
          (await thrown(() => assert.equal(1, 2))) instanceof Error,
          (await thrown(() => setTimeout(1, 0, { signal: AbortSignal.abort() }))) instanceof Error,
          (await thrown(() => new URL("?"))) instanceof TypeError,
          (await thrown(() => new EventEmitter().emit("error", own))) === own,
          fs.readdirSync(".") instanceof Array,
          setTimeout(1) instanceof Promise,
          fs.statSync(".").mtime instanceof Date,
          new Int32Array(1).buffer instanceof ArrayBuffer,
        ].indexOf(false));`),
    });
    expect((await runEcho(directory, "main.mjs")).logs).toEqual(["ENOENT -2 open none", "-1"]);
  });

  it("AsyncLocalStorage follows timers, files and promises, and does not leak into the next message", async () => {
    const setup = `import { AsyncLocalStorage } from "node:async_hooks"; import fs from "node:fs";
      const storage = new AsyncLocalStorage();
      for (const name of ["a", "b"]) storage.run(name, async () => {
        const log = (step) => console.error(step, storage.getStore());
        setTimeout(log, 1, "timeout");
        fs.stat(".", () => log("file"));
        await 0;
        log("promise");
      });`;
    const onEcho = 'if (storage.getStore()) console.error("leaked"); storage.enterWith("message");';
    const { logs } = await runEcho(writeFiles({ "main.mjs": echoNode(setup, onEcho) }), "main.mjs");
    expect(logs.toSorted()).toEqual(["file a", "file b", "promise a", "promise b", "timeout a", "timeout b"]);
  });

  it("a package reads its own WebAssembly, which compiles in no time", async () => {
    const directory = writeFiles({
      "main.mjs": echoNode(`import load from "engine"; import fs from "node:fs";
        console.error((await load()).instance instanceof WebAssembly.Instance, Math.round(performance.now()));
        fs.writeFileSync(import.meta.filename, "only the copy changes");
        console.error(fs.readdirSync("/app/node_modules/engine").join());`),
      "node_modules/engine/index.js": `const bytes = require("fs").readFileSync(__dirname + "/empty.wasm");
        module.exports = () => WebAssembly.instantiate(bytes);`,
      "node_modules/engine/empty.wasm": "\0asm\x01\0\0\0",
    });
    expect((await runEcho(directory, "main.mjs")).logs).toEqual(["true 0", "empty.wasm,index.js"]);
    expect(readFileSync(join(directory.path, "main.mjs"), "utf8")).toContain("import load");
  });

  it.each([
    'fs.readFileSync(__dirname + "/../x", "utf8")',
    '(fs.copyFileSync("/tmp/copy", __dirname + "/../y"), fs.readFileSync("/app/y", "utf8"))',
    '(process.chdir(__dirname + "/.."), fs.readFileSync("x", "utf8"))',
  ])("a path may leave the program's folder with ..: %s", async (expression) => {
    const setup = `const fs = require("fs"); fs.writeFileSync("/tmp/copy", "found"); console.error(${expression});`;
    const directory = writeFiles({ "package.json": "{}", x: "found", "src/main.cjs": echoNode(setup) });
    expect((await runEcho(directory, "src/main.cjs")).logs).toEqual(["found"]);
  });

  it("an uncaught error ends the node, and names the user's line", async () => {
    const { code, out } = await runEcho(writeFiles({ "main.mjs": echoNode("", "null.x;") }), "main.mjs");
    const place = phrase("raised-at", { node: ANY_WORD, file: "main.mjs", line: 2 });
    expect([code, out]).toEqual([255, expect.stringMatching(toPattern('"TypeError', place))]);
  });

  it("a program that stops waiting for anything exits", async () => {
    const program = "process.stdin.pause(); process.exitCode = 3; setInterval(() => {}, 5).unref();";
    const { err } = await runEcho(writeFiles({ "main.cjs": program }), "main.cjs");
    expect(err).toMatch(/n0 .*\b3\b.*\binit\b/);
  });

  const SPAWN = 'require("child_process").spawn("true");';

  it.each<[fate: string, setup: string, onEcho: string]>([
    ["is not caught", "", SPAWN],
    ["is caught, and the node then fails", "", `try { ${SPAWN} } catch { console.log("oops"); }`],
    ["is caught, and the node exits before init", `try { ${SPAWN} } catch { process.exit(1); }`, ""],
  ])("the error of an API that cannot work asks for real time if it %s", async (_, setup, onEcho) => {
    const directory = writeFiles({ "main.cjs": echoNode(setup, onEcho) });
    const { code, err } = await runEcho(directory, "main.cjs");
    expect([code, err]).toEqual([
      255,
      expect.stringMatching(/child_process\.spawn .*main\.cjs:[12].*--bin/s),
    ]);
  });

  it("a dependency may catch that error, and the warning names its line", async () => {
    const directory = writeFiles({
      "main.cjs": echoNode(
        'setTimeout(() => { require("probe"); fetch("x").catch(({ code }) => console.error(code)); }, 500);',
      ),
      "node_modules/probe/index.js": `\ntry { ${SPAWN} } catch (error) { console.error(error instanceof Error); }`,
    });
    const { code, out, logs } = await runEcho(directory, "main.cjs");
    expect([code, logs]).toEqual([0, ["true", "ENOSYS"]]);
    expect(out).toMatch(toPattern("child_process.spawn", "node_modules/probe/index.js:2", "main.cjs:1"));
  });

  it("a folder of the machine can be written to, in memory, and has none of its files", async () => {
    const setup = `const fs = require("fs"), folder = process.argv[2];
      fs.appendFileSync(folder + "/notes", "x");
      console.error(fs.readFileSync(folder + "/notes", "utf8"), fs.existsSync(folder + "/main.cjs"));
      fs.appendFile(folder + "/missing/notes", "x", ({ code }) => console.error(code));`;
    const directory = writeFiles({ "main.cjs": echoNode(setup) });
    expect((await runEcho(directory, "main.cjs", "--", directory.path)).logs).toEqual(["x false", "ENOENT"]);
    expect(existsSync(join(directory.path, "notes"))).toBe(false);
  });
});

describe("limits", () => {
  it("a node that only logs too much is warned, and keeps its verdict", async () => {
    const logOnce =
      'if (!globalThis.hasLogged) for (let i = 0; i < 60; i++) console.error("\\n".repeat(999));';
    const directory = writeFiles({ "main.mjs": echoNode("", `${logOnce} globalThis.hasLogged = true;`) });
    const { code, out, logs } = await runEcho(directory, "main.mjs");
    expect([code, logs.length]).toEqual([0, 51_000]);
    expect(out).toMatch(/WARNING .*stderr/);
  });
});

describe("nodes that answer errors with errors, and so stop virtual time", () => {
  const NODE = `let nextId = 0;
const send = (src, dest, body) => console.log(JSON.stringify({ src, dest, body: { ...body, msg_id: ++nextId } }));
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, dest, body } = JSON.parse(line);
  const answer = src.startsWith("c") ? { ...body, type: body.type + "_ok" } : { type: "error", code: 10 };
  send(dest, src, { ...answer, in_reply_to: body.msg_id });
  if (body.type === process.argv[2]) send(dest, dest === "n0" ? "n1" : "n0", { type: "gossip" });
});`;

  it.each([
    ["test", "init", "--node-count 2 --time-limit 2 --latency 0 --seed 1"],
    ...includeIfNightly(
      ["sweep", "echo", "--node-counts 2 --time-limit 2 --seeds 1 --latencies 0 --faults pause"],
      ["explore", "echo", "--node-count 2"],
    ),
  ])("get no verdict from %s, which shows the storm that %s began", async (command, trigger, flags) => {
    const { path } = writeFiles({ "main.cjs": NODE });
    const args = [command, "-w", "echo", "--module", "main.cjs", ...flags.split(" "), "--", trigger];
    const { code, out } = await glomers(path, ...args);
    expect(out).toMatch(toPattern(phrase("standstill-storm", { count: ANY_NUMBER })));
    const exchange = { from: ANY_WORD, to: ANY_WORD, count: ANY_NUMBER };
    expect(out).toMatch(toPattern(phrase("replies-to-replies", exchange)));
    expect(code).toBe(2);
  });
});

describe("a node that spins on a lock in lin-kv", () => {
  // n0 holds the lock until its timer fires. n1 needs it for an echo.
  const NODE = `const pending = new Map();
let nextId = 0;
const call = (src, body) => new Promise((resolve) => {
  pending.set(++nextId, resolve);
  console.log(JSON.stringify({ src, dest: "lin-kv", body: { key: "lock", ...body, msg_id: nextId } }));
});
require("readline").createInterface({ input: process.stdin }).on("line", async (line) => {
  const message = JSON.parse(line);
  const { dest, body } = message;
  if (body.in_reply_to !== undefined) return pending.get(body.in_reply_to)(body);
  if (body.type === "init" && dest === "n0") setTimeout(call, Number(process.argv[2]), dest, { type: "write", value: "free" });
  if (body.type === "echo") while ((await call(dest, { type: "read" })).value !== "free");
  console.log(reply(message));
});
${REPLY}`;
  const spin = (latency: string, holdMs: string) => {
    const flags = [
      "--latency",
      latency,
      "--at",
      '0s n1 echo "a"',
      "--at",
      '6s n0 echo "b"',
      "--time-limit",
      "7",
    ];
    return runEcho(writeFiles({ "main.cjs": NODE }), "main.cjs", ...flags, "--", holdMs);
  };

  it.each([["0", "1000"], ...includeIfNightly(["0.5", "4000"])])(
    "passes if the lock is released, at a latency of %s ms",
    async (latency, holdMs) => {
      const { code, out } = await spin(latency, holdMs);
      expect([code, out]).toEqual([0, expect.stringMatching(/^VALID/m)]);
    },
  );

  it("is stopped as a storm once its client has given up", { tags: "nightly" }, async () => {
    const { code, out } = await spin("0.5", "1e9");
    expect([code, out]).toEqual([
      2,
      expect.stringMatching(toPattern(phrase("message-storm", { count: ANY_NUMBER }))),
    ]);
  });
});

describe("commands", () => {
  async function createBroadcastNode(language: string): Promise<TempDirectory> {
    const directory = createTestDirectory();
    await glomers(directory.path, "new", "node", "--lang", language, "-w", "broadcast");
    return directory;
  }

  it("explore finds the lost message of a template, and the report names the user's lines", async () => {
    const { path } = await createBroadcastNode("js");
    const { code, out } = await glomers(path, "explore", "-w", "broadcast", "--module", "node");
    expect(code).toBe(1);
    expect(out).toMatch(toPattern(phrase("step-but-lost", { step: ANY_PHRASE }), "node/node.mjs:10)"));
    expect(out).toMatch(/^▶ {3}node\.mjs:10 .*send\(/m);
    expect(out).not.toContain("maelstrom.mjs");
  });

  it("a sweep prints the same with one worker as with three", async () => {
    const { path } = await createBroadcastNode("ts");
    const sweep = async (jobs: string): Promise<string> => {
      const size = [
        "--seeds",
        "20",
        "--node-counts",
        "3",
        "--faults",
        "partition",
        "--max-failures",
        "2",
        "--time-limit",
        "2",
        "--budget",
        "0",
      ];
      const { out } = await glomers(
        path,
        "sweep",
        "-w",
        "broadcast",
        "--module",
        "node",
        ...size,
        "--jobs",
        jobs,
      );
      return out.replace(/^Store .*|^.* runs\/s {3}.*\n|[\d.]+ runs\/s.*/gm, "");
    };
    const alone = await sweep("1");
    expect(alone).toMatch(toPattern(describeEarlyStop(2, ANY_NUMBER)));
    expect(await sweep("3")).toBe(alone);
  });

  it.each([
    [
      "calls a helper of any name",
      'if (m.body.type === "init") ack(m);\nelse ack(m, { echo: m.body.echo + "!" });',
    ],
    [
      "is in a table",
      "const handlers = { init: () => ({}),\necho: ({ echo }) => ({ echo: echo + '!' }) };\nack(m, handlers[m.body.type](m.body));",
    ],
    [
      "is a case that returns",
      'const fields = ({ type, echo }) => { switch (type) {\ncase "echo": return { echo: echo + "!" }; } };\nack(m, fields(m.body));',
    ],
  ])("a report labels a wrong reply with the line of a handler that %s", async (_, handlers) => {
    const directory = writeFiles({
      "a.mjs": `process.stdin.on("data", (line) => { const m = JSON.parse(line); ${handlers} });
        function ack({ src, dest, body }, fields) {
          console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + "_ok", in_reply_to: body.msg_id, ...fields } }));
        }`,
    });
    const { code, out } = await runEcho(directory, "a.mjs");
    expect(code, out).toBe(1);
    expect(listLabels(out), out).toEqual(["a.mjs:2"]);
  });

  it("a program that uses our library passes, or its report names the handler behind a wrong reply", async () => {
    const createServer = (
      reply: string,
    ): string => `import { echo, type Node } from "@gossip-glomers/protocol";
      export const server = (node: Node) => { node.serve(echo, { echo: ({ echo }) => (${reply}) }); };`;
    const { path } = writeFiles({
      "package.json": '{ "type": "module" }',
      "bin.ts": `import { runNode } from "@gossip-glomers/protocol/stdio";
        import { server } from "./server.ts";
        runNode(server);`,
      "server.ts": createServer("{ echo }"),
    });
    symlinkSync(join(import.meta.dirname, "../../node_modules"), join(path, "node_modules"));
    const bin = join(path, "bin.ts");
    const passed = await runEcho(createTestDirectory(), bin);
    expect([passed.code, passed.out]).toEqual([0, expect.stringMatching(toPattern(VIRTUAL_TIME_NOTE))]);

    writeFileSync(join(path, "server.ts"), createServer('{ echo: echo + "!" }'));
    const { out } = await runEcho(createTestDirectory(), bin);
    expect(listLabels(out), out).toEqual([expect.stringMatching(/server\.ts:2$/)]);
  });

  it("play shows why a program cannot be built, and runs it once it is fixed", async () => {
    const { path } = writeFiles({ "main.mjs": "let = = 1;" });
    const subject = { kind: "module", file: "main.mjs", args: [] } as const;
    const { signal } = new AbortController();
    const runner = await ProgramRunner.create(subject, path, signal);
    const request = { options: "-w echo --time-limit 1", seed: 1, challengeId: null };
    expect(JSON.stringify(await runner.run(request, signal))).toContain("main.mjs:1:1: ");
    writeFileSync(join(path, "main.mjs"), echoNode(""));
    expect(await runner.run(request, signal)).toMatchObject({ kind: "finished" });
  });
});

it("rejects --preempt, which has no effect on JavaScript", async () => {
  const { path } = writeFiles({ "node.mjs": echoNode("") });
  const { code, err } = await glomers(path, ...SHORT_ECHO, "--module", "node.mjs", "--preempt", "20");
  expect([code, err]).toEqual([254, expect.stringContaining("--preempt has no effect")]);
});

it("the keywords of a scripted operation reach the worker, and return from it", async () => {
  const directory = writeFiles({});
  await glomers(directory.path, "new", "log", "--workload", "kafka");
  const script = [
    "--at",
    '0s n0 send [[:send "a" 5]]',
    "--at",
    '1s n0 assign ["a"]',
    "--at",
    "2s n0 poll [[:poll]]",
  ];
  const { out } = await glomers(
    directory.path,
    "test",
    "-w",
    "kafka",
    "--module",
    "log",
    "--node-count",
    "1",
    ...script,
  );
  expect(out).toMatch(/^VALID/m);
  expect(directory.readCurrentRun("history.edn")).toContain('[[:send "a" [0 5]]]');
  expect(directory.readCurrentRun("trace.jsonl")).not.toContain(":name");
});
