/** The rules of the challenges: which runs a part needs, when one is repeated, and whether the part passes. */
export {
  type Attempt,
  type AttemptFacts,
  type Conditions,
  DEFAULT_REAL_TIME_FACTS,
  DEFAULT_VIRTUAL_TIME_FACTS,
  getFirstConditions,
  type RetryCause,
} from "./attempts/attempt.ts";
export { readFacts } from "./attempts/facts.ts";
export { lagsBehind, PACE_RECOVERY_SECONDS } from "./attempts/lag.ts";
export {
  hasShortRecovery,
  type Overlap,
  type RealTimeContext,
  readRealTimeFacts,
  SHORT_RECOVERY_SECONDS,
} from "./attempts/real-time-facts.ts";
export {
  type Attempts,
  describeEnvironmentProblem,
  doesPartMove,
  getNextConditions,
  type Settlement,
  settle,
} from "./attempts/settle.ts";
export { ATTEMPT_TABLE } from "./attempts/table.ts";
export { readVirtualTimeFacts } from "./attempts/virtual-time-facts.ts";
export * from "./challenges.ts";
export { type CloseFigure, findCloseFigures } from "./close-figures.ts";
export { type Check, type Condition, type ConditionId, getCondition } from "./conditions.ts";
export { PLAIN_CRASH } from "./crash.ts";
export { decide, findNextRun, isProcessRunDue, type Verdict } from "./decide.ts";
export { deriveMetrics } from "./derived-metrics.ts";
export {
  collectMetrics,
  describeProblem,
  type Evidence,
  examineRun,
  PROBLEMS_BY_STATUS,
  withLoad,
} from "./evidence.ts";
export { isAdvisory } from "./extra-tests.ts";
export { findFailedCheck, hasEndedInStorm } from "./failed-check.ts";
export {
  type Baseline,
  beatsBaseline,
  describeBaseline,
  describeMeasure,
  formatRequirement,
  type Grade,
  gradeRun,
  isWithinBound,
  type LookUpMetrics,
  noOtherMetrics,
} from "./grade.ts";
export { findHeadlineCondition } from "./headline-condition.ts";
export { findLimitWitness } from "./limit-witness.ts";
export { IdleTrafficMeter, LatencyMeter, predictMessagesPerOp } from "./live-figures.ts";
export {
  ANY_NODE,
  describeWait,
  examineLoad,
  findWaitBehindMisses,
  findWaitDuringStart,
  type Wait,
  wasStartCrowded,
} from "./machine-load.ts";
export { matchParts, withDefaultPreemption, withVirtualTimeDefaults } from "./match-challenges.ts";
export * from "./metrics.ts";
export { nameRun } from "./name-run.ts";
export { findNarrowPass, type NarrowPass } from "./narrow-pass.ts";
export { getOfficialOptions } from "./official-options.ts";
export {
  listOfficialArguments,
  type PlannedRun,
  planRuns,
  type RunName,
} from "./plan.ts";
export { findRequirementViolation } from "./requirement-violation.ts";
export { COURSE_ENDING, getTask } from "./tasks.ts";
