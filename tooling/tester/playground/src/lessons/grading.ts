/**
 * Grades a step of the playground, which is one part of a challenge, such as 3d.
 *
 * The *short run* is the quick test that follows every edit. It can pass by luck, or because the user changed
 * its settings. So grading first repeats it with the step's defaults, and then uses the same test plan and
 * verdict logic as `glomers challenges`. The official test runs with several seeds, and alone decides the
 * part's limits.
 */
import {
  type Condition,
  decide,
  type Evidence,
  findCondition,
  findHeadlineCondition,
  findNextRun,
  isAdvisory,
  listLimitConditions,
  type Part,
  type PlannedRun,
  planRuns,
  type Verdict,
} from "@gossip-glomers/challenges";
import { shellQuote } from "@gossip-glomers/engine";
import type { Headline } from "@gossip-glomers/report";
import { describeCloseVerdict } from "@gossip-glomers/report";
import type { LimitResult, RunResponse } from "@gossip-glomers/report/play";
import { createWorkspace, type RunSettings, type Workspace } from "../workspace/workspace.ts";
import { isStarterCode } from "./sources.ts";
import { getPart, getStep, type Step } from "./steps.ts";

export interface GradingRun extends RunSettings {
  /** Null for the step's own short run. */
  readonly planned: PlannedRun | null;
}

interface GradedRun {
  readonly run: GradingRun;
  readonly response: RunResponse;
}

interface StepFailure extends GradedRun, Headline {
  /** The condition that the node broke. Null if the run does not show which. */
  readonly condition: Condition | null;
}

export interface StepGrade {
  readonly failure: StepFailure | null;
  readonly warning: Headline | null;
}

const SEEDS = [1, 2];

/** Returns the number of runs that a solution usually needs. */
export function countGradingRuns(step: Step): number {
  return 1 + planRuns(getPart(step)).filter(({ kind }) => kind === "extra").length + SEEDS.length;
}

/** Grades a step. Returns null if grading was cancelled, which `execute` signals by returning null. */
export async function gradeStep(
  step: Step,
  execute: (run: GradingRun) => Promise<RunResponse | null>,
  seeds: readonly number[] = SEEDS,
): Promise<StepGrade | null> {
  const { options, seed: shortSeed } = createWorkspace(step);
  const shortRun = { planned: null, options, seed: shortSeed };
  const shortResponse = await execute(shortRun);
  if (shortResponse === null) return null;
  let latest: GradedRun = { run: shortRun, response: shortResponse };
  let warning = findWarning(shortResponse);
  const part = getPart(step);
  if (describeFailure(shortResponse) !== null && !missesOnlyOfficialLimits(step, shortResponse))
    return { failure: explainFailure(part, latest, findBrokenCondition(step, shortResponse)), warning };

  const plan = planRuns(part);
  // The extra tests run only with the first seed. Later seeds reuse their evidence.
  const extraTestEvidence: Evidence[] = [];
  for (const seed of seeds) {
    const evidence = [...extraTestEvidence];
    for (;;) {
      const planned = findNextRun(part, plan, evidence);
      if (planned === null) break;
      const run = { planned, options: planned.args.map(shellQuote).join(" "), seed };
      const response = await execute(run);
      if (response === null) return null;
      latest = { run, response };
      warning ??= findPlannedRunWarning(planned, response);
      const runEvidence = toEvidence(planned, response);
      evidence.push(runEvidence);
      if (planned.kind === "extra") extraTestEvidence.push(runEvidence);
    }
    const verdict = decide(part, evidence);
    if (verdict.outcome !== "passed")
      return { failure: explainFailure(part, latest, verdict.condition, verdict), warning };
    const [closeWarning] = describeCloseVerdict(verdict);
    if (closeWarning !== undefined)
      warning ??= { headline: closeWarning.headline, because: closeWarning.cause };
  }
  return { failure: null, warning };
}

function findPlannedRunWarning(planned: PlannedRun, response: RunResponse): Headline | null {
  const missedComparison = planned.kind === "official" ? explainMissedComparison(response) : null;
  const warning = findWarning(response) ?? missedComparison;
  if (warning !== null) return warning;
  // An advisory test cannot fail the step, so its failure becomes a warning.
  const failure = isAdvisory(planned.name) ? describeFailure(response) : null;
  return failure === null ? null : { headline: failure, because: planned.difference ?? "" };
}

/** A stopped run, such as an endless loop, returns no evidence, so this counts it as a crash. */
function toEvidence(planned: PlannedRun, response: RunResponse): Evidence {
  if (response.evidence !== undefined) return response.evidence;
  return {
    run: planned.name,
    status: "crashed",
    problem: "crash",
    check: response.failedCheck ?? null,
    metrics: [],
  };
}

/**
 * Whether the displayed run leaves a chance that the code passes. Grading is costly, so it starts only then.
 */
export function mayPass({ step: stepId, code }: Workspace, response: RunResponse): boolean {
  if (describeFailure(response) === null) return true;
  const step = getStep(stepId);
  return missesOnlyOfficialLimits(step, response) && !isStarterCode(step, code);
}

/**
 * Whether a valid run misses limits of the official test, and nothing else. A short run only estimates those
 * figures. For example, it has fewer operations to share the cost of periodic gossip.
 */
function missesOnlyOfficialLimits(step: Step, response: RunResponse): boolean {
  if (response.kind === "stopped" || response.data.summary.outcome !== "valid") return false;
  const missed = response.limits.filter(({ violation, isGoal }) => violation !== null && isGoal !== true);
  const official = listLimitConditions(getPart(step));
  return missed.length > 0 && missed.every(({ metric }) => official.some(({ id }) => id === metric));
}

/** Returns the condition that one run shows to be broken. */
function findBrokenCondition(step: Step, response: RunResponse): Condition | null {
  const limits = response.kind === "finished" ? response.limits : [];
  const missed = limits.find(({ violation, isGoal }) => violation !== null && isGoal !== true);
  return findCondition(getPart(step), response.failedCheck ?? missed?.check ?? missed?.metric);
}

function explainFailure(
  part: Part,
  graded: GradedRun,
  brokenCondition: Condition | null,
  verdict?: Verdict,
): StepFailure {
  const violation = verdict?.violation;
  if (violation)
    return {
      ...graded,
      condition: brokenCondition,
      headline: violation.headline,
      because: violation.because,
    };
  const { response } = graded;
  const leadsWithFinding = response.kind === "finished" && response.data.summary.leadsWithFinding;
  const condition = findHeadlineCondition(
    part,
    leadsWithFinding ? response.data.findings : [],
    brokenCondition,
  );
  const headline = describeFailure(response) ?? `${verdict?.screenShortfalls.join("; ")}.`;
  const cause = explainViolatedLimit(response)?.because ?? "";
  const [closeWarning] = verdict === undefined ? [] : describeCloseVerdict(verdict);
  const because =
    closeWarning === undefined ? cause : `${cause} ${closeWarning.headline} ${closeWarning.cause}`.trim();
  return { ...graded, condition, headline, because };
}

/** Says in one sentence why a run does not pass. Returns null if it passes. */
export function describeFailure(response: RunResponse): string | null {
  if (response.kind === "stopped") return response.headline;
  const { outcome, headline } = response.data.summary;
  if (outcome !== "valid") return headline;
  return explainViolatedLimit(response)?.headline ?? null;
}

/**
 * Returns a warning about a missed goal or an uncaught error. Without the warning, the user would miss the
 * error, because we display a grading run only if it fails.
 */
function findWarning(response: RunResponse): Headline | null {
  const missedGoal = explainMissedGoal(response);
  if (missedGoal !== null || response.kind === "stopped") return missedGoal;
  const { error, data } = response;
  const thrown = data.findings.find(({ kind }) => kind === "uncaught-error");
  if (thrown === undefined) return null;
  if (error === null) return { headline: thrown.story.headline, because: "" };
  return { headline: `Line ${error.line} threw an error, and the node kept running:`, because: error.text };
}

/** Explains the first lesson goal that the run missed. A missed goal is only a warning. */
export function explainMissedGoal(response: RunResponse): Headline | null {
  if (response.kind === "stopped") return null;
  return explainFirstGoal(response.limits.filter(({ metric }) => metric === null));
}

/**
 * Explains a missed comparison with another step. As in the terminal, this applies only to the official test.
 */
function explainMissedComparison(response: RunResponse): Headline | null {
  if (response.kind === "stopped") return null;
  return explainFirstGoal(response.limits.filter(({ metric }) => metric !== null));
}

function explainFirstGoal(limits: readonly LimitResult[]): Headline | null {
  for (const { violation, cause, isGoal } of limits) {
    if (violation !== null && isGoal === true) return { headline: violation, because: cause };
  }
  return null;
}

/**
 * Explains the first limit or rule that a valid run violates. Returns null if there is none, or the run is
 * not valid.
 */
export function explainViolatedLimit(response: RunResponse): (Headline & { readonly label: string }) | null {
  if (response.kind === "stopped" || response.data.valid !== true) return null;
  for (const { metric, violation, cause, isGoal } of response.limits) {
    if (violation === null || isGoal === true) continue;
    const label = metric === null ? "Valid, but a requirement is not met" : "Valid, but over a limit";
    // An error in the code is a likelier cause than anything that the trace shows.
    return { label, headline: violation, because: response.error?.text ?? cause };
  }
  return null;
}
