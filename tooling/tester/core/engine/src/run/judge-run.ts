/**
 * Judges a run, live or stored: checkers give the verdict, and diagnostics explain it. The verdict depends
 * only on the run's events, the workload and the `Checks` options.
 */
import {
  type Anomaly,
  findStallEffects,
  isWrongAnswer,
  judge,
  listAnomalies,
  type RunOrigin,
  type RunVerdict,
  type SearchMonitor,
  type Validity,
} from "@gossip-glomers/checkers";
import { diagnose, type Finding, phrase, plainFinding } from "@gossip-glomers/diagnostics";
import { milliseconds } from "@gossip-glomers/simulator/vocabulary";
import {
  type DatumRecord,
  hasFaults,
  hasUnsimulatedPowerLoss,
  lazily,
  type Operation,
  type Run,
  type TraceHeader,
} from "@gossip-glomers/trace";
import { findOfficialTest } from "../options/official-tests.ts";
import { isExemptInScript } from "../script/exemptions.ts";
import { listUnfiredLines } from "../script/unfired-faults.ts";
import { computePatience } from "../workloads/final-phase.ts";
import { workloadNames } from "../workloads/names.ts";
import type { Workload } from "../workloads/workload.ts";
import { concludeRun } from "./status.ts";
import { describeSuspension, hasNodeExited } from "./suspension.ts";
import { listUnfiredKinds } from "./unfired-kinds.ts";

/** The options of a test that its verdict depends on. */
export interface Checks {
  readonly consistencyModels: readonly string[];
  readonly availability: number | "total" | null;
  readonly maelstromCompat: boolean;
  /** Whether the run had a final phase. */
  readonly finalPhase?: boolean;
  /** The final phase needs this and `nodeCount` to tell the clients apart. */
  readonly concurrency?: number;
  readonly nodeCount?: number;
  /** The run's `--recovery`. */
  readonly recoverySeconds?: number;
  /** Whether the operations came from a script. */
  readonly hasScriptedOperations?: boolean;
}

/** Where a run comes from, and how it has ended. The defaults describe a complete run of glomers. */
interface Circumstances {
  readonly origin?: RunOrigin;
  /** Whether the run was stopped before its end. */
  readonly isCutShort?: boolean;
  /** The header of the trace, to check that its faults fired. Omit it if the test crashed. */
  readonly header?: TraceHeader | undefined;
  /** Whether a sweep chose the random faults. Not all of them need to fire then. */
  readonly hasDrawnFaults?: boolean;
  readonly monitor?: SearchMonitor;
  /** Whether to skip expensive warnings that cannot change the verdict. */
  readonly omitsCostlyWarnings?: boolean;
}

export interface Judgement {
  readonly valid: Validity;
  /** The verdict of each checker. */
  readonly verdict: RunVerdict;
  /** The content of results.edn. */
  readonly datum: DatumRecord;
  /** Returns what went wrong, most serious first. */
  readonly listAnomalies: () => readonly Anomaly[];
  /** Computed when they are first read, because explaining takes longer than judging. */
  readonly findings: readonly Finding[];
  /** Set if the verdict is unknown because the machine was suspended. */
  readonly wasSuspended?: boolean;
}

/** @throws {WorkloadError} if the workload's own code is at fault */
export function judgeRun(run: Run, workload: Workload, checks: Checks & Circumstances): Judgement {
  const options = { ...checks, lateness: milliseconds(run.machineLoad?.latestMs ?? 0) };
  const { header, isCutShort } = checks;
  // In a run that was cut short, a fault might have fired later.
  const isComplete = header !== undefined && isCutShort !== true;
  const unfiredFaults = isComplete ? listUnfiredLines(run, header, workload) : [];
  const unfiredKinds = isComplete && checks.hasDrawnFaults !== true ? listUnfiredKinds(run, header) : [];
  // A correct node may have nothing to send on a link, so a link fault that hit no message is only a warning.
  const unfiredLines = unfiredFaults.filter(({ wasLinkIdle }) => !wasLinkIdle).map(({ line }) => line);
  const missesPowerLoss = header !== undefined && hasUnsimulatedPowerLoss(run);
  const verdict = runCheckers(run, workload, {
    ...options,
    unfired: [...unfiredLines, ...unfiredKinds, ...(missesPowerLoss ? ["power-loss"] : [])],
  });
  const isUnknownToMaelstrom = !workloadNames.some((name) => name === workload.name);
  // No finding is computed until one is read.
  const explained = diagnose(withReplies(run, workload), verdict, {
    ...options,
    isUnknownToMaelstrom,
    unfiredFaults,
    unfiredKinds,
    missesPowerLoss,
  });
  const getAnomalies = lazily(() => listAnomalies(run, verdict, isCutShort));
  const suspension = describeSuspension(run.machineLoad);
  // A suspension can explain any late or missing reply, but not a wrong answer or an earlier exit.
  if (suspension !== null && !hasNodeExited(run) && !getAnomalies().some(isWrongAnswer)) {
    const headline = phrase("run-interrupted", { text: suspension });
    const checked = { valid: verdict.valid, results: explained.datum };
    const { valid, results } = concludeRun(run, checked, { kind: "suspension" });
    return {
      valid,
      verdict,
      datum: results,
      listAnomalies: () => [],
      findings: [plainFinding("interrupted", "warning", { headline })],
      wasSuspended: true,
    };
  }
  return {
    valid: verdict.valid,
    verdict,
    datum: explained.datum,
    listAnomalies: getAnomalies,
    get findings() {
      return explained.findings;
    },
  };
}

function runCheckers(
  run: Run,
  workload: Workload,
  checks: Checks & Circumstances & { readonly unfired: readonly string[] },
): RunVerdict {
  const { isAnswer, isRefusal } = workload;
  const isScripted = checks.hasScriptedOperations === true;
  const hasScriptedFaults = isScripted && hasFaults(run);
  const isExempt = (completion: Operation): boolean =>
    isScripted && isExemptInScript(run, completion, hasScriptedFaults);
  const finalPhaseRules = {
    ...workload.finalPhase,
    // A follower that refuses requests is not totally available.
    ...(checks.availability === "total" && { allowsSingleLeader: false }),
    patience: computePatience(checks.recoverySeconds ?? 0),
    concurrency: Math.max(checks.concurrency ?? 1, checks.nodeCount ?? 1),
  };
  const verdict = judge(run, workload.createChecker(checks), {
    ...checks,
    // Only the checkers of sets and counters read this. The default model is for transactions.
    forbidsStaleReads: checks.consistencyModels.includes("linearizable"),
    isExempt,
    isOfficialTest: checks.header !== undefined && findOfficialTest(checks.header) !== undefined,
    ...(isAnswer && { isAnswer }),
    ...(isRefusal && { isRefusal }),
    ...(checks.finalPhase === true && { finalPhaseRules }),
  });
  const analysis = verdict.parts.get("workload")?.analysis;
  // A bug in the user's model must end the command, instead of becoming an unknown verdict.
  if (analysis?.kind === "model-error") throw analysis.error.cause;
  return verdict;
}

/** Whether a stall of the machine may have caused a late reply or a timeout. */
export function hasDelayFromLoad(run: Run, { nodeFaults: { analysis } }: RunVerdict): boolean {
  if (analysis?.kind !== "node-faults") return false;
  const { lateReplies, timeouts } = findStallEffects(run, analysis.delayedByLoad, analysis.lateness);
  return lateReplies.length > 0 || timeouts.length > 0;
}

/** Tells diagnostics which replies the workload expects. */
export function withReplies(run: Run, { replies }: Workload): Run {
  return replies === undefined ? run : { ...run, replies };
}
