/**
 * The runs of a challenge, as data. The terminal and the playground both work in four steps:
 *
 *     plan      challenge → runs          this file
 *     execute   run → evidence            the caller makes the run, and `evidence.ts` examines it
 *     decide    evidence → verdict        `decide.ts`
 *     explain   verdict → report          the caller; it cannot change the verdict
 */
import { withoutOptions } from "../options/command-line.ts";
import { runOptions } from "../options/test-options.ts";
import { selectWorkload } from "../workloads/registry.ts";
import type { Part } from "./challenges.ts";
import { describeProcessRun, type HardRun, type HardRunName, listHardRuns } from "./hard-runs.ts";
import { type MessageBudget, planMessageBudget } from "./message-budget.ts";
import { getOfficialOptions } from "./official-options.ts";

export type RunName = HardRunName | "official" | "healthy cluster" | "process";

export interface PlannedRun extends Omit<HardRun, "name" | "changes"> {
  readonly name: RunName;
  /** The limits apply to the official run. A follow-up is made only if a node has ignored requests in that. */
  readonly kind: "hard" | "official" | "follow-up";
  /** Whether the run is long and has no faults, so that a node has no excuse for ignoring a type of request. */
  readonly demandsAnswers?: boolean;
  readonly budget?: MessageBudget | undefined;
  /** Whether an exit, a broken handler or a storm ends the run, because it fails the part. */
  readonly endsAtFatalMistake?: boolean;
  /** Set if the run is made in real time, although the others are made in virtual time. */
  readonly clock?: "real";
  /** Whether the run is needed only if a node has used a file or a socket in another run. */
  readonly needsIo?: boolean;
}

export type ProcessRunNeed = "always" | "after I/O";

interface PlanOptions {
  /** Plans only Maelstrom's own run: no hard runs, and no final phase. */
  readonly isOfficialOnly?: boolean;
  readonly isRealTime?: boolean;
  /** When a process must confirm a pass in virtual time. By default it never must. */
  readonly processRun?: ProcessRunNeed | undefined;
}

/** Returns the runs in the order in which they count. */
export function planRuns(
  part: Part,
  { isOfficialOnly = false, isRealTime = false, processRun }: PlanOptions = {},
): readonly PlannedRun[] {
  const maelstromRun: PlannedRun = {
    name: "official",
    kind: "official",
    difference: null,
    askedBy: null,
    // A solution must cope with the behaviour of Maelstrom's own seq-kv.
    args: [...part.args.split(" "), "--seq-kv", "wrapping"],
  };
  if (isOfficialOnly) return [maelstromRun];

  const isHealthy = getOfficialOptions(part).nemesis.length === 0;
  const hardRuns = listHardRuns(part).map(({ changes: _, ...run }): PlannedRun => ({ ...run, kind: "hard" }));
  const official: PlannedRun = {
    ...maelstromRun,
    args: [...maelstromRun.args, "--final-phase", "--official-figures"],
    demandsAnswers: isHealthy,
    budget: planMessageBudget(part, isRealTime),
  };
  const followUp: PlannedRun = {
    name: "healthy cluster",
    kind: "follow-up",
    difference: "This test has no partitions.",
    askedBy: null,
    args: withoutOptions(official.args, [runOptions.nemesis]),
    demandsAnswers: true,
  };
  const runs = isHealthy ? [...hardRuns, official] : [...hardRuns, official, followUp];
  if (isRealTime) return runs.map((run) => withoutNeedlessWaits(run, part));
  return processRun === undefined ? runs : [...runs, planProcessRun(part, processRun)];
}

/** A stand-in of virtual time may accept what the real runtime refuses. */
function planProcessRun(part: Part, need: ProcessRunNeed): PlannedRun {
  return {
    ...describeProcessRun(part),
    name: "process",
    kind: "hard",
    difference: "The same program passed its tests in virtual time.",
    endsAtFatalMistake: true,
    clock: "real",
    needsIo: need === "after I/O",
  };
}

/** In virtual time a wait costs nothing, and a whole run can be repeated and shrunk. */
function withoutNeedlessWaits(run: PlannedRun, part: Part): PlannedRun {
  return {
    ...run,
    // Maelstrom would see a crash during its recovery, so only a recovery that we have added may end early.
    args: hasOfficialRecovery(part) ? run.args : [...run.args, "--probe-recovery"],
    // The slow node's delay may excuse an exit, and the rest of the run decides whether it does.
    endsAtFatalMistake: run.name !== "slow node",
  };
}

function hasOfficialRecovery(part: Part): boolean {
  const options = getOfficialOptions(part);
  return selectWorkload(options.workload).createClients(options).finalGenerator !== undefined;
}
