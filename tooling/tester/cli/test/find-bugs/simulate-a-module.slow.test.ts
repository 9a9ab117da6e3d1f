/** `simulate`, given a module's path or URL. */

import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { resolveWorkload } from "@gossip-glomers/runner/workload/resolve-workload";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import type { Invariants } from "../../src/simulate/api.ts";
import { simulate } from "../../src/simulate/simulate.ts";
import { defineWorkload, t } from "../../src/workload/workload.ts";
import { server as gossip } from "../fixtures/gossip.mjs";
import { fixture, glomers, readStoredText } from "../utils/glomers.ts";
import { createLibraryProject, simulateForHistory, writeEchoServer } from "../utils/simulate-projects.ts";

const ECHO = { workload: "echo", nodes: 2, latency: 10, seeds: 1, timeLimit: 1 } as const;

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllEnvs();
});

function createEcho(statements: string, preamble?: string): string {
  return join(createLibraryProject({ "server.js": writeEchoServer(statements, preamble) }), "server.js");
}

test("a failure lists the code that ran, and the next call sees the fix", async () => {
  const path = createEcho("request.echo = request.echo.slice(1);");
  await expect(simulate(path, ECHO)).rejects.toThrow(/request\.echo\.slice\(1\)[\s\S]*seeds: \[1\]/);
  writeFileSync(path, writeEchoServer(""));
  await simulate(pathToFileURL(path).href, ECHO);
});

test.each([["share a realm", ""], ...includeIfNightly(["are isolated", "globalThis.isUsed = true;"])])(
  "later calls start no worker if the nodes %s",
  async (_, statements) => {
    await simulate(createEcho(statements), ECHO);
    const onWorker = vi.fn();
    process.on("worker", onWorker);
    onTestFinished(() => void process.off("worker", onWorker));
    await simulate(createEcho(statements), { ...ECHO, seeds: 3 });
    expect(onWorker).not.toHaveBeenCalled();
  },
);

test("nodes see the variables that the test has set since the last call, and those of --env", async () => {
  const path = createEcho('request.echo += process.env.SUFFIX ?? "";');
  await simulate(path, ECHO);
  await expect(simulate(path, { ...ECHO, options: "--env 'SUFFIX=by flag'" })).rejects.toThrow("by flag");
  vi.stubEnv("SUFFIX", "by stub");
  await expect(simulate(path, ECHO)).rejects.toThrow("by stub");
});

test("an endless loop is stopped and located, even under fake timers", async () => {
  vi.stubEnv("GLOMERS_STEP_SECONDS", "1");
  vi.useFakeTimers();
  await expect(simulate(createEcho("for (;;);"), ECHO)).rejects.toThrow(/server\.js:\d/);
  await simulate(createEcho(""), ECHO);
});

test("both forms leave the test's fake timers alone", { tags: "nightly" }, async () => {
  vi.useFakeTimers({ now: 0 });
  const callback = vi.fn();
  setTimeout(callback, 10);
  // The run has enough events to need the worker's flow control.
  await simulate(createEcho(""), { ...ECHO, latency: 0, rate: 10_000 });
  await simulate(gossip, { workload: "broadcast", seeds: 1 });
  expect(callback).not.toHaveBeenCalled();
  vi.advanceTimersByTime(10);
  expect(callback).toHaveBeenCalled();
  expect(new Date()).toEqual(new Date(10));
});

test("a message storm fails the test, although seeds with a single node pass", async () => {
  const folder = createLibraryProject({
    "server.js": `import { echo, message } from "@gossip-glomers/protocol";
      const ping = message("ping");
      export function server(node) {
        const flood = () => node.peers.forEach((peer) => node.send(peer, ping, {}));
        node.on(ping, flood);
        node.on(echo.echo, (request) => (flood(), request));
      }`,
  });
  const simulation = simulate(join(folder, "server.js"), { ...ECHO, nodes: [1, 3], seeds: 10 });
  await expect(simulation).rejects.toThrow("ping");
});

test("invariants can use the test's variables", async () => {
  const text = "nobody may send anything";
  const invariants: Invariants = {
    silence: () => (event) => (event.kind === "send" ? { text, messages: [event.message] } : undefined),
  };
  await expect(simulate(createEcho(""), { ...ECHO, invariants })).rejects.toThrow(text);
});

test.each([
  ["with", 'final: ({ client, history }) => [{ type: "echo", echo: [client, history.length].join() }],'],
  ...includeIfNightly(["without", ""]),
])("a workload object %s final requests gives the same history as its file", async (_, final) => {
  const folder = createLibraryProject({
    "server.js": writeEchoServer(""),
    "parrot.js": `import { defineWorkload, t } from "glomers/workload";
      export default defineWorkload({
        name: "parrot",
        messages: { echo: { request: { echo: t.string }, reply: { echo: t.string } } },
        generate: ({ random, client, index, last, calls }) => ({
          type: "echo",
          echo: [random.integer(99), client, index, last?.end, calls.map(({ start }) => start)].join(),
        }),
        ${final}
        invariant: () => [],
      });`,
  });
  const options = "--concurrency 2n --final-phase";
  const args = `--node-count 2 --latency 10 --rate 20 --time-limit 1 --seed 1 ${options}`.split(" ");
  await glomers(folder, "test", "-w", "./parrot.js", "--module", "server.js", ...args);
  const workload = await resolveWorkload("./parrot.js", folder);
  expect(await simulateForHistory(join(folder, "server.js"), { ...ECHO, workload, options })).toEqual({
    isValid: true,
    history: readStoredText(join(folder, "store/current/history.edn")),
  });
});

test("an error in a workload's generator blames the workload", async () => {
  const cause = new RangeError("no requests today");
  const workload = defineWorkload({
    name: "broken",
    messages: { echo: { request: { echo: t.string } } },
    generate() {
      throw cause;
    },
    invariant: () => [],
  });
  const simulation = simulate(createEcho(""), { ...ECHO, workload });
  await expect(simulation).rejects.toMatchObject({ name: "WorkloadError", cause });
});

test("the test that a shrunk failure offers fails with the bug, and passes after the fix", {
  tags: "nightly",
}, async () => {
  const correct = readFileSync(fixture("gossip.mjs"), "utf8");
  const folder = createLibraryProject({
    "package.json": JSON.stringify({
      scripts: { test: "node --test" },
      devDependencies: { glomers: "*" },
    }),
    "server.mjs": correct.replace('{ mode: "periodically" }', '{ mode: "once" }'),
  });
  const args = "test -w broadcast --module server.mjs --node-count 2 --seed 1".split(" ");
  await glomers(folder, ...args, "--at", "0-2s lose n0->n1", "--at", "1s n0 broadcast 7");
  expect((await glomers(folder, "shrink", "store/latest")).out).toContain("test.txt");
  copyFileSync(join(folder, "store/latest/test.txt"), join(folder, "bug.test.mjs"));
  const runTest = () => spawnSync(process.execPath, ["bug.test.mjs"], { cwd: folder, encoding: "utf8" });
  expect(runTest()).toMatchObject({ status: 1, stdout: expect.stringContaining("SimulationError") });
  writeFileSync(join(folder, "server.mjs"), correct);
  expect(runTest()).toMatchObject({ status: 0 });
});

test.each([
  ["a real timer has disabled the node", "defer(() => {});", 1, /real timer from server\.js:\d.*new URL/s],
  ["the node merely refuses", 'console.log(gzipSync("text").length);', 0, /^$/],
])(
  "a function's script without a success points to the module form only for a leak: %s",
  (_, statement, status, error) => {
    const folder = createLibraryProject({
      "server.js": `import { gzipSync } from "node:zlib";
      import { linKvWorkload, RpcError } from "@gossip-glomers/protocol";
      const defer = setImmediate;
      export const server = (node) => node.on(linKvWorkload.read, () => {
        ${statement}
        throw new RpcError(11, "not ready");
      });`,
      // The server loads first, as CommonJS packages do under Jest, and so saves the real timer.
      "test.js": `import { server } from "./server.js";
      import { simulate } from "glomers/simulate";
      const script = ["0-2s cut n0", "1s n0 read [0 nil]"];
      await simulate(server, { workload: "lin-kv", nodes: 2, seeds: 1, script, options: "--no-final-phase" });`,
    });
    const result = spawnSync(process.execPath, ["test.js"], { cwd: folder, encoding: "utf8" });
    expect(result).toMatchObject({ status, stderr: expect.stringMatching(error) });
  },
);
