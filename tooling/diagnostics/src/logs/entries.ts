/**
 * Reads a node's stderr as a list of entries: one for each exception, with all of its stack trace, and one for each
 * other line. Whatever is said about a log rests on these, so no part of a trace can pass for an error of its own.
 */
import {
  type ClientRequest,
  getOrAdd,
  type LogEvent,
  perRun,
  type Run,
  type TracePosition,
} from "@gossip-glomers/history";
import { removeColours } from "../wording/excerpts.ts";
import { findTraces, type LoggedError } from "./stack-trace.ts";

/** The entry of an exception has the place and the line at which its trace begins. */
export interface LogEntry extends LogEvent {
  readonly position: TracePosition;
  readonly exception?: LoggedError;
}

/** Longer lines are data. */
export const MAX_SEARCHED_CHARS = 200;

/** Many libraries print each message, as in `Received {…}` or `[OUTPUT] {…}`. */
const MESSAGE_RECORD =
  /(^|[<>]|\b(recv|receiv(ed?|ing)|sen(t|d|ding)|got)( (message|msg|request|reply|line))?)\W*(\w+\W{1,2})?\{/i;

/** Whether the entry only repeats a message, which the trace has too. */
export function isMessageRecord({ line, exception }: LogEntry): boolean {
  return exception === undefined && MESSAGE_RECORD.test(line.slice(0, MAX_SEARCHED_CHARS));
}

/** Whether the entry is neither a stack trace, nor the record of a message, nor a line such as `}`. */
export function saysSomething(entry: LogEntry): boolean {
  return entry.exception === undefined && /[\p{L}\p{N}]/u.test(entry.line) && !isMessageRecord(entry);
}

export const listEntriesByNode: (run: Run) => ReadonlyMap<string, readonly LogEntry[]> = perRun((run) => {
  const linesByNode = new Map<string, LogEntry[]>();
  for (const [position, event] of run.events.entries()) {
    if (event.kind !== "log") continue;
    const line = removeColours(event.line);
    if (line.trim() === "") continue;
    getOrAdd(linesByNode, event.node, (): LogEntry[] => []).push({ ...event, line, position });
  }
  return new Map([...linesByNode].map(([node, lines]) => [node, joinTraces(lines)]));
});

export function listEntries(run: Run, node: string): readonly LogEntry[] {
  return listEntriesByNode(run).get(node) ?? [];
}

export function listEntriesWhileOpen(run: Run, { node, at, until }: ClientRequest): readonly LogEntry[] {
  return listEntries(run, node).filter((log) => at <= log.at && log.at <= until);
}

/** Returns the exceptions that have a frame outside libraries. */
export function listOwnExceptions(entries: readonly LogEntry[]): readonly LoggedError[] {
  return entries.flatMap(({ exception }) => (exception?.isInProject ? [exception] : []));
}

function joinTraces(lines: readonly LogEntry[]): readonly LogEntry[] {
  const entries: (LogEntry | null)[] = [...lines];
  for (const { error, from, start, end } of findTraces(lines.map(({ line }) => line))) {
    const first = lines[start];
    entries.fill(null, from, end);
    if (first !== undefined) entries[start] = { ...first, exception: error };
  }
  return entries.filter((entry) => entry !== null);
}
