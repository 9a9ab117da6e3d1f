import { createCrashedOutcome, parseTestArguments } from "@gossip-glomers/engine";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import { createBuiltInTest } from "@gossip-glomers/runner/run/test";
import { expect, it } from "vitest";
import { describeUntested } from "./untested.ts";

/**
 * Describes what a passing echo part left untested. The trace is empty, because only the remark about load
 * reads it.
 */
function describePass(subjectArgs: readonly string[], unconfirmed: string | null = null): string | null {
  const options = parseTestArguments(["-w", "echo", ...subjectArgs]);
  const run: CompletedRun = {
    ...createBuiltInTest({ kind: "function", server() {} }, options, 1),
    again: "",
    outcome: createCrashedOutcome([], ""),
    machineLoad: null,
    omitsSourceLines: false,
    files: [],
  };
  return describeUntested(run, [{ run: "smoke", status: "valid", problem: null, metrics: [] }], unconfirmed);
}

it("a pass in real time says that it has not tested races between threads", () => {
  expect(describePass(["--bin", "node.py"])).toBe(
    "not tested: races between a node's threads, which real time cannot force",
  );
});

it("a pass that no process has confirmed says why", () => {
  expect(describePass(["--module", "node.py"], "--virtual skips it")).toBe(
    "not tested: a run as a process, as --virtual skips it",
  );
});

it("races go unmentioned in virtual time, and for JavaScript, which has one thread", () => {
  expect(describePass(["--module", "main.go"])).toBeNull();
  expect(describePass(["--bin", "node.mjs"])).toBeNull();
});
