/**
 * Warns of the errors that a node on our library has not caught, such as a failed assertion in the callback of an RPC,
 * or the timeout of an RPC that nobody awaited. The library logs each one, and lets the node go on:
 *
 *     ERROR Uncaught exception; the node keeps running: RpcError: timeout (0)
 *
 * Such a run may well be valid, and then nothing else would make the author read the log.
 */
import { groupBy, type Nanoseconds, type Run } from "@gossip-glomers/history";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings } from "../cases/build-findings.ts";
import { identifyError } from "../crashes/crash.ts";
import { findLoggedError, type LoggedError } from "../crashes/stack-trace.ts";
import type { Finding } from "../finding/finding.ts";
import { readStderr } from "../finding/stderr.ts";
import { firstWords, truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

const UNCAUGHT = /^(?:\S+ )?ERROR Uncaught exception; the node keeps running: (.*)/;

/** A further line of the same record, which repeats the logger's prefix. */
const CONTINUATION = /^(?:\S+ )?ERROR\b/;
const FRAME = /\s\sat \S/;

/** A message may have several lines, such as the difference that an assertion found. */
const MAX_RECORD_LINES = 50;

/** Further errors often follow from the first ones. */
const MAX_FINDINGS = 3;

/** The error is quoted in a headline. */
const MAX_ERROR_WORDS = 14;

interface UncaughtError {
  readonly node: string;
  readonly at: Nanoseconds;
  readonly error: LoggedError;
}

export function explainUncaughtErrors(run: Run): readonly Finding[] {
  const errors = [...run.logs.keys()].flatMap((node) => listUncaughtErrors(run, node));
  const groups = groupBy(
    errors.toSorted((a, b) => a.at - b.at),
    ({ error }) => identifyError(error),
  );
  return [...groups.values()].slice(0, MAX_FINDINGS).flatMap((group) => explainGroup(run, group));
}

function explainGroup(run: Run, occurrences: readonly UncaughtError[]): readonly Finding[] {
  const [first] = occurrences;
  if (first === undefined) return [];
  const { node, at, error } = first;
  const explanation = buildCase({
    headline: phrase("error-uncaught", {
      nodes: [...new Set(occurrences.map((occurrence) => occurrence.node))].sort(),
      text: firstWords(error.message, MAX_ERROR_WORDS),
      count: occurrences.length,
      frame: error.frame,
    }),
    facts: [],
    steps: [],
    lines: error.frame === null ? [] : [error.frame],
    details: error.excerpt.map((line) =>
      phrase("detail-output", { stream: "stderr", line: truncateLine(line) }),
    ),
    signature: identifyError(error),
    at,
    node,
  });
  return buildFindings(run, "uncaught-error", "warning", [explanation]);
}

function listUncaughtErrors(run: Run, node: string): readonly UncaughtError[] {
  const logs = readStderr(run, node);
  const errors: UncaughtError[] = [];
  for (const [index, { at, line }] of logs.entries()) {
    const message = UNCAUGHT.exec(line)?.[1];
    if (message === undefined) continue;
    const following = logs.slice(index + 1, index + MAX_RECORD_LINES).map((log) => log.line);
    const record = [line, ...takeRestOfRecord(following)];
    const frame = findLoggedError(record)?.frame ?? null;
    errors.push({ node, at, error: { message, frame, isInProject: frame !== null, excerpt: [line] } });
  }
  return errors;
}

/** A record ends with its last frame. */
function takeRestOfRecord(lines: readonly string[]): readonly string[] {
  const rest: string[] = [];
  for (const line of lines) {
    const isAfterFrames = FRAME.test(rest.at(-1) ?? "") && !FRAME.test(line);
    if (isAfterFrames || !CONTINUATION.test(line) || UNCAUGHT.test(line)) break;
    rest.push(line);
  }
  return rest;
}
