/**
 * Warns of a programming error that a node logs again and again, without exiting.
 *
 *     Traceback (most recent call last):
 *       File "node.py", line 121, in gossip
 *     NameError: name 'peers' is not defined
 *
 * An exception in a task or thread ends only that task. The run may even be valid, so the user would have no
 * other reason to read stderr. A node that catches the error may log it without a stack trace:
 *
 *     retrying after TypeError: this.send is not a function
 *
 * If the node's replies cease when the error begins, no-reply.ts reports both in one finding.
 */

import { type LogEvent, type Nanoseconds, perRun, type Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { describeThrownError } from "../crashes/thrown-error.ts";
import type { Finding } from "../finding/finding.ts";
import { NODE_MISTAKE } from "../finding/traits.ts";
import { listEntriesByNode, listUserExceptions } from "../logs/entries.ts";
import { isProgrammingError, quoteRestOfError, withoutNumbers } from "../logs/logged-errors.ts";
import type { LoggedError } from "../logs/stack-trace.ts";
import { readStderr } from "../logs/stderr.ts";
import { firstWords } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import type { NoReplyFacts } from "./no-reply-evidence.ts";

/** Ignore errors logged fewer times than this, which may be side effects of startup or shutdown. */
const MIN_OCCURRENCES = 3;

/** Kept small, because a node's later errors often follow from its first. */
const MAX_ERRORS_PER_NODE = 3;

/** How many words of the error the headline quotes. */
const MAX_ERROR_WORDS = 10;

/**
 * Matches errors that almost always indicate a bug, even without a stack frame in user code. Excludes
 * `KeyError` and `ValueError`, because programs may raise and catch those on purpose.
 */
const CERTAIN_BUG = /\b((Attribute|Name|Reference|Type|UnboundLocal)Error|NullPointerException): .*/;

/** A log line that records a message, which may carry another node's error. */
const MESSAGE_LOG = /in_reply_to/;

interface RepeatedError {
  /** The first occurrence. */
  readonly error: LoggedError;
  readonly firstAt: Nanoseconds;
  readonly count: number;
}

export function explainRepeatedErrors(run: Run): readonly Finding[] {
  const findings: Finding[] = [];
  for (const [node, errors] of listRepeatedErrorsByNode(run)) {
    for (const repeated of errors) {
      const { quotes, ...description } = describeError(node, repeated);
      const explanation = buildCase({
        ...description,
        steps: [],
        details: quotes,
        at: repeated.firstAt,
        node,
      });
      findings.push(...buildFindings(run, "repeated-error", "warning", [explanation]));
    }
  }
  return findings;
}

/**
 * Looks for a repeated error that could explain a missing reply. The node must have first logged it between
 * `from` and `to`.
 */
export function findErrorRepeatedSince(
  run: Run,
  node: string,
  from: Nanoseconds,
  to: Nanoseconds,
): NoReplyFacts | null {
  const errors = listRepeatedErrorsByNode(run).get(node) ?? [];
  const repeated = errors.find(({ firstAt }) => from <= firstAt && firstAt <= to);
  return repeated === undefined ? null : describeError(node, repeated);
}

function describeError(
  node: string,
  { error, count }: RepeatedError,
): Required<Pick<NoReplyFacts, "headline" | "facts" | "lines" | "quotes" | "signature" | "traits">> {
  const text = firstWords(error.message, MAX_ERROR_WORDS);
  return {
    headline: phrase("logged-error-repeatedly", { node, count, text }),
    ...describeThrownError(node, error),
    traits: NODE_MISTAKE,
    quotes: quoteRestOfError(error, text),
  };
}

const listRepeatedErrorsByNode = perRun((run: Run): ReadonlyMap<string, readonly RepeatedError[]> => {
  const entriesByNode = [...listEntriesByNode(run)];
  return new Map(
    entriesByNode.map(([node, entries]) => [
      node,
      listRepeatedErrors(readStderr(run, node), listUserExceptions(entries)),
    ]),
  );
});

/** Errors with a stack trace come first. */
function listRepeatedErrors(
  logs: readonly LogEvent[],
  errors: readonly LoggedError[],
): readonly RepeatedError[] {
  const lines = logs.map(({ line }) => line);
  const traced = errors.filter(isProgrammingError);
  const repeated: RepeatedError[] = [];
  for (const error of [...pickRepeated(traced), ...pickRepeated(listUntracedErrors(lines, traced))]) {
    // Count message lines instead of whole stack traces, because concurrent threads may garble each other's
    // traces.
    const pattern = withoutNumbers(findMessageLine(error));
    const occurrences = logs.filter(({ line }) => withoutNumbers(line) === pattern);
    const [first] = occurrences;
    if (first === undefined || occurrences.length < MIN_OCCURRENCES) continue;
    repeated.push({ error, firstAt: first.at, count: occurrences.length });
    if (repeated.length === MAX_ERRORS_PER_NODE) break;
  }
  return repeated;
}

/** Returns the first occurrence of each error that is repeated. */
function pickRepeated(errors: readonly LoggedError[]): readonly LoggedError[] {
  const groups = [...Map.groupBy(errors, ({ message }) => withoutNumbers(message)).values()];
  return groups.filter((group) => group.length >= MIN_OCCURRENCES).flatMap((group) => group.slice(0, 1));
}

/** Lists the lines that match `CERTAIN_BUG`, unless the same error also has a stack trace. */
function listUntracedErrors(
  lines: readonly string[],
  traced: readonly LoggedError[],
): readonly LoggedError[] {
  const known = new Set(traced.map(({ message }) => withoutNumbers(CERTAIN_BUG.exec(message)?.[0] ?? "")));
  const errors: LoggedError[] = [];
  for (const line of lines) {
    const match = CERTAIN_BUG.exec(line);
    if (match === null || MESSAGE_LOG.test(line) || known.has(withoutNumbers(match[0]))) continue;
    // The ellipsis stands for the logger's prefix, which may be long.
    errors.push({
      message: match.index === 0 ? line : `… ${match[0]}`,
      frame: null,
      isInProject: false,
      excerpt: [line],
    });
  }
  return errors;
}

/** Returns the log line with the error's message, or the only line of an error without a stack trace. */
function findMessageLine({ message, excerpt }: LoggedError): string {
  return excerpt.findLast((line) => line.includes(message)) ?? excerpt[0] ?? "";
}
