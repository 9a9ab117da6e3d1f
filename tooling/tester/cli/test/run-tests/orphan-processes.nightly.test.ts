/** On Linux, `challenges` leaves no process behind, even after an interrupt or a killed child process. */

import { describe, expect, it } from "vitest";
import { expectAllKilled, startRun } from "../utils/orphan-processes.ts";

describe.skipIf(process.platform !== "linux")("no process is left", { concurrent: true }, () => {
  it("after interrupted challenges", async (context) => {
    const { run, nodes } = await startRun(context, () => ["challenges", "1", "2"]);
    run.kill("SIGINT");
    expect((await run.finished).code).toBe(130);
    await expectAllKilled(nodes);
  });

  it("after the process of a challenge is killed", async (context) => {
    const { run, nodes, parentPid } = await startRun(context, () => ["challenges", "1", "2"]);
    process.kill(parentPid, "SIGKILL");
    const { code, out } = await run.finished;
    expect(out).toContain("The process of part 1 was killed (SIGKILL)");
    expect(code).toBe(1);
    await expectAllKilled(nodes);
  });
});
