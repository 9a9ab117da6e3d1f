/** Programs as processes. Each exits at once or gives a wrong reply, so a busy machine cannot change its verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, it } from "vitest";
import { glomers, scriptOperations } from "../utils/glomers.ts";
import { createRepository, env } from "../utils/glomers-json.ts";
import { BUILD_FLAGS, LIBRARY_THAT_LOGS, TELLTALE } from "../utils/guessed-or-named-program.ts";
import { writeEcho } from "../utils/move-to-real-time.ts";

it("a part that is rerun in real time still fails for a wrong reply, and --json names the move", async () => {
  const folder = createProject({
    "node.mjs": writeEcho('try { new Headers([]); echo = "wrong"; } catch { return; }'),
  });
  const { code, out } = await glomers(folder, "challenges", "1", "--module", "node.mjs", "--json");
  const [test] = JSON.parse(out).tests;
  expect(test.movedRuns).toEqual([
    { run: "smoke", cause: "lack", reason: expect.stringContaining("Headers") },
  ]);
  expect(test.findings[0].headline).toContain("wrong");
  expect(test.again).toContain("--bin");
  expect(code).toBe(1);
});

it("a guess that passes in virtual time fails if its process crashes, and leaves no report of a wrong guess", async () => {
  const folder = createProject({
    "echo.mjs": writeEcho('if (process.env.PATH) echo.no.such; /* "init_ok" */'),
  });
  const { code, out } = await glomers(folder, "challenges", "1", "--json");
  const [test] = JSON.parse(out).tests;
  expect([code, test.verdict, test.movedRuns]).toEqual([1, "failed", undefined]);
  expect(test.again).toContain("--bin");
});

it("challenges runs a part on the user's program, with the arguments after --", async () => {
  const project = createProject({});
  writeFileSync(join(project, "node.sh"), '#!/bin/sh\necho "told $*" >&2\nexit 3\n', { mode: 0o755 });
  const { code, out } = await glomers(
    project,
    "challenges",
    "3d",
    "--bin",
    "node.sh",
    "--verbose",
    "--",
    "--fast",
  );
  expect(out).toMatch(/✗ 3d .*n\d+ .*code 3.*told --fast/s);
  expect(out).toMatch(/^3d .*: FAIL, /m);
  expect(out).toMatch(/glomers test -w broadcast --bin node\.sh .* --seed \d+ -- --fast$/m);
  expect(code).toBe(1);
});

it("a command line and a build run in the folder, and are remembered for the challenge and printed first", async () => {
  const path = createProject({ "node.sh": "exit 4" });
  expect((await glomers(path, "challenges", "3a", ...BUILD_FLAGS)).out).toContain("code 4");
  writeFileSync(join(path, "node.sh"), TELLTALE);
  for (const part of ["3a", "3b"]) {
    const { out } = await glomers(path, "challenges", part);
    expect(out).toMatch(
      /^Program {2}--bin .*built node.* --build .*cp node\.sh.*\(remembered.*started with -v/s,
    );
  }
  expect((await glomers(path, "challenges", "3a", "--json")).err).toMatch(/^Program .*cp node\.sh/);
  expect((await glomers(path, "test", "-w", "broadcast")).err).toMatch(/started with -v.*Again.*--build/s);
  expect((await glomers(path, "doctor")).out).toMatch(/for 3a, 3b, 3c, 3d, 3e: --bin/);
  expect((await glomers(path, "challenges", "4")).code).toBe(254);
});

it("a guess that does not start as a node fails no challenge, and the others are offered", async () => {
  const path = createProject({ "echo.mjs": LIBRARY_THAT_LOGS, "run.py": 'print("init_ok")' });
  const { code, out } = await glomers(path, "challenges", "1");
  expect(out).toMatch(/^echo\.mjs .*guess.*\n {2}glomers challenges 1 --module run\.py$/m);
  expect(code).toBe(254);
  expect(JSON.parse((await glomers(path, "challenges", "1", "--json")).out).tests).toMatchObject([
    { verdict: "error" },
  ]);
});

it("an entry of glomers.json is built without a shell, and gives its variables to a process", async () => {
  const folder = createRepository({ 1: { bin: "node $A.mjs", build: 'cp echo.mjs "$A.mjs"', env } });
  const { out } = await glomers(
    folder,
    "test",
    "-w",
    "echo",
    "--node-count",
    "1",
    ...scriptOperations('n0 echo "hi"'),
  );
  expect(out).toContain("a=b hi");
});
