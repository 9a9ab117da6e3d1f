/**
 * Collects facts about a virtual-time attempt for the retry rules. Some facts come from the trace, and the
 * runner supplies the rest.
 */

import { isWrongAnswer, provesBug } from "@gossip-glomers/checkers";
import { judgeSimulation } from "@gossip-glomers/engine";
import type { Part } from "../challenges.ts";
import type { AttemptFacts } from "./attempt.ts";
import { type ExaminedAttempt, readTraceFacts } from "./facts.ts";

interface VirtualTimeContext {
  /** Whether the run's options inject faults. */
  readonly hasFaults: boolean;
  /** Whether this runtime lets a node start real I/O without the simulator noticing. */
  readonly mayHideRealIo: boolean;
  /** Whether virtual time emulates the program's runtime, as it does for Deno and Bun. */
  readonly isEmulatedRuntime: boolean;
}

export async function readVirtualTimeFacts(
  part: Part,
  { planned, conditions, evidence, run }: ExaminedAttempt,
  { hasFaults, mayHideRealIo, isEmulatedRuntime }: VirtualTimeContext,
): Promise<AttemptFacts> {
  const facts = readTraceFacts(part, evidence, run);
  const mayHaveHitShimError =
    isEmulatedRuntime &&
    facts.symptom !== undefined &&
    facts.crash === undefined &&
    evidence.problem !== "storm";
  // Count the run as failed if we suspect a bug in our runtime emulation. Such a bug may break one handler on
  // every call, and an extra test would otherwise blame its own short duration.
  if (!facts.hasFailed && !mayHaveHitShimError) return facts;
  const { outcome } = run;
  const mayBeDelayed =
    outcome.kind === "judged" &&
    outcome.judged.interrupted === null &&
    !outcome.judged.listAnomalies().some(isWrongAnswer);
  const isOverBudget =
    conditions.hasBudget && facts.realTimeNeed?.cause === "budget" && !facts.crash?.hasExceededLimit;
  return {
    ...facts,
    hasFailed: true,
    virtual: {
      mayHaveHitShimError,
      hasUsedDisk: evidence.hasUsedIo === true,
      hasFaults: hasFaults || outcome.events.some(({ kind }) => kind === "preempt"),
      mayAwaitRealIo: mayHideRealIo && mayBeDelayed && facts.mayBeStuck === true,
      // Search the partial trace for a bug only if the run is an extra test. Extra tests are stopped after
      // their clients finish, and are small enough to check quickly.
      hasShownBug: isOverBudget && planned.kind === "extra" && (await showsBug(run)),
    },
  };
}

/** Whether the partial trace of a stopped run already proves a bug. */
async function showsBug({ options, seed, outcome: { events } }: ExaminedAttempt["run"]): Promise<boolean> {
  const stopReason = { kind: "limit", text: "stopped for its budget" } as const;
  const outcome = await judgeSimulation({ options, seed }, { events, stopReason });
  return outcome.kind === "judged" && outcome.judged.listAnomalies().some(provesBug);
}
