/**
 * Makes the runs of a plan until the evidence is enough.
 *
 * In virtual time they follow one another. In real time that would take minutes, most of them asleep. So hard runs
 * get one second of recovery, and long runs start ahead of their turn. A command line also runs in the user's
 * folder, where it finds the files of earlier runs. And the experiment that looks for a storm delays messages.
 *
 * Invariant: none of this accuses a node. A failure that it may have caused counts only if it recurs without. But
 * no repeat erases one: the failed attempt stays with the run that replaces it, unless that explains it.
 */
import {
  type Challenge,
  type Evidence,
  examineRun,
  findNextRun,
  listRequirements,
  type PlannedRun,
  type RealTimeNeed,
  withLoad,
} from "@gossip-glomers/engine";
import type { MovedRun } from "@gossip-glomers/report/terminal";
import { findCarriedFile } from "../../run/carried-files.ts";
import { type CrashWatch, watchForCrash } from "../../run/crash-watch.ts";
import type { UnsavedRun } from "../../run/run-and-store.ts";
import { findLimitOfVirtualTime } from "./blame.ts";
import { type BackgroundControls, type BackgroundRun, runBeside } from "./run-beside.ts";
import { mayTimeCure, wasStillRecovering } from "./short-recovery.ts";

/** The clusters that may run at the same time as one of a row. */
export type Overlap = "none" | "own runs" | "other rows";

export interface Conditions {
  readonly isHurried: boolean;
  /** Whether the run neither looks for a storm nor ends at another fatal mistake. */
  readonly runsToEnd?: boolean;
  /** The files of the user's folder that the nodes must not see. */
  readonly hiddenFiles: readonly string[];
  /** Set if the run starts ahead of its turn. */
  readonly background?: BackgroundControls;
  readonly crashWatch?: CrashWatch;
  /** Whether the run ends early if real time would be faster. */
  readonly hasBudget?: boolean;
}

export interface Executor {
  readonly isRealTime: boolean;
  readonly overlapsWith: Overlap;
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
  /** The attempts at this run that failed before it, in order. */
  readonly replaced?: readonly ReplacedRun[];
  /** Set if the run has met a limit of virtual time. */
  readonly realTimeNeed?: RealTimeNeed;
  /** Why it was made in real time, although the program was to run in virtual time. */
  readonly moved?: MoveReason;
  /** Set for a trial: whether a node has exited, has not started, or has fallen silent. */
  readonly hasCrashed?: boolean;
}

/** The cause of ours that a repeat has done without. */
export type RemovedCause =
  | { readonly kind: "short recovery" | "storm experiment" | "overlap" | "load" }
  | { readonly kind: "files"; readonly file: string };

interface ReplacedRun {
  readonly attempt: ExecutedRun;
  readonly cause: RemovedCause;
}

export type MoveReason = Omit<MovedRun, "run">;

interface Turn {
  readonly earlier: readonly ExecutedRun[];
  /** The runs that may start ahead of their turn. */
  readonly later?: readonly PlannedRun[];
  /** Whether the run is to find out if a node crashes in real time. */
  readonly isTrial?: boolean;
  /** Whether a trial also ends at the first request that gets no reply. */
  readonly endsAtTimeout?: boolean;
  readonly hasBudget?: boolean;
}

/** Makes the runs of one row. */
export interface Runner {
  execute(planned: PlannedRun, turn: Turn): Promise<ExecutedRun>;
  /** Cancels the runs that have started ahead of their turn. */
  close(): Promise<void>;
}

/** Returns the runs that count. After an interruption, the last is incomplete. */
export async function executePlan(
  plan: readonly PlannedRun[],
  runner: Runner,
  signal: AbortSignal,
): Promise<readonly ExecutedRun[]> {
  const executed: ExecutedRun[] = [];
  try {
    let next = findNextRun(plan, []);
    while (next !== null) {
      const later = plan.slice(plan.indexOf(next) + 1);
      executed.push(await runner.execute(next, { earlier: executed, later }));
      next = signal.aborted ? null : findNextRun(plan, listEvidence(executed));
    }
    return executed;
  } finally {
    await runner.close();
  }
}

/** @param plan - the plan for the executor's clock */
export function createRunner(challenge: Challenge, plan: readonly PlannedRun[], executor: Executor): Runner {
  const { isRealTime, overlapsWith, signal } = executor;
  const ahead = new Map<PlannedRun, BackgroundRun<UnsavedRun>>();
  const running = new Set<PlannedRun>();
  const overlapped = new Set<PlannedRun>();
  let mayOverlap = isRealTime && overlapsWith !== "none";
  let mayHurry = isRealTime;
  let runsToEnd = false;
  let hiddenFiles: readonly string[] = [];

  /** A run may come from the plan for the other clock, which allows another number of messages. */
  const findInPlan = (run: PlannedRun): PlannedRun => plan.find(({ name }) => name === run.name) ?? run;
  const isHurried = ({ kind }: PlannedRun): boolean => mayHurry && kind === "hard";

  function start(planned: PlannedRun, background?: BackgroundControls): Promise<UnsavedRun> {
    overlapped.delete(planned);
    running.add(planned);
    if (running.size > 1) for (const run of running) overlapped.add(run);
    const conditions = {
      isHurried: isHurried(planned),
      runsToEnd,
      hiddenFiles,
      ...(background && { background }),
    };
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
    return examine(planned, (await ahead.get(planned)?.claim()) ?? (await start(planned)));
  }

  function examine(planned: PlannedRun, unsaved: UnsavedRun): ExecutedRun {
    const { outcome, machineLoad } = unsaved.run;
    const evidence = withLoad(examineRun(challenge, planned, unsaved.run), outcome, machineLoad);
    const hasNeighbours = isRealTime && (overlapsWith === "other rows" || overlapped.has(planned));
    // A port in use keeps a node from starting. Once it has started, only a shared file can silence it.
    const hasOverlapped = hasNeighbours && (evidence.hasFallenSilent !== true || hasUsedFiles());
    return { ...unsaved, planned, evidence: { ...evidence, hasOverlapped } };
  }

  function hasUsedFiles(): boolean {
    return executor.listWrittenFiles().length > 0 || executor.listCandidateFiles(false).length > 0;
  }

  /** Each repeat does without something, for the rest of the row. */
  async function confirmRun(planned: PlannedRun): Promise<ExecutedRun> {
    const attempt = await attemptRun(planned);
    if (attempt.evidence.problem === null || signal.aborted) return attempt;
    await cancelRunsAhead();
    if (hasDelayedMessages(attempt)) {
      runsToEnd = true;
      attempt.close();
      return replace(attempt, await confirmRun(planned), { kind: "storm experiment" });
    }
    if (isHurried(planned) && mayTimeCure(attempt)) {
      mayHurry = false;
      attempt.close();
      const repeat = await confirmRun(planned);
      return wasStillRecovering(attempt, repeat)
        ? repeat
        : replace(attempt, repeat, { kind: "short recovery" });
    }
    // Only the scheduler can repeat the row without the others.
    if (overlapsWith === "other rows") return attempt;
    const files = hiddenFiles.length === 0 ? executor.listWrittenFiles() : [];
    if (!attempt.evidence.hasOverlapped && files.length === 0) return attempt;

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
    return replace(
      attempt,
      repeat,
      sharedFile === undefined ? { kind: "overlap" } : { kind: "files", file: sharedFile },
    );
  }

  /** The probe is the plan's first run, which is the shortest and the easiest. */
  async function addCarriedFile(run: ExecutedRun, isFirstRun: boolean): Promise<ExecutedRun> {
    const [first] = plan;
    const { problem, hasOverlapped } = run.evidence;
    if (problem === null || hasOverlapped || first?.kind !== "hard" || signal.aborted) return run;
    const sharedFile = await findCarriedFile(executor.listCandidateFiles(isFirstRun), async () => {
      const probe = await attemptRun(first);
      probe.close();
      return probe.evidence.problem !== null && !signal.aborted;
    });
    return sharedFile === null ? run : { ...run, evidence: { ...run.evidence, sharedFile } };
  }

  async function simulateRun(planned: PlannedRun, hasBudget: boolean): Promise<ExecutedRun> {
    const run = examine(planned, await executor.start(planned, { isHurried: false, hiddenFiles, hasBudget }));
    const realTimeNeed = await findLimitOfVirtualTime(run, signal);
    if (realTimeNeed === undefined) return run;
    return { ...run, realTimeNeed, evidence: { ...run.evidence, virtualTimeLimit: realTimeNeed.reason } };
  }

  /** A trial takes no shortcut, so its pass counts. It ends at the first sign of a crash. */
  async function tryRun(planned: PlannedRun, endsAtTimeout: boolean): Promise<ExecutedRun> {
    const crashWatch = watchForCrash({ hasIdleCore: executor.hasRoom, endsAtTimeout });
    const conditions = { isHurried: false, runsToEnd: true, hiddenFiles, crashWatch };
    const trial = examine(planned, await executor.start(planned, conditions).finally(crashWatch.stop));
    return { ...trial, hasCrashed: crashWatch.signal.aborted || trial.evidence.status === "crashed" };
  }

  return {
    async execute(given, { earlier, later = [], isTrial = false, endsAtTimeout = false, hasBudget = false }) {
      const planned = findInPlan(given);
      executor.onTurn(planned, earlier);
      if (isTrial) return tryRun(planned, endsAtTimeout);
      if (!isRealTime) return simulateRun(planned, hasBudget);
      // Most failures show in the first run, which stays alone so that they need no repeat.
      if (earlier.length > 0) for (const run of later) startAhead(findInPlan(run));
      const isFirstRun = earlier.length === 0;
      return addCarriedFile(await confirmRun(planned), isFirstRun);
    },
    close: cancelRunsAhead,
  };
}

export function listEvidence(executed: readonly ExecutedRun[]): readonly Evidence[] {
  return executed.map(({ evidence }) => evidence);
}

function replace(attempt: ExecutedRun, repeat: ExecutedRun, cause: RemovedCause): ExecutedRun {
  return { ...repeat, replaced: [{ attempt, cause }, ...(repeat.replaced ?? [])] };
}

function hasDelayedMessages({ run: { outcome } }: ExecutedRun): boolean {
  return outcome.kind === "judged" && outcome.hasDelayedMessages === true;
}

export function hasStarted({ run: { outcome } }: ExecutedRun): boolean {
  return outcome.kind === "judged" || outcome.hasSetupFailed !== true;
}
