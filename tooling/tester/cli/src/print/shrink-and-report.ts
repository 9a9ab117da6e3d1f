/** Shrinks a failure for `shrink`, `sweep` and `explore`, and prints the result. */
import { expandAroundTopic, isUnexplained, phrase, render } from "@gossip-glomers/diagnostics";
import { shellQuote } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { getCliName } from "@gossip-glomers/runner/cli-name";
import { shrinkFailure } from "@gossip-glomers/runner/explain/shrink-failure";
import { listFaultNames, selectUnofficial } from "@gossip-glomers/runner/run/fault-options";
import type { StoredRun } from "@gossip-glomers/runner/run/run-and-store";
import type { CompletedRun } from "@gossip-glomers/runner/run/run-test";
import type { Budget } from "@gossip-glomers/runner/shrink/budget";
import { offerSnippet } from "@gossip-glomers/runner/shrink/offer-snippet";
import { describeRegressionTest } from "@gossip-glomers/runner/shrink/regression-test";
import { quoteScript, shortenReplayCommand } from "@gossip-glomers/runner/shrink/script-file";
import { FINAL_REPEATS } from "@gossip-glomers/runner/shrink/shrink";
import { measure } from "@gossip-glomers/runner/shrink/size";
import type { Context } from "../terminal/context.ts";
import { printRun } from "./print-run.ts";
import { describeProgress } from "./shrink-text.ts";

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
  const result = await shrinkFailure(found, budget, { root, version }, directory, signal);
  const { folder, headline, failures, remainingBudget } = result;
  const shrunk = { ...result.run, folder };

  const budgetSeconds = result.isLimitedByTime ? budget.ms / 1000 : null;
  // A budget that counts events has a time limit too, which is already several times the usual duration.
  // Suggest that limit without multiplying it.
  const nextSeconds = budgetSeconds === null ? budget.ms / 1000 : budgetSeconds * BUDGET_GROWTH;
  const command = buildShrinkCommand(shrunk, displayPath(folder, directory), nextSeconds);
  const lines = describeProgress({
    seed: found.seed,
    runCount: result.runCount,
    before: measure(found),
    after: measure(shrunk),
    timeout: result.hasRunOutOfBudget ? { budgetSeconds, command } : null,
  });
  if (failures !== null) lines.push(`It fails in ${failures} of ${FINAL_REPEATS} runs.`);
  if (found.subject.kind === "bin") lines.push(...noteUnofficialFaults(shrunk));
  lines.push(describeRegressionTest(displayPath(result.testFile, directory), result.isPreempted));
  lines.push(...(await offerSnippet(shrunk, found, headline, remainingBudget, directory, signal)));
  const replayCommand = shortenReplayCommand(shrunk, folder, directory);
  if (replayCommand !== shrunk.again) lines.push(...quoteScript(shrunk.options));
  output.print(`${lines.join("\n")}\n`);
  printRun(withCommand(withWholeRunShown(shrunk, found), replayCommand), folder, context, { isBrief: true });
  return shrunk;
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
function withWholeRunShown(shrunk: CompletedRun, found: CompletedRun): CompletedRun {
  const { outcome } = shrunk;
  if (outcome.kind === "crashed" || found.outcome.kind === "crashed") return shrunk;
  const [original] = found.outcome.judged.findings;
  const [first, ...others] = outcome.judged.findings;
  if (original === undefined || first === undefined || !isUnexplained(original) || isUnexplained(first))
    return shrunk;
  const findings = [expandAroundTopic(outcome.judged.run, first) ?? first, ...others];
  return { ...shrunk, outcome: { ...outcome, judged: { ...outcome.judged, findings } } };
}

function withCommand(run: CompletedRun, again: string): CompletedRun {
  const { outcome } = run;
  if (outcome.kind === "crashed") return { ...run, again };
  return { ...run, again, outcome: { ...outcome, judged: { ...outcome.judged, again } } };
}
