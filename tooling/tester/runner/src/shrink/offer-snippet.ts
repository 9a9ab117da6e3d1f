/** Stores a shrunk failure of a `server` module as a test for the project's own test runner. */
import { writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { hasOperations, type RunOutcome } from "@gossip-glomers/engine";
import { displayPath } from "@gossip-glomers/host/files/display-path";
import { readProgramFile } from "@gossip-glomers/host/files/read-sources";
import { readTools } from "@gossip-glomers/javascript/package-manifest";
import { resolveSubjectPath } from "@gossip-glomers/programs/resolve-subject";
import { listCrashes } from "@gossip-glomers/trace";
import { ifAccessible } from "@gossip-glomers/trace/file-system";
import { findFailureCause } from "../run/cause.ts";
import type { StoredRun } from "../run/run-and-store.ts";
import type { CompletedRun } from "../run/run-test.ts";
import type { Budget } from "./budget.ts";
import { getRun } from "./extract-script.ts";
import { aimTimedKills } from "./harden.ts";
import { renderSnippet, type TestRunner } from "./simulate-snippet.ts";
import { EVENTS_PER_NODE, Trials } from "./trials.ts";

/** The snippet is a text file, so that no test runner, linter or compiler picks it up from the store. */
const SNIPPET_FILE = "test.txt";

/** The random seeds together get about this many events, which take a few seconds on a slow machine. */
const EVENT_BUDGET = 40_000;

/** With fewer seeds, faults might make every run unavailable, and the test would fail for a correct node. */
const MIN_SEEDS = 3;

/**
 * Caps the seeds even if the runs have few events, because each run has other costs, such as its disk writes.
 */
const MAX_SEEDS = 12;

/**
 * Returns the line that offers the test, or no line if the program is not a `server` module.
 *
 * @param found - the run before it was shrunk
 * @param budget - limits the runs that adjust the script
 */
export async function offerSnippet(
  run: StoredRun,
  found: CompletedRun,
  title: string,
  budget: Budget,
  directory: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { subject, folder } = run;
  if (subject.kind !== "module" || subject.runtime.isServer !== true) return [];
  // Make the kills event-triggered only for this test, because that may change the diagnosis. The test needs
  // just the same kind of failure, whereas the report must keep its diagnosis.
  const failsAlike = (outcome: RunOutcome): boolean =>
    findFailureCause(outcome) === findFailureCause(run.outcome);
  const trials = new Trials(failsAlike, run, budget, { signal });
  const { options, seed } = await aimTimedKills(run, trials);
  const snippet = {
    title,
    file: relative(directory, await resolveSubjectPath(options.subject, directory)),
    // Restore the final phase even if the failure does not need it. Without it, a node that answers nothing
    // could pass.
    shrunk: { options: { ...options, finalPhase: found.options.finalPhase }, seeds: [seed] },
    random: hasOperations(found.options.script)
      ? null
      : { options: found.options, seeds: chooseSeeds(found) },
  };
  const file = join(folder, SNIPPET_FILE);
  const manifest = ifAccessible(() => readProgramFile(join(directory, "package.json"))) ?? "";
  writeFileSync(file, renderSnippet(snippet, chooseTestRunner(manifest)));
  return [`To keep the test, paste this into a test file: ${displayPath(file, directory)}`];
}

/** Lists the seed that found the bug, and as many others as fit the budget. */
function chooseSeeds({ outcome, options, seed }: CompletedRun): readonly number[] {
  const startCount = options.nodes.length + listCrashes(getRun(outcome)).length;
  const cost = outcome.events.length + startCount * EVENTS_PER_NODE;
  const count = Math.min(MAX_SEEDS, Math.max(MIN_SEEDS, Math.floor(EVENT_BUDGET / cost)));
  const seeds = new Set([seed]);
  for (let other = 1; seeds.size < count; other += 1) seeds.add(other);
  return [...seeds];
}

function chooseTestRunner(manifest: string): TestRunner {
  const { packages, scripts } = readTools(manifest);
  if (packages.includes("vitest")) return "vitest";
  if (packages.includes("jest")) return "@jest/globals";
  if (packages.includes("mocha")) return "mocha";
  const usesNodeTest = scripts.some((script) => script.split(" ").includes("--test"));
  // A project without a test runner gets the one that the manual uses.
  return usesNodeTest ? "node:test" : "vitest";
}
