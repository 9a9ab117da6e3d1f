/**
 * These correct nodes fail their first attempt in real time. They pass only because of a rule in
 * `attempts/table.ts`.
 */
import { once } from "node:events";
import { createServer } from "node:net";
import type { CommandResult } from "@gossip-glomers/report/terminal";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomersInChild, repeatWhileBusy } from "../utils/glomers.ts";

/** @param setup - statements that may use `send`, `peers` and `handlers` */
function writeNode(setup: string): string {
  return `import { createInterface } from "node:readline";
const values = new Set();
const peers = new Set();
let id;
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));
const handlers = {
  init({ node_id, node_ids }) { id = node_id; for (const peer of node_ids) if (peer !== id) peers.add(peer); },
  echo: ({ echo }) => ({ echo }),
  broadcast({ message }) { values.add(message); for (const peer of peers) send(peer, { type: "value", message }); },
  value({ message }) { values.add(message); },
  read: () => ({ messages: [...values] }),
};
${setup}
createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  const reply = handlers[body.type]?.(body, src);
  if (body.msg_id !== undefined) send(src, { ...reply, type: body.type + "_ok", in_reply_to: body.msg_id });
});`;
}

async function runParts(node: string, ...options: string[]) {
  // With `env`, the nodes run in the project itself, where they can leave files for later runs.
  const args = ["challenges", ...options, "--bin", "env node node.mjs", "--seed", "1", "--json"];
  const { code, out } = await repeatWhileBusy(
    () => glomersInChild({}, createProject({ "node.mjs": node }), ...args),
    (result) => result.code === 2,
  );
  const { tests }: CommandResult = JSON.parse(out);
  const warnings = tests
    .flatMap(({ findings }) => findings)
    .filter(({ kind }) => kind === "unrepeated-failure");
  return { code, headlines: warnings.map(({ headline }) => headline) };
}

it("a node with a failure detector passes, although the search for a storm holds its heartbeats back", async () => {
  const node = writeNode(`const timers = new Map();
    handlers.beat = (_, peer) => {
      clearTimeout(timers.get(peer));
      timers.set(peer, setTimeout(() => peers.delete(peer), 600));
    };
    setInterval(() => { for (const peer of peers) send(peer, { type: "beat" }); }, 10);`);
  expect(await runParts(node, "3b")).toEqual({
    code: 0,
    headlines: [expect.stringContaining("undisturbed")],
  });
});

it("a node that listens on a fixed port passes, although two parts start at once", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  await once(server.close(), "close");
  const port = typeof address === "object" ? address?.port : undefined;
  const node = writeNode(`(await import("node:net")).createServer().listen(${port}, "127.0.0.1").unref();`);
  const { code, headlines } = await runParts(node, "1", "3a", "--jobs", "2");
  expect(code).toBe(0);
  expect(headlines).toContainEqual(expect.stringContaining("alone"));
});
