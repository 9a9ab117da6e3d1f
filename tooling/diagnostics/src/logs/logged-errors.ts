/**
 * Counts the errors in the nodes' stderr, for the screen of any failure.
 *
 *     n0 and n1 logged 84 errors like "ReferenceError: mesage is not defined", from node.mjs:18.
 *
 * An exception in a task or a handler often leaves a node running, and its symptom comes much later. Nothing here
 * claims that an error caused the failure.
 *
 * Correct nodes get a refused cas and a missing key all the time, and many log them. Such a line is marked as an echo
 * of the service's reply, so that a screen can leave it out.
 */
import {
  bodyField,
  getOrAdd,
  isService,
  perRun,
  type Run,
  type SourceLocation,
  typeOf,
} from "@gossip-glomers/history";
import { findUnreturnedCall } from "../evidence/timed-out-calls.ts";
import type { Finding } from "../finding/finding.ts";
import type { Quote } from "../finding/story.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { type Phrase, type PhraseOf, phrase } from "../wording/phrase.ts";
import { shortenPath } from "../wording/phrases/triage.ts";
import { type LogEntry, listEntriesByNode } from "./entries.ts";
import type { LoggedError } from "./stack-trace.ts";

/** The story needs the rest of the screen. */
const MAX_SHOWN_ERRORS = 3;

const MAX_ERROR_WORDS = 14;

/** `TypeError: …`, `callback error: …` or `Exception handling …`, after any prefix of a logger. */
const ERROR_TEXT = /\b[\w.]*(Error|Exception)(: |\(| handling ).*|(\b[a-z]+ )?\b(error|ERROR): .*/;

/** A line that records a reply, whose error the trace has, or an indented line of a stack trace. */
const QUOTATION = /in_reply_to|^\s/;

/** Longer lines are data, and the pattern would take quadratic time on them. */
const MAX_SEARCHED_CHARS = 500;

/**
 * Panics, and the errors with which a runtime reports a mistake in the code. A correct node may well log the
 * stack traces of others, such as timeouts and failed RPCs.
 */
const PROGRAMMING_ERRORS: readonly RegExp[] = [
  /^panic: |^thread '.*panicked at /,
  /\b(Assertion|Attribute|Index|Key|Name|NoMethod|Range|Reference|Type|UnboundLocal|Value|ZeroDivision)Error\b/,
  /(Arithmetic|ClassCast|ConcurrentModification|NullPointer|OutOfBounds)Exception\b/,
];

interface CountedError {
  /** The first occurrence. */
  readonly error: LoggedError;
  /** The line that raised it or, for the timeout of an RPC, that sent the request. */
  readonly frame: SourceLocation | null;
  /** Whether the error only repeats the error reply of a service. */
  readonly isEcho: boolean;
  readonly nodes: Set<string>;
  count: number;
}

export interface ErrorNote extends Pick<CountedError, "error" | "isEcho"> {
  readonly sentence: PhraseOf<"error-logged" | "service-error-logged">;
}

/**
 * Returns a sentence for each of the most telling errors.
 *
 * @param finding is shown beside them. The error at its marked message comes first, and one that it states is left out.
 */
export function describeLoggedErrors(run: Run, finding?: Finding): readonly ErrorNote[] {
  const { headline, because = [], quotes = [] } = finding?.story.phrases ?? {};
  const stated = headline === undefined ? [] : [headline, ...because];
  const marked = quotes.filter(({ repeats }) => repeats === "log");
  const notes = [...countErrors(run).values()]
    .filter(({ error }) => identifyError(error) !== finding?.signature && !isQuotedIn(stated, error))
    .sort((a, b) => rankError(a) - rankError(b))
    .map(toNote);
  const isMarked = ({ error }: ErrorNote) => isQuotedIn(marked, error);
  return [...notes.filter(isMarked), ...notes.filter((note) => !isMarked(note))].slice(0, MAX_SHOWN_ERRORS);
}

/** Returns null if the entry is no error, or only an echo. */
export function findCountedError(run: Run, entry: LogEntry): ErrorNote | null {
  const error = readError(entry);
  const counted = error && countErrors(run).get(identifyError(error));
  return counted ? toNote(counted) : null;
}

function toNote({ error, frame, isEcho, nodes, count }: CountedError): ErrorNote {
  const params = { nodes: [...nodes].sort(), text: firstWords(error.message, MAX_ERROR_WORDS), count };
  const sentence = isEcho
    ? phrase("service-error-logged", params)
    : phrase("error-logged", { ...params, frame });
  return { sentence, isEcho, error };
}

/** Whether a phrase has the error's text, or its beginning, as a param. */
export function isQuotedIn(phrases: readonly Phrase[], { message }: LoggedError): boolean {
  return phrases.some(({ params }) => {
    const hasText = typeof params === "object" && params !== null && "text" in params;
    const text = hasText ? String(params.text).replace(/…$/, "") : "";
    return text !== "" && firstWords(message, Number.POSITIVE_INFINITY).startsWith(text);
  });
}

/** Quotes what a sentence with this text and the error's line leaves out: the end of a long message, and the code. */
export function quoteRestOfError(error: LoggedError, text: string): readonly Quote[] {
  const message = phrase("detail-output", { stream: "stderr", line: truncateLine(error.message) });
  return [...(text.endsWith("…") ? [message] : []), ...quoteSourceLine(error)];
}

export function quoteSourceLine({ frame, source }: LoggedError): readonly Quote[] {
  if (frame === null || source === undefined) return [];
  const line = `${shortenPath(frame.file)}:${frame.line}`;
  return [{ ...phrase("detail-source-line", { line, text: truncateLine(source) }), repeats: "code" }];
}

/** An echo is filed under the service's text, and any other error under its identity. */
const countErrors = perRun((run: Run): ReadonlyMap<string, CountedError> => {
  const counts = new Map<string, CountedError>();
  for (const entry of [...listEntriesByNode(run).values()].flat()) {
    const error = readError(entry);
    if (error === null) continue;
    const echoed = findEchoedText(run, error);
    const counted = getOrAdd(counts, echoed ?? identifyError(error), () => ({
      error,
      frame: error.frame ?? findUnreturnedCall(run, entry)?.source ?? null,
      isEcho: echoed !== undefined,
      nodes: new Set<string>(),
      count: 0,
    }));
    counted.nodes.add(entry.node);
    counted.count++;
  }
  return counts;
});

/** A correct node may log timeouts and refusals, so the runtime's own errors come first, and echoes last. */
function rankError({ error, isEcho }: CountedError): number {
  if (isProgrammingError(error)) return 0;
  if (error.frame !== null) return 1;
  return isEcho ? 3 : 2;
}

/** An error with a frame was thrown, and may have ended its handler, so it is more than an echo. */
function findEchoedText(run: Run, error: LoggedError): string | undefined {
  if (error.frame !== null || isProgrammingError(error)) return undefined;
  const shape = withoutNumbers(error.message);
  return listServiceErrorTexts(run).find((text) => shape.includes(text));
}

/** Each text ends before its first string or collection, which loggers escape in ways of their own. */
const listServiceErrorTexts = perRun((run: Run): readonly string[] => {
  const texts = new Set<string>();
  for (const message of run.messages.values()) {
    if (!isService(message.src) || typeOf(message) !== "error") continue;
    const text = bodyField(message, "text");
    if (typeof text !== "string") continue;
    const [opening = ""] = text.split(/["[{]/, 1);
    if (opening !== "") texts.add(withoutNumbers(opening));
  }
  return [...texts];
});

function readError({ line, exception }: LogEntry): LoggedError | null {
  if (exception !== undefined) return exception;
  const message = ERROR_TEXT.exec(line.slice(0, MAX_SEARCHED_CHARS))?.[0];
  if (message === undefined || QUOTATION.test(line)) return null;
  return { message, frame: null, isInProject: false, excerpt: [line] };
}

/** Errors are the same bug if they were raised on one line or, without a frame, differ only in numbers. */
export function identifyError({ frame, message, signature }: LoggedError): string {
  if (signature !== undefined) return signature;
  return frame === null ? withoutNumbers(message) : `${frame.file}:${frame.line}`;
}

/** `KeyError: 3` and `KeyError: -17` are the same mistake, and so are `bad [1]` and `bad [1, 2]`. */
export function withoutNumbers(text: string): string {
  return text.replace(/-?\d+([., ]+-?\d+)*/g, "0");
}

export function isProgrammingError({ message, excerpt }: LoggedError): boolean {
  // Rust says "panicked" on the line before the message.
  const lines = [message, ...excerpt.filter((line) => line.startsWith("thread '"))];
  return lines.some((line) => PROGRAMMING_ERRORS.some((pattern) => pattern.test(line)));
}
