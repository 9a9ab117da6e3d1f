import { setImmediate } from "node:timers/promises";
import { createStoppedRun, type RunResponse } from "@gossip-glomers/report/play";
import { expect, test } from "vitest";
import { FakeRunner } from "../../test/fake-runner.ts";
import { createTabStorage, FakeStorage } from "../../test/fake-storage.ts";
import { assertFinished, editSolution, runWorkspace } from "../../test/run-in-node.ts";
import { getStep } from "../lessons/steps.ts";
import type { SimulateRequest } from "../worker/messages.ts";
import { loadWorkspace } from "../workspace/load-workspace.ts";
import { Session } from "../workspace/session.ts";
import { hasPassed } from "./grader.ts";
import { Tab } from "./tab.ts";

class BusyRunner extends FakeRunner {
  isBusy = false;

  override async run(request: SimulateRequest): Promise<RunResponse> {
    return this.isBusy && request.isGrading
      ? createStoppedRun("The run took too long.", "")
      : super.run(request);
  }
}

/** Opens step 5c. `settle` delivers responses until no run is left. */
async function openTab(items: Readonly<Record<string, string>> = {}) {
  const options = "-w echo --node-count 1 --time-limit 1 --rate 2 --recovery 0";
  const validRun = await runWorkspace({ step: "1", code: editSolution("1"), options, seed: 1 });
  assertFinished(validRun);
  const saved = new FakeStorage(items).openTab();
  const pending: (() => void)[] = [];
  const runner = new BusyRunner(pending, validRun);
  const session = new Session(saved, createTabStorage(), await loadWorkspace("#5c", saved));
  const tab = new Tab({ session, saved, runner, gradingRunner: runner, initialRun: null, onChange() {} });
  async function settle(): Promise<void> {
    tab.refresh();
    await setImmediate();
    while (pending.length > 0) {
      pending.pop()?.();
      await setImmediate();
    }
  }
  return { tab, saved, runner, settle };
}

test("Run grades again after a test took too long", async () => {
  const { tab, saved, runner, settle } = await openTab({ "glomers editor 5c": "// correct" });
  runner.isBusy = true;
  await settle();
  expect(tab.screen.grading?.failure?.headline).toBe("The run took too long.");
  runner.isBusy = false;
  tab.runNow();
  await settle();
  expect(saved.loadSolvedCode(getStep("5c"))).toBe("// correct");
});

test("starter code that passes gets its verdict, but does not solve the step", async () => {
  const { tab, saved, settle } = await openTab();
  await settle();
  const { grading } = tab.screen;
  expect(grading !== null && hasPassed(grading)).toBe(true);
  expect(saved.loadSolvedCode(getStep("5c"))).toBeNull();
});
