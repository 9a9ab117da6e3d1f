/** Reads the signs that an attempt has on either clock, from its evidence and its trace. */
import { getTraits } from "@gossip-glomers/diagnostics";
import {
  groupBy,
  hasTimedOut,
  isClient,
  type MachineLoad,
  type Nanoseconds,
  type OperationEvent,
  type Run,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/history";
import { seconds } from "@gossip-glomers/simulator/vocabulary";
import type { TestOptions } from "../../options/resolved-options.ts";
import type { RunOutcome } from "../../run/outcome.ts";
import type { Part } from "../challenges.ts";
import { gradeFigures } from "../decide.ts";
import { type Evidence, provesBug } from "../evidence.ts";
import { describeWait, excuseMisses } from "../machine-load.ts";
import type { PlannedRun } from "../plan.ts";
import type { Conditions, Signs } from "./attempt.ts";

/** An attempt whose signs are yet to be read. */
export interface ExaminedAttempt {
  readonly planned: PlannedRun;
  readonly conditions: Conditions;
  readonly evidence: Evidence;
  readonly run: {
    readonly outcome: RunOutcome;
    readonly options: TestOptions;
    readonly seed: number;
    readonly machineLoad: MachineLoad | null;
  };
}

/** Returns the signs that need no trace, which are all that a run on Maelstrom has. */
export function readSigns(part: Part, evidence: Evidence): Signs {
  const { run, status, problem, metrics, excusingWait = null, machineLoad = null } = evidence;
  // A run with a problem has no figures that count, so only that problem needs an explanation.
  if (problem !== null) {
    // A valid run has a problem only if a node has broken a rule.
    const isProven = evidence.isProven === true || status === "valid";
    return {
      hasFailed: true,
      isProven,
      wait: excusingWait === null ? undefined : describeWait(excusingWait),
    };
  }
  const limits = run === "official" ? gradeFigures(part, evidence) : null;
  if (limits !== null && limits.shortfalls.length > 0) {
    const wait = excuseMisses(machineLoad, limits.missed, new Map(metrics));
    return { hasFailed: true, wait: wait === null ? undefined : describeWait(wait) };
  }
  // Maelstrom ignores a node after a late reply, and only an idle machine can tell whose fault that was.
  if (evidence.hasExcusedDelay && machineLoad !== null)
    return { hasFailed: true, wait: `timers were up to ${Math.ceil(machineLoad.latestMs)} ms late` };
  return { hasFailed: false };
}

/** Adds the signs that need the trace. */
export function readTraceSigns(
  part: Part,
  evidence: Evidence,
  { outcome, options }: Pick<ExaminedAttempt["run"], "outcome" | "options">,
): Signs {
  const { status, problem, stoppedBy, isProven } = evidence;
  const signs = {
    ...readSigns(part, evidence),
    requests: countAtBusiestNode(listMainRequests(outcome.events)),
    hasCrashed: status === "crashed",
    hasSetupFailed: stoppedBy === "failed setup",
    wasStopped: stoppedBy === "other error",
    symptom: nameSymptom(evidence, outcome),
  };
  if (problem === null) return signs;
  const failedAfter = countRequestsToFailure(outcome, options.timeLimitSeconds);
  if (outcome.kind === "crashed") {
    const { realTimeNeed, hasExceededLimit = false, isStorm = false } = outcome;
    const crash = { ...signs, mayBeStuck: true, hasExceededLimit, isStorm };
    // A run that has met a limit of virtual time shows no failure of the node that a repeat would have to reach.
    return realTimeNeed === undefined ? { ...crash, failedAfter } : { ...crash, realTimeNeed };
  }
  const { run, findings } = outcome.judged;
  return {
    ...signs,
    failedAfter,
    mayBeStuck: !isProven || [...run.operationEvents.values()].some(hasTimedOut),
    hasMissingReply: findings.some((finding) => getTraits(finding).absence === "reply"),
  };
}

/** A run that was too short fails no part, but one kind of its operations has never succeeded. */
function nameSymptom({ problem, excuse }: Evidence, outcome: RunOutcome): string | undefined {
  if (problem === null) return excuse === "too short" ? excuse : undefined;
  const [finding] = outcome.kind === "judged" ? outcome.judged.findings : [];
  return finding?.severity === "error" ? finding.kind : problem;
}

/** Returns the time between the main phase and the final operations. Without those, both ends are 0. */
export function findRecovery({ operationEvents }: Run): { from: Nanoseconds; until: Nanoseconds } {
  const operations = [...operationEvents.values()].filter(({ op }) => op.process !== "nemesis");
  const finalIndex = operations.findIndex(isFinal);
  return { from: operations[finalIndex - 1]?.at ?? 0, until: operations[finalIndex]?.at ?? 0 };
}

/**
 * Returns undefined for a failure after the main phase. Every pass reaches the recovery and the final operations, and a
 * process seldom begins quite as many operations before those as virtual time does.
 */
function countRequestsToFailure(outcome: RunOutcome, timeLimitSeconds: number): number | undefined {
  const requests = listMainRequests(outcome.events);
  const failedAt = findTimeOfFailure(outcome);
  const mainPhaseEnd = (requests[0]?.at ?? 0) + seconds(timeLimitSeconds);
  return failedAt < mainPhaseEnd
    ? countAtBusiestNode(requests.filter(({ at }) => at <= failedAt))
    : undefined;
}

/** Returns infinity for a failure without a time, such as a lost value. */
function findTimeOfFailure(outcome: RunOutcome): Nanoseconds {
  const exit = outcome.events.find((event) => event.kind === "fault" && event.fault.fault === "exited");
  if (exit !== undefined) return exit.at;
  if (outcome.kind === "crashed") return outcome.events.at(-1)?.at ?? 0;
  const times = outcome.judged.findings.filter(provesBug).map(({ at = Number.POSITIVE_INFINITY }) => at);
  return Math.min(...times);
}

/** A total would not do: a busy machine spreads the requests more evenly, and a node crashes on those that it gets. */
function countAtBusiestNode(requests: readonly SendEvent[]): number {
  const requestsByNode = groupBy(requests, ({ dest }) => dest);
  return Math.max(0, ...[...requestsByNode.values()].map(({ length }) => length));
}

/** Returns the messages that clients sent from their first operation until their first final one. */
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

function isFinal({ op }: OperationEvent): boolean {
  return op.final === true || op.seekToBeginning === true;
}
