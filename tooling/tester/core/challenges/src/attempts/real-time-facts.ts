/**
 * Collects facts about a real-time attempt, as input for the retry rules. Most come from the trace, and the
 * runner supplies the rest.
 */
import { describeSuspension } from "@gossip-glomers/engine/data";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import { involvesClient, type Run, type SendEvent } from "@gossip-glomers/trace";
import type { Part } from "../challenges.ts";
import { hasAnsweredRequest } from "../judge-extra-test.ts";
import { describeWait, findAnyWait, wasStartCrowded } from "../machine-load.ts";
import { findRecovery } from "../recovery.ts";
import { type AttemptFacts, DEFAULT_REAL_TIME_FACTS, type RealTimeFacts } from "./attempt.ts";
import { type ExaminedAttempt, readTraceFacts } from "./facts.ts";

export const SHORT_RECOVERY_SECONDS = 1;

/** Which other clusters ran at the same time as this attempt. */
export type Overlap = "none" | "own runs" | "other parts";

export interface RealTimeContext {
  readonly overlap: Overlap;
  /**
   * Whether the nodes both read and wrote a file during this part. Counts only files that we cannot hide from
   * later runs.
   */
  readonly hasUsedFile?: boolean;
  /**
   * Whether the nodes may see a leftover file from an earlier run, because we cannot hide the file. Set only
   * if repeating a short run can test this suspicion.
   */
  readonly mayCarryFile?: boolean;
}

export function hasShortRecovery({
  planned,
  conditions,
}: Pick<ExaminedAttempt, "planned" | "conditions">): boolean {
  return planned.kind === "extra" && conditions.clock === "real" && conditions.hasShortRecovery;
}

export function readRealTimeFacts(
  part: Part,
  attempt: ExaminedAttempt,
  context: RealTimeContext,
): AttemptFacts {
  const { planned, evidence, run } = attempt;
  const { overlap, hasUsedFile = false, mayCarryFile = false } = context;
  const judged = run.outcome.kind === "judged" ? run.outcome.judged : null;
  const isShort = hasShortRecovery(attempt);
  const facts = readTraceFacts(part, evidence, run);
  const real: RealTimeFacts = {
    ...DEFAULT_REAL_TIME_FACTS,
    hasOverlapped: overlap !== "none",
    sendsLate: planned.kind === "extra" && !isShort && judged !== null && sendsLate(judged.run),
  };
  if (evidence.problem === null) return { ...facts, real };
  if (!facts.isProven && describeSuspension(run.machineLoad) !== null)
    return { ...facts, real: { ...real, hasOverlapped: false } };

  // If a node uses no files and stops replying, a concurrent cluster is not to blame. Another cluster could
  // take the node's port, but then the node would have failed at startup.
  const isOwnSilence = evidence.hasFallenSilent === true && !hasUsedFile;
  const mayNeedMoreTime =
    !evidence.isProven && !evidence.hasFallenSilent && judged !== null && hasAnsweredRequest(judged.run);
  const failure: RealTimeFailure = {
    ...facts,
    real: {
      ...real,
      hasDelayedMessages: run.outcome.kind === "judged" && run.outcome.hasDelayedMessages === true,
      mayNeedLongerRecovery: isShort && mayNeedMoreTime,
      hasOverlapped: real.hasOverlapped && !isOwnSilence,
      mayCarryFile,
    },
  };
  return planned.name === "process" ? doubtProcessRun(failure, attempt, overlap) : failure;
}

type RealTimeFailure = AttemptFacts & { readonly real: RealTimeFacts };

/**
 * The process run confirms a virtual-time pass with real processes. It competes with the simulation for CPU,
 * so we require stronger evidence to overturn the pass. If even a short delay could explain the failure, the
 * failure counts as unproven.
 */
function doubtProcessRun(facts: RealTimeFailure, { run }: ExaminedAttempt, overlap: Overlap): AttemptFacts {
  const { outcome, machineLoad } = run;
  const mayBeDelayed = mayFollowShortDelay(run);
  // An overlap with other parts can explain any failure, because their processes may use the same port. An
  // overlap with simulated runs can only cause a delay.
  const hasOverlapped =
    overlap === "other parts" || (overlap !== "none" && (!facts.isProven || mayBeDelayed));
  const real = { ...facts.real, hasOverlapped };
  // If the nodes competed for CPU during startup, attribute the failed setup to machine load.
  if (facts.crash?.kind === "setup" && !facts.isProven && wasStartCrowded(machineLoad))
    return { ...facts, real, wait: "the nodes' start kept every processor busy" };
  const wait =
    mayBeDelayed && outcome.kind === "judged" && machineLoad !== null ? findAnyWait(machineLoad) : null;
  if (wait === null) return { ...facts, real };
  return { ...facts, real, isProven: false, wait: describeWait(wait) };
}

/**
 * Whether a short delay may have caused the failure by triggering a node's RPC timeout. A timeout can explain
 * an exit or a wrong answer, but not malformed output. If the run has a partition, we consider only calls to
 * services, because nodes must then tolerate slow peers anyway.
 */
function mayFollowShortDelay({ outcome, options }: ExaminedAttempt["run"]): boolean {
  const hasPartition = outcome.events.some((event) => event.kind === "op" && event.op.process === "nemesis");
  const isCall = (send: SendEvent): boolean =>
    !involvesClient(send) && !(hasPartition && options.nodes.includes(send.dest));
  const hasCalls = outcome.events.some((event) => event.kind === "send" && isCall(event));
  if (outcome.kind === "crashed") return hasCalls;
  const anomalies = outcome.judged.listAnomalies();
  return hasCalls && !anomalies.some(({ kind, isTolerated }) => kind === "bad-output" && !isTolerated);
}

/**
 * Whether nodes still sent messages to peers or services after the first `SHORT_RECOVERY_SECONDS` of
 * recovery. Messages during the final operations do not count.
 */
function sendsLate(run: Run): boolean {
  const recovery = findRecovery(run);
  const from = recovery.from + seconds(SHORT_RECOVERY_SECONDS);
  return [...run.messages.values()].some(
    (message) => !involvesClient(message) && from < message.at && message.at < recovery.until,
  );
}
