/** Stderr. */
import type { Run } from "@gossip-glomers/checkers";
import type { Nanoseconds } from "@gossip-glomers/history";
import { truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";

/** So many of a node's last lines of stderr are quoted. */
const LAST_LINES = 5;

/** What a node wrote to stderr last before a time, one detail a line. */
export function quoteLastStderrLines(run: Run, node: string, until: Nanoseconds): readonly Phrase[] {
  const lines = (run.logs.get(node) ?? []).filter(({ at }) => at <= until);
  return lines
    .slice(-LAST_LINES)
    .map(({ at, line }) => phrase("detail-stderr", { node, at, line: truncateLine(line) }));
}
