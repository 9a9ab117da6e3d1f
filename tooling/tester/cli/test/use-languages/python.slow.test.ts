/** A Python program in virtual time. The runner's own tests are in `languages/python`. */

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { snapshotInputs } from "@gossip-glomers/programs/inputs/snapshot";
import { createProject, writeFiles } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it, onTestFinished } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { describeWait } from "../../src/watch/watch.ts";
import { challenge, ONE_ECHO } from "../utils/echo-runs.ts";
import { glomers, glomersInChild, spawnGlomers, WITH_PROCESS_RUN } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { ECHO, WRONG_ECHO } from "../utils/python-programs.ts";
import { verifyPrintedReports } from "../utils/verify-printed-reports.ts";
import { toPattern } from "../utils/wording.ts";

verifyPrintedReports();

describe.skipIf(!canTest("python3"))("a Python program", () => {
  it("is guessed for virtual time, and leaves only its store behind", async () => {
    const folder = createProject({ "echo.py": `import names\n${ECHO}`, "names.py": "" });
    const env = { ...WITH_PROCESS_RUN, PYTHONDONTWRITEBYTECODE: undefined };
    const { out } = await glomersInChild(env, folder, "challenges", "1", "--json");
    const [result] = JSON.parse(out).tests;
    expect(result).toMatchObject({ verdict: "passed", program: { kind: "module", name: "echo.py" } });
    expect(result.movedRuns).toBeUndefined();
    expect(readdirSync(folder).sort()).toEqual(["echo.py", "names.py", "store"]);
  });

  it("fails in virtual time for a wrong reply, at the line that sent it", async () => {
    expect(await challenge(createProject({ "echo.py": WRONG_ECHO }))).toMatchObject({
      code: exitCode.invalid,
      program: { kind: "module" },
      findings: expect.arrayContaining([expect.objectContaining({ file: "echo.py", line: 7 })]),
    });
  });

  it.each([
    ["by a command line", "", "True"],
    ...includeIfNightly(["by its shebang", "#!/usr/bin/env python3", "False"]),
  ])("sees in its working directory what a process does that starts %s", async (_how, head, seesData) => {
    const check = `${head}\nimport os\nassert os.path.exists("data.txt") == ${seesData}\n`;
    const folder = createProject({ "echo.py": check + ECHO, "data.txt": "" });
    const { code, out } = await glomers(folder, "test", ...ONE_ECHO, "--module", "echo.py");
    expect(code, out).toBe(exitCode.valid);
  });

  it("has failed no challenge if its interpreter is missing", async () => {
    const folder = createProject({ "echo.py": `#!/nowhere/python3\n${ECHO}` });
    const { code, out, err } = await glomers(folder, "challenges", "1");
    expect(out + err).toContain("/nowhere/python3");
    expect(code).toBe(exitCode.badArguments);
  });

  it("is not run if a file that it imports has a syntax error", async () => {
    const folder = createProject({ "echo.py": `import names\n${ECHO}`, "names.py": "\ndef unfinished(" });
    const { code, out, err } = await glomers(folder, "challenges", "1");
    expect(out + err).toContain("names.py:2:15: SyntaxError");
    expect(code).toBe(exitCode.badArguments);
  });

  it("gets our environment, its shebang's and its data files", async () => {
    const checks = `#!/usr/bin/env -S FROM_SHEBANG=2 python3 -u
import os
assert [os.environ["FROM_SHELL"], os.environ["FROM_SHEBANG"], os.environ["FROM_FLAG"]] == ["1", "2", "3"]
assert open(os.path.join(os.path.dirname(__file__), "data.txt")).read() == "4"
`;
    const folder = createProject({ "echo.py": checks + ECHO.replace(", flush=True", ""), "data.txt": "4" });
    const args = ["test", ...ONE_ECHO, "--module", "echo.py", "--env", "FROM_FLAG=3"];
    const { code, out } = await glomersInChild(
      { FROM_SHELL: "1", PYTHONUNBUFFERED: undefined },
      folder,
      ...args,
    );
    expect(code, out).toBe(exitCode.valid);
  });

  it("runs as a module if it has a relative import", async () => {
    const folder = createProject({ "app/echo.py": `from .names import A\n${ECHO}`, "app/names.py": "A = 1" });
    const { code, out } = await glomers(folder, "challenges", "1", "--module", "app/echo.py", "--virtual");
    expect(code, out).toBe(exitCode.valid);
  });

  it("is watched through a syntax error, and so is the file that it imports", {
    tags: "nightly",
  }, async () => {
    const folder = createProject({ "echo.py": `import names\n${ECHO}`, "names.py": "def unfinished(" });
    const watch = spawnGlomers(folder, ["test", ...ONE_ECHO, "--module", "echo.py", "--watch"]);
    await watch.waitForOutput(describeWait(["."]));
    writeFiles(folder, { "names.py": "" });
    await watch.waitForOutput("Everything looks good!");
    watch.kill("SIGINT");
    expect((await watch.finished).err).toContain("names.py:1:15: SyntaxError");
  });

  it("has the report of a fresh command after a save, and leaves nothing running after Ctrl-C", {
    tags: "nightly",
  }, async () => {
    const folder = createProject({ "echo.py": ECHO });
    const temporary = createProject({});
    const args = ["challenges", "1", "--module", "echo.py", "--seed", "1", "--virtual"];
    const readRun = () =>
      ["trace.jsonl.gz", "code.json"].map((name) => readFileSync(join(folder, "store/latest", name)));
    const listKeeperFolders = () =>
      readdirSync(temporary).filter((name) => name.startsWith("glomers-processes"));
    const watch = spawnGlomers(folder, [...args, "--watch"], undefined, { TMPDIR: temporary });
    onTestFinished(() => watch.kill("SIGKILL"));
    await watch.waitForOutput(describeWait(["."]));
    writeFiles(folder, { "echo.py": WRONG_ECHO });
    await watch.waitForOutput(toPattern("✗ 1", describeWait(["."])));
    const watched = readRun();
    expect(listKeeperFolders()).toHaveLength(1);
    watch.kill("SIGINT");
    await watch.finished;
    // The keeper removes its folder once it has killed the fork servers.
    await expect.poll(listKeeperFolders, { timeout: 30_000 }).toEqual([]);

    expect((await glomers(folder, ...args)).code).toBe(exitCode.invalid);
    expect(readRun()).toEqual(watched);
  });

  it("lists a pass that is stored under the command of its process", async () => {
    const pass = {
      row: "1",
      code: "d879b92da00209a57c0c9b281e12a88244fcba512e04dbb0b17ce7709d6f6266",
      digestMethod: "code-files",
      args: [],
    };
    const passes = JSON.stringify({ "../python3 echo.py": [pass] });
    const folder = createProject({ "echo.py": ECHO, "store/passed.json": passes });
    expect((await glomers(folder, "challenges", "1", "--list")).out).toMatch(
      /^1 +changed +--module echo\.py/m,
    );
  });

  it("counts a pass in real time as a pass in virtual time, but not the reverse", async () => {
    const context = { directory: createProject({ "echo.py": ECHO }), env: {}, version: "1" };
    const store = join(context.directory, "store");
    const asModule = await snapshotInputs({ kind: "module", file: "echo.py", args: [] }, store, context);
    const asProcess = await snapshotInputs(
      { kind: "bin", file: "python3 echo.py", args: [] },
      store,
      context,
    );
    expect(asModule?.processDigest).toBe(asProcess?.digest);
    expect([asProcess?.digest, asProcess?.processDigest]).not.toContain(asModule?.digest);
  });
});
