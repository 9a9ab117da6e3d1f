/**
 * Warns of a Kafka node that still lists an old offset long after a higher one was committed. Either it
 * keeps only the first commit of a key, or it never learns of the commits on other nodes.
 *
 * Maelstrom never checks listed offsets (MAELSTROM.md 10.7), and sets no deadline for replicating a commit.
 * So this is only a warning, and is given only for a run without faults.
 */

import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { type Exchange, exchangesIn } from "../kafka/exchanges.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";

/** A commit should be known everywhere after a slow gossip round plus this many of the longest network delays. */
const GOSSIP_ROUND_NS: Nanoseconds = 3e9;
const MAX_HOPS = 10;

type Completed = Exchange & { readonly answer: SendEvent };

interface StaleListing {
  readonly listing: Completed;
  readonly commit: Completed;
}

export function explainStaleCommits(run: Run): readonly Finding[] {
  if (run.drops.size > 0 || allFaultSteps(run).length > 0) return [];
  const settlingTime = GOSSIP_ROUND_NS + MAX_HOPS * findLongestDelay(run);
  const stale = [...exchangesIn(run).values()].flatMap((exchanges) =>
    findStaleListings(exchanges, settlingTime),
  );
  stale.sort((a, b) => a.listing.answer.id - b.listing.answer.id);
  const nodeOf = ({ listing }: StaleListing) => listing.node;
  return buildFindingsByNode(run, "stale-commit", "warning", stale, nodeOf, (found) =>
    explainListing(run, found),
  );
}

function findLongestDelay(run: Run): Nanoseconds {
  let longest = 0;
  for (const { id, at } of run.messages.values())
    longest = Math.max(longest, (run.deliveries.get(id) ?? at) - at);
  return longest;
}

/** @param exchanges those of one key */
function findStaleListings(
  exchanges: readonly Exchange[],
  settlingTime: Nanoseconds,
): readonly StaleListing[] {
  const commits = exchanges.filter(({ type }) => type === "commit_offsets");
  const acknowledged = commits.filter(isCompleted);
  const stale: StaleListing[] = [];
  for (const listing of exchanges) {
    if (listing.type !== "list_committed_offsets" || !isCompleted(listing)) continue;
    const sources = commits.filter(
      ({ offset, request }) => offset === listing.offset && request.id < listing.answer.id,
    );
    // Consumers commit in any order, so the listed offset is stale only if it was committed clearly earlier.
    const supersedes = (commit: Completed, source: Exchange) => {
      const margin = source.node === commit.node ? 0 : settlingTime;
      return source.answer !== undefined && source.answer.at + margin < commit.request.at;
    };
    const commit = acknowledged.find(
      (candidate) =>
        candidate.answer.at + settlingTime <= listing.request.at &&
        (candidate.offset ?? 0) > (listing.offset ?? -1) &&
        sources.every((source) => supersedes(candidate, source)),
    );
    if (commit !== undefined) stale.push({ listing, commit });
  }
  return stale;
}

function isCompleted(exchange: Exchange): exchange is Completed {
  return exchange.answer !== undefined;
}

function explainListing(run: Run, { listing, commit }: StaleListing): FindingCase {
  const { node, key, answer } = listing;
  const shown = [commit.request, commit.answer, listing.request];
  const messages = [...shown, answer].map(({ id }) => id);
  const time = listing.request.at - commit.answer.at;
  const number = commit.offset ?? 0;
  return buildCase({
    headline: { kind: "listed-stale-commit", node, key, listed: listing.offset, number, time, messages },
    claims: [{ kind: "acknowledged-commit", node: commit.node, messages }],
    advice: [
      phrase(commit.node === node ? "advice-later-commit-replaces" : "advice-share-commits"),
      phrase("advice-maelstrom-does-not-notice"),
    ],
    steps: [
      ...shown.map((message) => messageStep(run, message)),
      messageStep(run, answer, { isWrong: true, isGuilty: true }),
    ],
    at: answer.at,
    node,
    operations: [],
  });
}
