/**
 * Warns of a programming error that a node logs again and again, without exiting.
 *
 *     Traceback (most recent call last):
 *       File "node.py", line 121, in gossip
 *     NameError: name 'peers' is not defined
 *
 * An exception in a task or a thread ends only that task. The run may even be valid, so nothing else would
 * make the author read the node's stderr. The error must have a frame in the author's code.
 */

import { groupBy, type Run } from "@gossip-glomers/checkers";
import type { LogEvent } from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import { describeFrame } from "./crash.ts";
import { type LoggedError, listLoggedErrors } from "./stack-trace.ts";

/** An error that occurs once or twice may come from the start or the end of the run. */
const MIN_OCCURRENCES = 3;

/** Further errors of a node often follow from the first ones. */
const MAX_ERRORS_PER_NODE = 3;

/** The error is quoted in a headline. */
const MAX_ERROR_WORDS = 10;

/**
 * Panics, and the errors with which a runtime reports a mistake in the code. A correct node may well log the
 * stack traces of others, such as timeouts and failed RPCs.
 */
const PROGRAMMING_ERRORS: readonly RegExp[] = [
  /^panic: |^thread '.*panicked at /,
  /\b(Assertion|Attribute|Index|Key|Name|Range|Reference|Type|UnboundLocal|Value|ZeroDivision)Error\b/,
  /(Arithmetic|ClassCast|ConcurrentModification|NullPointer|OutOfBounds)Exception\b/,
];

export function explainRepeatedErrors(run: Run): readonly Finding[] {
  const findings: Finding[] = [];
  for (const [node, logs] of run.logs) {
    for (const error of listRepeatedErrors(logs).slice(0, MAX_ERRORS_PER_NODE)) {
      findings.push(...explainError(run, node, logs, error));
    }
  }
  return findings;
}

/** Returns the first occurrence of each programming error that is repeated. */
function listRepeatedErrors(logs: readonly LogEvent[]): readonly LoggedError[] {
  const errors = listLoggedErrors(logs.map(({ line }) => line)).filter(isProgrammingError);
  const repeated: LoggedError[] = [];
  for (const occurrences of groupBy(errors, ({ message }) => withoutNumbers(message)).values()) {
    const [first] = occurrences;
    if (first !== undefined && occurrences.length >= MIN_OCCURRENCES) repeated.push(first);
  }
  return repeated;
}

function isProgrammingError({ message, excerpt }: LoggedError): boolean {
  // Rust says "panicked" on the line before the message.
  const lines = [message, ...excerpt.filter((line) => line.startsWith("thread '"))];
  return lines.some((line) => PROGRAMMING_ERRORS.some((pattern) => pattern.test(line)));
}

function explainError(
  run: Run,
  node: string,
  logs: readonly LogEvent[],
  error: LoggedError,
): readonly Finding[] {
  // Lines are counted, and not stack traces, because concurrent threads may garble each other's traces.
  const pattern = withoutNumbers(error.excerpt.findLast((line) => line.includes(error.message)) ?? "");
  const occurrences = logs.filter(({ line }) => withoutNumbers(line) === pattern);
  const [first] = occurrences;
  if (first === undefined || occurrences.length < MIN_OCCURRENCES) return [];
  const text = firstWords(error.message, MAX_ERROR_WORDS);
  return buildFindings(run, "repeated-error", "warning", [
    buildCase({
      headline: { kind: "logged-error-repeatedly", node, count: occurrences.length, text },
      claims: describeFrame(node, error),
      steps: [],
      details: error.excerpt.map((line) =>
        phrase("detail-output", { stream: "stderr", line: truncateLine(line) }),
      ),
      at: first.at,
      node,
    }),
  ]);
}

/** `KeyError: 3` and `KeyError: 17` are the same mistake. */
function withoutNumbers(text: string): string {
  return text.replace(/\d+/g, "0");
}
