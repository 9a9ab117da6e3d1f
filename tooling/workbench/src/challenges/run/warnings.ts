/** Words the warnings of a challenge: those of its runs, and the failures that did not recur. */
import type { Finding } from "@gossip-glomers/diagnostics";
import { describeMessage, escapeControls, type ResultFinding } from "@gossip-glomers/report/terminal";
import { displayPath } from "../../files.ts";
import { describeRun } from "../../result/describe-run.ts";
import type { CompletedRun } from "../../run/run-test.ts";
import type { Report } from "../challenge-result.ts";
import type { ExecutedRun, RemovedCause } from "./execute-plan.ts";

const WAITS_FOR_SEQ_KV =
  "The nodes keep asking seq-kv until it catches up. Maelstrom's does so by chance, but sequential consistency never promises it.";

const DATA_DIR_ADVICE = "GLOMERS_DATA_DIR is a folder that no other run uses.";

/** Returns one line for each kind of warning in the runs of a challenge that passed. */
export function listWarnings(official: CompletedRun, hardRuns: readonly ExecutedRun[]): readonly string[] {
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

/** A failed attempt that a repeat has replaced. */
export interface EarlierFailure {
  readonly run: string;
  readonly cause: RemovedCause;
  /** Its first finding, if it has any. */
  readonly finding: Pick<ResultFinding, "kind" | "headline"> | undefined;
  /** Stores the attempt unless that is done, and returns its folder as the user would write it. */
  readonly keep: () => string | null;
}

/** Stores the attempts whose failures the shown run does not have, and returns their warnings. */
export function keepReplacedRuns(
  runs: readonly ExecutedRun[],
  shown: ExecutedRun,
  directory: string,
): readonly ResultFinding[] {
  const replaced = runs.flatMap((run) => run.replaced ?? []);
  if (replaced.length === 0) return [];
  const findFailure = ({ run, evidence }: ExecutedRun): EarlierFailure["finding"] => {
    if (evidence.problem === null) return undefined;
    const headline = evidence.breach?.headline ?? `${evidence.problem}.`;
    const first = evidence.breach === undefined ? describeRun(run, null, directory).findings[0] : undefined;
    return first ?? { kind: "disqualified", headline };
  };
  const failures = replaced.map(({ attempt, cause }) => ({
    run: attempt.planned.name,
    cause: cause.kind === "files" ? { ...cause, file: displayPath(cause.file, directory) } : cause,
    finding: findFailure(attempt),
    keep: () => displayPath(attempt.save(), directory),
  }));
  return keepUnrepeated(failures, findFailure(shown));
}

/**
 * Keeps the run of each failure that has not recurred, and returns a warning for it.
 *
 * @param final - the first finding of the failure that counts, or undefined if the last attempt has passed
 */
export function keepUnrepeated(
  failures: readonly EarlierFailure[],
  final: Pick<ResultFinding, "kind"> | undefined,
): readonly ResultFinding[] {
  const unrepeated = failures.filter(({ run, finding }, index) => {
    const repeats = failures.slice(index + 1).filter((later) => later.run === run);
    const laterFindings = [...repeats.map((later) => later.finding), final];
    return laterFindings.every((later) => later === undefined || later.kind !== finding?.kind);
  });
  return unrepeated.map(({ run, cause, finding, keep }) => {
    const { circumstance, explanation } = describeCause(cause);
    // A repeat that fails may end before it reaches the earlier failure, so it casts no doubt on that.
    const hasRepeatPassed = final === undefined;
    const headline = hasRepeatPassed
      ? `The ${run} run had a failure that did not recur ${circumstance}.`
      : `An earlier attempt failed too, in the ${run} run.`;
    const mayShareFiles = cause.kind === "overlap" || cause.kind === "files";
    const store = keep();
    const sentences = [
      ...(finding === undefined ? [] : [`The failure: ${finding.headline}`]),
      ...(hasRepeatPassed ? [`Either ${explanation}, or a bug shows only at times.`] : []),
      ...(mayShareFiles ? [DATA_DIR_ADVICE] : []),
      ...(store === null ? [] : [`The run is in ${store}`]),
    ];
    return {
      ...describeMessage("unrepeated-failure", headline),
      severity: "warning",
      cause: sentences.join(" "),
    };
  });
}

function describeCause(cause: RemovedCause): { readonly circumstance: string; readonly explanation: string } {
  switch (cause.kind) {
    case "short recovery":
      return {
        circumstance: "with the full recovery",
        explanation: "the nodes need more than a second to recover, as Maelstrom allows",
      };
    case "storm experiment":
      return {
        circumstance: "on an undisturbed network",
        explanation: "glomers caused it, by holding back repeated messages to look for a storm",
      };
    case "overlap":
      return {
        circumstance: "when it ran alone",
        explanation: "runs share a file, a port or the processors",
      };
    case "files":
      return { circumstance: `without ${cause.file}`, explanation: "runs share a file" };
    case "load":
      return { circumstance: "in a repeat", explanation: "the busy machine delayed the nodes" };
  }
}
