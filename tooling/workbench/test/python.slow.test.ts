/** Which clock a Python program gets, and what it keeps in both. The runner's own tests are in `guests`. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { canTest } from "@gossip-glomers/config/languages";
import { describe, expect, it } from "vitest";
import { exitCode } from "../src/cli/exit-code.ts";
import { createProject } from "../src/program/files/project.fixture.ts";
import { snapshotInputs } from "../src/program/inputs/snapshot.ts";
import { glomers, glomersInChild, repeatWhileBusy, scriptOperations, spawnGlomers } from "./glomers.ts";
import { writeFiles } from "./released/user.ts";

const ECHO = `import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body = message["body"]
    reply = {"type": "init_ok"} if body["type"] == "init" else {"type": "echo_ok", "echo": body["echo"]}
    reply["in_reply_to"] = body["msg_id"]
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": reply}), flush=True)
`;

const WRONG_ECHO = ECHO.replace('body["echo"]', '"wrong"');

const NEEDS_PROCESSES = 'import subprocess\nsubprocess.run(["true"])\n';

const ONE_ECHO = ["-w", "echo", "--node-count", "1", ...scriptOperations('n0 echo "a"')];

/** Returns the result of challenge 1. With a wrong node, that ends at the first reply, also in real time. */
async function challenge(folder: string, ...args: readonly string[]) {
  const { code, out } = await glomers(folder, "challenges", "1", "--json", ...args);
  return { code, ...JSON.parse(out).tests[0] };
}

describe.skipIf(!canTest("python3"))("a Python program", () => {
  it("is guessed for virtual time, and leaves only its store behind", async () => {
    const folder = createProject({ "echo.py": `import names\n${ECHO}`, "names.py": "" });
    const env = { PYTHONDONTWRITEBYTECODE: undefined };
    const { out } = await glomersInChild(env, folder, "challenges", "1", "--json");
    const [result] = JSON.parse(out).tests;
    expect(result).toMatchObject({ verdict: "passed", program: { kind: "module", name: "echo.py" } });
    expect(result.movedRuns).toBeUndefined();
    expect(readdirSync(folder).sort()).toEqual(["echo.py", "names.py", "store"]);
  });

  it("stays in real time with --bin, and when that is remembered or configured", async () => {
    const expected = { code: exitCode.invalid, program: { kind: "bin", name: "python3 echo.py" } };
    const folder = createProject({ "echo.py": WRONG_ECHO });
    expect(await challenge(folder, "--bin", "python3 echo.py")).toMatchObject(expected);
    expect(await challenge(folder)).toMatchObject(expected);
    const config = JSON.stringify({ parts: { 1: { bin: "python3 echo.py" } } });
    const configured = createProject({ "echo.py": WRONG_ECHO, "glomers.json": config });
    expect(await challenge(configured)).toMatchObject(expected);
  });

  it("stays in real time for a test without a flag, which could not move", async () => {
    const folder = createProject({ "echo.py": NEEDS_PROCESSES + ECHO });
    const { code, out } = await repeatWhileBusy(() => glomers(folder, "test", ...ONE_ECHO));
    expect(out).toContain("--bin 'python3 echo.py'");
    expect(code).toBe(exitCode.valid);
  });

  it("is offered virtual time after a failure in real time", async () => {
    const { out } = await glomers(createProject({ "echo.py": WRONG_ECHO }), "test", ...ONE_ECHO);
    expect(out).toMatch(/a run repeats exactly: glomers test .*--module echo\.py/s);
  });

  it("moves to real time for a lack, with one line that says why", async () => {
    const folder = createProject({ "echo.py": NEEDS_PROCESSES + WRONG_ECHO });
    const { code, out } = await glomers(folder, "challenges", "1");
    expect(out.match(/moves to real time.*/g)).toEqual([expect.stringMatching(/process/)]);
    expect(out).toContain('"wrong"');
    expect(code).toBe(exitCode.invalid);
  });

  it("is stopped in an endless loop, with its stack", async () => {
    const spin = "def spin():\n    for _ in iter(int, 1): pass\n";
    const folder = createProject({
      "echo.py": `import threading\n${spin}threading.Thread(target=spin).start()\n`,
    });
    const env = { GLOMERS_STEP_SECONDS: "4" };
    const { out, err } = await glomersInChild(env, folder, "test", ...ONE_ECHO, "--module", "echo.py");
    expect(out + err).toContain("n0 ran for 4 s of real time without waiting");
    expect(out + err).toContain("at spin (echo.py:3)");
  });

  const HOARD = "import time\nhoard = []\nfor _ in range(30): hoard.append(b'x' * 10**7)\n";

  it.runIf(process.platform === "linux").each([
    ["within a step", `${HOARD}for _ in iter(int, 1): pass\n`],
    ["between steps", `${HOARD.replace("10**7)", "10**7); time.sleep(0.01)")}while True: time.sleep(1e-5)\n`],
  ])("is stopped if it exceeds the limit on memory %s", async (_when, text) => {
    const folder = createProject({ "echo.py": text });
    const env = { GLOMERS_MEMORY_MB: "200" };
    const { out, err } = await glomersInChild(env, folder, "test", ...ONE_ECHO, "--module", "echo.py");
    expect(out + err).toContain("more than 200 MB of memory");
  });

  it.each([
    ["by its shebang", "#!/usr/bin/env python3", "False"],
    ["by a command line", "", "True"],
  ])("sees in its working directory what a process does that starts %s", async (_how, head, seesData) => {
    const check = `${head}\nimport os\nassert os.path.exists("data.txt") == ${seesData}\n`;
    const folder = createProject({ "echo.py": check + ECHO, "data.txt": "" });
    const { code, out } = await glomers(folder, "test", ...ONE_ECHO, "--module", "echo.py");
    expect(code, out).toBe(exitCode.valid);
  });

  it("moves to real time if its interpreter is unknown", async () => {
    const folder = createProject({ "echo.py": `#!/usr/bin/env -S python3 -I\n${WRONG_ECHO}` });
    expect(await challenge(folder)).toMatchObject({
      code: exitCode.invalid,
      program: { kind: "bin", name: "echo.py" },
      movedRuns: [{ cause: "lack", reason: expect.stringContaining("python3 -I") }],
    });
  });

  it("moves to real time if the runner fails its self-test, which doctor tells too", async () => {
    const folder = createProject({ "echo.py": WRONG_ECHO, "broken/queue.py": "raise OSError" });
    const env = { PYTHONPATH: join(folder, "broken"), XDG_CACHE_HOME: join(folder, ".cache") };
    const { code, out } = await glomersInChild(env, folder, "challenges", "1");
    expect(out).toContain("This part moves to real time. Virtual time has failed its self-test");
    expect(code).toBe(exitCode.invalid);
    expect((await glomersInChild(env, folder, "doctor")).out).toContain("has failed its self-test");
    expect((await glomersInChild({}, folder, "doctor")).out).toContain("has passed the self-test");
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
    expect(out + err).toContain("names.py:2: SyntaxError");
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

  it("is replayed as a process by debug", async () => {
    const folder = createProject({ "echo.py": WRONG_ECHO });
    await glomers(folder, "test", ...ONE_ECHO, "--module", "echo.py");
    const { code, out } = await glomers(folder, "debug", "store/latest", "--dry-run");
    expect(out).toContain("Its mistake will be");
    expect(code).toBe(exitCode.valid);
  });

  it("is watched through a syntax error, and so is the file that it imports", async () => {
    const folder = createProject({ "echo.py": `import names\n${ECHO}`, "names.py": "def unfinished(" });
    const watch = spawnGlomers(folder, ["test", ...ONE_ECHO, "--module", "echo.py", "--watch"]);
    await watch.waitForOutput("Waiting for a change");
    writeFiles(folder, { "names.py": "" });
    await watch.waitForOutput("Everything looks good!");
    watch.kill("SIGINT");
    expect((await watch.finished).err).toContain("names.py:1: SyntaxError");
  });

  it("keeps the pass that an earlier release has stored for its process, until it is edited", async () => {
    const pass = {
      row: "1",
      code: "d879b92da00209a57c0c9b281e12a88244fcba512e04dbb0b17ce7709d6f6266",
      digestMethod: "code-files",
      args: [],
    };
    const passes = JSON.stringify({ "../python3 echo.py": [pass] });
    const folder = createProject({ "echo.py": ECHO, "store/passed.json": passes });
    expect((await glomers(folder, "challenges", "1", "--list")).out).toMatch(
      /^1 +passed +--module echo\.py/m,
    );
    writeFiles(folder, { "echo.py": WRONG_ECHO });
    expect((await glomers(folder, "challenges", "1", "--list")).out).toMatch(/^1 +changed/m);
  });

  it("has a pass as a process count for it as a guest, but not the reverse", async () => {
    const context = { directory: createProject({ "echo.py": ECHO }), env: {}, version: "1" };
    const store = join(context.directory, "store");
    const guest = await snapshotInputs({ kind: "module", file: "echo.py", args: [] }, store, context);
    const asProcess = await snapshotInputs(
      { kind: "bin", file: "python3 echo.py", args: [] },
      store,
      context,
    );
    expect(guest?.processDigest).toBe(asProcess?.digest);
    expect([asProcess?.digest, asProcess?.processDigest]).not.toContain(guest?.digest);
  });
});
