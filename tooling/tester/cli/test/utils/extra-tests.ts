/** Runs a part, or some of its runs, on a node of `fixtures/subtle-nodes.mjs`. */

import {
  getFirstConditions,
  type Overlap,
  type Part,
  type PlannedRun,
  planRuns,
  withoutTargets,
} from "@gossip-glomers/challenges";
import { resolveSubject } from "@gossip-glomers/programs/resolve-subject";
import { createExecutor, type Executor } from "@gossip-glomers/runner/parts/create-executor";
import { executePlan } from "@gossip-glomers/runner/parts/execute-plan";
import { createProcessRunner } from "@gossip-glomers/runner/parts/process-runner";
import { createVirtualRunner } from "@gossip-glomers/runner/parts/virtual-runner";
import { createProject } from "@gossip-glomers/test-utils/create-project";
import { getPart } from "../../src/challenges/results.fixture.ts";
import { fixture, glomers } from "./glomers.ts";
import { createContext, createTask } from "./move-to-real-time.ts";

export const PROGRAM = fixture("subtle-nodes.mjs");
/**
 * With this seed, `plain-read` passes the smoke run. `gives-up-on-cas` passes both the smoke run and the
 * "stale reads" run.
 */
export const LUCKY_COUNTER_SEED = 104;

export function run(folder: string, command: string, mode: string, seed = 1) {
  return glomers(folder, ...command.split(" "), "--module", PROGRAM, "--seed", String(seed), "--", mode);
}

export async function createPart(id: string, mode: string, { seed = 1, file = PROGRAM } = {}) {
  const part = withoutTargets(getPart(id));
  const task = createTask(part, file, { subject: { kind: "module", file, args: [mode] }, seed });
  const directory = createProject({});
  const subject = await resolveSubject(task.subject, directory);
  return { part, executor: createExecutor(task, subject, createContext(directory), () => {}) };
}

/** The executor always simulates. With `isRealTime`, its runs are scheduled and examined like those of `--bin`. */
export async function execute(
  part: Part,
  plan: readonly PlannedRun[],
  executor: Executor,
  { isRealTime = false, overlapsWith = "none" }: { isRealTime?: boolean; overlapsWith?: Overlap } = {},
) {
  const { signal } = new AbortController();
  const settings = { part, plan, signal, directory: ".", notify: () => {} };
  const asProcess = createProcessRunner(
    { ...settings, overlapsWith, sharedFolders: [], store: "/store", waitUntilAlone: async () => {} },
    executor,
  );
  const runner = isRealTime ? asProcess : createVirtualRunner(part, executor, signal);
  const conditions = getFirstConditions(isRealTime ? "real" : "virtual");
  const { runs } = await executePlan({
    ...settings,
    conditions,
    openRunner: async () => runner,
  }).finally(asProcess.close);
  return runs;
}

/**
 * Runs only a part's extra tests, in virtual time. With `isRealTime`, they are scheduled like `--bin` runs.
 */
export async function runExtraTestsOnly(
  id: string,
  mode: string,
  { isRealTime = false, seed = 1, file = PROGRAM } = {},
) {
  const { part, executor } = await createPart(id, mode, { seed, file });
  const plan = planRuns(part, { isRealTime }).filter(({ kind }) => kind === "extra");
  const executed = await execute(part, plan, executor, { isRealTime });
  return executed.map(({ run, evidence }) => {
    const verdict = evidence.problem === null ? (evidence.inconclusiveReason ?? "passed") : "failed";
    return { run, evidence, verdict };
  });
}

/** Returns the name of the run in which the latest part failed. The screen does not name the smoke run. */
export async function readFailedRun(directory: string): Promise<string> {
  return JSON.parse((await glomers(directory, "check", "store/latest", "--json")).out).row.run;
}
