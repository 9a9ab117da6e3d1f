/** `glomers shrink`: shrinks a stored failing run. */

import { resolve } from "node:path";
import { OptionError, option, positiveNumber, selectWorkload, textOption } from "@gossip-glomers/engine";
import { createProgram } from "@gossip-glomers/programs/program";
import { runTest } from "@gossip-glomers/runner/explain/run-and-explain";
import { admitRun } from "@gossip-glomers/runner/memory/admit-run";
import { chooseBudget, REAL_TIME_SECONDS } from "@gossip-glomers/runner/shrink/budget";
import { reproduceFailure } from "@gossip-glomers/runner/shrink/reproduce";
import { leadsWith } from "@gossip-glomers/runner/shrink/same-failure";
import { findStoredCase, loadStoredCase, readLeadingError } from "@gossip-glomers/runner/shrink/stored-case";
import { findLatestRun } from "@gossip-glomers/runner/store/find-runs";
import { loadInvariants } from "@gossip-glomers/runner/workload/load-invariants";
import { resolveNamedWorkload } from "@gossip-glomers/runner/workload/named-workload";
import { announceFailure, SHRINKING } from "../print/progress.ts";
import { shrinkAndReport } from "../print/shrink-and-report.ts";
import { toSurroundings } from "../program/surroundings.ts";
import { defineCommand } from "../terminal/command.ts";
import { exitCode, exitCodeForOutcome } from "../terminal/exit-code.ts";
import { storedRunWorkloadOption } from "./stored-run-workload.ts";

export const shrink = defineCommand({
  description:
    "Repeats a failing run with fewer nodes, operations and faults, as long as it fails for the same cause. Stores the smallest " +
    "run, and a test that reproduces the failure.",
  operands: [["[run]", "folder of a run, or the seed of a stored run; by default the latest run"]],
  options: {
    workload: storedRunWorkloadOption,
    invariantsFile: option({
      flags: "--invariants <file>",
      parse: (text: string) => text,
      description: "the invariants file; required if the run used one",
    }),
    budgetSeconds: option({
      flags: "--budget <s>",
      parse: positiveNumber,
      description: `time limit in seconds; by default a fixed amount of work, or ${REAL_TIME_SECONDS} in real time`,
    }),
    store: textOption("--store <dir>", "folder for stored runs", "store"),
  },
  help: `Examples:
  glomers shrink                    the latest run
  glomers shrink 17                 the run of seed 17 from a sweep
  glomers shrink -w ./lock.ts 17    a run of your own workload

Exit codes:
  Same as for glomers test, applied to the shrunk run; 0 if the original run does not fail`,
  read: ({ operands: [run = null], values }) => ({ run, ...values }),
  async run(options, context) {
    const { output, directory, interruption, readFile } = context;
    const named = await resolveNamedWorkload(options.workload, directory);
    const run = options.run ?? findLatestRun(resolve(directory, options.store), options.store);
    const folder = findStoredCase(run, options.store, directory);
    await admitRun(folder, directory);
    const recorded = loadStoredCase(folder, readFile, named);
    const { invariantsFile } = options;
    if (invariantsFile === null && recorded.options.invariantsFile !== null) {
      throw new OptionError(
        `The run used an invariants file, which glomers does not load automatically: add --invariants ${recorded.options.invariantsFile}`,
      );
    }
    const subject = await createProgram(recorded.options.subject, toSurroundings(context)).load();
    const stored = {
      subject,
      workload: selectWorkload(recorded.options.workload, named?.workload),
      invariants: await loadInvariants(invariantsFile, directory),
      options: { ...recorded.options, invariantsFile },
      seed: recorded.seed,
    };
    // In real time, the same seed can fail in different ways. Read the stored diagnosis, so that we can try
    // to reproduce that particular failure.
    const diagnosis = subject.kind === "bin" ? readLeadingError(folder, named) : null;
    const found = await reproduceFailure(stored, diagnosis, (test) =>
      runTest(test, { signal: interruption.signal }),
    );
    if (found === null) {
      if (interruption.cause !== null) return interruption.cause.code;
      output.print("The run does not fail, so there is nothing to shrink.");
      return exitCode.valid;
    }
    if (diagnosis !== null && found.outcome.kind === "judged" && !leadsWith(found.outcome, diagnosis)) {
      output.printError("note: the stored failure did not recur, so another failure of this seed is shrunk");
    }
    announceFailure(found.outcome, SHRINKING, output);
    const budget = chooseBudget(subject, options.budgetSeconds);
    const small = await shrinkAndReport(found, budget, resolve(directory, options.store), context);
    return interruption.cause?.code ?? exitCodeForOutcome(small.outcome);
  },
});
