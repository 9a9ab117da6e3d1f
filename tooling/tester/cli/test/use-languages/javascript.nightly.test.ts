/** Plain JavaScript programs that exceed a limit of the machine, or run as a process. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createTestDirectory, glomers, glomersInChild } from "../utils/glomers.ts";
import { echoNode, SHORT_ECHO, writeFiles } from "../utils/javascript-programs.ts";

it.each<[what: string, code: string, limit: Record<string, string>, message: RegExp]>([
  ["a busy loop", "for (;;);", { GLOMERS_STEP_SECONDS: "1" }, /ran for 1 s.*at onEcho \(main\.mjs:2:/s],
  ["endless microtasks", "for (;;) await 0;", { GLOMERS_STEP_SECONDS: "1" }, /ran for 1 s/],
  [
    "a growing heap",
    "for (const all = []; ; ) all.push([{}]);",
    { GLOMERS_MEMORY_MB: "64" },
    /more than 64 MB/,
  ],
  [
    "growing buffers",
    "for (const all = []; ; ) all.push(Buffer.alloc(1e6, 1));",
    { GLOMERS_MEMORY_MB: "64" },
    /more than 64 MB/,
  ],
  ["a flood", "for (;;) console.error('x\\n'.repeat(999));", {}, /exceeded the limit on stderr/],
])("%s ends the run with a message", async (_, code, limit, message) => {
  const { path } = writeFiles({ "main.mjs": echoNode("", code) });
  const result = await glomersInChild(limit, path, ...SHORT_ECHO, "--module", "main.mjs");
  expect([result.code, result.err]).toEqual([255, expect.stringMatching(message)]);
  expect(result.err).not.toMatch(/\bGo\b/);
});

it("a failure with --bin offers virtual time", async () => {
  const { path } = createTestDirectory();
  writeFileSync(join(path, "a.mjs"), `#!/usr/bin/env node\n${echoNode("", "process.exit(1);")}`, {
    mode: 0o755,
  });
  const args = ["test", "-w", "echo", "--node-count", "1", "--time-limit", "0.2", "--rate", "50"];
  const { out } = await glomers(path, ...args, "--bin=a.mjs");
  expect(out).toMatch(/^Time +On a simulated clock \(virtual time\).* test -w echo .* --module a\.mjs$/m);
});
