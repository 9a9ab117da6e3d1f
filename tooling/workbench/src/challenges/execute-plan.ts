/**
 * Makes the runs of a plan until the evidence is enough.
 *
 * In virtual time they follow one another. In real time that would take minutes, most of them asleep. So hard runs
 * get one second of recovery, and long runs start ahead of their turn. A command line also runs in the user's
 * folder, where it finds the files of earlier runs.
 *
 * Invariant: none of this accuses a node. A failure that it may have caused counts only if it recurs without.
 */
import {
  type Challenge,
  type Evidence,
  examineRun,
  findNextRun,
  hasAnsweredRequest,
  listRequirements,
  type PlannedRun,
} from "@gossip-glomers/engine";
import { mayBeOverloaded } from "@gossip-glomers/report/terminal";
import { findCarriedFile } from "../run/carried-files.ts";
import type { UnsavedRun } from "../run/run-and-store.ts";
import { type BackgroundControls, type BackgroundRun, runBeside } from "./run-beside.ts";

/** The clusters that may run at the same time as one of a row. */
export type Company = "none" | "own runs" | "other rows";

export interface Conditions {
  readonly isHurried: boolean;
  /** The files of the user's folder that the nodes must not see. */
  readonly hiddenFiles: readonly string[];
  /** Set if the run starts ahead of its turn. */
  readonly background?: BackgroundControls;
}

export interface Executor {
  readonly isRealTime: boolean;
  readonly company: Company;
  readonly signal: AbortSignal;
  start(planned: PlannedRun, conditions: Conditions): Promise<UnsavedRun>;
  /** Is called when a run's turn has come. */
  onTurn(planned: PlannedRun, earlier: readonly ExecutedRun[]): void;
  /** Whether the machine has room for another cluster. */
  hasRoom(): Promise<boolean>;
  listWrittenFiles(): readonly string[];
  /** The files that may hold the nodes' state, wherever the nodes run. */
  listCandidateFiles(isFirstRun: boolean): readonly string[];
}

export interface ExecutedRun extends UnsavedRun {
  readonly planned: PlannedRun;
  readonly evidence: Evidence;
  /** An earlier attempt that failed beside other runs, or among their files. */
  readonly disturbed?: { readonly attempt: ExecutedRun; readonly files: readonly string[] };
}

/** Returns the runs that count. After an interruption, the last is incomplete. */
export async function executePlan(
  challenge: Challenge,
  plan: readonly PlannedRun[],
  executor: Executor,
): Promise<readonly ExecutedRun[]> {
  const { isRealTime, company, signal } = executor;
  const executed: ExecutedRun[] = [];
  const ahead = new Map<PlannedRun, BackgroundRun<UnsavedRun>>();
  const running = new Set<PlannedRun>();
  const overlapped = new Set<PlannedRun>();
  let mayOverlap = isRealTime && company !== "none";
  let mayHurry = isRealTime;
  let hiddenFiles: readonly string[] = [];

  const isHurried = ({ kind }: PlannedRun): boolean => mayHurry && kind === "hard";

  function start(planned: PlannedRun, background?: BackgroundControls): Promise<UnsavedRun> {
    overlapped.delete(planned);
    running.add(planned);
    if (running.size > 1) for (const run of running) overlapped.add(run);
    const conditions = { isHurried: isHurried(planned), hiddenFiles, ...(background && { background }) };
    return executor.start(planned, conditions).finally(() => running.delete(planned));
  }

  function startAhead(planned: PlannedRun): void {
    // Other runs on the machine would distort the figures that a limit applies to.
    const isSuited = {
      hard: !mayHurry,
      official: listRequirements(challenge).length === 0,
      "follow-up": false,
    };
    if (!mayOverlap || !isSuited[planned.kind] || ahead.has(planned)) return;
    const background = runBeside((controls) => start(planned, controls), executor.hasRoom);
    ahead.set(planned, background);
  }

  async function cancelRunsAhead(): Promise<void> {
    await Promise.all([...ahead.values()].map((background) => background.cancel()));
    ahead.clear();
  }

  async function attemptRun(planned: PlannedRun): Promise<ExecutedRun> {
    const unsaved = (await ahead.get(planned)?.claim()) ?? (await start(planned));
    const { outcome, machineLoad } = unsaved.run;
    const evidence = {
      ...examineRun(challenge, planned, unsaved.run),
      machineLoad,
      isOverloaded: isRealTime && mayBeOverloaded(outcome, machineLoad),
      hasOverlapped: company === "other rows" || overlapped.has(planned),
    };
    return { ...unsaved, planned, evidence };
  }

  /** Each repeat does without something, for the rest of the row. */
  async function confirmRun(planned: PlannedRun): Promise<ExecutedRun> {
    const attempt = await attemptRun(planned);
    if (attempt.evidence.problem === null || signal.aborted) return attempt;
    await cancelRunsAhead();
    if (isHurried(planned) && mayTimeCure(attempt)) {
      mayHurry = false;
      return confirmRun(planned);
    }
    // Only the scheduler can repeat the row without the others.
    if (company === "other rows") return attempt;
    const files = hiddenFiles.length === 0 ? executor.listWrittenFiles() : [];
    if (!overlapped.has(planned) && files.length === 0) return attempt;

    mayOverlap = false;
    hiddenFiles = [...hiddenFiles, ...files];
    attempt.close();
    const repeat = await confirmRun(planned);
    const [sharedFile] = files;
    // A program that starts only in its own folder cannot be kept from the files there.
    if (sharedFile !== undefined && hasStarted(attempt) && !hasStarted(repeat)) {
      repeat.close();
      return { ...attempt, evidence: { ...attempt.evidence, hasOverlapped: false, sharedFile } };
    }
    return { ...repeat, disturbed: { attempt, files } };
  }

  /** The probe is the plan's first run, which is the shortest and the easiest. */
  async function addCarriedFile(run: ExecutedRun): Promise<ExecutedRun> {
    const [first] = plan;
    const { problem, hasOverlapped } = run.evidence;
    if (problem === null || hasOverlapped || first?.kind !== "hard" || signal.aborted) return run;
    const sharedFile = await findCarriedFile(executor.listCandidateFiles(executed.length === 0), async () => {
      const probe = await attemptRun(first);
      probe.close();
      return probe.evidence.problem !== null && !signal.aborted;
    });
    return sharedFile === null ? run : { ...run, evidence: { ...run.evidence, sharedFile } };
  }

  try {
    let next = findNextRun(plan, []);
    while (next !== null) {
      executor.onTurn(next, executed);
      // Most failures show in the first run, which stays alone so that they need no repeat.
      if (executed.length > 0) for (const later of plan.slice(plan.indexOf(next) + 1)) startAhead(later);
      executed.push(await addCarriedFile(await confirmRun(next)));
      next = signal.aborted ? null : findNextRun(plan, listEvidence(executed));
    }
    return executed;
  } finally {
    await cancelRunsAhead();
  }
}

export function listEvidence(executed: readonly ExecutedRun[]): readonly Evidence[] {
  return executed.map(({ evidence }) => evidence);
}

function mayTimeCure({ run: { outcome }, evidence }: ExecutedRun): boolean {
  return !evidence.isProven && (outcome.kind === "crashed" || hasAnsweredRequest(outcome.judged.run));
}

function hasStarted({ run: { outcome } }: ExecutedRun): boolean {
  return outcome.kind === "judged" || outcome.hasSetupFailed !== true;
}
