/**
 * The part of the engine that cannot start a run: options, workloads, and the data of finished runs.
 * Commands that run nothing import this entry point, and start faster.
 */

export { adviseOnImport } from "@gossip-glomers/diagnostics";
export type { MachineLoad } from "@gossip-glomers/trace";
export { shellQuote, splitShellWords } from "@gossip-glomers/trace";
export * from "./options/command-line.ts";
export { listFormerFinalPhase, withoutRemovedFlags } from "./options/former-options.ts";
export { assertOptionsTakeEffect, noteOtherWorkloadsOptions } from "./options/ineffective-options.ts";
export { findOfficialTest, hasDistortedMetrics, OFFICIAL_TESTS } from "./options/official-tests.ts";
export * from "./options/option.ts";
export * from "./options/parsers.ts";
export * from "./options/read-options.ts";
export * from "./options/real-time-need.ts";
export type { Subject, TestOptions } from "./options/resolved-options.ts";
export * from "./options/test-options.ts";
export { assertFaultsPossibleInRealTime } from "./options/virtual-time-features.ts";
export * from "./options/write-options.ts";
export { type Checks, judgeRun } from "./run/judge-run.ts";
export { MessageCounter } from "./run/message-counter.ts";
export type {
  JudgedRun,
  RunOutcome,
  RunProgress,
  RunResult,
  UnexplainedOutcome,
  UnexplainedResult,
} from "./run/outcome.ts";
export { MAX_MEGABYTES_PER_RUN } from "./run/simulation-budget.ts";
export {
  getStatus,
  hasFailed,
  hasUnfiredFault,
  isServedOnlyAtEnd,
  readValidity,
  type Status,
  toStatus,
} from "./run/status.ts";
export { CLIENT_TIMEOUT_MS, describeSuspension, hasNodeExited } from "./run/suspension.ts";
export { isNodesFault } from "./run/unsupported-calls.ts";
export { affectsNoLink, formatScript, isOperationLine, parseScript } from "./script/notation.ts";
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
  type DefinitionPath,
  type Locate,
  type SourceLocation,
  WorkloadError,
} from "./workloads/define/workload-error.ts";
export { DEFAULT_KEY_COUNT } from "./workloads/key-pool.ts";
export { exampleNames, workloadNames } from "./workloads/names.ts";
export {
  createUnnamedFileError,
  findWorkload,
  isTransactional,
  isWorkloadFile,
  parseWorkloadReference,
  selectWorkload,
} from "./workloads/registry.ts";
export { isWorkload, type Workload } from "./workloads/workload.ts";
