import { availableParallelism } from "node:os";
import { SharedCore, UNPINNED_TURNS } from "@gossip-glomers/host/process/shared-core";
import { canPin, expectSharedCore, LONG_RUN } from "@gossip-glomers/host/testing/expect-shared-core";
import { describeEnd, readReports } from "@gossip-glomers/host/testing/outcomes";
import { expect, test } from "vitest";
import { describeOnPythons, load } from "./run-python.ts";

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

const CRASHES_WHILE_PINNED = `
  import ctypes, os, sys
  import serving

  serving.report("cores", len(os.sched_getaffinity(0)))
  for count, line in enumerate(sys.stdin):
      if count == ${2 * UNPINNED_TURNS}:
          ctypes.string_at(0)
      serving.reply(line)`;

const SETS_CORES = `
  import os
  import serving

  os.sched_setaffinity(0, [min(os.sched_getaffinity(0))])
  serving.report("cores", len(os.sched_getaffinity(0)))
  serving.serve()`;

describeOnPythons("a long run", (createProgram) => {
  test.runIf(canPin)("shares one core with its nodes, which cannot tell", async () => {
    const run = load(createProgram(COUNTS_CORES));
    await expectSharedCore(SharedCore.prototype, async () => {
      expect(readReports(await run(LONG_RUN.split(" ")))).toEqual({ "distinct counts": "1" });
    });
  });

  test.runIf(canPin)("leaves neither the thread nor later nodes pinned if a node crashes", async () => {
    const cores = availableParallelism();
    const run = load(createProgram(CRASHES_WHILE_PINNED));
    const crashed = await run(["--rate", "1000"]);
    expect(describeEnd(crashed)).toContain("crashed in native code");
    expect(availableParallelism()).toBe(cores);
    expect(readReports(await run())).toEqual(readReports(crashed));
  });

  test.runIf(canPin)("lets a node choose its own cores", async () => {
    expect(readReports(await load(createProgram(SETS_CORES))())).toEqual({ cores: "1" });
  });
});
