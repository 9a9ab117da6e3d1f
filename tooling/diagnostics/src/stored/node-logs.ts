/** Turns the logs of Maelstrom's nodes into events. They have no times, so no explanation may show one. */
import { type LogEvent, type Nanoseconds, runOfEvents, type StoredRun } from "@gossip-glomers/history";
import type { Finding } from "../finding/finding.ts";
import { describeLoggedErrors } from "../logs/logged-errors.ts";
import type { Phrase } from "../wording/phrase.ts";

export function toLogEvents(node: string, lines: readonly string[], at: Nanoseconds): readonly LogEvent[] {
  return lines.map((line) => ({ kind: "log", at, node, line }));
}

/** Python and Ruby report Ctrl-C as an exception. */
const INTERRUPT = /\b(Keyboard)?Interrupt\b/;

/** Names the exceptions that the nodes logged, except one that `finding` states. */
export function describeErrorsInLogs(nodeLogs: StoredRun["nodeLogs"], finding?: Finding): readonly Phrase[] {
  const run = runOfEvents([...nodeLogs].flatMap(([node, lines]) => toLogEvents(node, lines, 0)));
  return describeLoggedErrors(run, finding)
    .filter(({ error }) => error.frame !== null && !INTERRUPT.test(error.message))
    .map(({ sentence }) => sentence);
}
