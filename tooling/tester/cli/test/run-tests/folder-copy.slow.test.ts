/** The process run uses a copy of the user's folder. The real and nightly tests have the other ways to start. */
import { existsSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { expectConfinement, listStarts } from "../utils/folder-copy.ts";
import { fixture, glomersInChild, readStoredText, WITH_PROCESS_RUN } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { createLibraryProject, writeEchoServer } from "../utils/simulate-projects.ts";

const CRASHING_NODE = readStoredText(fixture("crashes_as_process.py"));
const CHALLENGE = ["challenges", "1", "--module", "node.py", "--seed", "1"];

it.for(listStarts("slow"))("%s", ([, start]) => expectConfinement(start));

it.runIf(canTest("python3"))("a Python node fails if it cannot start as a process", async () => {
  const preamble = 'import time\nif time.gmtime()[:3] != (2031, 6, 26):\n    open("missing.txt")\n';
  const folder = createProject({ "node.py": preamble + CRASHING_NODE });
  const { code, out } = await glomersInChild(WITH_PROCESS_RUN, folder, ...CHALLENGE);
  expect(out).toContain("FileNotFoundError");
  expect(code).toBe(exitCode.invalid);
});

it.runIf(canTest("python3"))(
  "a part does not pass if its process run's folder is too large to copy",
  { tags: "nightly" },
  async () => {
    const folder = createProject({ "node.py": CRASHING_NODE, "video.mp4": "" });
    truncateSync(join(folder, "video.mp4"), 2 ** 30);
    const part = await glomersInChild(WITH_PROCESS_RUN, folder, ...CHALLENGE);
    expect([part.code, part.err]).toEqual([
      exitCode.badArguments,
      expect.stringMatching(/video.mp4.*--virtual/s),
    ]);
    const virtual = await glomersInChild(WITH_PROCESS_RUN, folder, ...CHALLENGE, "--virtual");
    expect(virtual.code).toBe(exitCode.valid);
    const test = await glomersInChild({}, folder, "test", "-w", "echo", "--bin", "python3 node.py");
    expect([test.code, test.err]).toEqual([exitCode.badArguments, expect.stringContaining("video.mp4")]);
  },
);

it.each([
  { command: "challenges 1 --bin ./node.mjs", suggestsEnv: true },
  { command: "test -w echo --module server.mjs", suggestsEnv: false },
  ...includeIfNightly(
    { command: "challenges 1 --module server.mjs", suggestsEnv: false },
    { command: "challenges 1 2 --jobs 2 --module server.mjs", suggestsEnv: false },
  ),
])("$command refuses a folder that is too large, and fails no part", async ({ command, suggestsEnv }) => {
  const preamble = 'import { execFileSync } from "node:child_process"; execFileSync("true");';
  const files = { "server.mjs": writeEchoServer("", preamble), "node.mjs": "#!/usr/bin/env node\n" };
  const folder = createLibraryProject({ ...files, "video.mp4": "" });
  truncateSync(join(folder, "video.mp4"), 2 ** 30);
  const { code, err } = await glomersInChild({}, folder, ...command.split(" "));
  expect([code, err]).toEqual([exitCode.badArguments, expect.stringContaining("video.mp4")]);
  expect(err.includes("env python3")).toBe(suggestsEnv);
});

it("a server that deletes files gets no process run in a folder that is too large to copy", async () => {
  const preamble = 'import { rmSync } from "node:fs"; rmSync("data", { recursive: true, force: true });';
  const files = { "server.mjs": writeEchoServer("", preamble), "data/keep": "", "video.mp4": "" };
  const folder = createLibraryProject(files);
  truncateSync(join(folder, "video.mp4"), 2 ** 30);
  const args = ["challenges", "1", "--module", "server.mjs", "--seed", "1"];
  const { code, err } = await glomersInChild(WITH_PROCESS_RUN, folder, ...args);
  expect([code, err]).toEqual([exitCode.badArguments, expect.stringContaining("video.mp4")]);
  expect(existsSync(join(folder, "data/keep"))).toBe(true);
});

it("a server that deletes files in node_modules gets no process run, because the copy links to them", async () => {
  const preamble = 'import { rmSync } from "node:fs"; rmSync("node_modules/.cache", { recursive: true });';
  const cached = "node_modules/.cache/keep";
  const folder = createLibraryProject({ "server.mjs": writeEchoServer("", preamble), [cached]: "" });
  const args = ["challenges", "1", "--module", "server.mjs", "--seed", "1"];
  const { code, out } = await glomersInChild(WITH_PROCESS_RUN, folder, ...args);
  expect([code, out]).toEqual([exitCode.valid, expect.stringMatching(/would\s+touch/)]);
  expect(existsSync(join(folder, cached))).toBe(true);
});
