/**
 * Decides whether one finding, the *effect*, follows from another, the *cause*.
 *
 *     cause    n0 crashed at 2 s.
 *     effect   No read ever succeeded.      (dropped: it says nothing new)
 *
 * Only findings that report an absence can follow: no reply, no success, nothing to check, a missing value. A
 * wrong answer, such as a duplicate id or a stale read, is wrong whatever else happened.
 *
 * Dropping a finding hides it, so each rule needs a link between the two: they cite the same operation or
 * message, or the effect came later on the same node. There is one function for each of the first questions.
 * A cause without such proof can still come first in the report: see suspects.ts.
 */

import type { Run } from "@gossip-glomers/checkers";
import type { Finding } from "../finding.ts";
import {
  concernsRead,
  countsFailures,
  hasFailed,
  isAboutTimeout,
  isFailure,
  isMissingUpdate,
  isNothingChecked,
  isUnexplainedFailure,
} from "./absences.ts";
import { isLater, isLaterOnSameNode, sharesEvidence } from "./links.ts";
import { questionAnsweredBy } from "./questions.ts";
import { findStorm, isCirculating } from "./storm.ts";
import { mayHaveSwallowedUpdate } from "./suspects.ts";
import { findSilences, findSkippedRequests } from "./unanswered-requests.ts";

/** A counter's total is wrong, in a final read or in an earlier one. */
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
  if (effect.kind === "repeated-error") return cause.kind !== effect.kind && reportsSameError(effect, cause);
  if (effect.kind === "rejected-type") return reportsErrorReply(cause) && sharesEvidence(effect, cause);
  // No reply of a muted node reaches a client, so its later failures need no other explanation.
  if (isMuting(cause) && isFailure(run, effect) && isLaterOnSameNode(effect, cause)) return true;
  switch (questionAnsweredBy(cause)) {
    case "deadlock":
      if (effect.kind === "blocked-handler") return effect.node === cause.node;
      // To everyone else, a deadlocked node is as good as crashed.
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
      return followsFromBusyMachine(run, effect, cause);
    case null:
      return refinesFailure(effect, cause);
  }
}

function followsFromCrash(run: Run, effect: Finding, crash: Finding): boolean {
  if (isNothingChecked(effect)) return true;
  if (isMissingUpdate(effect)) return isLater(effect, crash);
  // A record counts as unseen if the final polls lack it, and the crash came before those.
  if (effect.kind === "unseen") return true;
  if (effect.kind === "not-json") return isLastWords(effect, crash);
  // An uncaught error may end one node's process, and only the main thread of another.
  if (effect.kind === "unresponsive" && haveSameFrame(effect, crash)) return true;
  if (!isFailure(run, effect)) return false;
  return isLaterOnSameNode(effect, crash) || sharesEvidence(effect, crash);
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

/** Whether a crash or a missing reply already names the error that a node logs repeatedly. */
function reportsSameError(repeated: Finding, other: Finding): boolean {
  if (haveSameFrame(repeated, other)) return true;
  const error = findQuotedError(repeated);
  return other.node === repeated.node && error !== undefined && error === findQuotedError(other);
}

function findQuotedError({ story }: Finding): string | undefined {
  for (const statement of [story.phrases.headline, ...story.phrases.because]) {
    switch (statement.id) {
      case "crashed":
      case "logged-then":
      case "logged-error-repeatedly":
        return statement.params.text;
    }
  }
  return undefined;
}

function reportsErrorReply({ kind }: Finding): boolean {
  return ["never-ok", "unexpected-exception", "unreadable-error", "malformed-reply"].includes(kind);
}

/** Whether both findings name the same line of the node's code. */
function haveSameFrame(a: Finding, b: Finding): boolean {
  const first = a.story.phrases.because.find((reason) => reason.id === "raised-at");
  const second = b.story.phrases.because.find((reason) => reason.id === "raised-at");
  if (first === undefined || second === undefined) return false;
  return first.params.file === second.params.file && first.params.line === second.params.line;
}

function followsFromBadOutput(run: Run, effect: Finding, cause: Finding): boolean {
  // The client has used the first reply, so nothing is missing. But the second may find it gone.
  if (cause.kind === "duplicate-reply") return effect.kind === "late-reply" && sharesEvidence(effect, cause);
  // Every later reply of the node joins the same unfinished line.
  if (cause.kind === "unterminated-reply" && isFailure(run, effect)) return isLaterOnSameNode(effect, cause);
  if (cause.kind === "malformed-reply") {
    if (isNothingChecked(effect)) return concernsRead(run, cause);
    // The reply may well have held the update, but the client could not read it.
    const isMalformed = (index: number) => hasFailed(run, index, "malformed-reply");
    if (isMissingUpdate(effect)) return effect.operations.some(isMalformed);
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
  // A storm fills the nodes' queues and occupies the machine, which looks like any of these.
  const question = questionAnsweredBy(effect);
  if (question === "blocked-handler" || question === "no-reply" || question === "busy-machine") return true;
  // Without timeouts, nothing shows that the storm delayed anything.
  if (timeouts === 0) return false;
  return isNothingChecked(effect) || isMissingUpdate(effect) || isAboutTimeout(run, effect);
}

/** The cause is `unanswered` (the node skips requests), `unresponsive` (it has stopped), or `late-reply`. */
function followsFromMissingReply(run: Run, effect: Finding, cause: Finding): boolean {
  if (cause.kind === "unanswered" && effect.kind === "unresponsive") return isJustMoreSkipping(effect, cause);
  if (isMissingUpdate(effect))
    return mayHaveSwallowedUpdate(cause, effect) && passesThrough(effect, cause.node);
  if (cause.kind === "late-reply") return followsFromLateReply(run, effect, cause);

  if (isNothingChecked(effect)) return true;
  if (!isUnexplainedFailure(run, effect)) return false;
  // A finding cites only its first few requests, so the effect may be about one of the others.
  return sharesEvidence(effect, cause) || citesUnansweredRequest(run, effect, cause.node);
}

/**
 * Whether a finding shows that a missing value reached this node, which should have passed it on.
 * The addends of a sum cannot be traced, and an update in a service no longer depends on its sender.
 */
function passesThrough({ kind, story }: Finding, node: string | undefined): boolean {
  const isTraced = kind === "lost-element" || kind === "stale-element";
  return isTraced && story.steps.some(({ gives = [] }) => node !== undefined && gives.includes(node));
}

/** A node that skips many requests may skip the last ones too, without having stopped. */
function isJustMoreSkipping(silence: Finding, skipping: Finding): boolean {
  const skippedCount = skipping.story.count;
  const finalUnansweredCount = silence.messages.length;
  return skipping.node === silence.node && skippedCount > finalUnansweredCount;
}

/** A late reply explains the fate of its own request, and says nothing about the node's others. */
function followsFromLateReply(run: Run, effect: Finding, cause: Finding): boolean {
  if (isNothingChecked(effect)) return concernsRead(run, cause);
  return isFailure(run, effect) && sharesEvidence(effect, cause);
}

function followsFromBusyMachine(run: Run, effect: Finding, cause: Finding): boolean {
  if (isNothingChecked(effect)) return true;
  return isUnexplainedFailure(run, effect) && sharesEvidence(effect, cause);
}

function citesUnansweredRequest(run: Run, { messages }: Finding, node: string | undefined): boolean {
  const unanswered = [...findSilences(run).flatMap(({ requests }) => requests), ...findSkippedRequests(run)];
  return unanswered.some((open) => open.node === node && messages.includes(open.request.id));
}

/** The error that a client got says more than "never succeeded", which says more than "too few succeeded". */
function refinesFailure(effect: Finding, cause: Finding): boolean {
  if (cause.kind === "unexpected-exception") return countsFailures(effect) && sharesEvidence(effect, cause);
  return cause.kind === "never-ok" && effect.kind === "unavailable" && sharesEvidence(effect, cause);
}

/** These faults are warnings only in Maelstrom's mode, in which the simulator mutes the node too. */
function isMuting({ kind, severity }: Finding): boolean {
  return MUTING_KINDS.has(kind) && severity === "warning";
}
