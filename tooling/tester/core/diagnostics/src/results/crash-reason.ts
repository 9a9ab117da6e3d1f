/** Explains why a test could not be run to its end. */

import { checkNodeFaults, hasDeadlock, type RunError } from "@gossip-glomers/checkers";
import type { Run, SetupFailure } from "@gossip-glomers/trace";
import { adviseOnImport } from "../crashes/launch-advice.ts";
import type { Finding } from "../finding/finding.ts";
import { describeLoggedErrors } from "../logs/logged-errors.ts";
import { describeOptionWarnings } from "../logs/option-warnings.ts";
import { findLoggedError, omitBacktraces } from "../logs/stack-trace.ts";
import { explainUnmatchedReplies } from "../replies/explain-unmatched-replies.ts";
import { findCallBlockingInit } from "../replies/failed-operation.ts";
import { explainDuplicateReplies } from "../triage/duplicate-reply.ts";
import { explainServiceRequests } from "../triage/service-request.ts";
import { removeColours } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { rewordViolation } from "../wording/violations.ts";
import { explainVerdict } from "./explain.ts";
import { explainInvalidSetupReply, explainSetupFailure } from "./setup-failure.ts";
import { describeRestart, describeSetupException } from "./setup-steps.ts";

/** Matches the number of stderr lines that Maelstrom shows for a crashed node. */
const STDERR_TAIL_LINES = 32;

/**
 * How many stderr lines a brief report quotes. It quotes more when the cause is unknown, because stderr is
 * then the only evidence.
 */
const BRIEF_STDERR_LINES = { besideCause: 4, alone: 18 };

interface CrashWording {
  readonly isBrief?: boolean;
  /** Whether the run ignored a node after its first fault, as Maelstrom does. */
  readonly mutesNodes?: boolean;
}

/**
 * Returns the error's message, with evidence from the run inserted after its first line.
 *
 * The message alone can mislead: "n0 did not reply to init within 10 s" is also true if n0 replied
 * immediately with `"in_reply_to": "1"`, or if its reply is still in a buffer. So if the reply was invalid,
 * or the client dropped it, we report that instead of the timeout. A deadlock is reported before the timeout.
 */
export function explainCrash(
  { message, setupFailure: failure }: RunError,
  run: Run,
  { isBrief = false, mutesNodes = false }: CrashWording = {},
): string {
  const [firstLine = "", ...hints] = message.split("\n");
  const importAdvice = adviseOnImport(firstLine);
  if (importAdvice !== null) hints.push(importAdvice);
  const exception = renderLines(describeSetupException(run));
  if (exception.length > 0)
    return [...exception, ...(importAdvice === null ? [] : [importAdvice])].join("\n");
  if (failure === undefined) {
    const unmatchedReplies = explainUnmatchedReplies(run).map(({ summary }) => summary);
    return [firstLine, ...locateThrownError(run, firstLine), ...unmatchedReplies, ...hints].join("\n");
  }

  const { node, problem } = failure;
  const mutingReply = mutesNodes && problem === "timeout" ? findMutingReply(run, node) : undefined;
  if (mutingReply !== undefined) return [...formatWithQuotes(mutingReply), firstLine].join("\n");
  const invalidReply = explainInvalidSetupReply(run, failure);
  if (invalidReply !== undefined) {
    const { headline, because } = invalidReply.story;
    const restart = renderLines(describeRestart(run, node));
    return [headline, because, ...indentQuotes(invalidReply), ...restart].join("\n");
  }
  return listSetupFailureLines(run, failure, { firstLine, hints, isBrief }).join("\n");
}

/** Lists the lines that explain a failed setup: known causes, the failure itself, stderr, and then advice. */
function listSetupFailureLines(
  run: Run,
  failure: SetupFailure,
  { firstLine, hints, isBrief }: { firstLine: string; hints: readonly string[]; isBrief: boolean },
): readonly string[] {
  const { node } = failure;
  const blockingCall = isInitTimeout(failure) ? findCallBlockingInit(run, node) : null;
  const faults = listFaults(run, node, blockingCall?.params.callee);
  const deadlock = faults.find(({ kind }) => kind === "deadlock");
  const malformedRequests = explainServiceRequests(run);
  const restart = describeRestart(run, node);
  const { facts, advice } = explainSetupFailure(run, failure);

  const lines: string[] = [];
  if (deadlock !== undefined) lines.push(deadlock.story.headline, deadlock.story.because);
  lines.push(...malformedRequests.flatMap(formatWithQuotes));
  lines.push(...describeFailedRequest(run, failure, firstLine));
  lines.push(...renderLines(restart));
  if (facts.length > 0) lines.push(render(facts));
  lines.push(...faults.filter((finding) => finding !== deadlock).map(({ summary }) => summary));

  const stderr = readStderrTail(run, node);
  lines.push(stderr.length === 0 ? "It wrote nothing to stderr." : "Its last output on stderr:");
  const isExitExplained = facts.some(({ id }) => id === "crashed" || id === "exited-without-handler");
  const isCauseKnown = faults.length > 0 || isExitExplained || malformedRequests.length > 0;
  const briefLineCount = isCauseKnown ? BRIEF_STDERR_LINES.besideCause : BRIEF_STDERR_LINES.alone;
  const quoted = isBrief ? stderr.slice(-briefLineCount) : stderr;
  lines.push(...quoted.map((line) => `  ${line}`));

  // Omit the hints if the cause is known, because they only guess why a node is silent.
  if (hasDeadlock(run) || malformedRequests.length > 0 || restart.length > 0) return lines;
  return [...lines, ...hints, ...renderLines(advice)];
}

/** Returns the error's first line, unless the node only seemed silent because the client dropped its reply. */
function describeFailedRequest(
  run: Run,
  { node, problem }: SetupFailure,
  firstLine: string,
): readonly string[] {
  const unmatchedReplies = explainUnmatchedReplies(run);
  const droppedReply = unmatchedReplies.find((finding) => finding.node === node);
  if (problem === "timeout" && droppedReply !== undefined) return [droppedReply.summary];
  return [rewordViolation(firstLine), ...unmatchedReplies.map(({ summary }) => summary)];
}

function renderLines(sentences: readonly Phrase[]): readonly string[] {
  return sentences.map((sentence) => render(sentence));
}

function isInitTimeout(failure: SetupFailure): boolean {
  return failure.problem === "timeout" && failure.type === "init";
}

/**
 * Inserts the nodes' logged errors after the first line of a crash reason, unless that line already reports a
 * logged error.
 */
export function addLoggedErrors(reason: string, run: Run): string {
  const [firstLine = "", ...otherLines] = reason.split("\n");
  if (describeSetupException(run).length > 0 || locateThrownError(run, firstLine).length > 0) return reason;
  return [
    firstLine,
    ...describeLoggedErrors(run).map(({ sentence }) => render(sentence)),
    ...describeOptionWarnings(run).map((warning) => render(warning)),
    ...otherLines,
  ].join("\n");
}

/**
 * Returns a signature for the crash. Crashes with the same cause get the same signature, even on different
 * nodes.
 */
export function identifyCrash({ name, setupFailure: failure }: RunError, run: Run): string {
  if (failure === undefined) return name;
  const findings = explainVerdict(run, checkNodeFaults(run, { maelstromCompat: false }));
  const finding = findings.find(({ node, severity }) => node === failure.node && severity === "error");
  if (finding !== undefined) return finding.signature ?? finding.kind;
  if (isInitTimeout(failure)) return "no reply to init";
  return failure.problem === "timeout" ? "no reply in the setup" : "wrong reply in the setup";
}

/**
 * Finds the duplicate reply that got a node muted. The run ignores a muted node's output, so the node only
 * appears to be silent.
 */
function findMutingReply(run: Run, node: string): Finding | undefined {
  const hasLateReply = run.nodeFaults.some(
    (event) => event.node === node && event.fault.fault === "late-reply",
  );
  return hasLateReply
    ? explainDuplicateReplies(run, true).find((finding) => finding.node === node)
    : undefined;
}

function formatWithQuotes(finding: Finding): readonly string[] {
  return [`${finding.story.headline} ${finding.story.because}`, ...indentQuotes(finding)];
}

function indentQuotes({ story }: Finding): readonly string[] {
  return (story.quotes ?? []).map((line) => `  ${line}`);
}

/**
 * Finds the error's source location in the logs. A module that throws during setup records no exit, but its
 * host logs the stack trace.
 */
function locateThrownError(run: Run, message: string): readonly string[] {
  for (const [node, logs] of run.logs) {
    const error = findLoggedError(logs.map(({ line }) => line));
    if (error?.frame && error.message.includes(message))
      return [render(phrase("raised-at", { node, ...error.frame }))];
  }
  return [];
}

/**
 * Lists the faults of `node` and `awaitedPeer`. Also includes every other node's deadlocks, because they may
 * block `node` indirectly. Omits the exit of `node`, because the error already reports it.
 */
function listFaults(run: Run, node: string, awaitedPeer: string | undefined): readonly Finding[] {
  const isRelevant = (finding: Finding) => {
    if (finding.node === node) return finding.kind !== "exited";
    return finding.kind === "deadlock" || (awaitedPeer !== undefined && finding.node === awaitedPeer);
  };
  return explainVerdict(run, checkNodeFaults(run, { maelstromCompat: false })).filter(isRelevant);
}

function readStderrTail(run: Run, node: string): readonly string[] {
  const lines = run.events.flatMap((event) =>
    event.kind === "log" && event.node === node ? [event.line] : [],
  );
  return omitBacktraces(lines.map(removeColours)).slice(-STDERR_TAIL_LINES);
}
