/** Reads and quotes a node's stderr, which often contains the error behind a crash or a missing reply. */
import { type LogEvent, type Nanoseconds, perRun, type Run } from "@gossip-glomers/trace";
import { removeColours, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { isPlainText, listEntries } from "./entries.ts";

/** This many lines are enough to show an error and its context. The stored run contains the whole log. */
const MAX_QUOTED_LINES = 5;

/** Returns a node's stderr. Strips colour codes, because they would break error detection. */
export function readStderr(run: Run, node: string): readonly LogEvent[] {
  return readAllStderr(run).get(node) ?? [];
}

const readAllStderr = perRun((run: Run): ReadonlyMap<string, readonly LogEvent[]> => {
  return new Map([...run.logs].map(([node, logs]) => [node, logs.map(withoutColours)]));
});

function withoutColours(log: LogEvent): LogEvent {
  const line = removeColours(log.line);
  return line === log.line ? log : { ...log, line };
}

/** Returns lines of stderr as details of a finding. */
export function quoteLogs(logs: readonly LogEvent[]): readonly Phrase[] {
  return logs.map(({ node, at, line }) => phrase("detail-stderr", { node, at, line: truncateLine(line) }));
}

/**
 * Quotes a node's last stderr lines as of `until`. Omits stack traces, logged messages and noise such as `}`.
 */
export function quoteLastStderrLines(run: Run, node: string, until: Nanoseconds): readonly Phrase[] {
  const logs = listEntries(run, node).filter(({ at, exception }) => at <= until && exception === undefined);
  return quoteLogs(logs.slice(-MAX_QUOTED_LINES).filter(isPlainText));
}
