/**
 * Lists the findings of a stored run. The checkers see only the history and the messages, so this file
 * corrects their findings with evidence from Maelstrom's logs, and adds warnings about how the run was
 * checked.
 */

import type { Validity } from "@gossip-glomers/checkers";
import {
  applyExperiments,
  type Finding,
  findIdlePartitions,
  findSilentNodes,
  historyValue,
  phrase,
  plainFinding,
  triage,
} from "@gossip-glomers/diagnostics";
import type { Run, StoredRun } from "@gossip-glomers/trace";
import type { NoVerdictReason } from "../run/status.ts";
import type { CheckConfig } from "./check-config.ts";
import { type Comparison, type ExpectedDifference, isMissingVerdict } from "./compare-results.ts";
import type { InitialValueCheck } from "./initial-value.ts";
import type { LoadedRun } from "./load-run.ts";
import { readStoredExperiments } from "./stored-experiments.ts";
import { explainMissingResults, type Unfinished, warnOfIncompleteJournal } from "./unfinished.ts";

/** The intermediate results of checking a stored run. */
interface Check {
  readonly stored: LoadedRun;
  readonly config: CheckConfig;
  readonly run: Run;
  readonly checkerFindings: readonly Finding[];
  readonly valid: Validity;
  readonly noVerdictReason: NoVerdictReason | null;
  readonly unfinished: Unfinished | null;
  readonly isCutShort: boolean;
  readonly initialValue: InitialValueCheck | null;
  readonly comparison: Comparison | null;
  readonly repeatsStoredResults: boolean;
}

export function listStoredRunFindings(check: Check): readonly Finding[] {
  const { stored, run, unfinished, initialValue, isCutShort } = check;
  const isOurRun = stored.origin === "glomers";
  const silentNodes = isOurRun ? [] : findSilentNodes(stored, findFaultyNodes(run, stored), run.messages);
  const checkerFindings = initialValue?.castsDoubt ? [] : selectCheckerFindings(check, silentNodes);
  // A run that already proves a bug need not be repeated with better partitions.
  const idlePartitions = isOurRun || check.valid === false ? [] : findIdlePartitions(stored, run);
  const untriaged = [
    ...(unfinished?.findings ?? []),
    ...(check.noVerdictReason?.kind === "missing results" ? [explainMissingResults()] : []),
    ...checkerFindings,
    ...(initialValue === null ? [] : [initialValue.finding]),
    ...silentNodes.map((finding) => inheritSeverity(finding, check.checkerFindings)),
    ...idlePartitions,
    ...listWarningsAboutCheck(check),
  ];
  const findings = triage(run, untriaged, { isCutShort });
  // The stored experiments were judged with the run's original settings. Reuse them only if this check
  // reproduced the stored results.
  const experiments = check.repeatsStoredResults
    ? readStoredExperiments(stored.directory, stored.files)
    : null;
  return experiments === null ? findings : applyExperiments(run, findings, experiments);
}

/** Returns the nodes whose fault or exit is already known from Maelstrom's log. */
function findFaultyNodes({ nodeFaults }: Run, { log }: LoadedRun): ReadonlySet<string> {
  const nodes = new Set(nodeFaults.map(({ node }) => node));
  const crash = log?.crash ?? null;
  if (crash !== null && "node" in crash) nodes.add(crash.node);
  return nodes;
}

/** Drops the checkers' findings that the logs contradict, or that do not apply to a run of this origin. */
function selectCheckerFindings(
  { stored: { origin, log }, config, checkerFindings, noVerdictReason }: Check,
  silentNodes: readonly Finding[],
): readonly Finding[] {
  const isMaelstromTest = origin === "glomers" || origin === "maelstrom";
  return checkerFindings.filter(({ kind, node, severity }) => {
    switch (kind) {
      case "unresponsive": {
        // Prefer the finding from `findSilentNodes`, which can tell that Maelstrom stopped reading the node.
        if (silentNodes.some((finding) => finding.node === node)) return false;
        // Do not warn that a node is silent after Maelstrom rejected one of its lines and muted it.
        const wasMuted = log?.rejections.some((rejection) => rejection.node === node) === true;
        return !(wasMuted && severity === "warning");
      }
      case "verdicts-differ":
        // Maelstrom's verdict is irrelevant to a history from another tool, unless the user asked for it.
        return noVerdictReason === null && (isMaelstromTest || config.maelstromCompat);
      case "unexpected-exception":
        // In a bare history, the user's client reports ordinary `:info` outcomes as exceptions.
        return origin !== "bare history";
      default:
        return true;
    }
  });
}

/**
 * Makes a finding about a silent node an error if it replaces one. An invalid run would otherwise show no
 * error.
 */
function inheritSeverity(silentNode: Finding, checkerFindings: readonly Finding[]): Finding {
  const replacesError = checkerFindings.some(
    ({ kind, node, severity }) => kind === "unresponsive" && node === silentNode.node && severity === "error",
  );
  return replacesError ? { ...silentNode, severity: "error" } : silentNode;
}

function listWarningsAboutCheck({ stored, config, comparison }: Check): readonly Finding[] {
  const warnings = [...warnOfIncompleteJournal(stored), ...warnOfIgnoredFields(stored)];
  for (const assumption of config.assumed) warnings.push(plainFinding("assumed", "warning", assumption));
  if (!stored.timed && stored.origin !== "bare history")
    warnings.push(plainFinding("no-times", "warning", { headline: phrase("no-times") }));
  for (const difference of comparison?.expected ?? []) {
    // Skip a missing verdict, because `explainFailedAnalysis` covers it.
    if (!isMissingVerdict(difference)) warnings.push(explainExpectedDifference(difference));
  }
  return warnings;
}

function warnOfIgnoredFields({ ignoredFields }: StoredRun): readonly Finding[] {
  if (ignoredFields.length === 0) return [];
  const headline = phrase("fields-ignored", { fields: ignoredFields });
  return [plainFinding("assumed", "warning", { headline, because: [phrase("advice-use-value-field")] })];
}

function explainExpectedDifference({ field, ours, stored, reason }: ExpectedDifference): Finding {
  return plainFinding("excused-difference", "warning", {
    headline: phrase("difference-excused", { field }),
    because: [reason],
    details: [phrase("detail-ours-and-stored", { ours: historyValue(ours), stored: historyValue(stored) })],
  });
}
