/**
 * Counts the errors in the nodes' stderr, for the screen of any failure.
 *
 *     n0 and n1 logged 84 errors like "ReferenceError: mesage is not defined", from node.mjs:18.
 *
 * An exception in a task or a handler often leaves a node running, and its symptom comes much later. Nothing here
 * claims that an error caused the failure.
 */
import { getOrAdd, perRun, type Run } from "@gossip-glomers/history";
import { readStderr } from "../finding/stderr.ts";
import type { Finding } from "../finding.ts";
import { firstWords } from "../wording/excerpts.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { identifyError, listErrorsByNode } from "./crash.ts";
import { isProgrammingError } from "./repeated-error.ts";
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

interface CountedError {
  /** The first occurrence. */
  readonly error: LoggedError;
  readonly nodes: Set<string>;
  count: number;
}

/**
 * Returns a sentence for each of the most telling errors.
 *
 * @param finding is shown beside them, so the error that it states is left out
 */
export function describeLoggedErrors(run: Run, finding?: Pick<Finding, "signature">): readonly Phrase[] {
  const unstated = countErrors(run).filter(({ error }) => identifyError(error) !== finding?.signature);
  return unstated.slice(0, MAX_SHOWN_ERRORS).map(({ error, nodes, count }) => {
    const text = firstWords(error.message, MAX_ERROR_WORDS);
    return phrase("error-logged", { nodes: [...nodes], text, count, frame: error.frame });
  });
}

/** A correct node may log timeouts and refusals, so the runtime's own errors come first. */
const countErrors = perRun((run: Run): readonly CountedError[] => {
  const counts = new Map<string, CountedError>();
  for (const [node, traced] of listErrorsByNode(run)) {
    for (const error of [...traced, ...listErrorsWithoutTrace(run, node, traced)]) {
      const counted = getOrAdd(counts, identifyError(error), () => ({
        error,
        nodes: new Set<string>(),
        count: 0,
      }));
      counted.nodes.add(node);
      counted.count++;
    }
  }
  const errors = [...counts.values()];
  const isMistake = ({ error }: CountedError) => isProgrammingError(error);
  return [...errors.filter(isMistake), ...errors.filter((error) => !isMistake(error))];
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
