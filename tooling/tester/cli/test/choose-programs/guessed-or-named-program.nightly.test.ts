/** Tests program selection when a guessed program or a command line must run in real time. */
import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished } from "vitest";
import { glomers, glomersInChild, glomersWithEnv, spawnGlomers } from "../utils/glomers.ts";
import {
  BUILD_FLAGS,
  LIBRARY,
  LIBRARY_THAT_LOGS,
  TELLTALE,
  writeEcho,
} from "../utils/guessed-or-named-program.ts";

describe("in a folder with code, challenges", () => {
  it.each([
    ["echo.mjs", 1, "a command in test.sh:1 runs it"],
    ["./echo.mjs", 1, "a command in test.sh:1 runs it"],
    ["~/bin/echo", 254, "a command in test.sh:1 points to it"],
  ])(
    "calls a program that does not start a guess, unless the owner's command has its path: %s",
    async (bin, expected, reason) => {
      const path = createProject({
        "echo.mjs": LIBRARY_THAT_LOGS,
        "test.sh": `maelstrom test -w echo --bin ${bin} --node-count 1`,
      });
      const { code, out } = await glomers(path, "challenges", "1");
      expect(out).toContain(`(${reason})`);
      expect(out.includes("only a guess")).toBe(expected === 254);
      expect(code).toBe(expected);
    },
  );

  it("fails a guess that answers init, and then nothing else", async () => {
    const node = `import { serve } from "./node.mjs"; serve(() => { throw new Error("unknown type"); });`;
    const path = createProject({ "node.mjs": LIBRARY, "broadcast.mjs": node });
    expect((await glomers(path, "challenges", "3a")).code).toBe(1);
  });

  it("says where arguments go, if its guess reads them and exits", async () => {
    const path = createProject({ "echo.mjs": `${LIBRARY}\nserve({}[process.argv[2]].answer);` });
    const { code, out } = await glomers(path, "challenges", "1");
    expect(out).toContain("\n  glomers challenges 1 --module echo.mjs -- ARGUMENTS\n");
    expect(code).toBe(254);
  });

  it("runs its guess as a process, if that uses what virtual time lacks", async () => {
    const program = `import { execSync } from "node:child_process";\n${writeEcho('execSync("echo wrong", { encoding: "utf8" })')}`;
    const path = createProject({ "node.mjs": LIBRARY, "echo.mjs": program });
    const { code, out } = await glomers(path, "challenges", "1", "--json");
    const [test, ...others] = JSON.parse(out).tests;
    expect(test).toMatchObject({ verdict: "failed", movedRuns: [{ run: "smoke", cause: "lack" }] });
    expect(test.again).toContain("--bin 'node echo.mjs'");
    expect(test.findings[0].headline).toContain("wrong");
    expect([code, others]).toEqual([1, []]);
  });
});

describe("a command line and a build", () => {
  it("are not remembered by a copy of the folder, so a cloned repository cannot supply them", async () => {
    const path = createProject({ "node.sh": TELLTALE });
    await glomers(path, "challenges", "1", ...BUILD_FLAGS);
    const clone = createProject({});
    cpSync(path, clone, { recursive: true });
    const { code, out } = await glomers(clone, "challenges", "1");
    expect([code, out]).toEqual([254, ""]);
  });

  it("of one part are not used for another, if their name claims the part", async () => {
    const path = createProject({ "3a.sh": TELLTALE });
    await glomers(path, "challenges", "3a", "--bin", "sh 3a.sh");
    expect((await glomers(path, "challenges", "3b")).code).toBe(254);
  });

  it.each([
    ["is not remembered in place of the folder's own node", { "node.mjs": LIBRARY_THAT_LOGS }, "guessed"],
    ["is remembered by a folder without a node", {}, "remembered"],
  ])("name a file outside the folder, which %s", async (_, files, origin) => {
    const other = join(createProject({ "other.sh": TELLTALE }), "other.sh");
    const path = createProject(files);
    await glomers(path, "challenges", "1", "--bin", `sh ${other}`);
    const { out } = await glomers(path, "challenges", "1", "--json");
    expect(JSON.parse(out).tests[0].program.origin).toBe(origin);
  });

  it("still run if they cannot be remembered", async () => {
    const path = createProject({ "node.sh": TELLTALE });
    const env = { XDG_STATE_HOME: join(path, "node.sh") };
    const { out, err } = await glomersWithEnv(env, path, "challenges", "1", ...BUILD_FLAGS);
    expect(err).toContain("cannot be remembered");
    expect(out).toContain("started with -v");
  });

  it("start a link under its own name, by which Python finds its virtual environment", async () => {
    const path = createProject({});
    writeFileSync(join(path, "real"), '#!/bin/sh\necho "I am $0" >&2\n', { mode: 0o755 });
    symlinkSync("real", join(path, "link"));
    expect((await glomersInChild({}, path, "test", "--bin", "./link main.py")).err).toMatch(
      /I am .*\/link$/m,
    );
  });

  it("--watch builds after each change, and comes to rest although the build writes a source", async () => {
    const path = createProject({ "node.sh": "exit 4" });
    const build = ["--build", "cp node.sh generated.sh"];
    const watch = spawnGlomers(path, ["challenges", "1", "--watch", "--bin", "sh generated.sh", ...build]);
    onTestFinished(() => watch.kill("SIGKILL"));
    await watch.waitForOutput("Watching this folder");
    writeFileSync(join(path, "node.sh"), "exit 5");
    await watch.waitForOutput("exited with code 5");
    await watch.waitForOutput(/Press Ctrl-C.*Press Ctrl-C/s);
    watch.kill("SIGINT");
    expect((await watch.finished).code).toBe(130);
  });
});
