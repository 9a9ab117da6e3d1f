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
import { bodyField, getOrAdd, isService, perRun, type Run, typeOf } from "@gossip-glomers/history";
import { identifyError, listErrorsByNode, withoutNumbers } from "../crashes/crash.ts";
import type { LoggedError } from "../crashes/stack-trace.ts";
import type { Finding } from "../finding/finding.ts";
import { readStderr } from "../finding/stderr.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { isProgrammingError } from "./repeated-error.ts";

/** The story needs the rest of the screen. */
const MAX_SHOWN_ERRORS = 3;

const MAX_ERROR_WORDS = 14;

/** `TypeError: …`, `callback error: …` or `Exception handling …`, after any prefix of a logger. */
const ERROR_TEXT = /\b[\w.]*(Error|Exception)(: |\(| handling ).*|(\b[a-z]+ )?\b(error|ERROR): .*/;

/** A line that records a reply, whose error the trace has, or an indented line of a stack trace. */
const QUOTATION = /in_reply_to|^\s/;

/** Longer lines are data, and the pattern would take quadratic time on them. */
const MAX_SEARCHED_CHARS = 500;

interface CountedError {
  /** The first occurrence. */
  readonly error: LoggedError;
  readonly isEcho: boolean;
  readonly nodes: Set<string>;
  count: number;
}

export interface ErrorNote {
  readonly sentence: Phrase;
  /** Whether the error only repeats the error reply of a service. */
  readonly isEcho: boolean;
}

/**
 * Returns a sentence for each of the most telling errors.
 *
 * @param finding is shown beside them, so the error that it states is left out
 */
export function describeLoggedErrors(run: Run, finding?: Pick<Finding, "signature">): readonly ErrorNote[] {
  const unstated = countErrors(run).filter(({ error }) => identifyError(error) !== finding?.signature);
  return unstated.slice(0, MAX_SHOWN_ERRORS).map(({ error, isEcho, nodes, count }) => {
    const params = { nodes: [...nodes], text: firstWords(error.message, MAX_ERROR_WORDS), count };
    const sentence = isEcho
      ? phrase("service-error-logged", params)
      : phrase("error-logged", { ...params, frame: error.frame });
    return { sentence, isEcho };
  });
}

/** A correct node may log timeouts and refusals, so the runtime's own errors come first, and echoes last. */
const countErrors = perRun((run: Run): readonly CountedError[] => {
  const counts = new Map<string, CountedError>();
  for (const [node, traced] of listErrorsByNode(run)) {
    for (const error of [...traced, ...listErrorsWithoutTrace(run, node, traced)]) {
      const echoed = findEchoedText(run, error);
      const counted = getOrAdd(counts, echoed ?? identifyError(error), () => ({
        error,
        isEcho: echoed !== undefined,
        nodes: new Set<string>(),
        count: 0,
      }));
      counted.nodes.add(node);
      counted.count++;
    }
  }
  return [...counts.values()].sort((a, b) => rankError(a) - rankError(b));
});

function rankError({ error, isEcho }: CountedError): number {
  if (isProgrammingError(error)) return 0;
  return isEcho ? 2 : 1;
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

function listErrorsWithoutTrace(
  run: Run,
  node: string,
  traced: readonly LoggedError[],
): readonly LoggedError[] {
  const tracedLines = new Set(traced.flatMap(({ excerpt }) => excerpt));
  const errors: LoggedError[] = [];
  for (const { line } of readStderr(run, node)) {
    const message = ERROR_TEXT.exec(line.slice(0, MAX_SEARCHED_CHARS))?.[0];
    if (message === undefined || tracedLines.has(line) || QUOTATION.test(line)) continue;
    errors.push({ message, frame: null, isInProject: false, excerpt: [line] });
  }
  return errors;
}
