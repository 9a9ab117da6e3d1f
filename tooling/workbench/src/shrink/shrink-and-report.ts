import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import type { Context } from "../cli/context.ts";
import { displayPath } from "../files.ts";
import { printRun } from "../run/print-run.ts";
import { storeRun } from "../run/run-and-store.ts";
import { type CompletedRun, isPreemptible, type SharedRunConfig } from "../run/run-case.ts";
import { describeFailure, writeFailureRecord } from "../sweep/failure-record.ts";
import { FINAL_REPEATS } from "./real-time.ts";
import {
  describeRegressionTest,
  REGRESSION_TEST_FILE,
  regressionTestSource,
  runsToCatch,
} from "./regression-test.ts";
import { shortenReplayCommand } from "./script-file.ts";
import { formatRunSize, measureRun, shrink } from "./shrink.ts";
import { Trials } from "./trials.ts";

/** In real time, the search gets this fraction of the budget. The rest is for repeating the finalists. */
const REAL_TIME_SEARCH_FRACTION = 0.6;

/**
 * Shrinks a failure, stores the result with a regression test, and prints its report.
 *
 * @param root - the absolute path of the store
 * @returns the shrunk run
 */
export async function shrinkAndReport(
  found: CompletedRun,
  setup: SharedRunConfig,
  budgetMs: number,
  root: string,
  context: Context,
): Promise<CompletedRun> {
  const { output, directory, version } = context;
  const searchMs = setup.subject.kind === "bin" ? budgetMs * REAL_TIME_SEARCH_FRACTION : budgetMs;
  const trials = new Trials(found, setup, searchMs);
  const { run: shrunk, failures } = await shrink(found, trials);
  const { outcome, again } = shrunk;
  // The stored command and the regression test keep the whole script, so that they work wherever they move.
  const folder = storeRun(shrunk, { root, version });
  if (outcome.kind === "judged" && found.outcome.kind === "judged") {
    const record = describeFailure(shrunk);
    writeFailureRecord(folder, { ...record, shrunkFrom: found.again });
    const { headline, size } = record;

    const testFile = join(folder, REGRESSION_TEST_FILE);
    const runs = failures === null ? 1 : runsToCatch(failures / FINAL_REPEATS);
    // Shrinking turns preemption off if the failure does not need it.
    const isPreempted = isPreemptible(setup.subject) && shrunk.options.preemptMs !== 0;
    const source = regressionTestSource(again, headline, relative(folder, directory), runs, isPreempted);
    writeFileSync(testFile, source);

    const lines: string[] = [];
    if (shrunk === found) {
      lines.push(`Seed ${found.seed} cannot be shrunk further (${trials.count} runs): ${size}.`);
    } else {
      lines.push(`Shrunk seed ${found.seed} in ${trials.count} runs: ${size}.`);
      lines.push(`Before: ${formatRunSize(measureRun(found.outcome.judged.run, found.options))}.`);
    }
    if (failures !== null) lines.push(`It fails in ${failures} of ${FINAL_REPEATS} runs.`);
    lines.push(describeRegressionTest(displayPath(testFile, directory), isPreempted));
    output.print(`${lines.join("\n")}\n`);
  }
  printRun(withCommand(shrunk, shortenReplayCommand(shrunk, folder, directory)), folder, context);
  return shrunk;
}

function withCommand(run: CompletedRun, again: string): CompletedRun {
  const { outcome } = run;
  if (outcome.kind === "crashed") return { ...run, again };
  return { ...run, again, outcome: { ...outcome, judged: { ...outcome.judged, again } } };
}
