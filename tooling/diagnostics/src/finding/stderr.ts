/** Quotes a node's log, which often has the error behind a crash or a missing reply. */
import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** Enough for an error and what led to it. The run's store has the whole log. */
const MAX_QUOTED_LINES = 5;

/** Returns the last lines that a node wrote to stderr up to a time, as details of a finding. */
export function quoteLastStderrLines(run: Run, node: string, until: Nanoseconds): readonly Phrase[] {
  return (run.logs.get(node) ?? [])
    .filter(({ at }) => at <= until)
    .slice(-MAX_QUOTED_LINES)
    .map(({ at, line }) => phrase("detail-stderr", { node, at, line: truncateLine(line) }));
}
