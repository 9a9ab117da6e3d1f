/**
 * Finds violations of monotonic reads (Terry et al. 1994): a grow-only value decreases at one node. Eventual
 * consistency allows this. But if a replica merges correctly, its value can decrease only after a kill.
 */

import { countBefore, type Operation, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type LazyCase } from "../cases/build-findings.ts";
import { explainRestart } from "../causes/restart.ts";
import { nameNode } from "../evidence/operations.ts";
import type { Finding } from "../finding/finding.ts";
import { replyStep, requestStep } from "../steps/steps.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";

interface Read {
  readonly invocation: Operation;
  readonly completion: Operation;
}

/**
 * Compares each read with the previous read at the same node. A read counts as previous only if it completed
 * before the later read began.
 *
 * @param reads the reads, sorted by completion time
 * @param describeLoss returns a headline if the value shrank between the two reads, and undefined otherwise
 */
export function warnOfNonmonotonicReads<T extends Read>(
  run: Run,
  reads: readonly T[],
  describeLoss: (earlier: T, later: T, node: string) => HeadlinePhrase | undefined,
): readonly Finding[] {
  const cases: LazyCase[] = [];
  for (const [node, nodeReads] of Map.groupBy(reads, ({ completion }) => nameNode(run, completion))) {
    for (const later of nodeReads) {
      const earlier =
        nodeReads[countBefore(nodeReads, ({ completion }) => completion.index, later.invocation.index) - 1];
      const headline = earlier && describeLoss(earlier, later, node);
      if (earlier === undefined || headline === undefined) continue;
      const wasKilled =
        explainRestart(run, node, earlier.invocation.time, later.completion.time) !== undefined;
      if (wasKilled) continue;
      cases.push(() =>
        buildCase({
          headline,
          steps: [
            replyStep(run, earlier.completion),
            requestStep(run, later.invocation),
            replyStep(run, later.completion, { isWrong: true }),
          ],
          at: later.completion.time,
        }),
      );
    }
  }
  return buildFindings(run, "nonmonotonic-read", "warning", cases, {
    advice: phrase("advice-never-go-back"),
  });
}
