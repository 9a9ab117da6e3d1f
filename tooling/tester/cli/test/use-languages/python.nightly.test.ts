/** Tests when a Python program runs in real time, and which machine limits stop it in virtual time. */
import { join } from "node:path";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { challenge, ONE_ECHO } from "../utils/echo-runs.ts";
import { glomers, glomersInChild, repeatWhileBusy } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { ECHO, NEEDS_PROCESSES, WRONG_ECHO } from "../utils/python-programs.ts";

describe.skipIf(!canTest("python3"))("a Python program", () => {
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

  it("is rerun in real time if its interpreter is unknown", async () => {
    const folder = createProject({ "echo.py": `#!/usr/bin/env -S python3 -I\n${WRONG_ECHO}` });
    expect(await challenge(folder)).toMatchObject({
      code: exitCode.invalid,
      program: { kind: "bin", name: "echo.py" },
      movedRuns: [{ cause: "lack", reason: expect.stringContaining("python3 -I") }],
    });
  });

  it("is rerun in real time if the runner fails its self-test, which doctor tells too", async () => {
    const folder = createProject({ "echo.py": WRONG_ECHO, "broken/queue.py": "raise OSError" });
    const env = { PYTHONPATH: join(folder, "broken"), XDG_CACHE_HOME: join(folder, ".cache") };
    const { code, out } = await glomersInChild(env, folder, "challenges", "1");
    expect(out).toContain("This part is rerun in real time. Virtual time has failed its self-test");
    expect(code).toBe(exitCode.invalid);
    expect((await glomersInChild(env, folder, "doctor")).out).toContain("has failed its self-test");
    expect((await glomersInChild({}, folder, "doctor")).out).toContain("has passed the self-test");
  });
});
