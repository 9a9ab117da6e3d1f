/** Collects the facts about an attempt that are common to real and virtual time. */
import { isMissingReply, provesBug } from "@gossip-glomers/checkers";
import type { TestOptions, UnexplainedOutcome } from "@gossip-glomers/engine/data";
import { describeSuspension } from "@gossip-glomers/engine/data";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import {
  hasTimedOut,
  isClient,
  type MachineLoad,
  type Nanoseconds,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import type { Part } from "../challenges.ts";
import { gradeFigures } from "../decide.ts";
import { describeProblem, type Evidence } from "../evidence.ts";
import { describeOverload, describeWait, findWaitBehindMisses } from "../machine-load.ts";
import type { PlannedRun } from "../plan.ts";
import { isFinal } from "../recovery.ts";
import type { AttemptFacts, Conditions } from "./attempt.ts";

/** A finished attempt, before its `AttemptFacts` are computed. */
export interface ExaminedAttempt {
  readonly planned: PlannedRun;
  readonly conditions: Conditions;
  readonly evidence: Evidence;
  readonly run: {
    readonly outcome: UnexplainedOutcome;
    readonly options: TestOptions;
    readonly seed: number;
    readonly machineLoad: MachineLoad | null;
  };
}

/**
 * Returns the facts that we can determine without a trace. If Maelstrom ran the test, no other facts are
 * available.
 */
export function readFacts(part: Part, evidence: Evidence): AttemptFacts {
  const { run, status, problem, metrics, cpuWait = null, machineLoad = null } = evidence;
  const suspension = describeSuspension(machineLoad);
  if (suspension !== null && !evidence.isProven)
    return { hasFailed: true, wait: `the run was ${suspension}` };
  // If the run has a problem, ignore its performance limits: only the problem needs an explanation.
  if (problem !== null) {
    // A valid run has a problem only if the node broke a rule of the challenge. That proves a bug.
    const isProven = evidence.isProven === true || status === "valid";
    return {
      hasFailed: true,
      isProven,
      wait: cpuWait === null ? undefined : describeWait(cpuWait),
      overload: evidence.overload && describeOverload(evidence.overload),
    };
  }
  const limits = run === "official" ? gradeFigures(part, evidence) : null;
  if (limits !== null && limits.shortfalls.length > 0) {
    const wait = findWaitBehindMisses(machineLoad, limits.missed, new Map(metrics));
    return { hasFailed: true, wait: wait === null ? undefined : describeWait(wait) };
  }
  // If a reply was late on a busy machine, report a failure to trigger a retry. Maelstrom ignores a node
  // after a late reply. Only a retry on an idle machine can show whether the node was at fault.
  if (evidence.hasDelayFromLoad && machineLoad !== null)
    return { hasFailed: true, wait: `timers were up to ${Math.ceil(machineLoad.latestMs)} ms late` };
  return { hasFailed: false };
}

/** Extends `readFacts` with facts from the trace. */
export function readTraceFacts(
  part: Part,
  evidence: Evidence,
  { outcome, options }: Pick<ExaminedAttempt["run"], "outcome" | "options">,
): AttemptFacts {
  const { problem, crash, isProven } = evidence;
  const facts = {
    ...readFacts(part, evidence),
    requests: countAtBusiestNode(listMainRequests(outcome.events)),
    crash,
    symptom: nameSymptom(evidence, outcome),
  };
  if (problem === null) return facts;
  const failedAfter = countRequestsToFailure(outcome, options.timeLimitSeconds);
  if (outcome.kind === "crashed") {
    const { realTimeNeed } = outcome;
    const stopped = { ...facts, mayBeStuck: true };
    // Omit `failedAfter` if the run stopped because it needs real time. The node did not fail, so the retry
    // has no request count to match.
    return realTimeNeed === undefined ? { ...stopped, failedAfter } : { ...stopped, realTimeNeed };
  }
  const { run, listAnomalies } = outcome.judged;
  return {
    ...facts,
    failedAfter,
    mayBeStuck: !isProven || [...run.operationEvents.values()].some(hasTimedOut),
    hasMissingReply: listAnomalies().some(isMissingReply),
  };
}

/**
 * Returns a label for what went wrong. An extra test that was "too short" gets one too, although it does not
 * fail the part, because one of its operation types never succeeded.
 */
function nameSymptom(evidence: Evidence, outcome: UnexplainedOutcome): string | undefined {
  const problem = describeProblem(evidence);
  if (problem === null) return evidence.inconclusiveReason === "too short" ? "too short" : undefined;
  const anomalies = outcome.kind === "judged" ? outcome.judged.listAnomalies() : [];
  return anomalies.find(({ isTolerated }) => !isTolerated)?.kind ?? problem;
}

/**
 * Counts the requests that the busiest node received before the failure. A passing retry counts only if it
 * handles at least as many requests.
 *
 * Returns undefined if the failure came after the main phase. No count is needed then: every passing run
 * completes that phase, even though real-time runs usually serve slightly fewer requests.
 */
function countRequestsToFailure(outcome: UnexplainedOutcome, timeLimitSeconds: number): number | undefined {
  const requests = listMainRequests(outcome.events);
  const failedAt = findTimeOfFailure(outcome);
  const mainPhaseEnd = (requests[0]?.at ?? 0) + seconds(timeLimitSeconds);
  return failedAt < mainPhaseEnd
    ? countAtBusiestNode(requests.filter(({ at }) => at <= failedAt))
    : undefined;
}

/** Returns infinity for a failure without a time, such as a lost value. */
function findTimeOfFailure(outcome: UnexplainedOutcome): Nanoseconds {
  const exit = outcome.events.find((event) => event.kind === "fault" && event.fault.fault === "exited");
  if (exit !== undefined) return exit.at;
  if (outcome.kind === "crashed") return outcome.events.at(-1)?.at ?? 0;
  let earliest = Number.POSITIVE_INFINITY;
  for (const { at } of outcome.judged.listAnomalies().filter(provesBug)) {
    if (at !== undefined) earliest = Math.min(earliest, at);
  }
  return earliest;
}

/**
 * Returns the highest request count of any node. A crash depends on how many requests one node receives. The
 * cluster's total would mislead, because a busy machine spreads requests more evenly across nodes.
 */
function countAtBusiestNode(requests: readonly SendEvent[]): number {
  const requestsByNode = Map.groupBy(requests, ({ dest }) => dest);
  return Math.max(0, ...[...requestsByNode.values()].map(({ length }) => length));
}

/**
 * Returns the client requests of the main phase, from the first operation until the final operations begin.
 */
function listMainRequests(events: readonly TraceEvent[]): readonly SendEvent[] {
  const requests: SendEvent[] = [];
  let hasBegun = false;
  for (const event of events) {
    if (event.kind === "send" && hasBegun && isClient(event.src)) requests.push(event);
    if (event.kind !== "op" || event.op.process === "nemesis") continue;
    if (isFinal(event)) break;
    hasBegun = true;
  }
  return requests;
}
