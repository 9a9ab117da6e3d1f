/** Formats the warnings from a part's runs. */

import { isAdvisory, nameRun } from "@gossip-glomers/challenges";
import { type Finding, getTraits, showsException } from "@gossip-glomers/diagnostics";
import {
  countFurtherCases,
  createStyle,
  describeMessage,
  escapeControls,
  type ResultFinding,
  renderCode,
} from "@gossip-glomers/report/terminal";
import { recordException } from "@gossip-glomers/runner/explain/save-code";
import type { ExecutedRun } from "@gossip-glomers/runner/parts/execute-plan";
import type { Presentation } from "@gossip-glomers/runner/parts/task";
import { describeRun } from "@gossip-glomers/runner/result/describe-run";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import type { Report } from "../part-result.ts";

const WAITS_FOR_SEQ_KV =
  "The nodes poll seq-kv until it catches up. Maelstrom's seq-kv catches up by chance, but sequential consistency does not guarantee that.";

/** Returns one line for each kind of warning in the runs of a part that passed. */
export function listWarnings(official: CompletedRun, extraTests: readonly ExecutedRun[]): readonly string[] {
  const linesByKind = new Map<string, string>();
  const add = (kind: string, label: string, text: string): void => {
    if (!linesByKind.has(kind)) linesByKind.set(kind, `${label}: ${escapeControls(text)}`);
  };
  for (const finding of listFindings(official)) add(finding.kind, "warning", describeWarning(finding));
  for (const { planned, run, evidence } of extraTests) {
    const label = `warning in the ${nameRun(planned.name)}`;
    if (evidence.inconclusiveReason === "waits for seq-kv")
      add(evidence.inconclusiveReason, label, WAITS_FOR_SEQ_KV);
    for (const finding of listFindings(run)) add(finding.kind, label, describeWarning(finding));
  }
  return [...linesByKind.values()];
}

/**
 * Renders the code listing for an exception warning, as if the node had crashed at that exception.
 *
 * @param runs - in the order of their warnings
 */
export async function renderExceptionListing(
  runs: readonly CompletedRun[],
  { colours, columns }: Presentation,
  signal: AbortSignal,
): Promise<string | undefined> {
  for (const completed of runs) {
    const finding = listFindings(completed).find(needsListing);
    if (finding === undefined || completed.outcome.kind !== "judged") continue;
    const { run } = completed.outcome.judged;
    const code = await recordException(completed, run, finding, signal);
    return renderCode(finding, code, run, createStyle(colours, columns), { givenPaths: [] })[0];
  }
  return undefined;
}

/**
 * Whether to print a code listing with an exception warning. Timeouts during a network fault get no listing.
 * They are expected, and the listing would push the warnings off the screen.
 */
function needsListing(finding: Finding): boolean {
  return showsException(finding) && getTraits(finding).isDueToFault !== true;
}

function describeWarning({ story }: Finding): string {
  const count = story.count === 1 ? "" : `(${countFurtherCases(story)})`;
  return [story.headline, story.because, count].filter((text) => text !== "").join(" ");
}

/**
 * Returns the findings of a valid run, which are all warnings. If an extra test is not valid, its findings
 * only reflect that the test was too short, so we omit them.
 */
export function listFindings({ outcome }: CompletedRun): readonly Finding[] {
  return outcome.kind === "judged" && outcome.judged.valid === true ? outcome.judged.findings : [];
}

/**
 * Describes the failure of an advisory test, which is an extra test that cannot fail the part. Returns null
 * if the test environment may have caused the failure.
 */
export function warnOfAdvisoryTest(runs: readonly ExecutedRun[], directory: string): ResultFinding | null {
  const failed = runs.find(
    ({ evidence }) => isAdvisory(evidence.run) && evidence.problem !== null && !evidence.environmentProblem,
  );
  if (failed === undefined) return null;
  const { planned, run, evidence } = failed;
  const failure = evidence.violation ?? describeRun(run, null, directory).findings[0];
  const sentences = [
    failure?.headline,
    planned.difference,
    "Maelstrom practically never does that, so the part still passes.",
    `To see the failure, run: ${run.again}`,
  ];
  const warning = describeMessage("advisory-failure", `The ${nameRun(planned.name)} failed.`);
  return { ...warning, severity: "warning", cause: sentences.filter(Boolean).join(" ") };
}

export function addWarning(report: Report, warning: ResultFinding | null): Report {
  if (warning === null) return report;
  const note = escapeControls(`warning: ${warning.headline} ${warning.cause}`);
  return { ...report, findings: [...report.findings, warning], notes: [note, ...report.notes] };
}
