/**
 * Warns about replies that are missing, duplicated, misaddressed, or have an unknown error code. Detecting
 * these problems requires the run's messages. The checks apply to every workload, and Maelstrom has no
 * equivalent.
 */
import { type CheckOptions, mayLackReply } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import type { Finding } from "../finding/finding.ts";
import { explainInvalidErrorCodes } from "../replies/error-codes.ts";
import { explainUnmatchedReplies } from "../replies/explain-unmatched-replies.ts";
import { explainDuplicateReplies } from "../triage/duplicate-reply.ts";
import { explainMissingReplies } from "../triage/no-reply.ts";

/**
 * The expensive searches run only if the history contains timeouts or failures.
 */
export function explainReplies(
  run: Run,
  { lateness = 0, maelstromCompat = false }: Partial<CheckOptions> = {},
  waiting: ReadonlySet<number> = new Set(),
): readonly Finding[] {
  const hasTimeouts = run.history.some((op) => mayLackReply(run, op));
  const hasFailures = run.history.some((op) => op.error !== undefined || op.exception !== undefined);
  return [
    ...(hasTimeouts
      ? [...explainMissingReplies(run, lateness, waiting), ...explainUnmatchedReplies(run)]
      : []),
    ...explainDuplicateReplies(run, maelstromCompat),
    ...(hasFailures ? explainInvalidErrorCodes(run) : []),
  ];
}
