import { expect, test } from "vitest";
import { canPin, expectSharedCore, LONG_RUN } from "../expect-shared-core.ts";
import { describeOnPythons, load, readReports } from "./run-python.ts";

const COUNTS_CORES = `
  import os, sys, threading
  import serving

  def serve():
      counts = set()
      for line in sys.stdin:
          serving.reply(line)
          counts.add(len(os.sched_getaffinity(0)))
          serving.report("distinct counts", len(counts))

  threading.Thread(target=serve).start()`;

describeOnPythons("a long run", (createProgram) => {
  test.runIf(canPin)("shares one core with its nodes, which cannot tell", async () => {
    const run = load(createProgram(COUNTS_CORES));
    await expectSharedCore(async () => {
      expect(readReports(await run(LONG_RUN.split(" ")))).toEqual({ "distinct counts": "1" });
    });
  });
});
