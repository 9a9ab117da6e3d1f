/**
 * Collects the facts about a real-time attempt that the retry rules use. The runner supplies those that the
 * trace lacks.
 */
import { type Finding, getTraits } from "@gossip-glomers/diagnostics";
import { involvesClient, type Run, type SendEvent } from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import type { Part } from "../challenges.ts";
import { provesBug } from "../evidence.ts";
import { hasAnsweredRequest } from "../judge-extra-test.ts";
import { describeWait, findAnyWait, wasStartCrowded } from "../machine-load.ts";
import type { Signs } from "./attempt.ts";
import { type ExaminedAttempt, findRecovery, readTraceSigns } from "./signs.ts";

export const SHORT_RECOVERY_SECONDS = 1;

/** Which other clusters ran at the same time as this attempt. */
export type Overlap = "none" | "own runs" | "other parts";

export interface RealTimeFacts {
  readonly overlap: Overlap;
  /** A file in the program's folder that was written during the part. */
  readonly writtenFile?: string | undefined;
  /** Whether a file that cannot be hidden was read and written during the part. */
  readonly hasUsedFile?: boolean;
  /** Whether an earlier run may have left a file that we cannot hide, and a short run can check that. */
  readonly mayCarryFile?: boolean;
}

export function hasShortRecovery({
  planned,
  conditions,
}: Pick<ExaminedAttempt, "planned" | "conditions">): boolean {
  return planned.kind === "extra" && conditions.clock === "real" && conditions.hasShortRecovery;
}

export function readRealTimeSigns(part: Part, attempt: ExaminedAttempt, facts: RealTimeFacts): Signs {
  const { planned, evidence, run } = attempt;
  const { overlap, writtenFile, hasUsedFile = false, mayCarryFile = false } = facts;
  const judged = run.outcome.kind === "judged" ? run.outcome.judged : null;
  const isShort = hasShortRecovery(attempt);
  const signs = {
    ...readTraceSigns(part, evidence, run),
    hasOverlapped: overlap !== "none",
    sendsLate: planned.kind === "extra" && !isShort && judged !== null && sendsLate(judged.run),
  };
  if (evidence.problem === null) return signs;

  // Do not blame another cluster if a node that uses no files stops replying. A port conflict would have
  // stopped it from starting.
  const isOwnSilence = evidence.hasFallenSilent === true && writtenFile === undefined && !hasUsedFile;
  const mayTimeCure =
    !evidence.isProven && !evidence.hasFallenSilent && judged !== null && hasAnsweredRequest(judged.run);
  const signsOfProblem = {
    ...signs,
    hasDelayedMessages: run.outcome.kind === "judged" && run.outcome.hasDelayedMessages === true,
    mayNeedLongerRecovery: isShort && mayTimeCure,
    // Other parts keep writing files, so do not try to hide old files until this part runs alone.
    writtenFile: overlap === "other parts" ? undefined : writtenFile,
    hasOverlapped: signs.hasOverlapped && !isOwnSilence,
    mayCarryFile,
  };
  return planned.name === "process" ? doubtProcessRun(signsOfProblem, attempt, overlap) : signsOfProblem;
}

/**
 * Requires stronger evidence before the process run can overturn a pass. That run competes with the
 * simulation for CPU, so its failure is proven only if not even a short delay can explain it.
 */
function doubtProcessRun(signs: Signs, { run }: ExaminedAttempt, overlap: Overlap): Signs {
  const { outcome, machineLoad } = run;
  const mayBeDelayed = mayFollowShortDelay(run);
  // Always suspect other parts, whose processes may use the same port. Simulated runs can only cause a delay.
  const hasOverlapped =
    overlap === "other parts" || (overlap !== "none" && (!signs.isProven || mayBeDelayed));
  // Blame CPU load for a failed setup if the starting nodes starved each other.
  if (signs.hasSetupFailed && !signs.isProven && wasStartCrowded(machineLoad))
    return { ...signs, hasOverlapped, wait: "the nodes' start kept every processor busy" };
  const wait =
    mayBeDelayed && outcome.kind === "judged" && machineLoad !== null ? findAnyWait(machineLoad) : null;
  if (wait === null) return { ...signs, hasOverlapped };
  return { ...signs, hasOverlapped, isProven: false, wait: describeWait(wait) };
}

/**
 * Whether a short delay may have caused the failure, by triggering a node's own RPC timeout. That can explain
 * an exit or a wrong answer, but not malformed output. In a run with a partition, only calls to services
 * count, because nodes must then tolerate slow peers.
 */
function mayFollowShortDelay({ outcome, options }: ExaminedAttempt["run"]): boolean {
  const hasPartition = outcome.events.some((event) => event.kind === "op" && event.op.process === "nemesis");
  const isCall = (send: SendEvent): boolean =>
    !involvesClient(send) && !(hasPartition && options.nodes.includes(send.dest));
  const hasCalls = outcome.events.some((event) => event.kind === "send" && isCall(event));
  if (outcome.kind === "crashed") return hasCalls;
  const isBadOutput = (finding: Finding): boolean =>
    provesBug(finding) && getTraits(finding).question === "bad-output";
  return hasCalls && !outcome.judged.findings.some(isBadOutput);
}

/** Whether a node sent a message to a node or service after a short recovery, and before the final operations. */
function sendsLate(run: Run): boolean {
  const recovery = findRecovery(run);
  const from = recovery.from + seconds(SHORT_RECOVERY_SECONDS);
  return [...run.messages.values()].some(
    (message) => !involvesClient(message) && from < message.at && message.at < recovery.until,
  );
}
