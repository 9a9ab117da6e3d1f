/** The runner of `glomers play --bin`, on the real clock. */
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { expect, test } from "vitest";
import { fixture } from "../../test/utils/glomers.ts";
import { ProgramRunner } from "./program-runner.ts";

test("a program's run is graded against the limits of its challenge", async () => {
  const file = fixture("echo.py");
  const runs = await ProgramRunner.create(
    { kind: "bin", file, args: [] },
    createProject({}),
    new AbortController().signal,
  );
  const options = "-w echo --node-count 1 --time-limit 1 --rate 5";
  const request = { options, seed: 1, challengeId: "3d" };
  // The requests of other tabs wait for this run, and do not cancel it.
  const [outcome, cancelled] = await Promise.all([
    runs.run(request, new AbortController().signal),
    runs.run(request, AbortSignal.abort()),
  ]);
  expect(cancelled).toBeNull();
  expect(outcome).toMatchObject({ limits: [{ value: "0", violation: null }] });
  // The trace's clock starts when the nodes are ready, as the times of `--at` do.
  expect(outcome).toMatchObject({ trace: expect.stringMatching(/"at":0,.*"init_ok"/) });
});
