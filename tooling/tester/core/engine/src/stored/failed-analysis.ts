/**
 * Explains why Maelstrom's analysis of a complete history gave no verdict. This does not affect our verdict.
 */
import { describeFailedAnalysis, type Phrase, phrase } from "@gossip-glomers/diagnostics";
import type { RunLog } from "@gossip-glomers/maelstrom";
import { type Datum, isRecord, itemsOf, printEdn, type StoredRun } from "@gossip-glomers/trace";
import { type Comparison, isMissingVerdict } from "./compare-results.ts";

/** Returns an empty list if the analysis completed, or never began. */
export function explainFailedAnalysis(
  { results, trace }: StoredRun,
  log: RunLog | null,
  comparison: Comparison | null,
): readonly Phrase[] {
  if (trace !== null) return [];
  if (results !== null) {
    const failure = findThrowingChecker(results, []);
    if (failure !== null) return describeFailedAnalysis(failure.checker, failure.exception);
    const expected = comparison?.expected.find(isMissingVerdict);
    return expected === undefined ? [] : [expected.reason];
  }
  if (log?.stage !== "analysing") return [];
  if (log.crash?.kind !== "other") return [phrase("analysis-breaks-off")];
  return describeFailedAnalysis(null, [log.crash.reason, ...log.crash.details].join("\n"));
}

interface CheckerFailure {
  /** The checker's path in results.edn, such as `perf rate-graph`. Null stands for the whole analysis. */
  readonly checker: string | null;
  readonly exception: string;
}

/** Jepsen catches a checker's exception, and stores it as the `:error` of an unknown result. */
function findThrowingChecker(result: Datum | undefined, path: readonly string[]): CheckerFailure | null {
  if (!isRecord(result) || result["valid?"] === undefined || result["valid?"] === true) return null;
  const exception = readException(result.error);
  if (exception !== null) return { checker: path.length === 0 ? null : path.join(" "), exception };
  for (const [name, part] of Object.entries(result)) {
    const failure = findThrowingChecker(part, [...path, name]);
    if (failure !== null) return failure;
  }
  return null;
}

/**
 * Parses a checker's exception. Older Jepsen versions store a printed stack trace. Newer versions store a map
 * that lists the causes under `:via`.
 */
function readException(error: Datum | undefined): string | null {
  if (typeof error === "string") return /^\s+at /m.test(error) ? error : null;
  const causes = isRecord(error) ? (itemsOf(error.via) ?? []).filter(isRecord) : [];
  const cause = causes.find(({ type = null }) => !printEdn(type).endsWith("ExecutionException"));
  if (cause === undefined) return null;
  const { type = null, message } = cause;
  return typeof message === "string" ? `${printEdn(type)}: ${message}` : printEdn(type);
}
