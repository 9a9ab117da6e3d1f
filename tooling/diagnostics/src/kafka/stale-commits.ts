/**
 * Warns of a node that still lists an old offset long after a higher one was committed. Either it keeps only
 * the first commit of a key, or it never learns of the commits on other nodes.
 *
 *     1 s   c1 -> n1   commit_offsets {"7":2}
 *     6 s   c1 -> n0   commit_offsets {"7":9}
 *     12 s  c2 -> n1   list_committed_offsets ["7"], answered with {"7":2}
 *
 * Maelstrom sets no deadline for replicating a commit, so the warning is given only for a run without faults.
 * A slow consumer may also commit a lower offset later, so every commit of the listed offset must be the
 * older.
 */
import { hasFaults, type Nanoseconds, type Run } from "@gossip-glomers/history";
import { estimateSettlingTime } from "../evidence/settling-time.ts";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import {
  type AcknowledgedExchange,
  type Exchange,
  groupExchangesByKey,
  isAcknowledged,
  listsLessThan,
} from "./exchanges.ts";
import { wrongListingStep } from "./listing-step.ts";

interface StaleListing {
  readonly listing: AcknowledgedExchange;
  /** A commit that the listing should reflect. */
  readonly commit: AcknowledgedExchange;
}

/** Returns one warning for each such node. */
export function explainStaleCommits(run: Run): readonly Finding[] {
  if (hasFaults(run)) return [];
  const settlingTime = estimateSettlingTime(run);
  const stale = [...groupExchangesByKey(run).values()].flatMap((exchanges) =>
    findStaleListings(exchanges, settlingTime),
  );
  stale.sort((a, b) => a.listing.reply.id - b.listing.reply.id);
  const getNode = ({ listing }: StaleListing) => listing.node;
  const explain = (found: StaleListing) => buildStaleListingCase(run, found);
  return buildFindingsByNode(run, "stale-commit", "warning", stale, getNode, explain);
}

/** @param exchanges those of one key */
function findStaleListings(
  exchanges: readonly Exchange[],
  settlingTime: Nanoseconds,
): readonly StaleListing[] {
  const commits = exchanges.filter(({ type }) => type === "commit_offsets");
  const acknowledged = commits.filter(isAcknowledged);
  const stale: StaleListing[] = [];
  for (const listing of exchanges) {
    if (listing.type !== "list_committed_offsets" || !isAcknowledged(listing)) continue;
    const commitsOfListedOffset = commits.filter(
      ({ offset, request }) => offset === listing.offset && request.id < listing.reply.id,
    );
    const commit = acknowledged.find((candidate) => {
      const hadTimeToReplicate = candidate.reply.at + settlingTime <= listing.request.at;
      if (!hadTimeToReplicate || !listsLessThan(listing, candidate)) return false;
      return commitsOfListedOffset.every((listed) => supersedes(candidate, listed, settlingTime));
    });
    if (commit !== undefined) stale.push({ listing, commit });
  }
  return stale;
}

/** Consumers commit in any order, so a commit replaces another only if it was clearly made later. */
function supersedes(commit: Exchange, earlier: Exchange, settlingTime: Nanoseconds): boolean {
  // Different nodes can agree on the order of two commits only if the first has had time to spread.
  const margin = earlier.node === commit.node ? 0 : settlingTime;
  return earlier.reply !== undefined && earlier.reply.at + margin < commit.request.at;
}

function buildStaleListingCase(run: Run, { listing, commit }: StaleListing): FindingCase {
  const { node, key, reply } = listing;
  const context = [commit.request, commit.reply, listing.request];
  const messages = [...context, reply].map(({ id }) => id);
  return buildCase({
    headline: {
      kind: "stale-commit-listed",
      node,
      key,
      listedOffset: listing.offset,
      committedOffset: commit.offset ?? 0,
      age: listing.request.at - commit.reply.at,
      messages,
    },
    claims: [{ kind: "commit-acknowledged", node: commit.node, messages }],
    advice: [
      phrase(commit.node === node ? "advice-later-commit-replaces" : "advice-share-commits"),
      phrase("advice-maelstrom-does-not-notice"),
    ],
    steps: [...context.map((message) => messageStep(run, message)), wrongListingStep(run, listing)],
    at: reply.at,
    node,
    operations: [],
  });
}
