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
import type { Finding } from "../finding/finding.ts";
import { listEntries } from "../logs/entries.ts";
import { identifyError, quoteRestOfError } from "../logs/logged-errors.ts";
import type { LoggedError } from "../logs/stack-trace.ts";
import { firstWords } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";

const UNCAUGHT = /^(?:\S+ )?ERROR Uncaught exception; the node keeps running: (.*)/;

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
  const text = firstWords(error.message, MAX_ERROR_WORDS);
  const explanation = buildCase({
    headline: phrase("error-uncaught", {
      nodes: [...new Set(occurrences.map((occurrence) => occurrence.node))].sort(),
      text,
      count: occurrences.length,
      frame: error.frame,
    }),
    facts: [],
    steps: [],
    lines: error.frame === null ? [] : [error.frame],
    details: quoteRestOfError(error, text),
    signature: identifyError(error),
    at,
    node,
  });
  return buildFindings(run, "uncaught-error", "warning", [explanation]);
}

function listUncaughtErrors(run: Run, node: string): readonly UncaughtError[] {
  return listEntries(run, node).flatMap(({ at, line, exception }) => {
    const message = UNCAUGHT.exec(line)?.[1];
    if (message === undefined) return [];
    const frame = exception?.frame ?? null;
    return { node, at, error: { message, frame, isInProject: frame !== null, excerpt: [line] } };
  });
}
