/** A process may get the realm of an earlier process, and must not be able to tell. */
import { appendFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { createProject } from "@gossip-glomers/config/create-project";
import { expect, test } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { glomers, glomersInChild } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

/** The first run's realms are never reused, so reuse begins with the third seed. */
const ECHO = { workload: "echo", nodes: 2, latency: 10, seeds: 5, timeLimit: 1 } as const;

const PREAMBLE = `import "node:fs";
import { RpcError } from "@gossip-glomers/protocol";
import shared from "shared";
const own = {};`;

function createServer(statements: string): string {
  const folder = createLibraryProject({
    "server.js": writeEchoServer(statements, PREAMBLE),
    "node_modules/shared/package.json": "{}",
    "node_modules/shared/index.js": "module.exports = {};",
  });
  return join(folder, "server.js");
}

/** A worker that other tests have used may be too short of memory to keep realms. */
async function expectPassInNewWorker(path: string): Promise<void> {
  const args = "-w echo --node-count 2 --rate 20 --time-limit 1 --seed 1 --test-count 5".split(" ");
  const { code, out } = await glomersInChild({}, dirname(path), "test", "--module", path, ...args);
  expect(code, out).toBe(0);
}

test.each([
  "own",
  "shared",
  "globalThis",
  "process",
  "Array.prototype",
  "JSON.parse",
  "Intl.Collator",
  "Object.getPrototypeOf([].values())",
  "echo.echo",
  "RpcError.prototype",
  "node.rpc",
  "node.runtime.send",
  "Object.getPrototypeOf(node.runtime)",
])("a node does not see what an earlier node stored in %s", async (holder) => {
  await simulate(createServer(`if ((${holder}.owner ??= node) !== node) request.echo = "leaked";`), ECHO);
});

test("a seed gives the same history in new and reused realms", async () => {
  const path = createServer(`console.log("a log line");
    const isCloned = structuredClone([]) instanceof Array;
    await node.sleep(Math.random() * 50 + (Date.now() % 7) + performance.now() / 100 + Number(isCloned));`);
  const options = { ...ECHO, timeLimit: 10, options: "--faults kill --nemesis-interval 1" };
  const runs: unknown[] = [];
  await simulate(path, { ...options, seeds: [5, 6, 7, 5] }, ({ seed, messages }) => {
    if (seed === 5) runs.push(messages);
  });
  expect(runs).toHaveLength(2);
  expect(runs[1]).toEqual(runs[0]);
});

test("later runs load no further copies of the library", async () => {
  // `Buffer` belongs to the thread, so it can collect the classes of all realms: two each, from four realms.
  const path = createServer(`Buffer.classes ??= new Set();
    if (Buffer.classes.add(RpcError).add(node.constructor).size > 8) request.echo = "another copy";`);
  await expectPassInNewWorker(path);
});

test("a vendored library is reused only until the user edits it", async () => {
  const parent = createProject({});
  await glomers(parent, "new", "node", "--library");
  const folder = join(parent, "node");
  async function expectAtMost(limit: number, expression: string): Promise<void> {
    const path = join(folder, `at-most-${limit}.js`);
    const preamble = `import "node:fs";
      import * as library from "@gossip-glomers/protocol";
      let count;`;
    // Count in the handler, because `glomers` also loads the module once to see whether it starts.
    const statements = `count ??= ${expression}; if (count > ${limit}) request.echo = "too many";`;
    writeFileSync(path, writeEchoServer(statements, preamble));
    await expectPassInNewWorker(path);
  }

  await expectAtMost(4, "(Buffer.vendoredClasses ??= new Set()).add(library.RpcError).size");
  appendFileSync(
    join(folder, "node_modules/@gossip-glomers/protocol/dist/index.js"),
    "let starts = 0; export const countStarts = () => ++starts;",
  );
  await expectAtMost(1, "library.countStarts()");
});

test("the data of killed processes does not use up the memory limit", async () => {
  const preamble = `import "node:fs";
    const megabytes = Array.from({ length: 20 }, () => Array(125_000).fill(0.5));`;
  const folder = createLibraryProject({ "server.js": writeEchoServer("megabytes.reverse();", preamble) });
  const args = "-w echo --node-count 3 --time-limit 20 --faults kill --nemesis-interval 1 --seed 1".split(
    " ",
  );
  const limit = { GLOMERS_MEMORY_MB: "128" };
  const { code, err } = await glomersInChild(limit, folder, "test", "--module", "server.js", ...args);
  expect(code, err).toBe(0);
});
