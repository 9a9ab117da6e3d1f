/**
 * Adds findings to the verdict on a run.
 *
 * In results.edn they stand apart under `:findings`, after Maelstrom's own parts, and are absent when there
 * is nothing to say: then the file is Maelstrom's to the letter.
 */

import {
  type CheckOptions,
  lazily,
  MalformedOperationError,
  type Run,
  type RunVerdict,
  resultsDatum,
  type Validity,
} from "@gossip-glomers/checkers";
import { type Datum, type DatumRecord, keyword } from "@gossip-glomers/history";
import { addPreemption } from "../concurrency/preemption.ts";
import { explainLoggedRaces } from "../concurrency/race-detector.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { explainCommits } from "../kafka/commits.ts";
import { explainReplies } from "../replies/findings.ts";
import { explainOutage } from "../stats/outage.ts";
import { describeUncheckable } from "../transactions/uncheckable.ts";
import { explainStorm } from "../triage/explain-storm.ts";
import { questionAnsweredBy } from "../triage/questions.ts";
import { explainRepeatedErrors } from "../triage/repeated-error.ts";
import { triage } from "../triage/triage.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { explainDisagreement } from "./disagreement.ts";
import { explainMalformedOperation, explainVerdict } from "./explain.ts";

export interface Results {
  readonly valid: Validity;
  /** Computed on first use, because explaining takes longer than judging. */
  readonly findings: readonly Finding[];
  /** The content of results.edn. */
  readonly datum: DatumRecord;
}

/** Explains a verdict. It never changes the verdict's validity. */
export function diagnose(run: Run, verdict: RunVerdict, options: CheckOptions): Results {
  const findings = lazily(() =>
    triage(run, [
      ...attempt(run, () => explainVerdict(run, verdict.nodeFaults)),
      ...attempt(run, () => explainLoggedRaces(run)),
      ...attempt(run, () => explainRepeatedErrors(run)),
      ...attempt(run, () => explainReplies(run, options)),
      ...attempt(run, () => explainCommits(run)),
      ...attempt(run, () => explainStorm(run)),
      ...attempt(run, () => explainOutage(run)),
      ...[...verdict.parts.values()].flatMap((part) => attempt(run, () => explainVerdict(run, part))),
      ...(verdict.disagreement === null
        ? []
        : explainDisagreement(run, verdict.disagreement, options.maelstromCompat)),
    ]).map((finding) => (questionAnsweredBy(finding) === null ? addPreemption(run, finding) : finding)),
  );
  const { "valid?": validity, ...parts } = resultsDatum(withReadableError(run, verdict));
  const datum: DatumRecord = { ...parts, findings: undefined, "valid?": validity };
  // A getter in the literal would come last: V8 puts those behind all fields that follow a spread.
  Object.defineProperty(datum, "findings", {
    enumerable: true,
    get: () => (findings().length === 0 ? undefined : findings().map(findingDatum)),
  });
  return {
    valid: verdict.valid,
    get findings() {
      return findings();
    },
    datum,
  };
}

/** The verdict stands even if explaining it fails. */
function attempt(run: Run, explain: () => readonly Finding[]): readonly Finding[] {
  try {
    return explain();
  } catch (error) {
    if (error instanceof MalformedOperationError) return explainMalformedOperation(run, error);
    const text = error instanceof Error ? error.message : String(error);
    return buildFindings(run, "untold", "warning", [
      { headline: phrase("findings-unexplained"), because: [phrase("detail-error-message", { text })] },
    ]);
  }
}

/**
 * For an uncheckable history the checker's `:error` is only a name. results.edn has the sentences instead.
 */
function withReadableError(run: Run, verdict: RunVerdict): RunVerdict {
  const workload = verdict.parts.get("workload");
  if (workload?.analysis?.kind !== "uncheckable") return verdict;
  const { headline, because } = describeUncheckable(run, workload.analysis.reason);
  const result = { ...workload.result, error: render([headline, ...because]) };
  return { ...verdict, parts: new Map(verdict.parts).set("workload", { ...workload, result }) };
}

function findingDatum(finding: Finding): DatumRecord {
  const { kind, severity, summary, at, node, operations, messages, details } = finding;
  return {
    kind: keyword(kind),
    severity: keyword(severity),
    summary,
    at,
    node,
    operations: present(operations),
    messages: present(messages),
    details: present(details),
  };
}

function present(items: readonly Datum[]): Datum | undefined {
  return items.length === 0 ? undefined : items;
}
