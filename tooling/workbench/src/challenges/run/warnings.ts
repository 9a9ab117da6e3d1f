/** Words the warnings of a challenge that passed. */
import { type Finding, getTraits } from "@gossip-glomers/diagnostics";
import { type Challenge, describeLoad } from "@gossip-glomers/engine";
import { describeMessage, escapeControls, type ResultFinding } from "@gossip-glomers/report/terminal";
import { displayPath } from "../../files.ts";
import { describeRun } from "../../result/describe-run.ts";
import type { CompletedRun } from "../../run/run-test.ts";
import type { Report } from "../challenge-result.ts";
import type { ExecutedRun } from "./execute-plan.ts";

const WAITS_FOR_SEQ_KV =
  "The nodes keep asking seq-kv until it catches up. Maelstrom's does so by chance, but sequential consistency never promises it.";

/** Returns one line for each kind of warning in the runs of a challenge that passed. */
export function listWarnings(
  row: Challenge,
  official: CompletedRun,
  hardRuns: readonly ExecutedRun[],
): readonly string[] {
  const linesByKind = new Map<string, string>();
  const add = (kind: string, label: string, text: string): void => {
    if (!linesByKind.has(kind)) linesByKind.set(kind, `${label}: ${escapeControls(text)}`);
  };
  for (const finding of listFindings(official)) add(finding.kind, "warning", describeWarning(finding));
  for (const { planned, run, evidence } of hardRuns) {
    const label = `warning in the ${planned.name} run`;
    if (evidence.excuse === "waits for seq-kv") add(evidence.excuse, label, WAITS_FOR_SEQ_KV);
    for (const finding of listFindings(run)) add(finding.kind, label, describeWarning(finding));
  }
  const load = describeLoad(official.machineLoad, row);
  if (load !== null && listFindings(official).some((finding) => getTraits(finding).mayBeDueToLoad)) {
    add("load", "machine", `it was busy, which slows the nodes: ${load}`);
  }
  return [...linesByKind.values()];
}

function describeWarning({ story }: Finding): string {
  return `${story.headline} ${story.because}`.trim();
}

/** The findings of a valid run are warnings. Those of a hard run without that verdict only show its brevity. */
function listFindings({ outcome }: CompletedRun): readonly Finding[] {
  return outcome.kind === "judged" && outcome.judged.valid === true ? outcome.judged.findings : [];
}

export function addWarning(report: Report, warning: ResultFinding | null): Report {
  if (warning === null) return report;
  const note = escapeControls(`warning: ${warning.headline} ${warning.cause}`);
  return { ...report, findings: [...report.findings, warning], notes: [note, ...report.notes] };
}

/** Describes the first run that passed only once it was kept apart from the others. */
export function describeDisturbance(runs: readonly ExecutedRun[], directory: string): ResultFinding | null {
  const [first] = runs.flatMap(({ disturbed }) => disturbed ?? []);
  if (first === undefined) return null;
  const { planned, run } = first.attempt;
  const [file] = first.files.map((path) => displayPath(path, directory));
  return describeUnrepeatedFailure(planned.name, describeRun(run, null, directory).findings, file);
}

/** @param file - one of the files that the repeat did not see */
export function describeUnrepeatedFailure(
  runName: string,
  [finding]: readonly ResultFinding[],
  file?: string,
): ResultFinding {
  const headline =
    file === undefined
      ? `The ${runName} run failed beside another run, and passed alone.`
      : `The ${runName} run failed, and passed alone and without ${file}.`;
  const failure = finding === undefined ? "" : `The failure: ${finding.headline} `;
  const cause = `${failure}Either runs share a file or a port, or a bug shows only at times. GLOMERS_DATA_DIR is a folder that no other run uses.`;
  return { ...describeMessage("unrepeated-failure", headline), severity: "warning", cause };
}
