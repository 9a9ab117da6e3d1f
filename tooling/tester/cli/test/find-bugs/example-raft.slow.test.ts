/** The example Raft as a program, and the bugs that the benchmark plants in it. */
import { join } from "node:path";
import { parseTestArguments } from "@gossip-glomers/engine";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { withScript } from "@gossip-glomers/runner/shrink/changes";
import { extractScript, getRun } from "@gossip-glomers/runner/shrink/extract-script";
import { expect, test } from "vitest";
import { plantBug, RAFT_BUGS } from "../../bench/raft-bugs.ts";
import { useTempDirectories } from "../utils/glomers.ts";

const createDirectory = useTempDirectories();

test.each(Object.entries(RAFT_BUGS))("the patches of %s still fit", (_, patches) => {
  expect(() => plantBug(patches, join(createDirectory().path, "raft"))).not.toThrow();
});

test("a moving cut shows Figure 8, and so does the script of its run", async () => {
  const { path } = createDirectory();
  const program = plantBug(RAFT_BUGS["commits-old-terms"], join(path, "raft"));
  const load =
    "-w lin-kv --node-count 3 --concurrency 20n --rate 10 --time-limit 10 --latency 0 --final-phase";
  const faults = "--nemesis partition --nemesis-interval 1 --moving-cut";
  const options = parseTestArguments(["--module", program, ...`${load} ${faults}`.split(" ")]);
  const subject = await resolveSubject(options.subject, path);
  const found = await runTest(createBuiltInTest(subject, options, 5));
  expect(found.outcome.results.workload).toMatchObject({ "valid?": false });

  const scripted = withScript(options, extractScript(getRun(found.outcome), options));
  expect(scripted).toMatchObject({ nemesis: [], movingCut: false });
  const replayed = await runTest(createBuiltInTest(subject, scripted, found.seed));
  expect(replayed.outcome.results.workload).toMatchObject({ "valid?": false });
});
