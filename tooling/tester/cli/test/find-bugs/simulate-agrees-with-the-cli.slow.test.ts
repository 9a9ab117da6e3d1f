/** One table of nodes runs through `glomers test`, and through `simulate` as a module and as a function. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { describe, expect, test } from "vitest";
import type { Server } from "../../src/simulate/api.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import { glomers, readStoredText } from "../utils/glomers.ts";
import { createLibraryProject, simulateForHistory, writeEchoServer } from "../utils/simulate-projects.ts";

/** A miniature of an npm package. */
interface Miniature {
  readonly name: string;
  /** Exports `work`, which each request awaits. It throws or hangs if it escapes the simulation. */
  readonly source: string;
  /** What the function form must say, if it cannot run the package. */
  readonly advice?: RegExp;
}

/** A run ends long before a real timer of this length fires. */
const SLEEP = "const sleep = () => new Promise((resolve) => setTimeout(resolve, 500));";

const REAL_IO = /real I\/O.*simulate\(new URL/s;

const MINIATURES: readonly Miniature[] = [
  {
    name: "saves timers while it loads",
    source: `const { setImmediate: defer, setInterval: repeat, clearInterval: cancel } = globalThis;
      export async function work() {
        await new Promise((resolve) => defer(resolve));
        await new Promise((resolve) => { const timer = repeat(() => resolve(cancel(timer)), 500); });
      }`,
  },
  {
    name: "keeps state in its module",
    source: `let owner;
      export function work(id) {
        owner ??= id;
        return owner === id ? "" : " from another node";
      }`,
    advice: /shared their modules.*simulate\(new URL/s,
  },
  {
    name: "awaits a file",
    source: `import { readFile } from "node:fs/promises";
      export const work = () => readFile(new URL("./package.json", import.meta.url)).then(sleep);`,
    advice: REAL_IO,
  },
  ...includeIfNightly<Miniature>(
    {
      name: "saves clocks while it loads",
      source: `const SavedDate = Date;
      const { hrtime, uptime } = process;
      const toMs = ([seconds, nanoseconds]) => seconds * 1e3 + nanoseconds / 1e6;
      const read = () => [SavedDate.now(), toMs(hrtime()), Number(hrtime.bigint()) / 1e6, uptime() * 1e3];
      export async function work() {
        const before = read();
        await sleep();
        if (read().some((ms, index) => Math.abs(ms - before[index] - 500) > 10)) throw new Error("real clock");
      }`,
    },
    {
      name: "sets a timer after a stream has ended",
      source: `import { once } from "node:events";
      import { Readable } from "node:stream";
      export async function work() {
        await sleep();
        await once(Readable.from(["a", "b"]).resume(), "end");
        await sleep();
      }`,
    },
    {
      name: "schedules its own tasks on microtasks and ticks",
      source: `const schedulers = [queueMicrotask, process.nextTick];
      const tasks = [];
      let turn = 0;
      function schedule(task) {
        if (tasks.push(task) === 1) schedulers[turn++ % 2](() => tasks.splice(0).forEach((run) => run()));
      }
      export async function work() {
        for (let step = 0; step < 10; step++) await new Promise(schedule);
        await sleep();
      }`,
    },
    {
      name: "waits for AbortSignal.timeout",
      source: `import { once } from "node:events";
      export const work = () => once(AbortSignal.timeout(500), "abort");`,
    },
    {
      name: "awaits zlib",
      source: `import { promisify } from "node:util";
      import { gunzip, gzip } from "node:zlib";
      export async function work() {
        const text = await promisify(gunzip)(await promisify(gzip)("text", { level: 1 }));
        const error = await promisify(gunzip)("damaged").catch((thrown) => thrown);
        if (String(text) !== "text" || error.code !== "Z_DATA_ERROR") throw new Error("wrong result");
        await sleep();
      }`,
      advice: REAL_IO,
    },
  ),
];

const OPTIONS = { workload: "echo", nodes: 2, latency: 10, rate: 5, timeLimit: 3, seeds: [4] } as const;
const ARGUMENTS =
  "test -w echo --module server.js --node-count 2 --latency 10 --rate 5 --time-limit 3 --seed 4";
const CLIENTS = "--concurrency 2n";

describe.each(MINIATURES)("with a package that $name", ({ source, advice }) => {
  test.each([
    ["a correct node passes", true],
    ["a wrong reply fails", false],
  ])("%s", async (_, isCorrect) => {
    const handler = `const suffix = await work(node.id);
      if (typeof suffix === "string") request.echo += suffix;
      ${isCorrect ? "" : 'request.echo = "wrong reply";'}`;
    const folder = createLibraryProject({
      "node_modules/miniature/package.json": '{ "type": "module", "exports": "./index.js" }',
      "node_modules/miniature/index.js": `${SLEEP}\n${source}`,
      "server.js": writeEchoServer(handler, 'import { work } from "miniature";'),
    });
    const url = pathToFileURL(join(folder, "server.js"));
    const options = { ...OPTIONS, options: CLIENTS };

    const { code, out, err } = await glomers(folder, ...`${ARGUMENTS} ${CLIENTS} --verbose`.split(" "));
    expect(code, out + err).toBe(isCorrect ? 0 : 1);
    const history = readStoredText(join(folder, "store/current/history.edn"));
    expect(await simulateForHistory(url, options)).toEqual({ isValid: isCorrect, history });

    const { server }: { server: Server } = await import(url.href);
    const asFunction = simulate(server, options, ({ operations }) => {
      expect(operations.filter(({ outcome }) => outcome !== "ok")).toEqual([]);
    });
    if (isCorrect && advice === undefined) await asFunction;
    else await expect(asFunction).rejects.toThrow(advice ?? "wrong reply");
  });
});
