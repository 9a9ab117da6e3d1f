/** Explains a `list_committed_offsets` reply with an offset that no client committed. */

import type { KafkaAnalysis } from "@gossip-glomers/checkers";
import { senderOf } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { groupExchangesByKey } from "../evidence/log-exchanges.ts";
import type { Finding } from "../finding/finding.ts";
import { focusStep } from "../steps/focus.ts";
import { messageStep } from "../steps/steps.ts";
import { phrase } from "../wording/phrase.ts";

export function explainInventedCommits({
  log,
  inventedCommits,
  isByDefinition,
}: KafkaAnalysis): readonly Finding[] {
  const { run } = log;
  const cases = inventedCommits.map(({ key, offset, reply }) => () => {
    const earlier = (groupExchangesByKey(run).get(key) ?? []).filter(({ request }) => request.id < reply.id);
    const lastCommit = earlier.findLast(({ type }) => type === "commit_offsets");
    const listing = earlier.findLast((exchange) => exchange.reply === reply);
    const context = [lastCommit, listing].flatMap((exchange) => exchange?.request ?? []);
    return buildCase({
      headline: phrase("commit-invented", { node: senderOf(reply), key, offset }),
      advice: phrase("advice-list-what-was-committed"),
      steps: [
        ...context.map((message) => messageStep(run, message)),
        focusStep(run, messageStep(run, reply, { isWrong: true, isRootCause: true }), {
          on: "listed-offset",
          key,
        }),
      ],
      at: reply.at,
      node: senderOf(reply),
    });
  });
  return buildFindings(run, "invented-commit", isByDefinition ? "error" : "warning", cases);
}
