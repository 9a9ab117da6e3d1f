/**
 * Makes each run of a row in virtual time if it can, and otherwise in real time. A run moves for one of three causes:
 *
 * - `lack`: the program uses something that virtual time lacks.
 * - `budget`: the run sends so much that real time is faster, or it exceeds a hard limit on its output or duration.
 * - `crash`: a node crashes with no fault, pause or seed to explain it, and does not crash in real time. This covers
 *   the lacks that nobody has foreseen.
 *
 * Invariant: a limit of virtual time never fails a row. If its run cannot move, the row is not judged.
 */
import { OptionError, type PlannedRun, type RealTimeNeed } from "@gossip-glomers/engine";
import { escapeControls } from "@gossip-glomers/report/terminal";
import { listFaultNames } from "../../run/fault-options.ts";
import { describeCrash, isUnexplainedCrash, mayBeDueToSilence } from "./blame.ts";
import { type ExecutedRun, hasStarted, type MoveReason, type Runner } from "./execute-plan.ts";

interface Clocks {
  readonly virtual: Runner;
  /** @throws {OptionError} if the program cannot be built for real time */
  readonly openRealTime: () => Promise<Runner>;
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Prints a line for the user. */
  readonly notify: (line: string) => void;
}

const WHOLE_ROW = "This part";

export function createTwoClockRunner({ virtual, openRealTime, directory, signal, notify }: Clocks): Runner {
  let realTime: Runner | null = null;
  /** Set once all further runs are made in real time. */
  let rowReason: MoveReason | null = null;

  /** Returns null if the program does not build as a process, as with Go code that imports `syscall/js`. */
  async function findRealTime(): Promise<Runner | null> {
    realTime ??= await openRealTime().catch((error: unknown) => {
      if (error instanceof OptionError) return null;
      throw error;
    });
    return realTime;
  }

  function announce(planned: PlannedRun, moved: MoveReason, isWholeRow: boolean): void {
    notify(describeMove(isWholeRow ? WHOLE_ROW : `The ${planned.name} run`, moved));
  }

  function replace(attempt: ExecutedRun, real: ExecutedRun, moved: MoveReason, isWholeRow: boolean) {
    attempt.close();
    if (isWholeRow) rowReason = moved;
    return { ...real, moved };
  }

  /** Returns null if the program does not start as a process, although it has started in virtual time. */
  async function moveForNeed(attempt: ExecutedRun, need: RealTimeNeed, earlier: readonly ExecutedRun[]) {
    const runner = await findRealTime();
    if (runner === null) return null;
    const isWholeRow = concernsAllRuns(need, earlier);
    announce(attempt.planned, need, isWholeRow);
    const real = await runner.execute(attempt.planned, { earlier });
    if (hasStarted(real) || !hasStarted(attempt)) return replace(attempt, real, need, isWholeRow);
    real.close();
    notify("The program does not start as a process, so the run stays in virtual time.");
    return null;
  }

  /** Returns null if the node breaks down in real time too. Virtual time has the better report on that. */
  async function moveForCrash(attempt: ExecutedRun, earlier: readonly ExecutedRun[]) {
    const { planned } = attempt;
    const runner = await findRealTime();
    if (runner === null) return null;
    // Under a fault, a correct node may leave a request unanswered too.
    const endsAtTimeout = wasStopped(attempt) && listFaultNames(attempt.run.options).length === 0;
    const trial = await runner.execute(planned, { earlier, isTrial: true, endsAtTimeout });
    if (trial.hasCrashed || (wasStopped(attempt) && mayBeDueToSilence(trial)) || signal.aborted) {
      trial.close();
      return null;
    }
    const moved: MoveReason = { cause: "crash", reason: describeCrash(attempt.run, directory) };
    const isWholeRow = concernsAllRuns(moved, earlier);
    announce(planned, moved, isWholeRow);
    if (trial.evidence.problem === null) return replace(attempt, trial, moved, isWholeRow);
    // A trial is never repeated, and a failure in real time may count only if it recurs.
    trial.close();
    return replace(attempt, await runner.execute(planned, { earlier }), moved, isWholeRow);
  }

  return {
    async execute(planned, turn) {
      if (realTime !== null && rowReason !== null) {
        return { ...(await realTime.execute(planned, turn)), moved: rowReason };
      }
      const { earlier } = turn;
      const attempt = await virtual.execute(planned, { earlier, hasBudget: true });
      if (signal.aborted) return attempt;
      const need = attempt.realTimeNeed;
      if (need === undefined) {
        if (!(await isUnexplainedCrash(attempt, signal))) return attempt;
        return (await moveForCrash(attempt, earlier)) ?? attempt;
      }
      const moved = await moveForNeed(attempt, need, earlier);
      if (moved !== null) return moved;
      if (need.cause === "lack" || hasExceededLimit(attempt)) return attempt;
      // The budget only saves time, so virtual time may still finish the run.
      attempt.close();
      return virtual.execute(planned, { earlier });
    },
    async close() {
      await realTime?.close();
    },
  };
}

/** For a program that cannot even be built for virtual time. */
export function moveAllRuns(realTime: Runner, moved: MoveReason, notify: Clocks["notify"]): Runner {
  notify(describeMove(WHOLE_ROW, moved));
  return {
    execute: async (planned, turn) => ({ ...(await realTime.execute(planned, turn)), moved }),
    close: realTime.close,
  };
}

export function hasRowMoved([first]: readonly ExecutedRun[]): boolean {
  return first?.moved !== undefined && concernsAllRuns(first.moved, []);
}

function describeMove(subject: string, { reason }: MoveReason): string {
  return `${subject} moves to real time. ${escapeControls(reason)}`;
}

/** The first run is the simplest, so the others need whatever it needs. */
function concernsAllRuns({ cause }: MoveReason, earlier: readonly ExecutedRun[]): boolean {
  return cause !== "budget" && earlier.length === 0;
}

function hasExceededLimit({ run: { outcome } }: ExecutedRun): boolean {
  return outcome.kind === "crashed" && outcome.hasExceededLimit === true;
}

/** Whether virtual time has ended the run, as for an endless loop. A process would not exit there, but fall silent. */
function wasStopped(run: ExecutedRun): boolean {
  return run.run.outcome.kind === "crashed" && hasStarted(run);
}
