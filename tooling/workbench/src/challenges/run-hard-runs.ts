/**
 * Makes the hard runs of a challenge, and stops at the first that fails.
 *
 * The official ten seconds of recovery cost nothing in virtual time. In real time they would make a minute of
 * the hard runs, so those wait for one second. That is too short to accuse a node that gossips slowly: a
 * failure that time could cure counts only if it recurs with the official recovery.
 */
import { type HardRun, type HardRunVerdict, judgeHardRun } from "@gossip-glomers/engine";
import type { CompletedRun } from "../run/run-case.ts";
import { isNodesFault } from "./nodes-fault.ts";

const SHORT_RECOVERY = ["--recovery", "1"];

/** The workloads of the other challenges have no final operations, and so no recovery. */
const WORKLOADS_WITH_RECOVERY = ["broadcast", "g-counter", "kafka"];

export interface CompletedHardRun {
  readonly hardRun: HardRun;
  readonly run: CompletedRun;
  readonly verdict: HardRunVerdict;
}

export interface HardRunSetup {
  readonly workload: string;
  readonly isRealTime: boolean;
  readonly signal: AbortSignal;
  /** Runs the program with these arguments of `glomers test`. */
  execute(args: readonly string[], name: string): Promise<CompletedRun>;
}

/** Returns the runs that count. If one has failed, it is the last. */
export async function runHardRuns(
  hardRuns: readonly HardRun[],
  { workload, isRealTime, signal, execute }: HardRunSetup,
): Promise<readonly CompletedHardRun[]> {
  async function complete(hardRun: HardRun, moreArgs: readonly string[] = []): Promise<CompletedHardRun> {
    const run = await execute([...hardRun.args, ...moreArgs], hardRun.name);
    return { hardRun, run, verdict: judgeHardRun(run.outcome) };
  }

  const isHurried = isRealTime && WORKLOADS_WITH_RECOVERY.includes(workload);
  const completed: CompletedHardRun[] = [];
  for (const [index, hardRun] of hardRuns.entries()) {
    const latest = await complete(hardRun, isHurried ? SHORT_RECOVERY : []);
    if (isHurried && latest.verdict === "failed" && !isNodesFault(latest.run.outcome) && !signal.aborted) {
      // A slow node needs the time in all remaining runs. They mostly wait, so they can wait together.
      const patient = await Promise.all(hardRuns.slice(index).map((remaining) => complete(remaining)));
      return [...completed, ...takeThroughFailure(patient)];
    }
    completed.push(latest);
    // After a run that was too short, only the official one can tell whether the node ever answers.
    if (latest.verdict === "failed" || latest.verdict === "too short" || signal.aborted) break;
  }
  return completed;
}

function takeThroughFailure(runs: readonly CompletedHardRun[]): readonly CompletedHardRun[] {
  const failureIndex = runs.findIndex(({ verdict }) => verdict === "failed");
  return failureIndex === -1 ? runs : runs.slice(0, failureIndex + 1);
}
