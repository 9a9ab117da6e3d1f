/** Reads the signs of an attempt in virtual time. Its runner supplies the facts that the trace lacks. */
import { judgeRecording } from "../../run/run-and-judge.ts";
import type { Part } from "../challenges.ts";
import { provesBug } from "../evidence.ts";
import type { Signs } from "./attempt.ts";
import { type ExaminedAttempt, readTraceSigns } from "./signs.ts";

interface VirtualTimeFacts {
  /** Whether the run's options have a fault. */
  readonly hasFaults: boolean;
  /** Whether a node of this runtime can begin real I/O unnoticed. */
  readonly mayHideRealIo: boolean;
  /** Whether the program is for another runtime than the one on which virtual time runs it, as with Deno and Bun. */
  readonly isForeign: boolean;
}

export async function readVirtualTimeSigns(
  part: Part,
  { planned, conditions, evidence, run }: ExaminedAttempt,
  { hasFaults, mayHideRealIo, isForeign }: VirtualTimeFacts,
): Promise<Signs> {
  const signs = readTraceSigns(part, evidence, run);
  const mayHaveMetGap =
    isForeign && signs.symptom !== undefined && !signs.hasCrashed && evidence.problem !== "storm";
  // A gap in one handler makes a hard run too short, and that run would then test nothing.
  if (!signs.hasFailed && !mayHaveMetGap) return signs;
  const { outcome } = run;
  const isComplete = outcome.kind === "judged" && outcome.judged.interrupted === null;
  const isOverBudget =
    conditions.hasBudget && signs.realTimeNeed?.cause === "budget" && !signs.hasExceededLimit;
  return {
    ...signs,
    hasFailed: true,
    mayHaveMetGap,
    hasUsedDisk: evidence.hasUsedIo === true,
    hasFaults: hasFaults || outcome.events.some(({ kind }) => kind === "preempt"),
    mayAwaitRealIo: mayHideRealIo && isComplete && signs.mayBeStuck === true,
    // A hard run is stopped after its load, and is small enough to judge in passing.
    hasShownBug: isOverBudget && planned.kind === "hard" && (await showsBug(run)),
  };
}

/** Judges a run that was stopped, as far as it got. */
async function showsBug({ options, seed, outcome: { events } }: ExaminedAttempt["run"]): Promise<boolean> {
  const recording = { events, crash: null, stopReason: "stopped for its budget" };
  const outcome = await judgeRecording({ options, seed }, recording);
  return outcome.kind === "judged" && outcome.judged.findings.some(provesBug);
}
