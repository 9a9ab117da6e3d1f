/**
 * Decides whether a part has passed. Used by the terminal, the playground, and runs on the real
 * Maelstrom.
 *
 * A part passes if no run has a problem, and the official test meets every limit. Otherwise it fails,
 * unless the retry rules (`attempts/table.ts`) found a problem in the test environment.
 *
 * The process run rechecks a virtual-time pass with real processes, and counts like any other run. Only if we
 * cannot run the program as a process does the part pass without it, marked as unconfirmed.
 */
import type { EnvironmentProblem } from "./attempts/attempt.ts";
import { findCondition, findMissedCondition, listRequirements, type Part } from "./challenges.ts";
import { type CloseFigure, findCloseFigures } from "./close-figures.ts";
import type { Condition } from "./conditions.ts";
import { describeProblem, type Evidence, type MetricEntries } from "./evidence.ts";
import { isAdvisory } from "./extra-tests.ts";
import { type Grade, gradeRun } from "./grade.ts";
import { nameRun } from "./name-run.ts";
import { findNarrowPass, type NarrowPass } from "./narrow-pass.ts";
import type { PlannedRun, RunName } from "./plan.ts";
import type { LabelledViolation } from "./requirement-violation.ts";

/**
 * A part's verdict determines the text, JSON and JUnit output and the exit code. It must be plain data, so
 * that a child process can send it.
 */
export interface Verdict extends Pick<Grade, "shortfalls" | "missed"> {
  readonly outcome: "passed" | "failed" | "not judged";
  /** The shortfalls, reworded for beginners. `shortfalls` itself cannot change, because scripts read it. */
  readonly screenShortfalls: readonly string[];
  /** The run to show: the one that has failed, or else the official one. */
  readonly run: RunName;
  /**
   * A condition that the node broke in `run`. Null unless the part failed, and null if the run does not show
   * which check failed, as on the real Maelstrom. Pass it through `findHeadlineCondition` before quoting it.
   */
  readonly condition: Condition | null;
  readonly violation: LabelledViolation | null;
  /** The metrics of the official test, if it ran. */
  readonly metrics: MetricEntries;
  /**
   * Whether the official test was stopped for sending too many messages. Its `msgs/op` is then a lower bound.
   */
  readonly isOverBudget: boolean;
  readonly narrowPass: NarrowPass | null;
  /** The figures that could make Maelstrom give the other verdict. */
  readonly closeFigures: readonly CloseFigure[];
  /** Why the part is not judged, or null. */
  readonly environmentProblem: EnvironmentProblem | null;
  /** Why the program could not be tested as a process. */
  readonly unconfirmed?: EnvironmentProblem;
}

/** Returns the next run to make, or null once the evidence is enough to decide. */
export function findNextRun(
  part: Part,
  plan: readonly PlannedRun[],
  evidence: readonly Evidence[],
): PlannedRun | null {
  if (evidence.filter(isBinding).some(hasWrongResult)) return null;
  function isNeeded(planned: PlannedRun): boolean {
    if (planned.name === "process")
      return mayNeedProcessRun(evidence) && decide(part, evidence).outcome === "passed";
    if (planned.name === "no services") return evidence.some(({ hasUsedService }) => hasUsedService);
    return planned.kind !== "follow-up" || evidence.some(({ hasIgnoredRequests }) => hasIgnoredRequests);
  }
  return (
    plan.find((planned) => evidence.every(({ run }) => run !== planned.name) && isNeeded(planned)) ?? null
  );
}

/**
 * Whether the process run may start in parallel with `next`. The process run waits for the first partition
 * test, for two reasons. Most nodes fail that test, and a parallel run would delay the failure report. The
 * test also shows whether the node does I/O when messages are lost.
 */
export function isProcessRunDue(next: PlannedRun, evidence: readonly Evidence[]): boolean {
  const isLate = next.kind !== "extra" || evidence.some(({ run }) => run === "healed partition");
  return isLate && mayNeedProcessRun(evidence);
}

/**
 * Whether the process run will be needed, assuming that the other runs pass. A run that switched to real time
 * makes the process run redundant.
 */
function mayNeedProcessRun(evidence: readonly Evidence[]): boolean {
  return evidence.filter(isBinding).every(({ hasMoved, problem }) => !hasMoved && problem === null);
}

function isBinding({ run }: Evidence): boolean {
  return !isAdvisory(run);
}

/** @param allEvidence - the results of all runs that `findNextRun` requested */
export function decide(part: Part, allEvidence: readonly Evidence[]): Verdict {
  const evidence = allEvidence.filter(isBinding);
  const unconfirmed = evidence.find(({ run }) => run === "process")?.environmentProblem;
  if (unconfirmed?.cause === "obstacle") {
    const inVirtualTime = evidence.filter(({ run }) => run !== "process");
    return { ...decide(part, inVirtualTime), unconfirmed };
  }
  const official = evidence.find(({ run }) => run === "official");
  const failed = evidence.find(hasWrongResult) ?? evidence.find(({ problem }) => problem !== null);
  const shown = failed ?? official;
  if (shown === undefined) throw new Error(`decide: the official run of ${part.id} is missing`);

  const limits = official === undefined ? null : gradeFigures(part, official);
  const misses = limits?.shortfalls ?? [];
  const screenMisses = limits?.screenShortfalls ?? [];
  const isDecidedByFigures = failed === undefined && shown.isOverBudget !== true;
  const facts = {
    run: shown.run,
    shortfalls: failed === undefined ? misses : [describeForScripts(failed), ...misses],
    screenShortfalls: failed === undefined ? screenMisses : [describeForScreen(failed), ...screenMisses],
    missed: limits?.missed ?? [],
    condition: null,
    violation: shown.violation ?? null,
    metrics: official?.metrics ?? shown.metrics.filter(([name]) => name === "availability"),
    isOverBudget: official?.isOverBudget === true,
    narrowPass: null,
    closeFigures: isDecidedByFigures ? findCloseFigures(part, new Map(shown.metrics)) : [],
  };
  if (facts.shortfalls.length > 0) {
    const { environmentProblem = null } = shown;
    if (environmentProblem !== null) return { ...facts, outcome: "not judged", environmentProblem };
    const condition =
      failed === undefined ? findMissedCondition(facts.missed) : findCondition(part, failed.check);
    return { ...facts, outcome: "failed", condition, environmentProblem };
  }

  // Every run passed and met its limits. The only environment problem that such a run can have is a late reply.
  const environmentProblem = evidence.find((run) => run.environmentProblem)?.environmentProblem;
  if (environmentProblem) {
    const shortfalls = ["a late reply"];
    return { ...facts, outcome: "not judged", shortfalls, screenShortfalls: shortfalls, environmentProblem };
  }
  const narrowPass = findNarrowPass(part, new Map(facts.metrics));
  return { ...facts, outcome: "passed", narrowPass, environmentProblem: null };
}

/**
 * Whether the run has a problem other than a data race. A race alone does not stop the testing, because we
 * also want to show the user an actual wrong result.
 */
function hasWrongResult({ problem, isOnlyRace }: Evidence): boolean {
  return problem !== null && !isOnlyRace;
}

function explainProblem(failed: Evidence): string | null {
  if (failed.crash?.kind === "setup") return "a node could not be set up";
  if (failed.crash?.kind === "stopped") return "the test stopped";
  if (failed.isOnlyRace) return "data race";
  return failed.problem === "invalid" ? "incorrect behaviour" : describeProblem(failed);
}

/**
 * Describes the failure for the terminal. Omits the name of the smoke run. That run injects no faults, so
 * naming it would not help explain the failure.
 */
function describeForScreen(failed: Evidence): string {
  const isPlainRun = failed.run === "official" || failed.run === "smoke";
  const place = isPlainRun ? "" : ` in the ${nameRun(failed.run)}`;
  return `${explainProblem(failed)}${place}`;
}

/** Keep this wording stable, because scripts may read it in `--json`. */
function describeForScripts(failed: Evidence): string {
  const place = failed.run === "official" ? "" : ` in the ${failed.run} run`;
  return `${describeProblem(failed)}${place}`;
}

/** Grades the official test's metrics. Returns null if a crash or a rule violation makes them meaningless. */
export function gradeFigures(part: Part, official: Evidence): Grade | null {
  const { status, problem, metrics, isOverBudget } = official;
  if (status === "crashed" || official.hasEndedEarly || (status === "valid" && problem !== null)) return null;
  if (!isOverBudget) return gradeRun(part, true, new Map(metrics));
  const limit = listRequirements(part).filter(({ measure }) => measure === "msgs/op");
  const grade = gradeRun({ ...part, limit, targets: [] }, true, new Map(metrics));
  return {
    ...grade,
    shortfalls: grade.shortfalls.map((text) => `${text} or more`),
    screenShortfalls: grade.screenShortfalls.map((text) => `at least ${text}`),
  };
}
