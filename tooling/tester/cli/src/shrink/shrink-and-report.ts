import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { expandAroundSubject, isUnexplained, phrase, render } from "@gossip-glomers/diagnostics";
import { type RunOutcome, shellQuote } from "@gossip-glomers/engine";
import { getCliName } from "../cli/cli-name.ts";
import type { Context } from "../cli/context.ts";
import { displayPath } from "../files.ts";
import { withExperiments } from "../run/experiments.ts";
import { listFaultNames, selectUnofficial } from "../run/fault-options.ts";
import { printRun } from "../run/print-run.ts";
import { type StoredRun, storeRun } from "../run/run-and-store.ts";
import { type CompletedRun, withSourceLines } from "../run/run-test.ts";
import { saveCode } from "../run/save-code.ts";
import { isPreemptible } from "../run/test.ts";
import { type Budget, chooseHardeningBudget } from "./budget.ts";
import { describeProgress } from "./describe-progress.ts";
import { describeFailure, writeFailureRecord } from "./failure-record.ts";
import { harden } from "./harden.ts";
import { offerSnippet } from "./offer-snippet.ts";
import {
  describeRegressionTest,
  REGRESSION_TEST_FILE,
  regressionTestSource,
  runsToCatch,
} from "./regression-test.ts";
import { showsSameFailure } from "./same-failure.ts";
import { quoteScript, shortenReplayCommand } from "./script-file.ts";
import { FINAL_REPEATS, shrink } from "./shrink.ts";
import { measure } from "./size.ts";
import { Trials } from "./trials.ts";

/**
 * In real time, the search gets this fraction of the budget. We spend the rest rerunning the best candidates,
 * to find one that fails reliably.
 */
const REAL_TIME_SEARCH_FRACTION = 0.6;

/** If the budget runs out, the report suggests multiplying it by this factor. */
const BUDGET_GROWTH = 10;

/**
 * Shrinks a failure, stores the result with a regression test, and prints its short report.
 *
 * @param root - the absolute path of the store
 * @returns the shrunk run
 */
export async function shrinkAndReport(
  found: CompletedRun,
  budget: Budget,
  root: string,
  context: Context,
): Promise<StoredRun> {
  const { output, directory, version } = context;
  const { signal } = context.interruption;
  const searchBudget = found.subject.kind === "bin" ? { ms: budget.ms * REAL_TIME_SEARCH_FRACTION } : budget;
  const showsFailure = (outcome: RunOutcome): boolean => showsSameFailure(found.outcome, outcome);
  const trials = new Trials(showsFailure, found, searchBudget, { signal });
  const { run: smallest, failures } = await shrink(found, trials);
  const isLimitedByTime = budget.events === undefined || trials.isPastTimeLimit;
  const hardeningBudget = chooseHardeningBudget(budget, trials.remainingMs);
  const hardeningTrials = new Trials(showsFailure, found, hardeningBudget, { signal });
  const hardened = trials.isDeterministic ? await harden(smallest, hardeningTrials) : smallest;
  const shrunk = await withExperiments(await withSourceLines(hardened, { signal }), signal);
  const { again } = shrunk;
  // The stored command and the regression test include the whole script inline, so that they still work if
  // they are moved.
  const folder = storeRun(shrunk, { root, version });
  const record = describeFailure(shrunk);
  // Record the original's cause, so that summaries group the two runs together.
  const { cause } = describeFailure(found);
  writeFailureRecord(folder, { ...record, cause, shrunkFrom: found.again });
  const { headline } = record;

  const testFile = join(folder, REGRESSION_TEST_FILE);
  const runs = failures === null ? 1 : runsToCatch(failures / FINAL_REPEATS);
  // Shrinking turns preemption off if the failure does not need it.
  const isPreempted = isPreemptible(found.subject) && shrunk.options.preemptMs !== 0;
  const source = regressionTestSource(again, headline, relative(folder, directory), runs, isPreempted);
  writeFileSync(testFile, source);

  const budgetSeconds = isLimitedByTime ? budget.ms / 1000 : null;
  // The backstop of a work budget is already several times the usual duration.
  const nextSeconds = budgetSeconds === null ? budget.ms / 1000 : budgetSeconds * BUDGET_GROWTH;
  const command = buildShrinkCommand(shrunk, displayPath(folder, directory), nextSeconds);
  const lines = describeProgress({
    seed: found.seed,
    runCount: trials.count + hardeningTrials.count,
    before: measure(found),
    after: measure(shrunk),
    timeout: trials.hasRunOutOfBudget ? { budgetSeconds, command } : null,
  });
  if (failures !== null) lines.push(`It fails in ${failures} of ${FINAL_REPEATS} runs.`);
  if (found.subject.kind === "bin") lines.push(...noteUnofficialFaults(shrunk));
  lines.push(describeRegressionTest(displayPath(testFile, directory), isPreempted));
  const snippetBudget = chooseHardeningBudget(budget, trials.remainingMs);
  lines.push(
    ...(await offerSnippet({ ...shrunk, folder }, found, headline, snippetBudget, directory, signal)),
  );
  const replayCommand = shortenReplayCommand(shrunk, folder, directory);
  if (replayCommand !== again) lines.push(...quoteScript(shrunk.options));
  output.print(`${lines.join("\n")}\n`);
  await saveCode(shrunk, folder, signal);
  printRun(withCommand(withWholeStory(shrunk, found), replayCommand), folder, context, { isBrief: true });
  return { ...shrunk, folder };
}

/**
 * Returns a note if the shrunk run still has faults that the official test does not inject. The shrinker has
 * tried to remove each fault. In real time, that does not prove that the failure needs them.
 */
function noteUnofficialFaults({ options }: CompletedRun): readonly string[] {
  const faults = selectUnofficial(options, listFaultNames(options));
  return faults.length === 0
    ? []
    : [render([phrase("faults-kept"), phrase("faults-unofficial", { faults })])];
}

function buildShrinkCommand({ options }: CompletedRun, folder: string, budgetSeconds: number): string {
  const { workloadFile, invariantsFile } = options;
  const workload = workloadFile === null ? [] : ["-w", workloadFile];
  const invariants = invariantsFile === null ? [] : ["--invariants", invariantsFile];
  const words = ["shrink", ...workload, ...invariants, "--budget", String(Math.ceil(budgetSeconds)), folder];
  return [getCliName(), ...words.map(shellQuote)].join(" ");
}

/**
 * Sometimes we find a cause in the shrunk run, but none in the original run. That cause may be a coincidence,
 * so we expand the explanation to show the whole shrunk run.
 */
function withWholeStory(shrunk: CompletedRun, found: CompletedRun): CompletedRun {
  const { outcome } = shrunk;
  if (outcome.kind === "crashed" || found.outcome.kind === "crashed") return shrunk;
  const [original] = found.outcome.judged.findings;
  const [first, ...others] = outcome.judged.findings;
  if (original === undefined || first === undefined || !isUnexplained(original) || isUnexplained(first))
    return shrunk;
  const findings = [expandAroundSubject(outcome.judged.run, first) ?? first, ...others];
  return { ...shrunk, outcome: { ...outcome, judged: { ...outcome.judged, findings } } };
}

function withCommand(run: CompletedRun, again: string): CompletedRun {
  const { outcome } = run;
  if (outcome.kind === "crashed") return { ...run, again };
  return { ...run, again, outcome: { ...outcome, judged: { ...outcome.judged, again } } };
}
