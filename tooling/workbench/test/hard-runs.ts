/** Runs a row, or some of its runs, on a node of `fixtures/subtle-nodes.mjs`. */
import { type Challenge, type PlannedRun, planRuns, withoutTargets } from "@gossip-glomers/engine";
import { getChallenge } from "../src/challenges/results.fixture.ts";
import { createExecutor } from "../src/challenges/run/create-executor.ts";
import { createRunner, type Executor, executePlan } from "../src/challenges/run/execute-plan.ts";
import type { ChallengeTask } from "../src/challenges/run/task.ts";
import { Interruption } from "../src/cli/interruption.ts";
import { createProject } from "../src/program/files/project.fixture.ts";
import { resolveSubject } from "../src/program/resolve-subject.ts";
import { fixture, glomers } from "./glomers.ts";

export const PROGRAM = fixture("subtle-nodes.mjs");
/** With this seed, `plain-read` passes the smoke run, and `gives-up-on-cas` the stale reads run too. */
export const LUCKY_COUNTER_SEED = 10;

export function run(folder: string, command: string, mode: string, seed = 1) {
  return glomers(folder, ...command.split(" "), "--module", PROGRAM, "--seed", String(seed), "--", mode);
}

export async function createRow(id: string, mode: string, { seed = 1, file = PROGRAM } = {}) {
  const row = withoutTargets(getChallenge(id));
  const task: ChallengeTask = {
    row,
    subject: { kind: "module", file, args: [mode] },
    isGuess: false,
    seed,
    testArguments: [],
    isOfficialOnly: false,
    isVirtualOnly: true,
    overlapsWith: "none",
    store: "store",
    storesPassingRuns: false,
    presentation: {
      colours: false,
      columns: 100,
      interactive: false,
      isVerbose: false,
      isOwnProgram: true,
      offersHint: false,
    },
  };
  const directory = createProject({});
  const context = { directory, interruption: new Interruption(() => {}), version: "0" };
  const subject = await resolveSubject(task.subject, directory);
  return { row, executor: createExecutor(task, subject, context, () => {}) };
}

export function execute(row: Challenge, plan: readonly PlannedRun[], executor: Executor) {
  return executePlan(plan, createRunner(row, plan, executor), executor.signal);
}

/** Makes only the hard runs of a row, in virtual time. They may be scheduled as for `--bin`. */
export async function runHardOnly(
  id: string,
  mode: string,
  { isRealTime = false, seed = 1, file = PROGRAM } = {},
) {
  const { row, executor } = await createRow(id, mode, { seed, file });
  const plan = planRuns(row).filter(({ kind }) => kind === "hard");
  const executed = await execute(row, plan, { ...executor, isRealTime });
  return executed.map(({ run, evidence }) => {
    const verdict = evidence.problem === null ? (evidence.excuse ?? "passed") : "failed";
    return { run, evidence, verdict };
  });
}
