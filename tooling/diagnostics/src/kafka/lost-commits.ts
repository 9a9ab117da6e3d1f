/**
 * Warns of a node that acknowledges a commit, and later lists no offset for that key, or one below all that
 * were ever committed there.
 *
 * A node is compared only with itself, because no deadline is set for replicating a commit. Listed offsets
 * may also decrease, because two consumers of a key can commit in any order.
 */
import type { Run } from "@gossip-glomers/checkers";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode, type FindingCase } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";
import {
  type AcknowledgedExchange,
  groupExchangesByKey,
  listAcknowledged,
  listsLessThan,
} from "./exchanges.ts";

interface LostCommit {
  readonly commit: AcknowledgedExchange;
  readonly listing: AcknowledgedExchange;
}

/** Returns one warning for each such node. */
export function explainLostCommits(run: Run): readonly Finding[] {
  const lost = [...groupExchangesByKey(run).keys()].flatMap((key) => findLostCommits(run, key));
  lost.sort((a, b) => a.listing.reply.id - b.listing.reply.id);
  const getNode = ({ listing }: LostCommit) => listing.node;
  const explain = (found: LostCommit) => buildLostCommitCase(run, found);
  return buildFindingsByNode(run, "lost-commit", "warning", lost, getNode, explain);
}

function findLostCommits(run: Run, key: string): readonly LostCommit[] {
  const lowestFirst = listAcknowledged(run, "commit_offsets", key).toSorted(
    (a, b) => (a.offset ?? 0) - (b.offset ?? 0),
  );
  const lost: LostCommit[] = [];
  for (const listing of listAcknowledged(run, "list_committed_offsets", key)) {
    const commit = lowestFirst.find(
      ({ node, reply }) => node === listing.node && reply.id < listing.request.id,
    );
    if (commit !== undefined && listsLessThan(listing, commit)) lost.push({ commit, listing });
  }
  return lost;
}

function buildLostCommitCase(run: Run, { commit, listing }: LostCommit): FindingCase {
  const { node, key, reply } = listing;
  const context = [commit.request, commit.reply, listing.request];
  const messages = [...context, reply].map(({ id }) => id);
  return buildCase({
    headline: { kind: "commit-forgotten", node, key, offset: commit.offset ?? 0, messages },
    advice: phrase("advice-consumer-rereads"),
    steps: [
      ...context.map((message) => messageStep(run, message)),
      messageStep(run, reply, { isWrong: true, isGuilty: true }),
    ],
    at: reply.at,
    node,
    operations: [],
    messages,
  });
}
