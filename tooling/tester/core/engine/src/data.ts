/**
 * The part of the engine that cannot start a run: options, workloads, challenges, and the data of finished
 * runs. Commands that run nothing import this entry point, and start faster.
 */

export { adviseOnImport } from "@gossip-glomers/diagnostics";
export type { MachineLoad } from "@gossip-glomers/trace";
export { shellQuote, splitShellWords } from "@gossip-glomers/trace";
export {
  type Attempt,
  type Cause,
  type Conditions,
  getFirstConditions,
  type Interference,
  type Signs,
} from "./challenges/attempts/attempt.ts";
export { lagsBehind, PACE_RECOVERY_SECONDS } from "./challenges/attempts/lag.ts";
export {
  hasShortRecovery,
  type Overlap,
  type RealTimeFacts,
  readRealTimeSigns,
  SHORT_RECOVERY_SECONDS,
} from "./challenges/attempts/real-time-signs.ts";
export {
  type Attempts,
  describeInterference,
  doesPartMove,
  getNextConditions,
  type Settlement,
  settle,
} from "./challenges/attempts/settle.ts";
export { readSigns } from "./challenges/attempts/signs.ts";
export { ATTEMPT_TABLE } from "./challenges/attempts/table.ts";
export * from "./challenges/challenges.ts";
export { type CloseFigure, findCloseFigures } from "./challenges/close-figures.ts";
export { decide, findNextRun, isProcessRunDue, type Verdict } from "./challenges/decide.ts";
export { deriveMetrics } from "./challenges/derived-metrics.ts";
export {
  collectMetrics,
  type Evidence,
  examineRun,
  findLeadingRace,
  hasEndedInStorm,
  PROBLEMS_BY_STATUS,
  withLoad,
} from "./challenges/evidence.ts";
export { EXTRA_TEST_LATENCY_MS, isAdvisory } from "./challenges/extra-tests.ts";
export {
  type Baseline,
  describeMeasure,
  formatRequirement,
  type Grade,
  gradeRun,
  isWithinBound,
  type LookUpMetrics,
  noOtherMetrics,
} from "./challenges/grade.ts";
export { hasAnsweredRequest } from "./challenges/judge-extra-test.ts";
export { listLimitWitness } from "./challenges/limit-witness.ts";
export { IdleTrafficMeter, LatencyMeter, predictMessagesPerOp } from "./challenges/live-figures.ts";
export {
  ANY_NODE,
  describeWait,
  examineLoad,
  excuseMisses,
  excuseStart,
  type Wait,
  wasStartCrowded,
} from "./challenges/machine-load.ts";
export { matchParts, withDefaultPreemption, withVirtualTimeDefaults } from "./challenges/match-challenges.ts";
export * from "./challenges/metrics.ts";
export { nameRun } from "./challenges/name-run.ts";
export { findNarrowPass, type NarrowPass } from "./challenges/narrow-pass.ts";
export { getOfficialOptions } from "./challenges/official-options.ts";
export {
  listOfficialArguments,
  type PlannedRun,
  planRuns,
  type RunName,
} from "./challenges/plan.ts";
export { findRequirementViolation, type LabelledViolation } from "./challenges/requirement-violation.ts";
export { COURSE_ENDING, getTask, type Task } from "./challenges/tasks.ts";
export * from "./options/command-line.ts";
export { listFormerFinalPhase, withoutRemovedFlags } from "./options/former-options.ts";
export { assertOptionsTakeEffect, noteOtherWorkloadsOptions } from "./options/ineffective-options.ts";
export * from "./options/option.ts";
export * from "./options/parsers.ts";
export * from "./options/read-options.ts";
export type { Subject, TestOptions } from "./options/resolved-options.ts";
export * from "./options/test-options.ts";
export * from "./options/write-options.ts";
export { type Checks, judgeRun } from "./run/judge-run.ts";
export { MessageCounter } from "./run/message-counter.ts";
export type { JudgedRun, RunOutcome, RunResult } from "./run/outcome.ts";
export { isWrongAnswer } from "./run/proof.ts";
export { MAX_MEGABYTES_PER_RUN } from "./run/simulation-budget.ts";
export {
  getStatus,
  hasFailed,
  hasUnfiredFault,
  isServedOnlyAtEnd,
  type Status,
  toStatus,
} from "./run/status.ts";
export { describeSuspension } from "./run/suspension.ts";
export { affectsNoLink, formatScript, parseScript } from "./script/notation.ts";
export { listUnfiredFaults } from "./script/unfired-faults.ts";
export { buildWorkload } from "./workloads/define/build-workload.ts";
export { runDeterministically, runUnguarded } from "./workloads/define/determinism.ts";
export { connectWorkload, serveWorkload } from "./workloads/define/remote.ts";
export { t } from "./workloads/define/schema.ts";
export {
  explainStuckWorkload,
  explainThrown,
  publishRunningCall,
  UserFunction,
} from "./workloads/define/user-code.ts";
export {
  type CodeRole,
  createWorkloadError,
  type Locate,
  type PartPath,
  type SourceLocation,
  WorkloadError,
} from "./workloads/define/workload-error.ts";
export { DEFAULT_KEY_COUNT } from "./workloads/key-pool.ts";
export { exampleNames, workloadNames } from "./workloads/names.ts";
export {
  createUnnamedFileError,
  findWorkload,
  isMaelstromWorkload,
  isTransactional,
  isWorkloadFile,
  parseWorkloadReference,
  selectWorkload,
} from "./workloads/registry.ts";
export { isWorkload, type Workload } from "./workloads/workload.ts";
