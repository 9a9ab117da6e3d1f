/** The public API. `diagnose` explains a verdict, and the `render…` functions re-render its findings. */

export { mayNeedPreemption } from "./concurrency/preemption.ts";
export {
  type ConversationRow,
  countConversation,
  countServerConversation,
  listMixedRows,
  listRegularities,
  type Regularity,
} from "./conversation/conversation.ts";
export { adviseOnImport } from "./crashes/launch-advice.ts";
export { isReadOnly } from "./evidence/operation-values.ts";
export { type Arrival, traceValueRoutes, type ValueRoutes } from "./evidence/value-routes.ts";
export { applyExperiments, type Experiments, type Trial } from "./experiments/experiments.ts";
export { involvesFault } from "./finding/blame.ts";
export { type Finding, type PlainContent, plainFinding } from "./finding/finding.ts";
export type { FindingKind } from "./finding/kinds.ts";
export { findLastAttempt } from "./finding/last-attempt.ts";
export type { FaultRow, Linearization, OperationRow, Symptom } from "./finding/model-evidence.ts";
export { renderFinding } from "./finding/render-finding.ts";
export {
  addStepSource,
  findLabelledMessage,
  plainStory,
  type StepRole,
  type Story,
  type StoryCase,
  type StoryStep,
} from "./finding/story.ts";
export { type FailureTopic, findTopic, isAbortedRead } from "./finding/topic.ts";
export { getTraits, isReasonForVerdict, isStormFinding } from "./finding/traits.ts";
export { listThrowingLines, toLoggedError } from "./logs/entries.ts";
export { describeLoggedErrors } from "./logs/logged-errors.ts";
export { describeOptionWarnings, readOptionWarning } from "./logs/option-warnings.ts";
export { findLoggedError, type LoggedError } from "./logs/stack-trace.ts";
export { describeUnforwardedError } from "./logs/unforwarded-errors.ts";
export { explainMessageCost } from "./performance/message-cost.ts";
export { diagnoseOverload, diagnoseSlowStart } from "./performance/overload.ts";
export {
  explainLatency,
  findLongestWait,
  listPathToLast,
  type Propagation,
  pickSampleValues,
  type SampleValue,
  tracePropagation,
} from "./performance/propagation.ts";
export { renderPropagation } from "./performance/render-propagation.ts";
export { explainUnmatchedReplies } from "./replies/explain-unmatched-replies.ts";
export { abridgeFindings } from "./results/abridge.ts";
export { addLoggedErrors, explainCrash, identifyCrash } from "./results/crash-reason.ts";
export { diagnose, type Results } from "./results/diagnose.ts";
export { dependsOnMuting } from "./results/disagreement.ts";
export {
  explainRequirementViolation,
  hasExecution,
  type RequirementViolation,
} from "./results/requirement-violation.ts";
export { hasSameDiagnosis } from "./results/same-diagnosis.ts";
export { isInvalidReplyTo } from "./results/setup-failure.ts";
export { listFailedSetupSteps } from "./results/setup-steps.ts";
export type { UnfiredFault } from "./results/unfired-faults.ts";
export { addMessageStep } from "./steps/quoted-steps.ts";
export { describeInvocation } from "./steps/steps.ts";
export {
  expandAroundTopic,
  expandToWholeRun,
  isUnexplained,
  preferWholeRun,
  type StoryView,
} from "./steps/whole-run.ts";
export { findIdlePartitions } from "./stored/idle-partitions.ts";
export { describeFailedAnalysis } from "./stored/jvm-exception.ts";
export {
  describeMaelstromCrash,
  explainMaelstromCrash,
  findSetupMistakes,
} from "./stored/maelstrom-crash.ts";
export {
  describeErrorsInLogs,
  describeOptionWarningsInLogs,
  explainErrorsInLogs,
} from "./stored/node-logs.ts";
export { findSilentNodes } from "./stored/silent-nodes.ts";
export { explainStorm } from "./triage/explain-storm.ts";
export { listIndependentErrors, listNodeWarnings } from "./triage/short-report.ts";
export { triage } from "./triage/triage.ts";
export { describeUnansweredRequests } from "./triage/unanswered-requests.ts";
export { isRefusedReply, showsException } from "./triage/uncaught-error.ts";
export { abbreviateMiddle, abbreviateToDifference } from "./wording/abbreviate-middle.ts";
export { capitalize, compareNodeNames, joinWithAnd, pluralize } from "./wording/english.ts";
export { removeColours, truncate } from "./wording/excerpts.ts";
export type { HeadlinePhrase } from "./wording/headline.ts";
export { nameAnomaly } from "./wording/phenomena.ts";
export { historyValue, isAdvice, type Params, type Phrase, type PhraseId, phrase } from "./wording/phrase.ts";
export type { FaultName } from "./wording/phrases/experiments.ts";
export { isFaultName } from "./wording/phrases/experiments.ts";
export { type Overrides, type RenderOptions, render } from "./wording/render.ts";
export { formatDuration, formatTime } from "./wording/time.ts";
export { formatViolation } from "./wording/violations.ts";
