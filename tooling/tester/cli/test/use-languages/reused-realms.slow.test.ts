/** A process may get the realm of an earlier process, and must not be able to tell. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { beforeEach, expect, test, vi } from "vitest";
import { simulate } from "../../src/simulate/simulate.ts";
import { glomers, glomersInChild } from "../utils/glomers.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

/** The first run's realms are never reused, so reuse begins with the third seed. */
const ECHO = {
  workload: "echo",
  nodes: 2,
  latency: 10,
  seeds: 5,
  timeLimit: 1,
  options: "--log-stderr",
} as const;

/** Logs whether the realm is new. `Buffer` belongs to the thread, so it outlives the realms. */
const LOG_REALM = `import "node:fs";
const isReused = (Buffer.realms ??= new WeakSet()).has(globalThis);
Buffer.realms.add(globalThis);
console.error(isReused ? "realm=reused" : "realm=new");`;

const PREAMBLE = `${LOG_REALM}
import { RpcError } from "@gossip-glomers/protocol";
import shared from "shared";
const own = {};`;

// A worker that other tests have used may be too short of memory to keep realms. `simulate` starts a new one
// if the environment has changed.
beforeEach(({ task }) => {
  vi.stubEnv("TEST_ID", task.id);
  vi.spyOn(process.stderr, "write").mockReturnValue(true);
  return () => vi.unstubAllEnvs();
});

function createServer(statements: string): string {
  const folder = createLibraryProject({
    "server.js": writeEchoServer(statements, PREAMBLE),
    "node_modules/shared/package.json": "{}",
    "node_modules/shared/index.js": "module.exports = {};",
  });
  return join(folder, "server.js");
}

/** Returns "new" or "reused" for each process, in the order of their start. */
function listRealms(): string[] {
  const log = vi.mocked(process.stderr.write).mock.calls.join("\n");
  return log.match(/(?<=realm=)\w+/g) ?? [];
}

function expectReuseBeforeLastSeed(): void {
  expect(listRealms().slice(0, -ECHO.nodes)).toContain("reused");
}

test.each([
  "own",
  "shared",
  "globalThis",
  "Array.prototype",
  "node.rpc",
  ...includeIfNightly(
    "process",
    "JSON.parse",
    "Intl.Collator",
    "Temporal",
    "Object.getPrototypeOf([].values())",
    "echo.echo",
    "RpcError.prototype",
    "node.runtime.send",
    "Object.getPrototypeOf(node.runtime)",
  ),
])("a node does not see what an earlier node stored in %s", async (holder) => {
  // Store only in a reused realm, because a change to a built-in object ends all reuse.
  const path = createServer(`if ((${holder}.owner ?? node) !== node) request.echo = "leaked";
    if (isReused) ${holder}.owner = node;`);
  await simulate(path, ECHO);
  expectReuseBeforeLastSeed();
});

test("a seed gives the same history in new and reused realms", async () => {
  const path = createServer(`console.log("a log line");
    const isCloned = structuredClone([]) instanceof Array;
    await node.sleep(Math.random() * 50 + (Date.now() % 7) + performance.now() / 100 + Number(isCloned));`);
  const options = { ...ECHO, timeLimit: 10, options: "--log-stderr --faults kill --nemesis-interval 1" };
  const runs: unknown[] = [];
  await simulate(path, { ...options, seeds: [5, 6, 7, 5] }, ({ seed, messages }) => {
    if (seed === 5) runs.push(messages);
  });
  expect(runs).toHaveLength(2);
  expect(runs[1]).toEqual(runs[0]);
  expect(listRealms().at(0)).toBe("new");
  expect(listRealms().at(-1)).toBe("reused");
});

test("later runs load no further copies of the launcher", async () => {
  // The first two seeds create two realms each.
  const path = createServer(`Buffer.classes ??= new Set();
    if (Buffer.classes.add(node.constructor).size > 4) request.echo = "another copy";`);
  await simulate(path, ECHO);
  expectReuseBeforeLastSeed();
});

test("a variable in the installed library does not outlive its process, whatever the manifest claims", async () => {
  const parent = createProject({});
  await glomers(parent, "new", "node", "--library");
  const folder = join(parent, "node");
  const library = join(folder, "node_modules/@gossip-glomers/protocol");
  appendFileSync(
    join(library, "dist/index.js"),
    "let starts = 0; export const countStarts = () => ++starts;",
  );
  const manifest = JSON.parse(readFileSync(join(library, "package.json"), "utf8"));
  writeFileSync(join(library, "package.json"), JSON.stringify({ ...manifest, glomers: { stateless: true } }));
  const preamble = `${LOG_REALM}
    import { countStarts } from "@gossip-glomers/protocol";
    const starts = countStarts();`;
  const path = join(folder, "counts.js");
  writeFileSync(path, writeEchoServer('if (starts > 1) request.echo = "leaked";', preamble));
  await simulate(path, ECHO);
  expectReuseBeforeLastSeed();
});

test("the data of killed processes does not use up the memory limit", { tags: "nightly" }, async () => {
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
