/**
 * Reruns a virtual-time failure under different conditions, to learn what it depends on. Each rerun is an
 * *experiment*. Where applicable, we rerun:
 *
 * - without faults;
 * - without preemption;
 * - with muting. Maelstrom stops reading a node's output after certain errors, so this rerun shows
 *   Maelstrom's verdict.
 */
import {
  applyExperiments,
  dependsOnMuting,
  type Experiments,
  type FaultName,
  mayNeedPreemption,
  type Trial,
} from "@gossip-glomers/diagnostics";
import { getStatus, hasFailed, type RunResult, type TestOptions } from "@gossip-glomers/engine";
import { toExperimentsFile } from "@gossip-glomers/engine/stored";
import { listBaselineSends, listNemesisTurns } from "@gossip-glomers/simulator";
import { listFaultNames, selectUnofficial, withoutFaults } from "../run/fault-options.ts";
import { type CompletedRun, runForVerdict } from "../run/run-test.ts";
import { vary } from "../run/test.ts";

type TryVariant = (options: TestOptions) => Promise<Trial>;

/** Runs the experiments, and adds their results to the run's first finding and to its stored files. */
export async function withExperiments(run: CompletedRun, signal: AbortSignal): Promise<CompletedRun> {
  const { subject, options, outcome } = run;
  if (subject.kind === "bin" || outcome.kind === "crashed" || run.isExplored === true) return run;
  const { judged } = outcome;
  if (judged.valid !== false) return run;
  const faults = listFaultNames(options);
  if (faults.length === 0 && !needsPreemptionTrial(judged) && !needsMutingTrial(judged)) return run;

  // Replay the original message latencies and client order, so that a repeat cannot pass through a luckier
  // schedule.
  const baseline = {
    sends: listBaselineSends(outcome.events),
    nemesisTurns: listNemesisTurns(outcome.events),
  };
  const controls = { signal, baseline, mutesOutput: true };
  const runVariant = (variant: TestOptions) => runForVerdict(vary(run, { options: variant }), controls);
  const tryVariant: TryVariant = async (variant) => classifyRerun(await runVariant(variant), run);
  // Start the fault-free rerun before reading `findings`, which are computed lazily. The worker then simulates
  // while this thread computes them.
  const pendingFaultlessRun = faults.length === 0 ? null : runVariant(withoutFaults(options, faults));
  const hasError = judged.findings[0]?.severity === "error";
  const faultlessRun = await pendingFaultlessRun;
  if (!hasError) return run;

  const faultless = faultlessRun && classifyRerun(faultlessRun, run);
  const needed = faultless === "passed" ? await findNeededFaults(options, faults, tryVariant) : [];
  const experiments: Experiments = {
    withoutFaults: faultless,
    reproduced: faultlessRun !== null && faultless === "failed" ? listErrorKinds(faultlessRun) : [],
    needed,
    unofficial: selectUnofficial(options, needed.length > 0 ? needed : findJointlyNeeded(options, faults)),
    withoutPreemption: needsPreemptionTrial(judged) ? await tryVariant({ ...options, preemptMs: 0 }) : null,
    ...(needsMutingTrial(judged) && { withMuting: await tryVariant({ ...options, maelstromCompat: true }) }),
  };
  if (signal.aborted) return run;

  const findings = applyExperiments(judged.run, judged.findings, experiments);
  return {
    ...run,
    outcome: { ...outcome, judged: { ...judged, findings } },
    failsWithoutFaults: experiments.reproduced?.some((kind) => kind === findings[0]?.kind) === true,
    files: [...run.files, toExperimentsFile(experiments)],
  };
}

function needsPreemptionTrial({ run, findings: [first] }: RunResult): boolean {
  return first?.severity === "error" && mayNeedPreemption(run, first);
}

function needsMutingTrial({ findings }: RunResult): boolean {
  return findings.some(dependsOnMuting);
}

/** Returns each kind of fault without which the test passes. */
async function findNeededFaults(
  options: TestOptions,
  faults: readonly FaultName[],
  tryVariant: TryVariant,
): Promise<readonly FaultName[]> {
  if (faults.length === 1) return faults;
  const needed: FaultName[] = [];
  for (const fault of faults) {
    if ((await tryVariant(withoutFaults(options, [fault]))) === "passed") needed.push(fault);
  }
  return needed;
}

/**
 * Called if removing any one kind of fault still leaves the failure. If every fault is unofficial (never used
 * in an official test), the failure must depend on an unofficial fault, so we return them all. Otherwise
 * returns an empty list.
 */
function findJointlyNeeded(options: TestOptions, faults: readonly FaultName[]): readonly FaultName[] {
  return selectUnofficial(options, faults).length === faults.length ? faults : [];
}

function classifyRerun(trial: CompletedRun, original: CompletedRun): Trial {
  // If the rerun's only error is a data race, it has not reproduced the original wrong result.
  if (failsOnlyForRace(trial) && !failsOnlyForRace(original)) return "raced";
  const { outcome } = trial;
  if (outcome.kind === "crashed") return "undecided";
  const status = getStatus(outcome);
  if (hasFailed(status)) return "failed";
  return status === "valid" ? "passed" : "undecided";
}

function listErrorKinds({ outcome }: CompletedRun): readonly string[] {
  const findings = outcome.kind === "crashed" ? [] : outcome.judged.findings;
  return findings.filter(({ severity }) => severity === "error").map(({ kind }) => kind);
}

function failsOnlyForRace({ subject, outcome }: CompletedRun): boolean {
  const detectsRaces = subject.kind === "module" && subject.runtime.detectsRaces;
  if (!detectsRaces || outcome.kind === "crashed" || outcome.judged.valid !== false) return false;
  const errors = outcome.judged.findings.filter(({ severity }) => severity === "error");
  return errors.length > 0 && errors.every(({ kind }) => kind === "data-race");
}
