/** A project keeps the library that it was created with, and the CLI may come from another release. */
import { spawnSync } from "node:child_process";
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { createTempDirectory, glomers, glomersInChild } from "../utils/glomers.ts";

const LAUNCHER = join(import.meta.dirname, "../../dist/launcher.js");

/** Calls a method that only the project's copy of the library has. */
const SERVER = `import { echo } from "@gossip-glomers/protocol";
export function server(node) {
  node.serve(echo, { echo: (request) => ({ echo: node.identity(request.echo) }) });
}`;

const directory = createTempDirectory();
const project = join(directory.path, "mine");
afterAll(() => directory.remove());

beforeAll(async () => {
  await glomers(directory.path, "new", "mine", "--library");
  const library = join(project, "node_modules/@gossip-glomers/protocol/dist/index.js");
  appendFileSync(library, "\nNode.prototype.identity = (value) => value;\n");
  writeFileSync(join(project, "shared.js"), SERVER);
  writeFileSync(join(project, "isolated.js"), `${SERVER}\nglobalThis.count = 0;`);
});

test.each(["shared.js", "isolated.js"])("%s runs on the project's library in virtual time", async (file) => {
  const flags = ["-w", "echo", "--time-limit", "2", "--seed", "1", "--module", file];
  const { code, out } = await glomersInChild({}, project, "test", ...flags);
  expect(code, out).toBe(0);
});

test("a module runs on the project's library as a process", () => {
  const bodies = [
    { type: "init", msg_id: 1, node_id: "n0", node_ids: ["n0"] },
    { type: "echo", msg_id: 2, echo: "hi" },
  ];
  const input = bodies.map((body) => `${JSON.stringify({ src: "c1", dest: "n0", body })}\n`).join("");
  const options = { cwd: project, input, encoding: "utf8" } as const;
  const { stdout } = spawnSync(process.execPath, [LAUNCHER, "--server", "shared.js"], options);
  expect(stdout).toContain('"type":"echo_ok"');
});
