/** A Python program leaves virtual time, and runs as a process. */

import { createProject } from "@gossip-glomers/test-utils/create-project";
import { describe, expect, it } from "vitest";
import { exitCode } from "../../src/terminal/exit-code.ts";
import { ONE_ECHO } from "../utils/echo-runs.ts";
import { glomers } from "../utils/glomers.ts";
import { canTest } from "../utils/languages.ts";
import { NEEDS_PROCESSES, WRONG_ECHO } from "../utils/python-programs.ts";

describe.skipIf(!canTest("python3"))("a Python program", () => {
  it("is rerun in real time for an unsupported call, with one line that says why", async () => {
    const folder = createProject({ "echo.py": NEEDS_PROCESSES + WRONG_ECHO });
    const { code, out } = await glomers(folder, "challenges", "1");
    expect(out.match(/is rerun in real time.*/g)).toEqual([expect.stringMatching(/process/)]);
    expect(out).toContain('"wrong"');
    expect(code).toBe(exitCode.invalid);
  });

  it("is replayed as a process by debug", async () => {
    const folder = createProject({ "echo.py": WRONG_ECHO });
    await glomers(folder, "test", ...ONE_ECHO, "--module", "echo.py");
    const { code, out } = await glomers(folder, "debug", "store/latest", "--dry-run");
    expect(out).toContain("Its mistake will be");
    expect(code).toBe(exitCode.valid);
  });
});
