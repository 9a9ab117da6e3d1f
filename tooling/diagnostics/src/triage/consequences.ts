/**
 * Decides whether one finding follows from another.
 *
 * Only findings that report an absence can follow: no reply, no success, nothing to check, a missing value.
 * A wrong answer, such as a duplicate id or a stale read, is wrong whatever else happened.
 */

import type { Run } from "@gossip-glomers/checkers";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { classifyFailure } from "../exceptions/client-failure.ts";
import type { Finding } from "../finding.ts";
import { isExpectedFailure, listFailures, mayFollowFromLoss } from "../stats/expected-failures.ts";
import { findDuplicateReplies, isContradictory } from "./duplicate-reply.ts";
import { questionAnsweredBy } from "./questions.ts";
import { findStorm, isCirculating } from "./storm.ts";
import { findSilences, findSkippedRequests } from "./unanswered-requests.ts";

/** Operations failed, without a word on why. */
const FAILURE_KINDS: ReadonlySet<string> = new Set(["never-ok", "unavailable"]);

/** The checker had no successful read to judge. */
const NOTHING_CHECKED_KINDS: ReadonlySet<string> = new Set([
  "no-final-read",
  "nothing-polled",
  "nothing-to-check",
]);

/** An acknowledged update did not show up in the final reads. */
const MISSING_UPDATE_KINDS: ReadonlySet<string> = new Set([
  "lost-element",
  "lost-write",
  "stale-element",
  "wrong-total",
]);

const WRONG_SUM_KINDS: ReadonlySet<string> = new Set(["wrong-total", "impossible-read"]);

/** After one of these, Maelstrom never reads the node's output again (MAELSTROM.md 4.2). */
const MUTING_KINDS: ReadonlySet<string> = new Set([
  "not-json",
  "malformed-message",
  "unknown-address",
  "late-reply",
]);

/** Whether `effect` says nothing new once `cause` is known, so that the report can drop it. */
export function followsFrom(run: Run, effect: Finding, cause: Finding): boolean {
  // A crash or a missing reply that names the same line already reports the error.
  if (effect.kind === "repeated-error") return cause.kind !== effect.kind && haveSameFrame(effect, cause);
  // No reply of a muted node reaches a client, so its later failures need no other explanation.
  if (isMuting(cause) && isFailure(run, effect) && isLaterOnSameNode(effect, cause)) return true;
  switch (questionAnsweredBy(cause)) {
    case "deadlock":
      if (effect.kind === "blocked-handler") return effect.node === cause.node;
      return followsFromCrash(run, effect, cause);
    case "data-race":
      // A race can cause anything, but the trace does not prove that it did.
      return false;
    case "blocked-handler":
      return followsFromBlockedHandler(run, effect, cause);
    case "crash":
      return followsFromCrash(run, effect, cause);
    case "bad-output":
      return followsFromBadOutput(run, effect, cause);
    case "storm":
      return followsFromStorm(run, effect);
    case "no-reply":
      return followsFromMissingReply(run, effect, cause);
    case "busy-machine":
      return isUnexplainedFailure(run, effect) && (isNothingChecked(effect) || sharesEvidence(effect, cause));
    case null:
      return refinesFailure(effect, cause);
  }
}

/**
 * Whether a finding may follow from the cause, though the trace does not prove it. The cause then leads the
 * finding, which stays. Such a cause is a message that is wrong by itself, and that corrupted the data on
 * which the finding rests: the history, or an entry in a service. Or it is a node that leaves requests
 * unanswered, and at which a poll later failed in its commit.
 */
export function mayFollowFrom(run: Run, effect: Finding, cause: Finding): boolean {
  if (effect.story.phrases.headline.id === "record-polled-only-by-failed-polls") {
    const question = questionAnsweredBy(cause);
    return (question === "no-reply" || question === "blocked-handler") && isLaterOnSameNode(effect, cause);
  }
  if (cause.kind === "duplicate-reply") return mayFollowFromDuplicate(run, effect, cause);
  return cause.kind === "misused-state" && isFailure(run, effect) && showsRefusalOfEntry(run, effect, cause);
}

/** Whether a finding reports only failures that a correct node would have had, too. */
export function isExpectedAbsence(run: Run, { kind, operations }: Finding): boolean {
  if (!FAILURE_KINDS.has(kind)) return false;
  // `unavailable` is about all operations, and `never-ok` about those with the `f` of its first one.
  const [first] = operations;
  const name = first === undefined ? undefined : findOperation(run, first)?.f;
  const failures = listFailures(run);
  // A test that demands availability demands it despite lost messages, so a loss is no excuse there.
  if (kind === "unavailable") return failures.every((failure) => isExpectedFailure(run, failure));
  return failures
    .filter(({ f }) => f === name)
    .every((failure) => isExpectedFailure(run, failure) || mayFollowFromLoss(run, failure));
}

/** Whether a finding says only that operations failed, or that there was nothing to check. */
export function reportsNoSuccess(finding: Finding): boolean {
  return FAILURE_KINDS.has(finding.kind) || isNothingChecked(finding);
}

/** Whether the effect's story shows a service refusing the cause's update, or a later one of the same entry. */
function showsRefusalOfEntry(run: Run, effect: Finding, cause: Finding): boolean {
  const updates = listServiceCalls(run).filter(({ type }) => type !== "read");
  const misuse = updates.find(
    ({ request, reply }) => cause.messages.includes(request.id) || cause.messages.includes(reply.id),
  );
  if (misuse === undefined) return false;
  const shown = new Set(effect.story.steps.map(({ message }) => message));
  return updates
    .slice(updates.indexOf(misuse))
    .some(
      ({ service, key, isOk, reply }) =>
        service === misuse.service && key === misuse.key && !isOk && shown.has(reply.id),
    );
}

/** After contradictory replies, the history has the wrong outcome for an operation. */
function mayFollowFromDuplicate(run: Run, effect: Finding, cause: Finding): boolean {
  if (questionAnsweredBy(effect) !== null) return false;
  return findDuplicateReplies(run).some(
    (duplicate) =>
      duplicate.request.dest === cause.node &&
      isContradictory(duplicate) &&
      duplicate.request.at <= (effect.at ?? Number.NEGATIVE_INFINITY),
  );
}

function followsFromCrash(run: Run, effect: Finding, crash: Finding): boolean {
  if (isNothingChecked(effect)) return true;
  if (MISSING_UPDATE_KINDS.has(effect.kind)) return isLater(effect, crash);
  // A record counts as unseen if the final polls lack it, and the crash came before those.
  if (effect.kind === "unseen") return true;
  if (effect.kind === "not-json") return isLastWords(effect, crash);
  if (effect.kind === "unresponsive" && haveSameFrame(effect, crash)) return true;
  return isFailure(run, effect) && (isLaterOnSameNode(effect, crash) || sharesEvidence(effect, crash));
}

function followsFromBlockedHandler(run: Run, effect: Finding, cause: Finding): boolean {
  if (isNothingChecked(effect)) return concernsRead(run, cause);
  return isFailure(run, effect) && sharesEvidence(effect, cause);
}

/** Whether the only stray line of a node is the error that it printed as it exited. */
function isLastWords({ node, story }: Finding, crash: Finding): boolean {
  if (node !== crash.node || story.count > 1) return false;
  const stray = story.phrases.quotes.find((quote) => quote.id === "detail-output");
  return crash.story.phrases.quotes.some(
    (quote) => quote.id === "detail-output" && quote.params.line === stray?.params.line,
  );
}

/** An uncaught error may end one node's process, and only the main thread of another. */
function haveSameFrame(a: Finding, b: Finding): boolean {
  const first = a.story.phrases.because.find((reason) => reason.id === "raised-at");
  const second = b.story.phrases.because.find((reason) => reason.id === "raised-at");
  if (first === undefined || second === undefined) return false;
  return first.params.file === second.params.file && first.params.line === second.params.line;
}

function followsFromBadOutput(run: Run, effect: Finding, cause: Finding): boolean {
  if (cause.kind === "duplicate-reply") return effect.kind === "late-reply" && sharesEvidence(effect, cause);
  if (cause.kind === "malformed-reply") {
    if (isNothingChecked(effect)) return concernsRead(run, cause);
    // The reply may well have held the update, but the client could not read it.
    const isMalformed = (index: number) => hasFailure(run, index, "malformed-reply");
    if (MISSING_UPDATE_KINDS.has(effect.kind)) return effect.operations.some(isMalformed);
  }
  if (isNothingChecked(effect)) return concernsRead(run, cause) || sharesEvidence(effect, cause);
  return isFailure(run, effect) && sharesEvidence(effect, cause);
}

function followsFromStorm(run: Run, effect: Finding): boolean {
  const storm = findStorm(run);
  if (storm === null) return false;
  const { repetition, timeouts } = storm;
  // An add that circulates is counted each time that it arrives.
  const doesRequestCirculate = repetition?.isClientRequest === true && isCirculating(repetition);
  if (doesRequestCirculate && WRONG_SUM_KINDS.has(effect.kind)) return true;
  const question = questionAnsweredBy(effect);
  if (question === "blocked-handler" || question === "no-reply" || question === "busy-machine") return true;
  // Without timeouts, nothing shows that the storm delayed anything.
  if (timeouts === 0) return false;
  return isNothingChecked(effect) || MISSING_UPDATE_KINDS.has(effect.kind) || isAboutTimeout(run, effect);
}

function followsFromMissingReply(run: Run, effect: Finding, cause: Finding): boolean {
  if (cause.kind === "unanswered" && effect.kind === "unresponsive") {
    // A node that skips many requests may skip the last ones too, without having stopped.
    return cause.node === effect.node && cause.story.count > effect.messages.length;
  }
  if (cause.kind === "late-reply" && questionAnsweredBy(effect) === "no-reply") {
    return effect.kind !== "late-reply" && sharesEvidence(effect, cause);
  }
  // To its peers, a node that sends nothing any more is as good as crashed.
  if (MISSING_UPDATE_KINDS.has(effect.kind)) return showsNodeStoppedSending(cause) && isLater(effect, cause);
  if (isNothingChecked(effect)) return cause.kind !== "late-reply" || concernsRead(run, cause);
  if (!isUnexplainedFailure(run, effect)) return false;
  if (sharesEvidence(effect, cause)) return true;
  // A finding cites only its first few requests, so the effect may be about one of the others.
  return cause.kind !== "late-reply" && citesUnansweredRequest(run, effect, cause.node);
}

function citesUnansweredRequest(run: Run, { messages }: Finding, node: string | undefined): boolean {
  const unanswered = [...findSilences(run).flatMap(({ requests }) => requests), ...findSkippedRequests(run)];
  return unanswered.some((open) => open.node === node && messages.includes(open.request.id));
}

/** The error that a client got says more than "never succeeded", which says more than "too few succeeded". */
function refinesFailure(effect: Finding, cause: Finding): boolean {
  if (cause.kind === "unexpected-exception")
    return FAILURE_KINDS.has(effect.kind) && sharesEvidence(effect, cause);
  return cause.kind === "never-ok" && effect.kind === "unavailable" && sharesEvidence(effect, cause);
}

/** These faults are warnings only in Maelstrom's mode, in which the simulator mutes the node too. */
function isMuting({ kind, severity }: Finding): boolean {
  return MUTING_KINDS.has(kind) && severity === "warning";
}

function showsNodeStoppedSending({ story }: Finding): boolean {
  return story.phrases.because.some(
    ({ id }) => id === "sent-nothing-after" || id === "silent-since-duplicate",
  );
}

function isNothingChecked({ kind }: Finding): boolean {
  return NOTHING_CHECKED_KINDS.has(kind);
}

/** Whether the finding says that requests failed or had no reply, but not what the node did wrong. */
function isFailure(run: Run, finding: Finding): boolean {
  if (finding.kind === "late-reply") return false;
  return questionAnsweredBy(finding) === "no-reply" || isUnexplainedFailure(run, finding);
}

function isUnexplainedFailure(run: Run, finding: Finding): boolean {
  return FAILURE_KINDS.has(finding.kind) || isNothingChecked(finding) || isAboutTimeout(run, finding);
}

function isAboutTimeout(run: Run, finding: Finding): boolean {
  if (finding.kind !== "unexpected-exception" && !FAILURE_KINDS.has(finding.kind)) return false;
  const [first] = finding.operations;
  return first !== undefined && hasFailure(run, first, "timeout");
}

function hasFailure(run: Run, index: number, kind: "timeout" | "malformed-reply"): boolean {
  const op = findOperation(run, index);
  return op !== undefined && classifyFailure(run, op) === kind;
}

function concernsRead(run: Run, { operations }: Finding): boolean {
  return operations.map((index) => findOperation(run, index)?.f).some((f) => f === "read" || f === "poll");
}

function findOperation(run: Run, index: number) {
  return run.operationEvents.get(index)?.op ?? run.history.find((op) => op.index === index);
}

function isLater(effect: Finding, cause: Finding): boolean {
  return (cause.at ?? 0) <= (effect.at ?? 0);
}

function isLaterOnSameNode(effect: Finding, cause: Finding): boolean {
  return (effect.node === undefined || effect.node === cause.node) && isLater(effect, cause);
}

function sharesEvidence(effect: Finding, cause: Finding): boolean {
  const { operations, messages } = effect;
  if (cause.operations.some((index) => operations.includes(index))) return true;
  if (cause.messages.some((id) => messages.includes(id))) return true;
  // The real Maelstrom does not record which messages carried an operation. If the effect cites no messages
  // and the cause nothing else, the two cannot be compared, and are assumed to concern the same operation.
  const causeCitesOnlyMessages = cause.operations.length === 0 && cause.messages.length > 0;
  return messages.length === 0 && causeCitesOnlyMessages;
}
