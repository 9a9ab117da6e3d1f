/**
 * Executes a part's planned runs in order, until there is enough evidence for a verdict.
 *
 * A planned run may take several *attempts*, because the retry rules repeat a failure that the environment
 * may have caused. A run *moves* from virtual to real time if virtual time cannot judge the program.
 * Depending on the cause, the rest of the part moves with it.
 */
import {
  type Conditions,
  doesPartMove,
  type Evidence,
  findNextRun,
  getNextConditions,
  nameRun,
  type Part,
  type PlannedRun,
  type Settlement,
} from "@gossip-glomers/challenges";
import { escapeControls, type MovedRun } from "@gossip-glomers/report/terminal";
import { describeRun } from "../result/describe-run.ts";
import { abandonAttempt, isAbandoned, type RunAttempt } from "./abandon-attempt.ts";
import { makeAttempts, type Repeat } from "./make-attempts.ts";

/**
 * A finished attempt. `run` is normally the attempt's own run. If the attempt was a control experiment or
 * could not start, `run` is the original failed run.
 */
export interface MadeAttempt extends RunAttempt {
  readonly evidence: Evidence;
}

export type MoveReason = Omit<MovedRun, "run">;

/** The attempt that decides a run's outcome. */
export interface ExecutedRun extends MadeAttempt {
  /** Earlier failed attempts that were retried, but may still indicate a bug. */
  readonly unexplained: Settlement<MadeAttempt>["replaced"];
  /** Why the run moved from virtual time to real time, if it did. */
  readonly moved: MoveReason | null;
}

/** A planned run, and the runs that preceded it in the same part. */
export interface PlaceInPlan {
  readonly planned: PlannedRun;
  readonly earlier: readonly ExecutedRun[];
}

/** Runs and retries one part's tests, in either virtual or real time. */
export interface Runner {
  begin(position: PlaceInPlan, conditions: Conditions): Promise<MadeAttempt>;
  repeat(position: PlaceInPlan, request: Repeat<MadeAttempt>): Promise<MadeAttempt>;
  /** Cancels any runs that were started ahead of their turn. */
  close(): Promise<void>;
}

export interface PlanSettings {
  readonly part: Part;
  readonly plan: readonly PlannedRun[];
  readonly conditions: Conditions;
  /** Set if the part starts in real time because the program failed to load in virtual time. */
  readonly moved?: MoveReason | undefined;
  /**
   * Returns the runner for this run. Null if the program cannot run on `conditions.clock` (virtual or real
   * time).
   */
  openRunner(position: PlaceInPlan, conditions: Conditions): Promise<Runner | null>;
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Prints a line for the user. */
  notify(line: string): void;
}

export interface PlanOutcome {
  /** The deciding attempt of each run. After an interruption, the last run is incomplete. */
  readonly runs: readonly ExecutedRun[];
  readonly hasPartMoved: boolean;
}

export async function executePlan(settings: PlanSettings): Promise<PlanOutcome> {
  const { part, plan, signal } = settings;
  const runs: ExecutedRun[] = [];
  let { conditions, moved: partMove = null } = settings;
  if (partMove !== null) settings.notify(`This part ${describeMove(partMove)}`);
  let planned = findNextRun(part, plan, []);
  while (planned !== null) {
    const position = { planned, earlier: [...runs] };
    const start = { ...conditions, clock: planned.clock ?? conditions.clock };
    const settlement = await executeRun(settings, position, start);
    const { counted, replaced, environmentProblem } = settlement;
    const runMove =
      counted.conditions.clock === start.clock ? null : findMove(settlement, settings.directory);
    // The cause `shim` means that we suspected our shims and retried with a real process. If that retry had
    // failed too, the run would have stayed in virtual time. We therefore could not announce the move until
    // now.
    const wasShimSuspected = replaced.some(({ cause }) => cause === "shim");
    if (runMove !== null && wasShimSuspected && !signal.aborted) announceMove(settings, position, runMove);
    if (runMove !== null && doesPartMove(runMove.cause, runs.length === 0)) partMove = runMove;
    const moved = runMove ?? partMove;
    runs.push({
      ...counted,
      evidence: { ...counted.evidence, environmentProblem, hasMoved: moved !== null },
      unexplained: replaced.filter(({ isExplained }) => !isExplained),
      moved,
    });
    conditions = getNextConditions(conditions, counted, partMove !== null);
    planned = signal.aborted ? null : findNextRun(part, plan, listEvidence(runs));
  }
  return { runs, hasPartMoved: partMove !== null };
}

async function executeRun(
  settings: PlanSettings,
  position: PlaceInPlan,
  conditions: Conditions,
): Promise<Settlement<MadeAttempt>> {
  const runner = await settings.openRunner(position, conditions);
  if (runner === null) throw new Error(`executeRun: the program cannot run in ${conditions.clock} time`);
  const first = await runner.begin(position, conditions);
  const attempts = [first];
  async function repeat(request: Repeat<MadeAttempt>): Promise<MadeAttempt> {
    const attempt = await repeatRun(settings, position, request);
    attempts.push(attempt);
    return attempt;
  }
  let counted: MadeAttempt | undefined;
  try {
    const settlement = await makeAttempts(first, repeat, settings.signal);
    counted = settlement.counted;
    return settlement;
  } finally {
    for (const { run, close } of attempts) if (run !== counted?.run) close();
  }
}

async function repeatRun(
  settings: PlanSettings,
  position: PlaceInPlan,
  request: Repeat<MadeAttempt>,
): Promise<MadeAttempt> {
  const { conditions, failed } = request;
  const runner = await settings.openRunner(position, conditions);
  if (runner === null)
    return {
      ...failed,
      conditions,
      facts: { hasFailed: true, obstacle: "it cannot be started as a process" },
    };
  if (isAbandoned(request)) abandonAttempt(failed, settings.directory);
  const need = conditions.clock === "real" ? failed.facts.realTimeNeed : undefined;
  if (need === undefined) return runner.repeat(position, request);

  announceMove(settings, position, need);
  const attempt = await runner.repeat(position, request);
  if (attempt.facts.crash?.kind === "setup" && failed.facts.crash?.kind !== "setup")
    settings.notify("The program does not start as a process, so the run stays in virtual time.");
  return attempt;
}

/** Returns why the run moved to real time, based on its last attempt in virtual time. */
function findMove({ replaced }: Settlement<MadeAttempt>, directory: string): MoveReason | null {
  const last = replaced.findLast(({ failed }) => failed.conditions.clock === "virtual")?.failed;
  if (last === undefined) return null;
  if (last.facts.realTimeNeed !== undefined) return last.facts.realTimeNeed;
  const headline = describeRun(last.run, null, directory).findings[0]?.headline ?? "A node crashed.";
  return {
    cause: last.facts.crash === undefined ? "lack" : "crash",
    reason: `Only in virtual time: ${headline}`,
  };
}

function announceMove({ notify }: PlanSettings, { planned, earlier }: PlaceInPlan, move: MoveReason): void {
  const subject = doesPartMove(move.cause, earlier.length === 0)
    ? "This part"
    : `The ${nameRun(planned.name)}`;
  notify(`${subject} ${describeMove(move)}`);
}

function describeMove({ reason }: MoveReason): string {
  return `is rerun in real time. ${escapeControls(reason)}`;
}

export function listEvidence(executed: readonly ExecutedRun[]): readonly Evidence[] {
  return executed.map(({ evidence }) => evidence);
}
