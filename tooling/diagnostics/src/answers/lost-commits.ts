/**
 * Commits of consumers that a log forgets: a node acknowledges `commit_offsets`, and to whoever asks it afterwards it names no
 * offset, or one before all that were ever committed there. Maelstrom's clients ask for committed offsets and never look at
 * the answer (MAELSTROM.md 10.7 and 16 #7), so that a node may forget every commit and pass.
 *
 * Only what one node says is held against what it said before: how soon others must know of a commit, nothing says. Nor must
 * offsets grow, as two consumers of one key may commit in any order; but less than the least of all commits is none of theirs.
 */

import type { Run } from "@gossip-glomers/checkers";
import { buildCase } from "../finding/build-case.ts";
import { buildFindingsByNode } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { exchangesIn } from "../kafka/exchanges.ts";
import { messageStep } from "../steps/steps.ts";
import { quoteExcerpt } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

/** A warning for each node that forgot commits. */
export function tellLostCommits(run: Run): readonly Finding[] {
  const losses = [...exchangesIn(run)].flatMap(([key, ofKey]) =>
    ofKey.flatMap(({ type, node, request, answer, offset }) => {
      if (type !== "list_committed_offsets" || answer === undefined) return [];
      const [least] = ofKey
        .flatMap((one) =>
          one.type === "commit_offsets" && one.node === node && one.answer && one.answer.id < request.id
            ? [{ offset: one.offset ?? 0, all: [one.request, one.answer, request, answer] }]
            : [],
        )
        .sort((one, other) => one.offset - other.offset);
      return least && (offset ?? -1) < least.offset ? [{ ...least, key, node, answer }] : [];
    }),
  );
  losses.sort((one, other) => one.answer.id - other.answer.id);
  const nodeOf = ({ node }: { readonly node: string }) => node;
  return buildFindingsByNode(run, "lost-commit", "warning", losses, nodeOf, (loss) => {
    const { key, offset, all, node, answer } = loss;
    const messages = all.map(({ id }) => id);
    return buildCase({
      headline: { kind: "forgot-a-commit", node, number: offset, key: quoteExcerpt(key, 1), messages },
      advice: phrase("advice-consumer-rereads"),
      steps: all.map((one) => messageStep(run, one, one === answer ? { isWrong: true, isGuilty: true } : {})),
      ...{ at: answer.at, node, operations: [], messages },
    });
  });
}
