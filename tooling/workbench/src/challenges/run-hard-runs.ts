/**
 * Makes the hard runs of a challenge, and stops at the first that fails. A data race does not stop them, or it
 * would hide the wrong result that the challenge is about.
 *
 * Ten seconds of recovery, or more after a burst, cost nothing in virtual time. In real time they would make a
 * minute of the hard runs, so those wait for one second. That is too short to accuse a node that gossips slowly:
 * a failure that time could cure counts only if it recurs with the full recovery.
 */
import {
  type Breach,
  type Challenge,
  findBreach,
  type HardRun,
  type HardRunVerdict,
  hasAnsweredRequest,
  judgeHardRun,
  listHardRuns,
} from "@gossip-glomers/engine";
import type { CompletedRun } from "../run/run-test.ts";
import { findLeadingRace, isNodesFault } from "./nodes-fault.ts";

const SHORT_RECOVERY_SECONDS = 1;

export interface CompletedHardRun {
  readonly hardRun: HardRun;
  readonly run: CompletedRun;
  readonly verdict: HardRunVerdict;
  /** Set if the run has failed for a breach alone. */
  readonly breach: Breach | null;
}

export interface HardRunSetup {
  readonly isRealTime: boolean;
  readonly signal: AbortSignal;
  /** Runs the official test with the changes of a hard run. */
  execute(hardRun: HardRun, signal: AbortSignal): Promise<CompletedRun>;
}

/** Returns the runs that count. If one has failed for more than a data race, it is the last. */
export async function runHardRuns(
  challenge: Challenge,
  setup: HardRunSetup,
): Promise<readonly CompletedHardRun[]> {
  const { isRealTime, signal } = setup;
  const hardRuns = listHardRuns(challenge);
  const completed: CompletedHardRun[] = [];
  for (const [index, hardRun] of hardRuns.entries()) {
    const hurried = { ...hardRun, changes: { ...hardRun.changes, recoverySeconds: SHORT_RECOVERY_SECONDS } };
    const latest = await completeRun(challenge, isRealTime ? hurried : hardRun, setup);
    if (isRealTime && mayTimeCure(latest) && !signal.aborted) {
      // A slow node needs the time in all remaining runs.
      return [...completed, ...(await runTogether(challenge, hardRuns.slice(index), setup))];
    }
    completed.push(latest);
    if (endsHardRuns(latest) || signal.aborted) break;
  }
  return completed;
}

/** Runs with the full recovery mostly wait, so they wait together. Once one decides, the later ones are aborted. */
async function runTogether(
  challenge: Challenge,
  hardRuns: readonly HardRun[],
  setup: HardRunSetup,
): Promise<readonly CompletedHardRun[]> {
  const controller = new AbortController();
  const signal = AbortSignal.any([setup.signal, controller.signal]);
  const pending = hardRuns.map((hardRun) => completeRun(challenge, hardRun, { ...setup, signal }));
  const allEnded = Promise.allSettled(pending);
  const completed: CompletedHardRun[] = [];
  try {
    for (const promise of pending) {
      const latest = await promise;
      completed.push(latest);
      if (endsHardRuns(latest)) break;
    }
    return completed;
  } finally {
    controller.abort("no longer needed");
    await allEnded;
  }
}

async function completeRun(
  challenge: Challenge,
  hardRun: HardRun,
  { execute, signal }: HardRunSetup,
): Promise<CompletedHardRun> {
  const run = await execute(hardRun, signal);
  const { outcome } = run;
  const verdict = judgeHardRun(outcome, run.options);
  if (verdict === "failed" || outcome.kind === "crashed") return { hardRun, run, verdict, breach: null };
  const breach = findBreach(challenge, outcome.judged);
  return { hardRun, run, verdict: breach === null ? verdict : "failed", breach };
}

function mayTimeCure({ run, verdict, breach }: CompletedHardRun): boolean {
  const { outcome } = run;
  if (verdict !== "failed" || breach !== null || isNodesFault(outcome)) return false;
  return outcome.kind === "crashed" || hasAnsweredRequest(outcome.judged.run);
}

/** After a run that was too short, only the official one can tell whether the node ever answers. */
function endsHardRuns(completed: CompletedHardRun): boolean {
  const { verdict } = completed;
  return verdict === "too short" || (verdict === "failed" && !hasOnlyRace(completed));
}

export function hasOnlyRace({ run }: CompletedHardRun): boolean {
  return findLeadingRace(run.outcome) !== null;
}
