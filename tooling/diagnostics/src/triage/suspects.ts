/**
 * Decides whether a finding, the *suspect*, may have caused another, although the trace does not prove it.
 * The suspect then comes first in the report, and both stay. For proven causes, see consequences.ts.
 */
import type { Run } from "@gossip-glomers/checkers";
import { listServiceCalls } from "../evidence/service-calls.ts";
import type { Finding } from "../finding.ts";
import { isFailure, isMissingUpdate } from "./absences.ts";
import { findDuplicateReplies, isContradictory } from "./duplicate-reply.ts";
import { isLater, isLaterOnSameNode } from "./links.ts";
import { questionAnsweredBy } from "./questions.ts";

export function mayFollowFrom(run: Run, effect: Finding, suspect: Finding): boolean {
  if (effect.story.phrases.headline.id === "record-polled-only-by-failed-polls") {
    return mayHaveBlockedCommit(effect, suspect);
  }
  if (suspect.kind === "duplicate-reply") return mayHaveCorruptedHistory(run, effect, suspect);
  if (suspect.kind === "misused-state")
    return isFailure(run, effect) && showsRefusalOfEntry(run, effect, suspect);
  return isMissingUpdate(effect) && mayHaveSwallowedUpdate(suspect, effect);
}

/** A node that sends nothing any more may have acknowledged or received an update, and not passed it on. */
export function mayHaveSwallowedUpdate(silence: Finding, missingUpdate: Finding): boolean {
  const hasStoppedSending = silence.story.phrases.because.some(
    ({ id }) => id === "sent-nothing-after" || id === "silent-since-duplicate" || id === "silent-since-first",
  );
  return hasStoppedSending && isLater(missingUpdate, silence);
}

/** A Kafka client follows each poll with a commit. If the node has begun to hang, the whole poll fails. */
function mayHaveBlockedCommit(effect: Finding, suspect: Finding): boolean {
  const question = questionAnsweredBy(suspect);
  const leavesRequestsUnanswered = question === "no-reply" || question === "blocked-handler";
  return leavesRequestsUnanswered && isLaterOnSameNode(effect, suspect);
}

/**
 * If a node sends an error and then a success, the history says that an operation failed which took effect.
 * Any later anomaly may come from that.
 */
function mayHaveCorruptedHistory(run: Run, effect: Finding, suspect: Finding): boolean {
  const isAnomaly = questionAnsweredBy(effect) === null;
  const anomalyAt = effect.at;
  if (!isAnomaly || anomalyAt === undefined) return false;
  return findDuplicateReplies(run)
    .filter(isContradictory)
    .some(({ request }) => request.dest === suspect.node && request.at <= anomalyAt);
}

/**
 * Whether the effect's story shows a service refusing the update that misused an entry, or a later update of
 * that entry. For example, a node stores JSON with a key twice, and every later cas on it fails.
 */
function showsRefusalOfEntry(run: Run, effect: Finding, suspect: Finding): boolean {
  const updates = listServiceCalls(run).filter(({ type }) => type !== "read");
  const misuse = updates.find(
    ({ request, reply }) => suspect.messages.includes(request.id) || suspect.messages.includes(reply.id),
  );
  if (misuse === undefined) return false;
  const shownIds = new Set(effect.story.steps.map(({ message }) => message));
  return updates
    .slice(updates.indexOf(misuse))
    .filter(({ service, key }) => service === misuse.service && key === misuse.key)
    .some(({ isOk, reply }) => !isOk && shownIds.has(reply.id));
}
