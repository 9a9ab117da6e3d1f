import { spawnSync } from "node:child_process";
import { symlinkSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createFolder } from "../utils/built-cli.ts";
import { runLine } from "../utils/glomers.ts";

/** Each peer acknowledges the wrong value, which an assertion in the RPC's callback finds. */
const SERVER = `import assert from "node:assert/strict";
import { broadcast, message } from "@gossip-glomers/protocol";
const gossip = message("gossip");
export function server(node) {
  const values = new Set();
  node.on(gossip, ({ value }) => {
    values.add(value);
    return { stored: -1 };
  });
  node.serve(broadcast, {
    topology() {},
    read: () => ({ messages: [...values] }),
    broadcast({ message: value }) {
      values.add(value);
      for (const peer of node.peers) node.rpc(peer, gossip, { value }).then(({ stored }) => assert.equal(stored, value));
    },
  });
}`;

const SIMULATE = new URL("../../dist/simulate/simulate.js", import.meta.url).href;

const TEST = `import test from "node:test";
import { simulate } from "${SIMULATE}";
import { server } from "./server.mjs";
test("peers acknowledge", () => simulate(server, { workload: "broadcast", nodes: 2, seeds: 1, timeLimit: 1 }));`;

function writeServerAndTest(): string {
  const folder = createFolder({ "server.mjs": SERVER, "server.test.mjs": TEST });
  symlinkSync(join(import.meta.dirname, "../../node_modules"), join(folder, "node_modules"));
  return folder;
}

it("a test that calls simulate fails with an error that a node has not caught", () => {
  const options = { cwd: writeServerAndTest(), encoding: "utf8" } as const;
  const { status, stdout } = spawnSync(process.execPath, ["--test", "server.test.mjs"], options);
  expect(stdout).toContain("AssertionError");
  expect(status).toBe(1);
});

it("glomers test names an error that a node has not caught", async () => {
  const line = "test -w broadcast --module server.mjs --node-count 2 --time-limit 1 --seed 1";
  const { out, err } = await runLine(writeServerAndTest(), line);
  expect(out + err).toContain("AssertionError");
});
