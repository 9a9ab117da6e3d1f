/**
 * Explains a failure by running the test again. The first run records little, so that passing tests are fast.
 * Virtual time is deterministic, so a rerun can collect the rest. There are five reruns, in this order:
 *
 * 1. Real I/O: did a node wait for something outside the simulation? This comes first, because it can withdraw
 *    the verdict.
 * 2. Source lines: which line sent each message? For some programs, finding out is too slow for the first
 *    run. This may replace the findings, so it precedes the experiments.
 * 3. Experiments: does the failure need the faults, or preemption? The answers amend the first finding. The
 *    findings are now final, so we store the run before the remaining reruns.
 * 4. Code: which lines did the handlers in the first finding execute?
 * 5. A small run: if the cause is still unknown, or the faults are irrelevant, find a run that is easier to
 *    read. This comes last, because it is the slowest and depends on the experiments.
 *
 * Each step skips a run that does not need it, such as a run in real time. A valid run gets only what its
 * warnings cite. An interruption ends the reruns, but the run is still stored and returned.
 */

import { renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { SHRUNK_FOLDER } from "@gossip-glomers/engine/stored";
import type { ShrunkRun } from "@gossip-glomers/report/terminal";
import { storeRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import { readRecordedCode } from "../store/code-file.ts";
import { withExperiments } from "./experiments.ts";
import { withholdVerdictAfterRealIo } from "./real-io.ts";
import { saveCode } from "./save-code.ts";
import { type ShrinkProgress, shrinkForReport } from "./shrink-for-report.ts";
import { type SourceLineOptions, withSourceLines } from "./source-lines.ts";

export interface ExplainOptions extends SourceLineOptions {
  readonly signal?: AbortSignal | undefined;
  /** Skips step 1, because the caller has already decided that the failure counts. */
  readonly isVerdictFinal?: boolean;
  /** Receives the run as soon as no rerun can change its verdict. */
  readonly onVerdict?: ((run: CompletedRun) => void) | undefined;
}

/** Asks for a full report, which adds steps 3 and 4. */
export interface ReportOptions<Stored extends StoreResult> extends ExplainOptions {
  store(run: CompletedRun): Stored;
  /** Adds step 5. */
  readonly smallRun?: SmallRunOptions | undefined;
  /** Called before steps 3 and 4. */
  readonly onStep?: (step: "experiments" | "code") => void;
}

interface StoreResult {
  /** Null if the run was not stored, which ends the reruns. */
  readonly folder: string | null;
  /** The run with the findings that the report shows, if the caller has replaced them. */
  readonly reported?: CompletedRun;
}

export interface SmallRunOptions extends ShrinkProgress {
  /** The version of `glomers`, which is stored with the small run. */
  readonly version: string;
  /** Lets the caller decline at the last moment. */
  readonly isWanted?: () => Promise<boolean>;
}

export interface Explanation {
  readonly run: CompletedRun;
  /** Null unless a small run was requested, needed and found. */
  readonly shrunk: ShrunkRun | null;
}

/** The result includes whatever `store` returned. */
export function explainFailure<Stored extends StoreResult>(
  run: CompletedRun,
  options: ReportOptions<Stored>,
): Promise<Explanation & Stored>;
/** Without `store`, stops after step 2. That is enough for a summary of the failure. */
export function explainFailure(run: CompletedRun, options?: ExplainOptions): Promise<Explanation>;
export async function explainFailure(
  found: CompletedRun,
  options: Partial<ReportOptions<StoreResult>> = {},
): Promise<Explanation> {
  const { signal = new AbortController().signal, isVerdictFinal, store, smallRun } = options;
  const judged = isVerdictFinal ? found : await withholdVerdictAfterRealIo(found, signal);
  options.onVerdict?.(judged);
  const located = await withSourceLines(judged, options, signal);
  if (store === undefined) return { run: located, shrunk: null };

  options.onStep?.("experiments");
  const run = await withExperiments(located, signal);
  options.onStep?.("code");
  const stored = store(run);
  const { folder, reported = run } = stored;
  if (folder === null) return { ...stored, run, shrunk: null };

  await saveCode(reported, folder, signal);
  const shrunk = smallRun === undefined ? null : await addSmallRun(run, folder, smallRun, signal);
  return { ...stored, run, shrunk };
}

/** Stores the small run inside the original run's folder, so that `store/latest` does not change. */
async function addSmallRun(
  found: CompletedRun,
  parentFolder: string,
  { version, isWanted, ...progress }: SmallRunOptions,
  signal: AbortSignal,
): Promise<ShrunkRun | null> {
  if ((await isWanted?.()) === false) return null;
  const small = await shrinkForReport(found, progress, signal);
  if (small === null) return null;

  function store(explained: CompletedRun): StoreResult {
    if (explained.outcome.kind !== "judged" || signal.aborted) return { folder: null };
    const folder = join(parentFolder, SHRUNK_FOLDER);
    const root = `${folder}.new`;
    renameSync(storeRun(explained, { root, version }), folder);
    rmSync(root, { recursive: true });
    return { folder };
  }
  const { run, folder } = await explainFailure(small, { signal, isVerdictFinal: true, store });
  if (folder === null || run.outcome.kind !== "judged") return null;
  return { judged: run.outcome.judged, code: readRecordedCode(folder) };
}
