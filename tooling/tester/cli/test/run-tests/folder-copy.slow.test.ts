/** The process run uses a copy of the user's folder. The real and nightly tests have the other ways to start. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { ECHO } from "../utils/built-cli.ts";
import { addVideo, countNotes, expectConfinement, listStarts } from "../utils/folder-copy.ts";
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
  "a part has no verdict if its process run crashes without an omitted file",
  async () => {
    const source = `open("video.mp4").close()\n${readStoredText(fixture("echo.py")).replace(/^#!.*/, "")}`;
    const folder = addVideo(createProject({ "node.py": source }));
    const { code, err } = await glomersInChild(WITH_PROCESS_RUN, folder, ...CHALLENGE);
    expect(code).toBe(exitCode.badArguments);
    expect(err).toMatch(/no verdict.*FileNotFoundError.*smaller folder.*env python3.*--virtual/s);
  },
);

it.each([[["--bin", "node node.mjs"]], [[]]])(
  "doctor %j names what the copy omits, and succeeds",
  async (flags) => {
    const folder = addVideo(createProject({ "node.mjs": ECHO }));
    const { code, out } = await glomersInChild({}, folder, "doctor", "--json", ...flags);
    const expected = { check: "folder", state: "warning", what: expect.stringContaining('"video.mp4"') };
    expect(JSON.parse(out).sections[0].findings).toContainEqual(expect.objectContaining(expected));
    expect(code).toBe(exitCode.valid);
  },
);

it.each([
  { needs: "true", code: exitCode.valid },
  { needs: "cat video.mp4", code: exitCode.badArguments },
])(
  "a server with real modules that runs `$needs` beside a large file exits with $code",
  async ({ needs, code }) => {
    const preamble = 'import { execSync } from "node:child_process"; execSync("true");';
    const source = writeEchoServer(`execSync("${needs}", { stdio: "ignore" });`, preamble);
    const folder = addVideo(createLibraryProject({ "server.mjs": source }));
    const args = ["test", "-w", "echo", "--module", "server.mjs", "--node-count", "1", "--time-limit", "1"];
    const result = await glomersInChild({}, folder, ...args);
    expect([result.code, countNotes(result.err)], result.out + result.err).toEqual([code, 1]);
  },
);

it("a JavaScript program has its process run in the copy, so it cannot delete files near its source", async () => {
  const preamble = `import { rmSync } from "node:fs";
rmSync(new URL("../data", import.meta.url), { recursive: true, force: true });\n`;
  const folder = createProject({ "src/node.mjs": preamble + ECHO, "data/keep": "" });
  const args = ["challenges", "1", "--module", "src/node.mjs", "--seed", "1"];
  const { code, out } = await glomersInChild(WITH_PROCESS_RUN, folder, ...args);
  expect([code, out]).toEqual([exitCode.valid, expect.not.stringContaining("not tested")]);
  expect(existsSync(join(folder, "data/keep"))).toBe(true);
});

it("a server that deletes files has its process run in the copy, even beside a large file", async () => {
  const preamble = 'import { rmSync } from "node:fs"; rmSync("data", { recursive: true, force: true });';
  const folder = addVideo(
    createLibraryProject({ "server.mjs": writeEchoServer("", preamble), "data/keep": "" }),
  );
  const args = ["challenges", "1", "--module", "server.mjs", "--seed", "1"];
  const { code, err } = await glomersInChild(WITH_PROCESS_RUN, folder, ...args);
  expect([code, countNotes(err)]).toEqual([exitCode.valid, 1]);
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
