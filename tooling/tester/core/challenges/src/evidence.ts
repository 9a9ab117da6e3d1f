/** Reduces one run of a challenge to the facts that its verdict rests on. */
import { provesBug } from "@gossip-glomers/checkers";
import type { JudgedRun, TestOptions, UnexplainedOutcome } from "@gossip-glomers/engine/data";
import { describeSuspension, getStatus, hasFailed, type Status } from "@gossip-glomers/engine/data";
import type { FatalMistake } from "@gossip-glomers/simulator";
import { isService, type MachineLoad, type TraceEvent } from "@gossip-glomers/trace";
import type { EnvironmentProblem } from "./attempts/attempt.ts";
import { hasDemand, listRequirements, type Part } from "./challenges.ts";
import type { Check } from "./conditions.ts";
import { type CrashFacts, findCrash, PLAIN_CRASH } from "./crash.ts";
import { deriveMetrics } from "./derived-metrics.ts";
import { findFailedCheck, hasEndedInStorm } from "./failed-check.ts";
import { findIgnoredRequests } from "./ignored-requests.ts";
import { type ExtraTestVerdict, judgeExtraTest } from "./judge-extra-test.ts";
import { examineLoad, findWaitDuringStart, type LoadEvidence } from "./machine-load.ts";
import { exceedsBudget } from "./message-budget.ts";
import {
  collectRunMetrics,
  DERIVED_METRIC_UNITS,
  type DerivedMetricName,
  type MetricName,
  readReportedMetrics,
} from "./metrics.ts";
import { findServiceDependency } from "./own-transactions.ts";
import type { PlannedRun, RunName } from "./plan.ts";
import { findRequirementViolation, type LabelledViolation } from "./requirement-violation.ts";

export type MetricEntries = readonly (readonly [MetricName, number | null])[];

/**
 * Why a run fails its part. For a `violation`, `Evidence.violation` gives the details. `not run` means that the
 * program could not be started as a process.
 */
export type Problem = "invalid" | "validity unknown" | "crash" | "storm" | "violation" | "not run";

/** The facts about one run, as plain data that a worker can send. Fields that do not apply are omitted. */
export interface Evidence extends LoadEvidence {
  readonly run: RunName;
  readonly status: Status;
  /** Null if the run has no problem. `decide` checks performance limits separately. */
  readonly problem: Problem | null;
  /** The check that found the problem. Null or omitted if the problem proves nothing about the nodes. */
  readonly check?: Check | null;
  /** How the run crashed. A run that had to be stopped counts as crashed, even if no node exited. */
  readonly crash?: CrashFacts | undefined;
  readonly metrics: MetricEntries;
  /**
   * Whether the run was stopped for sending too many messages. Its only metric is then a lower bound on
   * `msgs/op`.
   */
  readonly isOverBudget?: boolean;
  /** Whether a node's mistake ended the run early, which makes its metrics meaningless. */
  readonly hasEndedEarly?: boolean;
  /** The requirement that an otherwise valid run violated. */
  readonly violation?: LabelledViolation;
  /** Whether the run failed only because of a data race. All results were correct in that case. */
  readonly isOnlyRace?: boolean;
  /**
   * Whether the problem is certainly a bug, because delays cannot explain it. Examples are a crash and a
   * duplicate id.
   */
  readonly isProven?: boolean;
  /** Set if an extra test did not pass, but is not held against the program. Gives the reason. */
  readonly inconclusiveReason?: Exclude<ExtraTestVerdict, "passed" | "failed"> | "needs more time";
  /** Whether a node in virtual time has used a file or a socket. */
  readonly hasUsedIo?: boolean;
  /** Whether the run fell back from virtual time to real time. */
  readonly hasMoved?: boolean;
  /** Whether a node ignored every request of one type, such as all reads. A partition may explain this. */
  readonly hasIgnoredRequests?: boolean;
  /** Whether a service replied to a node. Set only if the challenge forbids waiting for a service. */
  readonly hasUsedService?: boolean;
  /** Whether a late reply was blamed on a busy machine rather than on the node. */
  readonly hasDelayFromLoad?: boolean;
  readonly machineLoad?: MachineLoad | null;
  /** A problem in the test environment that retries could not remove. */
  readonly environmentProblem?: EnvironmentProblem | null;
}

export const PROBLEMS_BY_STATUS: { readonly [status in Status]: Problem | null } = {
  valid: null,
  invalid: "invalid",
  unknown: "validity unknown",
  crashed: "crash",
};

const PROBLEMS_BY_MISTAKE: { readonly [mistake in FatalMistake]: Problem } = {
  exit: "crash",
  "broken handler": "invalid",
};

/** Returns the run's problem in a few words. Keep the wording stable, because scripts may read it in `--json`. */
export function describeProblem({ problem, violation }: Evidence): string | null {
  return problem === "violation" && violation !== undefined ? violation.label : problem;
}

/**
 * Adds a real-time run's CPU load to the evidence. Also records whether the load could have caused the
 * problem.
 */
export function withLoad(
  evidence: Evidence,
  outcome: UnexplainedOutcome,
  machineLoad: MachineLoad | null,
): Evidence {
  const { run, status } = evidence;
  if (status === "unknown" && describeSuspension(machineLoad) !== null)
    return { run, status, problem: PROBLEMS_BY_STATUS.unknown, metrics: [], machineLoad };
  if (evidence.problem === null || machineLoad === null) return { ...evidence, machineLoad };
  if (outcome.kind === "crashed")
    return { ...evidence, machineLoad, cpuWait: findWaitDuringStart(machineLoad) };
  return { ...evidence, machineLoad, ...examineLoad(machineLoad, outcome.judged) };
}

interface FinishedRun {
  readonly outcome: UnexplainedOutcome;
  readonly options: TestOptions;
}

export function examineRun(part: Part, planned: PlannedRun, finished: FinishedRun): Evidence {
  const evidence = collectFacts(part, planned, finished);
  if (evidence.problem === null) return evidence;
  return { ...evidence, check: evidence.violation?.check ?? findFailedCheck(finished.outcome) };
}

function collectFacts(part: Part, planned: PlannedRun, { outcome, options }: FinishedRun): Evidence {
  const status = getStatus(outcome);
  const { name: run, kind, budget } = planned;
  if (run === "no services") {
    const violation = outcome.kind === "judged" ? findServiceDependency(outcome.judged.run) : null;
    // This test checks only for the violation, so it does not tell one kind of crash from another.
    const crash = status === "crashed" ? PLAIN_CRASH : undefined;
    const facts = { run, status, metrics: [], problem: null, crash };
    return violation === null ? facts : { ...facts, problem: "violation", violation, isProven: true };
  }
  if (status === "unknown" && budget !== undefined && exceedsBudget(outcome.events, budget)) {
    return {
      run,
      status,
      problem: null,
      metrics: [["msgs/op", budget.minMessagesPerOp]],
      isOverBudget: true,
    };
  }

  const evidence: Evidence = {
    run,
    status,
    metrics: [...readReportedMetrics(outcome.results)],
    isProven: isNodesFault(outcome),
    crash: findCrash(outcome),
    ...(kind === "extra" ? examineExtraTest(outcome, options) : { problem: findProblem(outcome) }),
  };
  if (outcome.kind === "crashed") return evidence;

  const { judged } = outcome;
  const measured: Evidence = {
    ...evidence,
    ...(kind === "official" && { metrics: collectMetrics(part, judged, options.nodes) }),
    hasUsedService: hasDemand(part, "own transactions") && outcome.events.some(isServiceReply),
    isOnlyRace: status === "invalid" && judged.listAnomalies()[0]?.kind === "data-race",
    hasDelayFromLoad: judged.hasDelayFromLoad === true,
  };
  if (judged.fatalMistake !== undefined) {
    return { ...measured, problem: PROBLEMS_BY_MISTAKE[judged.fatalMistake], hasEndedEarly: true };
  }
  // Maelstrom does not check the further requirements of a challenge's page.
  if (measured.problem !== null || options.maelstromCompat) return measured;

  const ignored = kind === "extra" ? null : findIgnoredRequests(judged.run);
  const violation = findRequirementViolation(part, judged.run) ?? (planned.demandsAnswers ? ignored : null);
  if (violation === null) return { ...measured, hasIgnoredRequests: ignored !== null };
  return { ...measured, problem: "violation", violation, isProven: true };
}

function isServiceReply(event: TraceEvent): boolean {
  return event.kind === "send" && isService(event.src);
}

function examineExtraTest(
  outcome: UnexplainedOutcome,
  options: TestOptions,
): Pick<Evidence, "problem" | "inconclusiveReason"> {
  const verdict = judgeExtraTest(outcome, options);
  if (verdict === "passed") return { problem: null };
  if (verdict !== "failed") return { problem: null, inconclusiveReason: verdict };
  const status = getStatus(outcome);
  return { problem: hasFailed(status) ? PROBLEMS_BY_STATUS[status] : "storm" };
}

function findProblem(outcome: UnexplainedOutcome): Problem | null {
  const status = getStatus(outcome);
  return status === "unknown" && hasEndedInStorm(outcome) ? "storm" : PROBLEMS_BY_STATUS[status];
}

/** Returns the standard metrics, plus the trace-derived metrics that the challenge requires. */
export function collectMetrics(
  part: Part,
  judged: Pick<JudgedRun, "results" | "run" | "countServerBytes">,
  nodes: readonly string[],
): MetricEntries {
  const derivedNames = listRequirements(part)
    .map(({ measure }) => measure)
    .filter(isDerivedMetric);
  return [...collectRunMetrics(judged), ...deriveMetrics(judged.run, nodes, new Set(derivedNames))];
}

function isDerivedMetric(name: MetricName): name is DerivedMetricName {
  return Object.hasOwn(DERIVED_METRIC_UNITS, name);
}

function isNodesFault(outcome: UnexplainedOutcome): boolean {
  if (outcome.kind === "crashed") return outcome.isNodesFault === true;
  const { status, listAnomalies, fatalMistake } = outcome.judged;
  if (fatalMistake !== undefined || status === "crashed" || hasEndedInStorm(outcome)) return true;
  return status === "invalid" && listAnomalies().some(provesBug);
}
