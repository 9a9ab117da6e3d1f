/** Formats a run's executions as text, for the terminal and the page. */
import { formatDuration } from "@gossip-glomers/diagnostics";
import {
  bodyField,
  type ExactJson,
  type ExecutedLine,
  type Execution,
  hasPlace,
  isExactRecord,
  type LineFact,
  MessageIndex,
  type Nanoseconds,
  printExactJson,
  type Run,
  type RunCode,
  type SourceLocation,
  senderOf,
  typeOf,
  viewReceivedBody,
} from "@gossip-glomers/trace";
import { formatSeconds, formatSource, shortenValue } from "../format.ts";
import { readStatement } from "./statement.ts";

/** Returns the lines of a source file, or an empty list if it is not the user's code. */
export function listSourceLines({ sources }: RunCode, file: string): readonly string[] {
  return sources.find((source) => source.file === file)?.text.split(/\r?\n/) ?? [];
}

export function quoteSource(code: RunCode, location: SourceLocation): string {
  return readStatement(code, location).text;
}

/**
 * Returns each line's nesting depth relative to the other given lines of its file. Uses the rank of the
 * indentation rather than its width, so that tabs and wide indents do not waste space.
 */
export function measureDepths(code: RunCode, lines: readonly SourceLocation[]): number[] {
  const measure = ({ file, line }: SourceLocation): number =>
    (listSourceLines(code, file)[line - 1] ?? "").search(/\S|$/);
  const indents = lines.map((line) => ({ file: line.file, width: measure(line) }));
  return indents.map(({ file, width }) => {
    const outer = indents.filter((other) => other.file === file && other.width < width);
    return new Set(outer.map((other) => other.width)).size;
  });
}

export function formatPlace(line: ExecutedLine): string {
  return hasPlace(line) ? formatSource(line) : "(line unknown)";
}

/** Whether a line uses a `msg_id` for something other than a reply, such as a key or a timestamp. */
export function usesMessageId(code: RunCode, line: SourceLocation): boolean {
  const source = quoteSource(code, line);
  return /\bmsg_?id\b/i.test(source) && !/reply/i.test(source);
}

/** The recorded value of an object that holds no user data, such as the library's node. */
export const NO_DATA = "{…}";

export const INCOMPLETE_NOTE = "Later lines may be missing: a thread was paused while other work came in.";

/** `n0 handles message 14 from c3: read {"key":0}` */
export function describeExecution(
  { node, message, at }: Pick<Execution, "node" | "message" | "at">,
  run: Run | null,
  { showsMessageId = false }: { readonly showsMessageId?: boolean } = {},
): string {
  if (message === null) return `${node} runs at ${formatStart(at)}`;
  const handled = run?.messages.get(message);
  const title = `${node} handles message ${message}`;
  if (handled === undefined) return title;
  const msgId = showsMessageId ? bodyField(handled, "msg_id") : undefined;
  const idNote = msgId === undefined ? "" : ` with msg_id ${printExactJson(msgId)}`;
  return `${title} from ${senderOf(handled)}${idNote}: ${summarizeBody(viewReceivedBody(handled))}`;
}

interface PassageStart {
  readonly isResumed: boolean;
  readonly functionName: string;
  readonly start: number;
}

/** Returns the title of a passage, such as `n0 resumes its work on message 14, in flush`. */
export function describePassage(
  execution: Execution,
  { isResumed, functionName, start }: PassageStart,
  run: Run | null,
  options: { readonly showsMessageId?: boolean } = {},
): string {
  const { node, message } = execution;
  const place = functionName === "" ? "" : `, in ${functionName}`;
  if (isResumed) return `${node} resumes ${describeWork(execution, start, run)}${place}`;
  const handled = run?.messages.get(message ?? -1);
  const isNamedAfterType = handled !== undefined && typeOf(handled) === functionName;
  return describeExecution(execution, run, options) + (isNamedAfterType ? "" : place);
}

/**
 * Names the work that an execution resumes. Once the request has been answered, we call it background work,
 * because a worker that the handler started may now serve other requests.
 */
function describeWork({ message, at, lines }: Execution, start: number, run: Run | null): string {
  if (message === null) return `its work from ${formatStart(at)}`;
  const request = run?.messages.get(message);
  const reply = run && request && MessageIndex.of(run).replyTo(request);
  const hasReplied = lines.some(
    ({ messages, order = 0, resumption }) =>
      messages.includes(reply?.id ?? -1) && (resumption?.order ?? order) < start,
  );
  return hasReplied ? `background work that message ${message} started` : `its work on message ${message}`;
}

/** Formats a time as precisely as the diagram does, so that two ticks of a timer can be told apart. */
function formatStart(at: Nanoseconds): string {
  return `${(at / 1e9).toFixed(3).replace(/0{1,2}$/, "")} s`;
}

export interface MessageNote {
  /** For example `→ lin-kv read {"key":0}`. */
  readonly text: string;
  readonly direction: "sent" | "received";
}

/** Lists the messages that a line sent or received. */
export function listMessageNotes(ids: readonly number[], node: string, run: Run | null): MessageNote[] {
  const notes: MessageNote[] = [];
  for (const id of ids) {
    const message = run?.messages.get(id);
    if (message === undefined) continue;
    const direction = senderOf(message) === node ? "sent" : "received";
    const arrow = direction === "sent" ? `→ ${message.dest}` : "←";
    const body = direction === "sent" ? message.body : viewReceivedBody(message);
    notes.push({ text: `${arrow} ${summarizeBody(body)}`, direction });
  }
  return notes;
}

/** Lists a line's values, except those that appear literally in its source or in `seen`. */
export function listValueNotes(line: ExecutedLine, code: RunCode, seen: readonly string[] = []): string[] {
  const notes: string[] = [];
  const source = quoteSource(code, line)
    .replace(":=", "=")
    .replace(/;?\s*(\/\/.*)?$/, "");
  if (line.isResumed === true) notes.push("resumed");
  if (line.escapesCatch === true) notes.push("not awaited, so the catch never gets its error");
  if (line.logged?.length) notes.push(`logged: ${line.logged.join(" ")}`);
  if (line.isFalse === true && line.action !== "check") notes.push("false");
  for (const { name, text, before } of line.values) {
    const note = `${name} = ${text}${typeof before === "string" ? ` (was ${before})` : ""}`;
    if (text !== NO_DATA && !source.endsWith(note) && !seen.includes(note)) notes.push(note);
  }
  return notes;
}

/** Describes the total time spent waiting on one line, if any. */
export function listWaitNotes(visits: readonly ExecutedLine[]): string[] {
  const waits = visits.flatMap(({ waited }) => waited ?? []);
  if (waits.length === 0) {
    // Other code can also run during a preemption, or during a wait that takes no virtual time.
    const overtaken = visits.find(({ interference }) => interference?.includes("waits"));
    if (overtaken === undefined) return [];
    return [overtaken.isPreempted ? "preempted here" : "waited"];
  }
  const total = formatDuration(waits.reduce((sum, wait) => sum + wait, 0));
  const note = visits.some(({ isWaiting }) => isWaiting) ? `still waiting after ${total}` : `waited ${total}`;
  return [waits.length === 1 ? note : `${note} in ${waits.length} passes`];
}

function summarizeBody(body: ExactJson): string {
  if (!isExactRecord(body)) return shortenValue(printExactJson(body));
  const { type, msg_id: _id, in_reply_to: _requestId, ...fields } = body;
  const name = typeof type === "string" ? type : "without a type";
  return shortenValue(Object.keys(fields).length === 0 ? name : `${name} ${printExactJson(fields)}`);
}

export function describeFact(fact: LineFact): string {
  switch (fact.kind) {
    case "assertion-fails":
      return `${fact.name} is ${fact.actual.replaceAll("interface {}", "any")}, not ${fact.expected}.`;
    case "not-decoded":
      return `JSON dropped "${fact.name}": the struct has no exported field with that name or tag.`;
    case "not-encoded":
      return `JSON left out the field ${fact.name}, which is not exported.`;
    case "stalled":
      if (fact.hasEnded) return "The thread that read the node's messages ran this line, and then ended.";
      return `While the request waited, the loop that takes the node's messages stood here for ${formatSeconds(fact.duration)}.`;
    case "delayed": {
      const waits = fact.count === 1 ? "" : `, in ${fact.count} consecutive waits`;
      return `While the node held the value, it spent ${formatDuration(fact.duration)} at this line${waits}.`;
    }
    case "settles":
      return `After a message from ${fact.from}, this line changed the entry for ${fact.peer} and ${fact.value}.`;
    case "precedes-registration":
      return `Start-up was last seen at this line. ${formatSource(fact)} registers the handler, and must run before the node starts to read messages.`;
    case "late-reply":
      return "The reply is late: the client has given up.";
    case "no-reply":
      return "The handler ends here, and the request is never answered.";
    case "unanswered":
      return "The request is never answered.";
  }
}
