/** Tests that TypeScript behaves as under `tsx` and `tsc`, and that a user's source maps work. */

import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { LAUNCHER } from "@gossip-glomers/javascript/runtimes/start-with-node";
import { parseTrace } from "@gossip-glomers/trace";
import { build } from "tsup";
import { describe, expect, it } from "vitest";
import { glomers, type TempDirectory } from "../utils/glomers.ts";
import { echoNode, SHORT_ECHO, writeFiles } from "../utils/javascript-programs.ts";

const TSCONFIG = JSON.stringify({
  extends: "a-package-that-is-not-installed",
  compilerOptions: { target: "es2020", experimentalDecorators: true, paths: { "@/*": ["./src/*"] } },
});

const MODULES = {
  "tsconfig.json": TSCONFIG,
  "src/data.json": '{ "size": 7 }',
  "src/model.ts": `export interface Shape {}
    export namespace Sizes { export const small = 1; }
    class Base { constructor() { Object.assign(this, { name: "kept" }); } }
    const mark = (type: Function) => { Object.assign(type, { mark: "marked" }); };
    @mark export class Model extends Base { name!: string; }
    export function use() {
      const log: string[] = [];
      { using resource = { [Symbol.dispose]: () => log.push("disposed") }; }
      return log[0];
    }
    export const locate = () => /model\\.ts:\\d+/.exec(new Error().stack)[0];`,
  "node_modules/effects/package.json": '{ "type": "module", "exports": "./index.js" }',
  "node_modules/effects/index.js": "const a = { async: (b) => b }; export const two = a ? a.async(2) : 0;",
  "node_modules/utilities/index.js": 'module.exports = Object.fromEntries([["three", 3]]);',
};

const USE_MODEL = `import { Model, Sizes, use, locate } from "@/model"; import { size } from "./data.json";
  console.error(Sizes.small, new Model().name, Model.mark, use(), size, locate());`;

describe("both clocks load a program alike", () => {
  it.each<[kind: string, manifest: string, setup: string, log: string]>([
    ["an ES module", '{ "type": "module" }', 'import { two } from "effects"; console.error(two);', "2"],
    [
      "CommonJS",
      "{}",
      `import { three } from "utilities"; import path = require("path"); export { Shape } from "./model";
      console.error(three, path.basename(__dirname), require.main === module);`,
      "3 src true",
    ],
    ["of no declared type, with a top-level await", "{}", 'console.error(await "awaited");', "awaited"],
  ])("that is %s", async (_, manifest, setup, log) => {
    const main = echoNode(`${USE_MODEL} ${setup}`);
    const directory = writeFiles({ ...MODULES, "package.json": manifest, "src/main.ts": main });
    const expected = ["1 kept marked disposed 7 model.ts:11", log];

    const { code, err } = await glomers(directory.path, ...SHORT_ECHO, "--module", "src/main.ts");
    expect(code, err).toBe(0);
    const logs = readEvents(directory).flatMap((event) =>
      event.kind === "log" && event.node === "n0" ? event.line : [],
    );
    expect(logs).toEqual(expected);

    const options = { input: "", encoding: "utf8", timeout: 30_000 } as const;
    const { stderr } = spawnSync(process.execPath, [LAUNCHER, join(directory.path, "src/main.ts")], options);
    expect(stderr.trimEnd().split("\n")).toEqual(expected);
  });
});

it("a workload file is loaded as a node is, and its mistakes keep their lines", async () => {
  const directory = writeFiles({
    ...MODULES,
    "main.js": echoNode(""),
    "src/workload.ts": `import { Model, Sizes } from "@/model";
      @((_) => {}) class Unused {}
      throw new Error([Sizes.small, new Model().name].join());`,
  });
  const { err } = await glomers(directory.path, "test", "-w", "src/workload.ts", "--module", "main.js");
  expect(err).toContain("1,kept");
  expect(err).toContain("src/workload.ts:3");
});

describe("a wrong reply has the lines of the source", () => {
  const LIBRARY = {
    "node_modules/wire/package.json": '{ "type": "module", "exports": "./index.js" }',
    "node_modules/wire/index.js": `export const echo = "taken";
      export const reply = ({ src, dest, body }, fields) =>
        console.log(JSON.stringify({ src: dest, dest: src, body: { ...fields, in_reply_to: body.msg_id } }));`,
  };
  const DECORATORS = '{ "compilerOptions": { "experimentalDecorators": true } }';
  const PROGRAM = `import * as wire from "wire";
    interface Body {
      echo: string;
    }
    @((_) => {}) class Unused {}
    function answer(message: { body: Body }) {
      const echo = message.body.echo + wire.echo;
      wire.reply(message, { type: "echo_ok", echo });
    }
    process.stdin.on("data", (line) => {
      const message = JSON.parse(String(line));
      if (message.body.type === "init") wire.reply(message, { type: "init_ok" });
      else answer(message);
    });`;
  const SERVER = `import * as wire from "wire";
    interface Body {
      echo: string;
    }
    @((_) => {}) class Unused {}
    const ECHO = { type: "echo", replyType: "echo_ok", checkRequest: null, checkReply: null };
    export function server(node) {
      node.on(ECHO, () => {
        const echo = "wrong" + wire.echo;
        return { echo };
      });
    }`;

  it.each<[kind: string, bundle: "no" | "a" | "a minified", source: string]>([
    ["a program", "no", PROGRAM],
    ["a program", "a", PROGRAM],
    ["a program", "a minified", PROGRAM],
    ["a server", "no", SERVER],
    ["a server", "a", SERVER],
  ])("of %s with %s bundle", async (_, bundle, source) => {
    // Without a package.json, the sources are outside the bundle's folder.
    const directory = writeFiles({ ...LIBRARY, "tsconfig.json": DECORATORS, "src/main.ts": source });
    if (bundle !== "no") await bundleMain(directory, bundle === "a minified");
    const module = bundle === "no" ? "src/main.ts" : "dist/main.mjs";
    const { code } = await glomers(directory.path, ...SHORT_ECHO, "--module", module, "--seed", "1");
    expect(code).toBe(1);

    const reply = readEvents(directory).findLast(({ kind }) => kind === "send");
    const { sources, executions } = JSON.parse(directory.readCurrentRun("code.json"));
    // The unbundled server's nodes are isolated, so only the recording has the line of a returned reply.
    if (source === SERVER && bundle === "no") {
      const returned = { file: "src/main.ts", line: 10, returnsReply: true };
      expect(executions[0].lines).toContainEqual(expect.objectContaining(returned));
    } else {
      expect(reply).toMatchObject({ source: { file: "src/main.ts", line: 8 } });
    }
    expect(sources).toEqual([{ file: "src/main.ts", text: source }]);
    const line = source.split("\n").findIndex((text) => text.includes("const echo")) + 1;
    const assignment = { file: "src/main.ts", line, values: [expect.objectContaining({ name: "echo" })] };
    expect(executions[0].lines).toContainEqual(expect.objectContaining(assignment));
  });
});

function readEvents(directory: TempDirectory) {
  return parseTrace(directory.readCurrentRun("trace.jsonl")).events;
}

function bundleMain({ path }: TempDirectory, minify: boolean): Promise<void> {
  return build({
    entry: [join(path, "src/main.ts")],
    outDir: join(path, "dist"),
    tsconfig: join(path, "tsconfig.json"),
    outExtension: () => ({ js: ".mjs" }),
    format: "esm",
    sourcemap: true,
    minify,
    config: false,
    silent: true,
  });
}
