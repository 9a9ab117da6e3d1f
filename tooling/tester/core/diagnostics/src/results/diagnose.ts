/**
 * Adds findings to the verdict on a run. This is the entry point of the package.
 *
 * In results.edn, findings go under `:findings`, after Maelstrom's own fields. If there are none, the field
 * is omitted, and the file is exactly as Maelstrom would write it.
 */

import {
  type CheckOptions,
  listWaitingRequests,
  MalformedOperationError,
  type PartVerdict,
  type RunVerdict,
  resultsDatum,
  type Validity,
} from "@gossip-glomers/checkers";
import { type Datum, type DatumRecord, keyword, lazily, printEdn, type Run } from "@gossip-glomers/trace";
import { explainLoggedRaces } from "../concurrency/race-detector.ts";
import { type Finding, plainFinding } from "../finding/finding.ts";
import { getTraits } from "../finding/traits.ts";
import { explainLostCommits } from "../kafka/lost-commits.ts";
import { explainRejectedTypes } from "../stats/rejected-type.ts";
import { describeUncheckable } from "../transactions/uncheckable.ts";
import { explainStorm } from "../triage/explain-storm.ts";
import { explainRepeatedErrors } from "../triage/repeated-error.ts";
import { explainServiceRequests } from "../triage/service-request.ts";
import { triage } from "../triage/triage.ts";
import { explainUncaughtErrors } from "../triage/uncaught-error.ts";
import { truncateLine } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { explainDisagreement } from "./disagreement.ts";
import { explainMalformedOperation, explainVerdict } from "./explain.ts";
import { explainReplies } from "./explain-replies.ts";
import {
  explainMissedPowerLoss,
  explainUnfiredFaults,
  explainUnfiredKinds,
  type UnfiredFault,
} from "./unfired-faults.ts";

export interface Results {
  readonly valid: Validity;
  /** Computed on first use, because explaining takes longer than judging. */
  readonly findings: readonly Finding[];
  /** The content of results.edn. */
  readonly datum: DatumRecord;
}

interface DiagnoseOptions extends CheckOptions {
  /** Whether the run was stopped before its end. */
  readonly isCutShort?: boolean;
  /** Whether Maelstrom lacks the run's workload. */
  readonly isUnknownToMaelstrom?: boolean;
  /**
   * Whether to skip the warnings about replies, storms and tolerated anomalies. They are costly because they
   * index the whole trace. Applies only to a complete, valid run with no failed operations.
   */
  readonly omitsCostlyWarnings?: boolean;
  /** The lines of the run's script whose faults never fired. */
  readonly unfiredFaults?: readonly UnfiredFault[];
  /** The kinds of random fault that never fired. */
  readonly unfiredKinds?: readonly string[];
  /** Whether a power loss could not be simulated. */
  readonly missesPowerLoss?: boolean;
}

/** Explains a verdict. It never changes the verdict's validity. */
export function diagnose(run: Run, verdict: RunVerdict, options: DiagnoseOptions): Results {
  const getFindings = lazily(() => listFindings(run, verdict, options));
  return {
    valid: verdict.valid,
    get findings() {
      return getFindings();
    },
    datum: buildResultsDatum(run, verdict, getFindings),
  };
}

function listFindings(run: Run, verdict: RunVerdict, options: DiagnoseOptions): readonly Finding[] {
  const { isCutShort, maelstromCompat, unfiredFaults = [], unfiredKinds = [] } = options;
  const omitsCostly = options.omitsCostlyWarnings === true && !isCutShort && isFlawless(run, verdict);
  const findings: Finding[] = [];
  const add = (explain: () => readonly Finding[]) => findings.push(...explainSafely(run, explain));
  const addVerdict = (part: PartVerdict) =>
    findings.push(...explainSafely(run, () => explainVerdict(run, part, isCutShort), part));

  addVerdict(verdict.nodeFaults);

  // These warnings use only the trace, so they do not depend on what the checkers found.
  add(() => explainLoggedRaces(run));
  add(() => explainRepeatedErrors(run));
  add(() => explainServiceRequests(run));
  if (!omitsCostly) add(() => explainReplies(run, options, listWaitingRequests(run, verdict)));
  const isKafka = run.history.some(({ f }) => f === "assign");
  if (isKafka) add(() => explainLostCommits(run));
  if (!omitsCostly) add(() => explainStorm(run));
  add(() => explainRejectedTypes(run));

  for (const [name, part] of verdict.parts) {
    if (!omitsCostly || name !== "workload") addVerdict(part);
  }

  // If the run was cut short, we cannot know Maelstrom's verdict, because Maelstrom would have kept running.
  const hasMaelstromVerdict = !isCutShort && !options.isUnknownToMaelstrom;
  if (hasMaelstromVerdict) add(() => explainDisagreement(run, verdict, maelstromCompat));
  if (options.missesPowerLoss === true) findings.push(explainMissedPowerLoss());
  add(() => explainUnfiredFaults(run, unfiredFaults));
  findings.push(...explainUnfiredKinds(unfiredKinds));
  // Put the uncaught-error warning last, so that it tops the report only if there are no other findings.
  add(() => explainUncaughtErrors(run));

  const promoted = findings.map(
    (finding): Finding => (isFatalMistake(finding, verdict) ? { ...finding, severity: "error" } : finding),
  );
  if (!isCutShort) return triage(run, promoted);
  const proven = promoted.filter((finding) => !needsEndOfRun(finding));
  return triage(run, proven, { isCutShort: true });
}

/**
 * Whether the `mistakes` checker rejected the run for the problem that this finding reports. If so, the
 * finding is an error rather than a warning.
 */
function isFatalMistake(finding: Finding, { parts }: RunVerdict): boolean {
  const { valid, analysis } = parts.get("mistakes") ?? {};
  if (valid !== false || analysis?.kind !== "mistakes") return false;
  const name = getTraits(finding).isFailedAssertion ? "failed-assertion" : finding.kind;
  return [...analysis.mistakes.keys()].some((mistake) => mistake === name);
}

function isFlawless({ history }: Run, { valid }: RunVerdict): boolean {
  return valid === true && history.every((op) => op.error === undefined && op.exception === undefined);
}

/**
 * Whether the finding is reliable only in a complete run. Had the run continued, a missing update might have
 * arrived, or a read might have succeeded. `wrong-total` is exempt, because it is based on a final read.
 */
function needsEndOfRun(finding: Finding): boolean {
  const { absence } = getTraits(finding);
  return (absence === "update" || absence === "read") && finding.kind !== "wrong-total";
}

/** The fields are in the order of results.edn: Maelstrom's parts, the findings, and the validity. */
function buildResultsDatum(
  run: Run,
  verdict: RunVerdict,
  getFindings: () => readonly Finding[],
): DatumRecord {
  const { "valid?": validity, ...parts } = resultsDatum(withReadableError(run, verdict));
  const datum: DatumRecord = { ...parts, findings: undefined, "valid?": validity };
  // Define the getter afterwards to keep the field order. V8 moves a literal's getters after all fields that
  // follow a spread.
  Object.defineProperty(datum, "findings", {
    enumerable: true,
    get: () => omitIfEmpty(getFindings().map(toFindingDatum)),
  });
  return datum;
}

/**
 * Runs `explain`, and turns an exception into a finding so that the verdict is still reported.
 *
 * @param part the verdict being explained. If `explain` throws and this verdict is not valid, the finding
 * shows the checker's raw result.
 */
function explainSafely(run: Run, explain: () => readonly Finding[], part?: PartVerdict): readonly Finding[] {
  try {
    return explain();
  } catch (error) {
    if (error instanceof MalformedOperationError) return explainMalformedOperation(run, error);
    const text = error instanceof Error ? error.message : String(error);
    const because = [phrase("detail-error-message", { text })];
    // The kind "untold" means "not explained". Kind names are part of the JSON output.
    if (part === undefined || part.valid === true) {
      return [plainFinding("untold", "warning", { headline: phrase("findings-unexplained"), because })];
    }
    const details = Object.entries(part.result).map(([name, value]) =>
      phrase("detail-result-field", { name, text: truncateLine(printEdn(value ?? null)) }),
    );
    return [plainFinding("untold", "error", { headline: phrase("anomaly-unexplained"), because, details })];
  }
}

/**
 * For an uncheckable history, replaces the checker's `:error` name with readable sentences for results.edn.
 */
function withReadableError(run: Run, verdict: RunVerdict): RunVerdict {
  const workload = verdict.parts.get("workload");
  if (workload?.analysis?.kind !== "uncheckable") return verdict;
  const { headline, because } = describeUncheckable(run, workload.analysis.reason);
  const result = { ...workload.result, error: render([headline, ...because]) };
  return { ...verdict, parts: new Map(verdict.parts).set("workload", { ...workload, result }) };
}

function toFindingDatum(finding: Finding): DatumRecord {
  const { kind, severity, summary, at, node, operations, messages, details } = finding;
  return {
    kind: keyword(kind),
    severity: keyword(severity),
    summary,
    at,
    node,
    operations: omitIfEmpty(operations),
    messages: omitIfEmpty(messages),
    details: omitIfEmpty(details),
  };
}

function omitIfEmpty(items: readonly Datum[]): Datum | undefined {
  return items.length === 0 ? undefined : items;
}
