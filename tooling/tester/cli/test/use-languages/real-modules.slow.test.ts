/** A server that needs Node's real modules gets a true verdict, or none. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { afterAll, describe, expect, test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { glomers, glomersInChild, readStoredText } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";
import { endIdleWorkers } from "../utils/warm-workers.ts";

afterAll(endIdleWorkers);

const USES_VM = 'import vm from "node:vm"; vm.runInNewContext("1");';

const ECHO = { workload: "echo", nodes: 1, seeds: 1, timeLimit: 1 } as const;
const POWER_LOSS = { workload: "broadcast", nodes: 1, seeds: 1, script: "3-4s power-loss n0" } as const;

function createServer(source: string): string {
  return join(createLibraryProject({ "server.mjs": source }), "server.mjs");
}

function writeUnsyncedLog(preamble: string): string {
  return `${preamble}
    import fs from "node:fs";
    import { broadcast } from "@gossip-glomers/protocol";
    const file = process.env.GLOMERS_DATA_DIR + "/values";
    fs.appendFileSync(file, "");
    export const server = (node) => node.serve(broadcast, {
      topology() {},
      broadcast: ({ message }) => fs.appendFileSync(file, message + " "),
      read: () => ({ messages: fs.readFileSync(file, "utf8").split(" ").slice(0, -1).map(Number) }),
    });`;
}

async function listWarnings(server: string, options: Parameters<typeof simulate>[1]): Promise<string[]> {
  const warnings: string[] = [];
  await simulate(server, options, (run) => void warnings.push(...run.warnings));
  return warnings;
}

function runCommand(source: string, command: string) {
  const folder = createLibraryProject({ "server.mjs": source });
  return glomers(folder, ...command.split(" "), "--module", "server.mjs");
}

test("an unused import keeps the simulated disk, so a power loss shows a missing fsync", async () => {
  const server = createServer(writeUnsyncedLog('import "node:http";'));
  await expect(simulate(server, POWER_LOSS)).rejects.toThrow(/power/);
});

test("a module that catches the error of a call gets the real module, and no warning", async () => {
  const statements = 'try { vm.runInNewContext("1"); } catch { return { echo: "refused" }; }';
  const server = createServer(writeEchoServer(statements, 'import vm from "node:vm";'));
  expect(await listWarnings(server, ECHO)).toEqual([]);
});

test.each([
  ["an object behind a getter", 'import dns from "node:dns";', "dns.promises.getServers();"],
  ["a missing package", 'import "node:http";', 'await import("not-installed").catch(() => {});'],
  ...includeIfNightly(
    ["a number behind a getter", 'import http from "node:http";', "http.maxHeaderSize.toFixed();"],
    ["a missing addon", "", 'await import("./fast.node").catch(() => {});'],
    ["a clone of its environment", USES_VM, "structuredClone(process.env);"],
  ),
])("a handler that uses %s passes without a warning", async (_, preamble, statements) => {
  expect(await listWarnings(createServer(writeEchoServer(statements, preamble)), ECHO)).toEqual([]);
});

test("a module that catches the error of loading an addon gets the real error", async () => {
  const preamble = `import { createRequire } from "node:module";
    const require = createRequire(import.meta.url);
    let code;
    try { require("./empty.node"); } catch (error) { code = error.code; }`;
  const source = writeEchoServer('if (code !== "ERR_DLOPEN_FAILED") return { echo: code };', preamble);
  const folder = createLibraryProject({ "server.mjs": source, "empty.node": "" });
  await simulate(join(folder, "server.mjs"), ECHO);
});

test("a restarted node gets copies of its files, so that the killed node's locks do not hold", async () => {
  const preamble = `${USES_VM}
    import { appendFileSync, statSync } from "node:fs";
    const lock = process.env.GLOMERS_DATA_DIR + "/lock";
    appendFileSync(lock, "");
    globalThis.locked ??= new Set();
    const key = lock + statSync(lock).ino;
    if (locked.has(key)) throw new Error("locked");
    locked.add(key);`;
  const server = createServer(writeUnsyncedLog(preamble));
  expect(await listWarnings(server, { ...POWER_LOSS, script: "2-3s kill n0\n4-5s kill n0" })).toEqual([]);
});

test("explore falls back if only another order makes the call", async () => {
  const source = `import { isIP } from "node:net";
    import { echo, message } from "@gossip-glomers/protocol";
    const first = message("first");
    const second = message("second");
    export function server(node) {
      let hasFirst = false;
      node.on(first, () => { hasFirst = true; });
      node.on(second, () => { if (!hasFirst) isIP(""); });
      node.serve(echo, { echo({ echo }) {
        if (node.id === "n0") for (const type of [first, second]) node.send("n1", type, {});
        return { echo };
      } });
    }`;
  // The note goes to the process's own stderr.
  const args = "explore -w echo --node-count 2 --seed 1 --module server.mjs".split(" ");
  const { code, out, err } = await glomersInChild(
    {},
    createLibraryProject({ "server.mjs": source }),
    ...args,
  );
  expect(out + err).toContain("runs again with Node's real modules");
  expect(code).toBe(exitCode.valid);
});

test("a sweep shrinks the run of a program that stops at an unsupported call", async () => {
  const source = `import { isIP } from "node:net";
    process.stdin.on("data", (line) => {
      const { src, dest, body } = JSON.parse(line);
      if (body.type !== "init") isIP("");
      console.log(JSON.stringify({ src: dest, dest: src, body: { type: "init_ok", in_reply_to: body.msg_id } }));
    });`;
  const { out } = await runCommand(source, "sweep -w echo --seeds 1 --node-counts 1 --time-limit 1");
  expect(out).toContain("This test repeats the failure");
});

test("each node of each run gets an empty data directory, which is deleted afterwards", async () => {
  const list = join(createProject({}), "directories");
  const server = createServer(
    writeEchoServer(
      "",
      `${USES_VM}
      import fs from "node:fs";
      import { env } from "node:process";
      // All nodes begin to load before the first one continues.
      await null;
      fs.writeFileSync(process.env.GLOMERS_DATA_DIR + "/lock", "", { flag: "wx" });
      fs.appendFileSync(${JSON.stringify(list)}, env.GLOMERS_DATA_DIR + "\\n");`,
    ),
  );
  await simulate(server, { ...ECHO, nodes: 3, seeds: 2 });
  const directories = readFileSync(list, "utf8").trim().split("\n");
  expect(new Set(directories.filter((path) => /n\d$/.test(path))).size).toBe(6);
  expect(directories.filter(existsSync)).toEqual([]);
});

test("a package keeps the data directory and the folders that it found as it loaded", {
  tags: "nightly",
}, async () => {
  const folder = createLibraryProject({
    "node_modules/storage/package.json": '{ "type": "module", "main": "index.js" }',
    "node_modules/storage/index.js": `import fs from "node:fs";
      const root = process.env.GLOMERS_DATA_DIR;
      fs.mkdirSync("logs");
      export function store(text) {
        fs.appendFileSync(root + "/log", text);
        fs.appendFileSync("logs/log", text);
      }`,
    "server.mjs": writeEchoServer("store(request.echo);", `${USES_VM} import { store } from "storage";`),
  });
  await simulate(join(folder, "server.mjs"), { ...ECHO, nodes: 2, seeds: 2 });
});

test.each([
  ["beside its module", 'new URL("lock", import.meta.url)'],
  ...includeIfNightly(["in its working directory", '"lock"']),
])("a run does not see the files that an earlier run left %s", async (_, path) => {
  const statements = `if (!hasLock) fs.writeFileSync(${path}, "", { flag: "wx" }); hasLock = true;`;
  const source = writeEchoServer(statements, `${USES_VM} import fs from "node:fs"; let hasLock = false;`);
  const { code, out } = await runCommand(source, "sweep -w echo --seeds 4 --node-counts 1 --time-limit 1");
  expect(out).not.toContain("EEXIST");
  expect(code).toBe(exitCode.valid);
});

test("a module reads the user's files and variables, and its log shows the original paths", async () => {
  const preamble = `${USES_VM}
    import { readFileSync } from "node:fs";
    console.error(process.env.GREETING, readFileSync("name.txt", "utf8"), import.meta.filename);`;
  const statements = 'readFileSync(import.meta.dirname + "/missing.txt");';
  const folder = createLibraryProject({
    "server.mjs": writeEchoServer(statements, preamble),
    "name.txt": "n",
  });
  const args = "test -w echo --node-count 1 --time-limit 1 --seed 1 --module server.mjs".split(" ");
  await glomersInChild({ GREETING: "hello" }, folder, ...args);
  const log = readStoredText(join(folder, "store/latest/node-logs/n0.log"));
  expect(log).toContain(`hello n ${join(folder, "server.mjs")}`);
  expect(log).toContain(`open '${join(folder, "missing.txt")}'`);
  expect(log).not.toContain("/copy-");
});

test.each([
  ["import", 'await import(import.meta.dirname + "/" + name)'],
  ["import of a URL", "await import(new URL(name, import.meta.url).href)"],
  ["import of a resolved path", 'await import(import.meta.resolve("./" + name))'],
  ["require", 'createRequire(import.meta.url)(import.meta.dirname + "/" + name)'],
])("a computed %s shares the node's other modules", { tags: "nightly" }, async (_, load) => {
  const preamble = `${USES_VM}
    import { createRequire } from "node:module";
    import { state } from "./state.mjs";
    const name = ["plugin", "mjs"].join(".");
    const plugin = ${load};`;
  const folder = createLibraryProject({
    "server.mjs": writeEchoServer(
      'if (plugin.state !== state) return { echo: "another instance" };',
      preamble,
    ),
    "plugin.mjs": 'export { state } from "./state.mjs";',
    "state.mjs": "export const state = {};",
  });
  const args = "sweep -w echo --seeds 2 --time-limit 1 --module server.mjs".split(" ");
  const { code, out, err } = await glomers(folder, ...args);
  expect(code, out + err).toBe(exitCode.valid);
});

test("a plugin belongs to the user's package, even if that has our name", { tags: "nightly" }, async () => {
  const preamble = `${USES_VM}
    import { state } from "./state.mjs";
    const plugin = await import(import.meta.dirname + "/plugin.mjs");`;
  const folder = createLibraryProject({
    "package.json": '{ "name": "glomers", "type": "module" }',
    "dist/server.mjs": writeEchoServer(
      'if (plugin.state !== state) return { echo: "another instance" };',
      preamble,
    ),
    "dist/plugin.mjs": 'export { state } from "./state.mjs";',
    "dist/state.mjs": "export const state = {};",
  });
  const args = "test -w echo --node-count 1 --time-limit 1 --seed 1 --module dist/server.mjs".split(" ");
  const { code, out, err } = await glomers(folder, ...args);
  expect(code, out + err).toBe(exitCode.valid);
});

test("a module that a handler imports by a computed path works in the same copy", async () => {
  const statements = `fs.writeFileSync(new URL("data/value", import.meta.url), "copy");
    const { readValue } = await import("./plugin.mjs?" + request.echo);
    readValue();`;
  const folder = createLibraryProject({
    "server.mjs": writeEchoServer(statements, `${USES_VM} import fs from "node:fs";`),
    "plugin.mjs": `import fs from "node:fs";
      fs.rmSync(new URL("data/keep", import.meta.url), { force: true });
      export function readValue() {
        throw new Error(fs.readFileSync(new URL("data/value", import.meta.url), "utf8"));
      }`,
    "data/keep": "",
  });
  const args = "test -w echo --node-count 1 --time-limit 1 --rate 5 --seed 1 --module server.mjs".split(" ");
  await glomers(folder, ...args);
  const log = readStoredText(join(folder, "store/latest/node-logs/n0.log"));
  expect(log).toMatch(/Error: copy\n.* at plugin\.mjs:4/);
  expect(readdirSync(join(folder, "data"))).toEqual(["keep"]);
});

describe("a plugin that a handler loads by a computed path", () => {
  const PRELUDE = `${USES_VM}
    import fs from "node:fs";
    import { createRequire } from "node:module";
    import { state } from "./state.mjs";
    const require = createRequire(import.meta.url);
    const locate = (name) => import.meta.dirname + "/" + name;`;
  const DUAL_PACKAGE = {
    "node_modules/dual/package.json": '{ "exports": { "import": "./a.mjs", "require": "./b.cjs" } }',
    "node_modules/dual/a.mjs": 'export const build = "import"; export { build as "module.exports" };',
    "node_modules/dual/b.cjs": 'exports.build = "require";',
  };

  /** The server answers correctly only if `condition` holds. */
  interface Row {
    readonly title: string;
    readonly condition: string;
    readonly files: Record<string, string>;
  }

  test.each<Row>([
    {
      title: "shares the node's other modules",
      condition: '(await import(locate("plugin.mjs"))).state === state',
      files: { "plugin.mjs": 'export { state } from "./state.mjs";' },
    },
    {
      title: "has separate variables on each node",
      condition: '(require(locate("plugin.cjs")).owner ??= state) === state',
      files: { "plugin.cjs": "" },
    },
    {
      title: "fails if it imports a name that a file or a package does not export",
      condition: `(await Promise.allSettled(["a.mjs", "b.mjs"].map((name) => import(locate(name)))))
        .every(({ reason }) => /does not provide an export named 'typo'/.test(reason))`,
      files: {
        "a.mjs": 'import { typo } from "./state.mjs";',
        "b.mjs": 'import { typo } from "@gossip-glomers/protocol";',
      },
    },
    ...includeIfNightly<Row>(
      {
        title: "may import a name that has no value yet, or is re-exported, or is in a cycle",
        condition: '(await import(locate("plugin.mjs"))).count === 4',
        files: {
          "plugin.mjs": `import { first, second, state, late, space } from "./names.mjs";
            export const count = [first, second, state, late].length;`,
          "names.mjs": `import { count } from "./plugin.mjs";
            export let first, second;
            export * from "./state.mjs";
            export * as space from "./state.mjs";
            var late; export { late };`,
        },
      },
      {
        title: "may use an enum and an alias",
        condition: '(await import(locate("plugin.ts"))).state === state',
        files: {
          "plugin.ts": 'enum Kind { A } export { state } from "@/state.mjs";',
          "tsconfig.json": '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
        },
      },
      {
        title: "gets a package's build for import, even through require",
        condition: 'require(locate("plugin.mjs")).build === "import"',
        files: { ...DUAL_PACKAGE, "plugin.mjs": 'export { build } from "dual";' },
      },
      {
        title: "gets a package's build for import from import()",
        condition: '(await import(locate("plugin.mjs"))).build === "import"',
        files: { ...DUAL_PACKAGE, "plugin.mjs": 'export const { build } = await import("dual");' },
      },
      {
        title: "is read again after it is deleted from require.cache",
        condition: `["1", "2"].every((text) => {
          fs.writeFileSync(locate("number.json"), text);
          delete require.cache[require.resolve(locate("number.json"))];
          return require(locate("number.json")) === Number(text);
        })`,
        files: {},
      },
      {
        title: "loads its packages in order, even in an import cycle",
        condition: '(await import(locate("plugin.mjs"))).isAfterSetup',
        files: {
          "plugin.mjs": 'import "./cycle.mjs"; import "./setup.mjs"; export { isAfterSetup } from "reader";',
          "cycle.mjs": 'import "./plugin.mjs";',
          "setup.mjs": 'import { settings } from "settings"; settings.isSet = true;',
          "node_modules/settings/package.json": '{ "exports": "./main.mjs" }',
          "node_modules/settings/main.mjs": "export const settings = {};",
          "node_modules/reader/package.json": '{ "exports": "./main.mjs" }',
          "node_modules/reader/main.mjs":
            'import { settings } from "settings"; export const isAfterSetup = settings.isSet;',
        },
      },
      {
        title: "may import a package with a top-level await",
        condition: '(await import(locate("plugin.mjs"))).value === 2',
        files: {
          "plugin.mjs": 'import { two } from "slow"; export const value = two;',
          "node_modules/slow/package.json": '{ "exports": "./main.mjs" }',
          "node_modules/slow/main.mjs": "export const two = await 2;",
        },
      },
      {
        title: "fails with Node's error code if it imports a missing package",
        condition:
          '(await import(locate("plugin.mjs")).catch(({ code }) => code)) === "ERR_MODULE_NOT_FOUND"',
        files: { "plugin.mjs": 'import "not-installed";' },
      },
      {
        title: "has one instance for each query",
        condition: `(await import(locate("plugin.mjs?a"))) === (await import("./plugin.mjs?a"))
          && (await import(locate("plugin.mjs?b"))).url.endsWith("/plugin.mjs?b")
          && (await import(locate("plugin.mjs?b"))).state === state`,
        files: { "plugin.mjs": 'export { state } from "./state.mjs"; export const { url } = import.meta;' },
      },
      {
        title: "has the content that the node has just written",
        condition: `(state.id ??= String(Math.random()),
          fs.writeFileSync(locate("id.json"), JSON.stringify(state.id)),
          require(locate("id.json")) === state.id)`,
        files: {},
      },
    ),
  ])("$title", async ({ condition, files }) => {
    const folder = createLibraryProject({
      ...files,
      "state.mjs": "export const state = {};",
      "server.mjs": writeEchoServer(`if (!(${condition})) return { echo: "wrong plugin" };`, PRELUDE),
    });
    const args = "sweep -w echo --node-counts 2 --seeds 2 --time-limit 1 --module server.mjs".split(" ");
    const { code, out, err } = await glomers(folder, ...args);
    expect(code, out + err).toBe(exitCode.valid);
  });
});

describe("a module that writes files as it loads", () => {
  const PRELUDE = `${USES_VM}
    import fs from "node:fs";
    import { createRequire } from "node:module";
    import { state } from "./state.mjs";
    const locate = (name) => import.meta.dirname + "/" + name;
    const write = (name, text) => fs.writeFileSync(locate(name), text);`;
  const SET_STATE = JSON.stringify('import { state } from "./state.mjs"; state.value = "new";');
  const FILES = {
    "package.json": '{ "type": "module" }',
    "state.mjs": "export const state = {};",
    "settings.json": '"old"',
    "reader.mjs": 'export { default } from "./settings.json" with { type: "json" };',
    "importer.mjs": 'import "./generated.mjs";',
    "lib/index.mjs": 'import { state } from "../state.mjs"; state.value = "new";',
  };
  const TEST = "test -w echo --node-count 2 --time-limit 1 --seed 1 --module server.mjs".split(" ");

  /** The server answers correctly only if `statements` have set `state.value` to "new". */
  function createWritingProject(statements: string, handler = ""): string {
    const check = `${handler} if (state.value !== "new") return { echo: state.value };`;
    return createLibraryProject({ ...FILES, "server.mjs": writeEchoServer(check, PRELUDE + statements) });
  }

  test.each([
    [
      "gets rewritten JSON through a computed import",
      `write("settings.json", '"new"'); state.value = (await import(locate("reader.mjs"))).default;`,
    ],
    [
      "gets rewritten JSON through an import by name",
      `write("settings.json", '"new"'); state.value = (await import("./reader.mjs")).default;`,
    ],
    [
      "shares its modules with generated code",
      `write("generated.mjs", ${SET_STATE}); await import(locate("importer.mjs"));`,
    ],
    [
      "keeps the JSON that it imported before it rewrote the file",
      `import settings from "./settings.json" with { type: "json" };
      write("settings.json", "");
      if (settings === "old") await import(locate("lib/index.mjs"));`,
    ],
    ...includeIfNightly(
      [
        "keeps the JSON that a computed import loaded before it rewrote the file",
        `const settings = (await import(locate("reader.mjs"))).default;
        write("settings.json", "");
        if (settings === "old") state.value = "new";`,
      ],
      [
        "keeps the JSON that a computed require loaded before it rewrote the file",
        `const settings = createRequire(import.meta.url)(locate("settings.json"));
        write("settings.json", "");
        if (settings === "old") state.value = "new";`,
      ],
      [
        "keeps the JSON that it required before it deleted the file",
        `const require = createRequire(import.meta.url);
        const settings = require("./settings.json");
        fs.rmSync(locate("settings.json"), { force: true });
        if (settings === "old") await import(locate("lib/index.mjs"));`,
      ],
      [
        "gets the module type from a generated package.json",
        `fs.mkdirSync(locate("out"), { recursive: true });
        write("out/package.json", '{ "type": "commonjs" }');
        write("out/value.js", 'module.exports = "new";');
        state.value = (await import(locate("out/value.js"))).default;`,
      ],
      [
        "gets rewritten JSON through require",
        `write("settings.json", '"new"'); state.value = createRequire(import.meta.url)(locate("settings.json"));`,
      ],
      [
        "shares its modules with generated TypeScript",
        `write("generated.ts", "enum Kind { A }" + ${SET_STATE}); await import(locate("generated.ts"));`,
      ],
      [
        "gets each version of a file that it imports with different queries",
        `write("version.mjs", 'export default "n";');
        const first = (await import(locate("version.mjs?1"))).default;
        write("version.mjs", 'export default "ew";');
        state.value = first + (await import(locate("version.mjs?2"))).default;`,
      ],
      [
        "gets a file's new content after it deletes the file from require.cache",
        `const require = createRequire(import.meta.url);
        write("value.json", '"old"');
        require(locate("value.json"));
        write("value.json", '"new"');
        delete require.cache[locate("value.json")];
        state.value = require(locate("value.json"));`,
      ],
      [
        "may generate a module in its data directory",
        `const file = process.env.GLOMERS_DATA_DIR + "/generated.mjs";
        fs.writeFileSync(file, 'export default "new";');
        state.value = (await import(file)).default;`,
      ],
      [
        "may delete a file that it has imported",
        `const name = crypto.randomUUID() + ".mjs";
        write(name, 'export default "new";');
        state.value = (await import(locate(name))).default;
        fs.rmSync(locate(name));`,
      ],
      [
        "may generate another file each time",
        `const name = "generated-" + fs.readdirSync(import.meta.dirname).length + ".mjs";
        write(name, 'export default "new";');
        state.value = (await import(locate(name))).default;`,
      ],
    ),
  ])("%s, and leaves the user's files unchanged", async (_, statements) => {
    const folder = createWritingProject(statements);
    const names = readdirSync(folder);
    const { code, out, err } = await glomers(folder, ...TEST);
    expect(code, out + err).toBe(exitCode.valid);
    expect(readdirSync(folder).filter((name) => !names.includes(name))).toEqual(["store"]);
    expect(readFileSync(join(folder, "settings.json"), "utf8")).toBe('"old"');
  });

  test("shares its modules with a file that it imports by its real path", async () => {
    const folder = createWritingProject("await import(process.env.PLUGIN);");
    const { code, out, err } = await glomers(folder, ...TEST, "--env", `PLUGIN=${folder}/lib/index.mjs`);
    expect(code, out + err).toBe(exitCode.valid);
  });

  test("gets a file that it rewrote and imported by its real path", { tags: "nightly" }, async () => {
    const folder = createWritingProject(
      `fs.writeFileSync(process.env.PLUGIN, ${SET_STATE}); await import(process.env.PLUGIN);`,
    );
    const { code, out, err } = await glomers(folder, ...TEST, "--env", `PLUGIN=${folder}/reader.mjs`);
    expect(code, out + err).toBe(exitCode.valid);
  });

  test("logs the original path and line of an error in generated TypeScript", {
    tags: "nightly",
  }, async () => {
    const source = JSON.stringify(
      'enum Kind { A }\n\nexport function fail() { throw new Error("planted"); }',
    );
    const statements = `write("generated.ts", ${source}); const { fail } = await import(locate("generated.ts"));`;
    const folder = createWritingProject(statements, "fail();");
    await glomers(folder, ...TEST);
    expect(readStoredText(join(folder, "store/latest/node-logs/n0.log"))).toMatch(/ \(?generated\.ts:3/);
  });

  test("logs the source line that a generated source map names", { tags: "nightly" }, async () => {
    const code = 'export function fail() { throw new Error("planted"); }';
    const map = JSON.stringify({ version: 3, sources: ["source.ts"], names: [], mappings: "AAEA" });
    const statements = `write("source.ts", ${JSON.stringify(`\n\n${code}`)});
      write("out.mjs.map", ${JSON.stringify(map)});
      write("out.mjs", ${JSON.stringify(`${code}\n//#`)} + " sourceMappingURL=out.mjs.map");
      const { fail } = await import(locate("out.mjs"));`;
    const folder = createWritingProject(statements, "fail();");
    await glomers(folder, ...TEST);
    expect(readStoredText(join(folder, "store/latest/node-logs/n0.log"))).toMatch(/ \(?source\.ts:3/);
  });

  test("gets the original path of a syntax error in generated code", { tags: "nightly" }, async () => {
    const folder = createWritingProject(
      'write("generated.mjs", "let let;"); await import(locate("generated.mjs"));',
    );
    const { err } = await glomers(folder, ...TEST);
    expect(err).toContain(`${join(folder, "generated.mjs")}:1:5`);
    expect(err).not.toContain("/copy-");
  });
});

test("a file that is imported with a query loads from the copy, and the log shows its original path", async () => {
  const folder = createLibraryProject({
    "server.mjs": writeEchoServer("read();", `${USES_VM} import { read } from "./store.mjs?version=1";`),
    "store.mjs": `import fs from "node:fs";
      fs.rmSync(new URL("data", import.meta.url), { recursive: true, force: true });
      export const read = () => fs.readFileSync(new URL("data/keep", import.meta.url));`,
    "data/keep": "",
  });
  const args = "test -w echo --node-count 1 --time-limit 1 --seed 1 --module server.mjs".split(" ");
  await glomers(folder, ...args);
  const log = readStoredText(join(folder, "store/latest/node-logs/n0.log"));
  expect(log).toContain(`open '${join(folder, "data/keep")}'`);
  expect(log).toMatch(/store\.mjs\S*:3/);
  expect(readdirSync(join(folder, "data"))).toEqual(["keep"]);
});

test("I/O that outlasts the run does not reach the test's folder", async () => {
  const preamble = `${USES_VM}
    import fs from "node:fs/promises";
    const flood = () => fs.writeFile("late-write", "").then(flood, flood);`;
  await simulate(createServer(writeEchoServer("void flood();", preamble)), ECHO);
  await sleep(100);
  expect(existsSync("late-write")).toBe(false);
});

test("background I/O that finds its data directory deleted does not end a later run", {
  tags: "nightly",
}, async () => {
  const preamble = `${USES_VM}
    import fs from "node:fs";
    const directory = process.env.GLOMERS_DATA_DIR;
    const poll = () => fs.promises.stat(directory).then(poll);`;
  const server = createServer(writeEchoServer("void poll();", preamble));
  await simulate(server, { ...ECHO, seeds: 5 });
});

describe("a correct node that awaits real I/O gets no verdict, and a message that names the call", () => {
  // The key takes far longer than the whole run.
  const SLOW_CALL = 'await promisify(scrypt)("a", "b", 8);';
  const IMPORTS = 'import { scrypt } from "node:crypto"; import { promisify } from "node:util";';
  const writeServer = (setup: string, handler: string) => `${IMPORTS}
    import { echo } from "@gossip-glomers/protocol";
    export function server(node) {
      node.onInit(async () => { ${setup} });
      node.serve(echo, { async echo(request) { ${handler} return { echo: request.echo }; } });
    }`;

  test.each([
    ["a handler", writeServer("", SLOW_CALL), "server.mjs:5"],
    ["init", writeServer(SLOW_CALL, ""), "server.mjs:4"],
    ["a call of several seconds", writeServer(SLOW_CALL.replace("8", "8, { p: 80 }"), ""), "server.mjs:4"],
  ])("in %s", { tags: "nightly" }, async (_, source, line) => {
    const message = new RegExp(`^The run crashed: A node uses real I/O \\(scrypt, from \\S*${line}\\)`);
    await expect(simulate(createServer(source), { ...ECHO, rate: 1 })).rejects.toThrow(message);
  });

  test.each(["test --seed 1 --node-count 1 --rate 1", ...includeIfNightly("sweep --seeds 2")])(
    "under %s",
    async (command) => {
      const options = "-w echo --time-limit 1 --json";
      const { code, out } = await runCommand(writeServer("", SLOW_CALL), `${command} ${options}`);
      expect(JSON.parse(out).tests[0].findings[0].headline).toContain("(scrypt, from server.mjs:5)");
      expect(code).toBe(exitCode.crashed);
    },
  );
});

test.each(["test --seed 1 --node-count 1 --rate 1", ...includeIfNightly("sweep --seeds 2")])(
  "real I/O does not excuse a wrong answer in %s",
  async (command) => {
    const preamble = 'import { scrypt } from "node:crypto";';
    const source = writeEchoServer('scrypt("a", "b", 8, () => {}); return { echo: "wrong" };', preamble);
    const { code } = await runCommand(source, `${command} -w echo --time-limit 1`);
    expect(code).toBe(exitCode.invalid);
  },
);

test("a wrong node is invalid despite synchronous calls and a top-level await, and --json has the caveat", {
  tags: "nightly",
}, async () => {
  const preamble = `${USES_VM}
    import { pbkdf2Sync } from "node:crypto";
    import { readFile } from "node:fs/promises";
    await readFile(new URL(import.meta.url));`;
  const source = writeEchoServer('return { echo: pbkdf2Sync("a", "b", 1, 1, "sha1").length };', preamble);
  const { code, out } = await runCommand(source, "test -w echo --time-limit 1 --seed 1 --json");
  expect(JSON.parse(out).tests[0].findings.at(-1)).toMatchObject({
    kind: "real-modules",
    severity: "warning",
  });
  expect(code).toBe(exitCode.invalid);
});

describe("a power loss with real files", () => {
  test("makes simulate reject, even if other seeds pass", async () => {
    const server = createServer(writeUnsyncedLog(USES_VM));
    const seeds = { workload: "broadcast", nodes: 1, seeds: 6, faults: ["power-loss"] } as const;
    await expect(simulate(server, seeds)).rejects.toThrow(/^The power loss could not be simulated/);
  });

  test("makes simulate reject a script, but a kill does not", { tags: "nightly" }, async () => {
    const server = createServer(writeUnsyncedLog(USES_VM));
    await expect(simulate(server, POWER_LOSS)).rejects.toThrow(/^The power loss could not be simulated/);
    expect(await listWarnings(server, { ...POWER_LOSS, script: "3-4s kill n0" })).toEqual([]);
  });

  test.each(["sweep --seeds 6 --node-counts 1", ...includeIfNightly("test --seed 1 --node-count 1")])(
    "gets no verdict from %s, nor from a later check",
    async (command) => {
      const folder = createLibraryProject({ "server.mjs": writeUnsyncedLog(USES_VM) });
      const args = `${command} -w broadcast --faults power-loss --module server.mjs --time-limit 20`;
      expect((await glomers(folder, ...args.split(" "))).code).toBe(exitCode.unknown);
      expect((await glomers(folder, "check", "store/latest")).code).toBe(exitCode.unknown);
    },
  );
});
