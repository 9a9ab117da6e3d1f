/**
 * The main entry point is `judge`. We also export the individual checkers, and the helpers that `diagnostics`
 * uses to read their analyses.
 */

export {
  type Anomaly,
  type AnomalyKind,
  isMissingReply,
  isWrongAnswer,
  mayFollowTimeout,
  provesBug,
} from "./anomalies/anomaly.ts";
export { listAnomalies, listWaitingRequests } from "./anomalies/list-anomalies.ts";
export type { CycleName, ElleAnomalyName, LogAnomalyName } from "./anomaly-names.ts";
export { type AvailabilityAnalysis, checkAvailability } from "./availability/availability.ts";
export { type CounterAnalysis, checkCounter } from "./counter/counter.ts";
export type { BoundedRead, JudgedRead } from "./counter/reads.ts";
export { isPossibleSum } from "./counter/sums.ts";
export { deltaOf, deltaOfCall, isInteger, totalOf } from "./counter/values.ts";
export { abbreviate, formatValue } from "./datum/format.ts";
export { type Identity, identityOf, isSameDatum } from "./datum/identity.ts";
export { checkEcho, type EchoAnalysis, echoOf } from "./echo/echo.ts";
export { checkExceptions, type ExceptionsAnalysis } from "./exceptions/exceptions.ts";
export { findDisagreement } from "./final-phase/agreement.ts";
export { ASK_AGAIN, isAskedAgain } from "./final-phase/asking-again.ts";
export {
  type Cluster,
  type Divergence,
  type FinalPhaseAnalysis,
  type FinalPhaseRules,
  findClient,
  isAnswered,
  isExemptRefusal,
  type LostWrite,
  listFinalCalls,
  type Omission,
  type OpenQuestion,
} from "./final-phase/final-phase.ts";
export { findUnlistedCommit, LIST_OFFSETS } from "./final-phase/logs.ts";
export { isServed, readAskedType } from "./final-phase/refusals.ts";
export { listSteps } from "./final-phase/transaction-steps.ts";
export { findDivergedKeys, inspectFinalReads } from "./final-phase/transactions.ts";
export type { LogAnalysis } from "./kafka/analysis.ts";
export { type CasesByType, datumOf, findObserver, type LogCase } from "./kafka/cases.ts";
export { type Message, messagesOf } from "./kafka/messages.ts";
export type { Unseen } from "./kafka/unseen.ts";
export type { RegisterResult } from "./linearizability/check-register.ts";
export type { ClientRegisterOp } from "./linearizability/client-ops.ts";
export { effectOf, type RegisterOp } from "./linearizability/register-op.ts";
export { searchLinearization } from "./linearizability/strategy.ts";
export { comparableKafkaResult, comparableLinKvResult } from "./maelstrom/comparable-results.ts";
export { checkKafka, type KafkaAnalysis } from "./maelstrom/kafka.ts";
export type { MaelstromFailure, MaelstromFailureKind } from "./maelstrom/kafka-failures.ts";
export { checkLinearizableByKey, type LinearizabilityAnalysis } from "./maelstrom/lin-kv.ts";
export { checkUniqueIds } from "./maelstrom/unique-ids.ts";
export type { ViolatedInvariant } from "./model/check-invariant.ts";
export type { KeyResult } from "./model/check-model.ts";
export { checkSpecification, type SpecificationAnalysis } from "./model/check-specification.ts";
export type { Counterexample } from "./model/counterexample.ts";
export type { DeadEnd } from "./model/dead-end.ts";
export { type DescribedCall, type DescribedOutcome, printCall } from "./model/describe-call.ts";
export type {
  InvariantViolation,
  Malformed,
  Model,
  ModelOperation,
  Specification,
  Transition,
} from "./model/model.ts";
export { ModelError } from "./model/model-error.ts";
export { findRegisterDeadEnd, findRegisterWitness } from "./model/register-model.ts";
export { freezeDeeply, isMutationError, printCanonically, toJson } from "./model/values.ts";
export { findWitnessAmongWrites } from "./model/witness-among-writes.ts";
export { countServerBytes } from "./net/server-bytes.ts";
export { findStallEffects } from "./node-faults/busy-machine.ts";
export { findInterleavedLine } from "./node-faults/interleaved-output.ts";
export { findLateRequest, findUnrequestedReplyType, isLateReplyTo } from "./node-faults/late-reply.ts";
export {
  findMissingReplies,
  listLossesDuring,
  MAX_KILL_DELAY_NS,
  mayLackReply,
  type Silence,
} from "./node-faults/missing-replies.ts";
export { hasMalformedReply, RACE_REPORT_START } from "./node-faults/mistakes.ts";
export { CONCURRENCY_FAULTS, checkNodeFaults, type NodeFaultsAnalysis } from "./node-faults/node-faults.ts";
export { readQuotedMessage } from "./node-faults/quoted-message.ts";
export { hasDeadlock, mayBeSlowStart, type RunError } from "./node-faults/run-error.ts";
export { isTimeout } from "./node-faults/timeout.ts";
export {
  findWorkingType,
  hasAnsweredOnlyInit,
  hasUnusableReply,
  isUnansweredType,
} from "./node-faults/unanswered-types.ts";
export { okLatenciesMs, quantiles } from "./perf/perf.ts";
export { isEmptyDequeue } from "./queue/calls.ts";
export {
  checkDelivery,
  checkEmptyDequeues,
  DELIVERY_GUARANTEES,
  type MissingElement,
  type QueueAnalysis,
  type UnexpectedElement,
} from "./queue/delivery.ts";
export {
  type Checker,
  type JudgeOptions,
  judge,
  otherVerdict,
  type RunVerdict,
  resultsDatum,
} from "./results/judge.ts";
export type { PartVerdict } from "./results/part-verdict.ts";
export type { CheckOptions, RunOrigin } from "./run/check-options.ts";
export type { CompletedCall } from "./run/completed-call.ts";
export { readErrorName } from "./run/error-name.ts";
export { MalformedOperationError } from "./run/malformed-operation.ts";
export type { SearchMonitor } from "./search-budget.ts";
export type { UnexpectedValue } from "./set-full/convergence.ts";
export { checkSetFull, type SetAnalysis } from "./set-full/set-full.ts";
export {
  type ElementOutcome,
  type ElementTimeline,
  parseElements,
  type SetRead,
} from "./set-full/timeline.ts";
export { checkStats, type StatsAnalysis, type Tally } from "./stats/stats.ts";
export { MIN_REPEATS } from "./storm/endless-exchange.ts";
export type { EndlessRetries } from "./storm/endless-retries.ts";
export { HopCounter } from "./storm/hop-counter.ts";
export { findIgnoredAcknowledgements, hasResendingStorm, listRepliesToCopies } from "./storm/resending.ts";
export {
  findStorm,
  hasFlood,
  isCirculating,
  MAX_BURST_GAP_NS,
  type Repetition,
  requireProofOfLoop,
  type Storm,
} from "./storm/storm.ts";
export { checkListAppend, checkRwRegister, type TransactionAnalysis } from "./transactions/check.ts";
export type { UndecidedModel, ViolatedModel } from "./transactions/decide.ts";
export { compareKinds } from "./transactions/elle/agreement.ts";
export type { ElleAnalysis } from "./transactions/elle/analysis.ts";
export { REALTIME, RW, WR } from "./transactions/elle/graph/relation.ts";
export type { UncheckableReason } from "./transactions/elle/uncheckable.ts";
export type {
  CycleEdge,
  MissedWrite,
  Witness,
  WitnessGroup,
  WitnessOfKind,
} from "./transactions/elle/witness.ts";
export { type ClientOrder, precedes } from "./transactions/isolation/guarantee.ts";
export type {
  Access as TransactionAccess,
  Cycle,
  DataDependency,
  Dependency,
  ReadViolation,
  Violation,
} from "./transactions/isolation/violation.ts";
export { unknownModels } from "./transactions/models.ts";
export {
  completedBefore,
  elementsOf,
  findAlteredStep,
  hasValue,
  indexLastWrites,
  isWrite,
  lastWrite,
  listFutureReads,
  type MicroOperation,
  readsOfKey,
  type Transaction,
} from "./transactions/transaction.ts";
export { anomalyName, type ViolationName } from "./transactions/violation-result.ts";
export type { UniqueIdsAnalysis } from "./unique-ids/unique-ids.ts";
export { mergeValidity, type Validity, type Verdict } from "./verdict.ts";
