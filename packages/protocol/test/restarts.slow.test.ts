/** Kills and restarts a bundled executable. This process is the tester, so it sends `init` as Maelstrom does. */
import { copyFileSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from "vitest";
import { formatHeader } from "../src/stdio/storage/journal-format.ts";
import { type Bundle, bundle } from "./bundle.ts";
import { type Child, startCommand } from "./child.ts";

let bin: Bundle;
let folder: string;

beforeAll(async () => {
  bin = await bundle("test/nodes/journal-node.ts");
});
afterAll(() => bin.remove());
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "journal-test-"));
  return () => rmSync(folder, { recursive: true });
});

/** Starts a shell script, which gets the node's command as its arguments. */
function launch(script: string, initSender: string, dataDirectory = "", path = bin.path): Child {
  const env = { TMPDIR: folder, GLOMERS_DATA_DIR: dataDirectory };
  const node = startCommand("sh", ["-c", script, "wrapper", process.execPath, path], env);
  onTestFinished(() => kill(node));
  const body = { type: "init", node_id: "n0", node_ids: ["n0"], msg_id: 1 };
  node.write(`${JSON.stringify({ src: initSender, dest: "n0", body })}\n`);
  return node;
}

/** Kills only the process that was started, and closes its stdin, as Maelstrom does. */
async function kill(node: Child): Promise<void> {
  node.process.kill("SIGKILL");
  await node.end();
}

/** Broadcasts a value, and returns all of the node's values. */
async function broadcast(node: Child, message: number): Promise<unknown> {
  node.send({ type: "broadcast", message, msg_id: 2 });
  node.send({ type: "read", msg_id: 3 });
  for (;;) {
    const reply = await node.receive();
    if (reply.in_reply_to === 3) return reply.messages;
  }
}

const DIRECT = 'exec "$@"';

test.each([
  { way: "directly", script: DIRECT },
  { way: "by two nested scripts without exec", script: `sh -c '"$@"; true' inner "$@"; true` },
])(
  "a node that is started $way keeps its values in a kill, but not for the next test",
  async ({ script }) => {
    for (const [initSender, value, expected] of [
      ["c0", 1, [1]],
      ["c3", 2, [1, 2]],
      ["c0", 3, [3]],
    ] as const) {
      const node = launch(script, initSender);
      expect(await broadcast(node, value)).toEqual(expected);
      await kill(node);
      expect((await node.ended).stderr).toBe("");
    }
    expect(readdirSync(folder)).toHaveLength(1);
  },
);

test("the end of input removes the temporary folder", async () => {
  const node = launch(DIRECT, "c0");
  await broadcast(node, 1);
  expect(readdirSync(folder)).toHaveLength(1);
  await node.end();
  expect(readdirSync(folder)).toEqual([]);
});

test("a second process exits and names the first, whose lock does not outlive a kill", async () => {
  const first = launch(DIRECT, "c0", folder);
  await broadcast(first, 1);
  const second = await launch(DIRECT, "c0", folder).ended;
  expect(second).toMatchObject({ code: 1, stdout: [] });
  expect(second.stderr).toContain(`values@n0.jsonl is in use by process ${first.process.pid}`);
  await broadcast(first, 2);
  await kill(first);
  expect(await broadcast(launch(DIRECT, "c0", folder), 3)).toEqual([1, 2, 3]);
});

test("a program opens its journal after its file has been renamed, but not another program's", async () => {
  const first = launch(DIRECT, "c0", folder);
  await broadcast(first, 1);
  await first.end();
  const renamed = join(folder, "renamed.mjs");
  copyFileSync(bin.path, renamed);
  const second = launch(DIRECT, "c0", folder, renamed);
  expect(await broadcast(second, 2)).toEqual([1, 2]);
  await second.end();

  writeFileSync(join(folder, "values@n0.jsonl"), formatHeader("another"));
  const { code, stderr } = await launch(DIRECT, "c0", folder).ended;
  expect(code).toBe(1);
  expect(stderr).toContain('values@n0.jsonl belongs to the program "another"');
});
