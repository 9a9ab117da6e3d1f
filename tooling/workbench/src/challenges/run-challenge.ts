/** Runs one challenge in this process, and collects the metrics that its requirements need. */

import { resolve } from "node:path";
import type { Run, Validity } from "@gossip-glomers/checkers";
import {
  buildRepeatCommand,
  type Challenge,
  DERIVED_METRIC_UNITS,
  type DerivedMetricName,
  deriveMetrics,
  type Grade,
  gradeRun,
  listRequirements,
  type MachineLoad,
  type MetricName,
  type Metrics,
  parseTestArguments,
  readReportedMetrics,
} from "@gossip-glomers/engine";
import type { DatumRecord } from "@gossip-glomers/history";
import {
  DEFAULT_COLUMNS,
  escapeControls,
  explainMissedLimits,
  renderCrash,
  renderRunDetails,
  wrapText,
} from "@gossip-glomers/report/terminal";
import { seconds } from "@gossip-glomers/simulator";
import { getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { debugCommandFor } from "../debug/blame.ts";
import { displayPath } from "../files.ts";
import { writePage } from "../page/write-page.ts";
import { createProgressObserver } from "../run/progress.ts";
import { runAndStore, storeRun } from "../run/run-and-store.ts";
import { type CompletedRun, runCase } from "../run/run-case.ts";
import { resolveSubject } from "../subject/resolve-subject.ts";
import { isNodesFault } from "./nodes-fault.ts";

/** A challenge to run. It must survive JSON, because a child process may run it. */
export interface ChallengeTask {
  readonly row: Challenge;
  /** The arguments of `glomers test` before `--`. */
  readonly testArguments: readonly string[];
  /** The arguments after `--`. */
  readonly programArgs: readonly string[];
  readonly seed: number;
  readonly colours: boolean;
}

/** The result of one run of a challenge. It must survive JSON, too. */
export interface ChallengeReport {
  readonly valid: Validity;
  /** Completes the sentence "The run was …" if it ended early, and is null otherwise. */
  readonly interrupted: string | null;
  readonly metrics: readonly (readonly [MetricName, number | null])[];
  /** Null if the load was not measured: in virtual time, and on Maelstrom. */
  readonly machineLoad: MachineLoad | null;
  /** Whether the run proves a bug that no load on the machine can explain, such as a crash. */
  readonly isNodesFault?: boolean;
  /** The explanation of a failure. Empty if the challenge passed. */
  readonly text: string;
  /** The run's folder, for display, or null if the run was not stored. */
  readonly store: string | null;
  /** Warnings that are shown even if the challenge passed. */
  readonly notes: readonly string[];
}

/** Takes the place of a report if the challenge could not be run to its end. */
export interface ChallengeError {
  readonly error: string;
}

/** Receives a line of progress about once a second. */
export type ProgressListener = (line: string) => unknown;

/** @throws {OptionError} if the program or module cannot be started */
export async function runChallenge(
  task: ChallengeTask,
  { directory, interruption, version }: Pick<Context, "directory" | "interruption" | "version">,
  onProgress: ProgressListener,
): Promise<ChallengeReport> {
  const { row, testArguments, programArgs, seed } = task;
  const options = parseTestArguments(testArguments, programArgs);
  const subject = await resolveSubject(options.subject, directory);
  const progressOutput = {
    interactive: true,
    print: onProgress,
    status: (line: string | null) => onProgress(line ?? ""),
  };
  const config = {
    subject,
    again: buildRepeatCommand(["test", ...testArguments], programArgs, seed, getCliName()),
    signal: interruption.signal,
    observer: createProgressObserver(progressOutput, seconds(options.timeLimitSeconds)),
  };
  const storeConfig = { root: resolve(directory, options.store), version };
  // In virtual time, only failures are stored: writing is a third of the work, and the seed repeats the run.
  const run =
    subject.kind === "bin"
      ? await runAndStore({ options, seed }, config, storeConfig)
      : { ...(await runCase({ options, seed }, config)), folder: null };

  const judged = run.outcome.kind === "judged" ? run.outcome.judged : null;
  const valid = judged?.nodeExited ? false : (judged?.valid ?? "unknown");
  const metrics: Metrics =
    judged === null ? new Map() : collectMetrics(row, judged.results, judged.run, options.nodes);
  const report: Omit<ChallengeReport, "store" | "text"> = {
    valid,
    // A run that a storm cut short has failed its challenge. Only the user's interruption leaves it open.
    interrupted: interruption.signal.aborted ? (judged?.interrupted ?? null) : null,
    metrics: [...metrics],
    machineLoad: run.machineLoad,
    notes: [],
  };
  const grade = gradeRun(row, valid, metrics);
  if (grade.passed) {
    const store = run.folder === null ? null : displayPath(run.folder, directory);
    // Only an executable can have Go's race detector, and findings take time to compute.
    const findings = subject.kind === "bin" ? (judged?.findings ?? []) : [];
    const races = findings.filter(({ kind }) => kind === "logged-data-race");
    const notes = races.map(({ story }) => `warning: ${escapeControls(story.headline)}`);
    return { ...report, store, text: "", notes };
  }
  const folder = run.folder ?? storeRun(run, storeConfig);
  const store = displayPath(folder, directory);
  const text = reportFailure(run, grade, folder, store, task.colours);
  return { ...report, store, text, isNodesFault: isNodesFault(run.outcome) };
}

/**
 * Writes the run's HTML report, and returns the text for the terminal.
 *
 * @param store - the run's folder, for display
 */
function reportFailure(
  { outcome, options, again, machineLoad }: CompletedRun,
  grade: Grade,
  folder: string,
  store: string,
  colours: boolean,
): string {
  if (outcome.kind === "crashed")
    return renderCrash(outcome.reason, store, again, outcome.isNodesFault ? null : machineLoad);
  const { judged } = outcome;
  const page = writePage(folder, judged);
  const debugCommand = debugCommandFor(store, judged);
  const paragraphs = [renderRunDetails(judged, { store, colours, page, debugCommand })];
  // Missed limits matter only once the run is valid.
  if (judged.valid === true && !judged.nodeExited) {
    const missedMetrics = new Set(grade.missed.map(({ measure }) => measure));
    for (const reason of explainMissedLimits(judged.run, options.nodes, missedMetrics)) {
      paragraphs.push(wrapText(reason, DEFAULT_COLUMNS).join("\n"));
    }
  }
  return paragraphs.join("\n\n");
}

/** Returns the metrics in results.edn, and those derived from the trace that the challenge requires. */
export function collectMetrics(
  row: Challenge,
  results: DatumRecord,
  run: Run,
  nodes: readonly string[],
): Metrics {
  const derivedNames = listRequirements(row)
    .map(({ measure }) => measure)
    .filter(isDerivedMetric);
  return new Map<MetricName, number | null>([
    ...readReportedMetrics(results),
    ...deriveMetrics(run, nodes, new Set(derivedNames)),
  ]);
}

function isDerivedMetric(name: MetricName): name is DerivedMetricName {
  return Object.hasOwn(DERIVED_METRIC_UNITS, name);
}
