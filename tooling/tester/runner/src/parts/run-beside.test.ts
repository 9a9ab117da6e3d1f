import { createCrashedOutcome, parseTestArguments } from "@gossip-glomers/engine";
import { expect, it } from "vitest";
import type { CompletedRun } from "../run/run-test.ts";
import { createBuiltInTest } from "../run/test.ts";
import { type BackgroundControls, runBeside } from "./run-beside.ts";

const RUN: CompletedRun = {
  ...createBuiltInTest(
    { kind: "function", server() {} },
    parseTestArguments(["-w", "echo", "--bin", "any"]),
    1,
  ),
  again: "",
  outcome: createCrashedOutcome([], ""),
  machineLoad: null,
  omitsSourceLines: false,
  files: [],
};

const nextTurn = () => new Promise(setImmediate);

/**
 * Queues a run that finishes immediately. The test sets `state.hasRoom` to give the machine spare capacity.
 */
function setUp() {
  const state = { hasRoom: false, steps: [] as string[] };
  async function start({ signal, beforeJudging }: BackgroundControls): Promise<CompletedRun> {
    state.steps.push("started");
    signal.addEventListener("abort", () => state.steps.push("aborted"));
    await beforeJudging();
    state.steps.push("judged");
    return RUN;
  }
  return { state, beside: runBeside(start, () => nextTurn().then(() => state.hasRoom)) };
}

it("starts once there is room, and is judged only when it is claimed", async () => {
  const { state, beside } = setUp();
  await nextTurn();
  expect(state.steps).toEqual([]);
  state.hasRoom = true;
  await nextTurn();
  expect(state.steps).toEqual(["started"]);
  expect(await beside.claim()).toBe(RUN);
  expect(state.steps).toEqual(["started", "judged"]);
});

it("never starts if there was no room before it was claimed", async () => {
  const { state, beside } = setUp();
  expect(await beside.claim()).toBeNull();
  state.hasRoom = true;
  await nextTurn();
  expect(state.steps).toEqual([]);
});

it("is aborted without being judged when it is cancelled", async () => {
  const { state, beside } = setUp();
  state.hasRoom = true;
  await nextTurn();
  await beside.cancel();
  expect(state.steps).toEqual(["started", "aborted"]);
});
