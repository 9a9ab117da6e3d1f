/**
 * Warns when a node acknowledges a commit and then omits it, or never learns about another node's commit.
 *
 *     c1 -> n0   commit_offsets {"7":4}        n0 -> c1   commit_offsets_ok
 *     c2 -> n0   list_committed_offsets ["7"]  n0 -> c2   {"offsets":{}}, or an offset below 4
 *
 * Two consumers of a key can commit in any order, and on any node, so a listed offset may decrease. The
 * offset is wrong only if a higher commit superseded every commit of that offset. Replication has no deadline,
 * so we expect a node to list another node's commit only in the final phase, and only if the commit is old.
 */

import { countBefore, type Nanoseconds, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../cases/build-findings.ts";
import {
  type AcknowledgedExchange,
  type Exchange,
  groupExchangesByKey,
  isAcknowledged,
  listAcknowledged,
  listsLessThan,
} from "../evidence/log-exchanges.ts";
import type { Finding } from "../finding/finding.ts";
import { focusStep } from "../steps/focus.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import type { CommitDelay } from "../wording/phrases/kafka.ts";

/**
 * The time allowed for a commit to reach other nodes, or to be listed before we call it lost. Nodes may
 * publish commits only periodically, and the final phase may begin right after a commit.
 */
const MAX_COMMIT_DELAY_NS: Nanoseconds = 10e9;

/** A commit, and a *listing* (a `list_committed_offsets` exchange) that should have included it. */
interface LostCommit {
  readonly commit: AcknowledgedExchange;
  readonly listing: AcknowledgedExchange;
}

/** Returns one warning per affected node. */
export function explainLostCommits(run: Run): readonly Finding[] {
  const finalStart = run.history.find(({ final }) => final === true)?.time ?? Number.POSITIVE_INFINITY;
  const isOldAtEnd: IsDue = (commit, listing) =>
    // Skip offset 0, which many nodes treat as "no commit".
    commit.offset !== 0 &&
    commit.node !== listing.node &&
    listing.request.at >= finalStart &&
    listing.request.at - commit.reply.at >= MAX_COMMIT_DELAY_NS;
  const forgotten = explainUnlisted(run, "lost-commit", wasAcknowledgedAtSameNodeBefore);
  // Skip the replication check if a node forgets even its own commits, to avoid reporting one bug twice.
  if (forgotten.length > 0 || finalStart === Number.POSITIVE_INFINITY) return forgotten;
  return explainUnlisted(run, "unshared-commit", isOldAtEnd);
}

/** Whether a `list_committed_offsets` reply must already include the commit. */
type IsDue = (commit: AcknowledgedExchange, listing: AcknowledgedExchange) => boolean;

function explainUnlisted(
  run: Run,
  kind: "lost-commit" | "unshared-commit",
  isDue: IsDue,
): readonly Finding[] {
  const lost = [...groupExchangesByKey(run).keys()].flatMap((key) => findLostCommits(run, key, isDue));
  lost.sort((a, b) => a.listing.reply.id - b.listing.reply.id);
  const getNode = ({ listing }: LostCommit) => listing.node;
  const explain = (found: LostCommit) => buildLostCommitCase(run, found);
  return buildFindingsByNode(run, kind, "warning", lost, getNode, explain);
}

function findLostCommits(run: Run, key: string, isDue: IsDue): readonly LostCommit[] {
  const commits = (groupExchangesByKey(run).get(key) ?? []).filter(({ type }) => type === "commit_offsets");
  const commitsByOffset = Map.groupBy(commits, ({ offset }) => offset);
  const acknowledged = commits.filter(isAcknowledged).sort((a, b) => a.reply.id - b.reply.id);
  // The commits that were acknowledged before the current listing began, sorted by offset. No later commit can
  // be due.
  const earlierCommits: AcknowledgedExchange[] = [];
  const countUpTo = (offset: number) =>
    countBefore(earlierCommits, (commit) => commit.offset ?? 0, offset + 1);
  const lost: LostCommit[] = [];
  for (const listing of listAcknowledged(run, "list_committed_offsets", key)) {
    const earlierCount = countBefore(acknowledged, ({ reply }) => reply.id, listing.request.id);
    for (const commit of acknowledged.slice(earlierCommits.length, earlierCount)) {
      earlierCommits.splice(countUpTo(commit.offset ?? 0), 0, commit);
    }

    // The listed offset may come from any of these commits. A higher commit is lost only if it superseded all
    // of them.
    const commitsOfListedOffset = (commitsByOffset.get(listing.offset) ?? []).filter(
      ({ request }) => request.id < listing.reply.id,
    );
    const isLost = (commit: AcknowledgedExchange) =>
      listsLessThan(listing, commit) &&
      isDue(commit, listing) &&
      commitsOfListedOffset.every((listed) => supersedes(commit, listed));
    const higherCommits = earlierCommits.slice(listing.offset === null ? 0 : countUpTo(listing.offset));
    const lowestLost = higherCommits.find(isLost);
    if (lowestLost !== undefined) lost.push({ commit: lowestLost, listing });
  }
  return lost;
}

/**
 * Whether even a last-write-wins store must prefer `later`. Commits on different nodes have no such order,
 * because logical clocks or slow replication may reverse them.
 */
function supersedes(later: Exchange, earlier: Exchange): boolean {
  return later.node === earlier.node && earlier.reply !== undefined && earlier.reply.id < later.request.id;
}

/** Compares message ids, which increase in send order. */
function wasAcknowledgedAtSameNodeBefore(
  commit: AcknowledgedExchange,
  listing: AcknowledgedExchange,
): boolean {
  return commit.node === listing.node && commit.reply.id < listing.request.id;
}

/**
 * Returns the headline's `delay` param if the commit may only be delayed. Returns no params if the commit is
 * certainly lost: no later listing includes it, and the node was still asked after `MAX_COMMIT_DELAY_NS`.
 */
function findDelay(run: Run, { commit, listing }: LostCommit): { delay?: CommitDelay } {
  const listings = listAcknowledged(run, "list_committed_offsets", listing.key).filter(
    ({ node, request }) => node === listing.node && request.id > commit.reply.id,
  );
  const complete = listings.filter((other) => !listsLessThan(other, commit));
  const later = complete.find(({ request }) => request.id > listing.request.id);
  const isOld = listings.some(({ request }) => request.at - commit.reply.at >= MAX_COMMIT_DELAY_NS);
  if (later === undefined && isOld) return {};
  const age = listing.reply.at - commit.reply.at;
  const wasListed = complete.some(({ request }) => request.id < listing.request.id);
  return { delay: { age, wasListed, laterOffset: later?.offset ?? null } };
}

function buildLostCommitCase(run: Run, { commit, listing }: LostCommit): FindingCase {
  const { node, key, reply } = listing;
  const context = [commit.request, commit.reply, listing.request];
  const messages = [...context, reply].map(({ id }) => id);
  // The history omits these offsets, so read them from the message.
  const wrong = focusStep(run, messageStep(run, reply, { isWrong: true, isRootCause: true }), {
    on: "listed-offset",
    key,
  });
  const params = { node, key, offset: commit.offset ?? 0 };
  const isOwn = commit.node === node;
  return buildCase({
    headline: isOwn
      ? phrase("commit-forgotten", { ...params, ...findDelay(run, { commit, listing }) })
      : phrase("commit-unshared", { ...params, committer: commit.node }),
    advice: phrase(isOwn ? "advice-consumer-rereads" : "advice-share-commits"),
    steps: [...context.map((message) => messageStep(run, message)), wrong],
    at: reply.at,
    node,
    operations: [],
    messages,
  });
}
