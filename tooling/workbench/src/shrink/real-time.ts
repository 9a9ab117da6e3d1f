/**
 * Shrinks a failing run in real time, by parallel random search.
 *
 * Such runs mostly wait, so many run concurrently. Each is a random part of the best run so far, or a new
 * scenario from targeted-run.ts.
 *
 * Failures in real time are not deterministic, so a failing candidate is repeated. Its cost is its size
 * divided by the square of its failure rate: failing half of the time is as bad as being four times as long.
 *
 *     size   failed repetitions   cost
 *     300    4 of 4               300
 *     200    3 of 4               356
 *     100    2 of 4               400
 *
 * The probabilities and weights in this file are heuristics. They affect how fast the search is and how small
 * its result, but never whether the result fails. `node bench/variants.ts stale_raft` measures a change.
 */

import { availableParallelism } from "node:os";
import {
  isMaelstromWorkload,
  isTransactional,
  type TestOptions,
  toTestArguments,
} from "@gossip-glomers/engine";
import { Random, seconds } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-case.ts";
import {
  getScript,
  withLatency,
  withoutNode,
  withReliableNetwork,
  withRoundedTimes,
  withScript,
  withShorterGaps,
} from "./changes.ts";
import { extractScript, findCitedTimes } from "./extract-script.ts";
import { collectOperations, drawTargetedRun } from "./targeted-run.ts";
import type { Trials } from "./trials.ts";

const CONCURRENT_RUNS = 12 * availableParallelism();

/** The number of repetitions that estimate a candidate's failure rate during the search. */
const REPEATS = 4;

/** The number of repetitions for each finalist. */
export const FINAL_REPEATS = 10;

/** The number of latest improvements that are measured again at the end. */
const FINALIST_COUNT = 3;

/** While the best cost is above this, a candidate is a new targeted run with the probability below. */
const LARGE_COST = 800;
const TARGETED_RUN_PROBABILITY = 0.8;

/** A worker stops if this many draws in a row are too large to beat the best run. */
const MAX_DRAWS = 100;

const MAX_RUNS_WITHOUT_PROGRESS = 3 * CONCURRENT_RUNS;

/** The chance to keep an operation that is neither cited nor shortly before the failure. */
const KEEP_OLD_OPERATION_PROBABILITY = 0.05;

/** The size of a run is counted in characters of its replay command. Nodes and seconds add to it. */
const SIZE_PER_NODE = 20;
const SIZE_PER_SECOND = 4;

export interface ShrinkResult {
  readonly run: CompletedRun;
  /** How many of `FINAL_REPEATS` repetitions failed. Null if that was not measured. */
  readonly failures: number | null;
}

interface BestRun {
  readonly run: CompletedRun;
  /** The scripted options from which the next candidates are drawn. */
  readonly options: TestOptions;
  readonly cost: number;
}

/** Draws a candidate. It may be larger than the best run. */
type DrawCandidate = (best: BestRun) => TestOptions;

export async function simplifyInRealTime(found: CompletedRun, trials: Trials): Promise<ShrinkResult> {
  const unchanged: ShrinkResult = { run: found, failures: null };
  if (found.outcome.kind === "crashed") return unchanged;
  const random = Random.fromSeed(found.seed).split("parts");
  const original = withScript(found.options, extractScript(found.outcome.judged.run, found.options));
  const pool = collectOperations(found, found.outcome.judged.run);
  // A scripted run is usually small already, and a new scenario would lose the one that the user wrote.
  const mayTarget =
    getScript(found.options).operations.length === 0 &&
    pool.successes.length > 0 &&
    original.nodes.length > 1;
  const draw: DrawCandidate = (best) =>
    mayTarget && best.cost > LARGE_COST && random.float() < TARGETED_RUN_PROBABILITY
      ? drawTargetedRun(original, pool, random)
      : drawSubRun(best.options, findCitedTimes(best.run), random);

  // The original's failure rate is unknown, so any candidate that fails again is an improvement.
  const start = { run: found, options: original, cost: Number.POSITIVE_INFINITY };
  const improvements = await searchImprovements(start, draw, trials);

  // Among so many candidates, some failed repeatedly by luck, so the best are measured again.
  const finalists = await Promise.all(
    improvements.slice(-FINALIST_COUNT).map((run) => measureFailures(run, trials)),
  );
  // A tie goes to the later improvement. If no finalist fails again, the original run is kept.
  let cheapest = unchanged;
  for (const finalist of finalists.toReversed()) {
    if (computeFinalCost(finalist) < computeFinalCost(cheapest)) cheapest = finalist;
  }
  return cheapest;
}

/** Returns a failing run of each candidate that was the best so far, in the order of falling cost. */
async function searchImprovements(
  start: BestRun,
  draw: DrawCandidate,
  trials: Trials,
): Promise<readonly CompletedRun[]> {
  // All workers share these variables, so `best` can change during any `await`.
  let best = start;
  let runsWithoutProgress = 0;
  const improvements: CompletedRun[] = [];

  const evaluate = async (options: TestOptions): Promise<void> => {
    const candidate = { options, seed: start.run.seed };
    const size = computeSize(options);
    // Most candidates pass, so one run decides whether the repetitions are worth their time.
    const firstFailure = await trials.tryCandidate(candidate);
    if (firstFailure === null || size >= best.cost) return;
    const failingRuns = (await trials.repeat(candidate, REPEATS)).filter(passesWhenFixed);
    const cost = computeCost(size, failingRuns.length / REPEATS);
    const [run] = failingRuns;
    if (run === undefined || cost >= best.cost) return;
    best = { run, options, cost };
    improvements.push(run);
    runsWithoutProgress = 0;
  };
  const work = async (): Promise<void> => {
    while (runsWithoutProgress < MAX_RUNS_WITHOUT_PROGRESS && !trials.mustStop()) {
      const options = drawPromisingCandidate(best, draw);
      if (options === null) return;
      await evaluate(options);
      runsWithoutProgress += 1;
    }
  };
  await Promise.all(Array.from({ length: CONCURRENT_RUNS }, work));
  return improvements;
}

/** A cost is never below the size, so only a candidate smaller than the best cost can be an improvement. */
function drawPromisingCandidate(best: BestRun, draw: DrawCandidate): TestOptions | null {
  for (let draws = 0; draws < MAX_DRAWS; draws += 1) {
    const options = draw(best);
    if (computeSize(options) < best.cost) return options;
  }
  return null;
}

async function measureFailures(run: CompletedRun, trials: Trials): Promise<ShrinkResult> {
  const failures = (await trials.repeat(run, FINAL_REPEATS)).length;
  return { run, failures: trials.isInterrupted ? null : failures };
}

/** The cost is infinite for a run that never failed. */
function computeCost(size: number, failureRate: number): number {
  return size / failureRate ** 2;
}

function computeFinalCost({ run, failures }: ShrinkResult): number {
  return computeCost(computeSize(run.options), (failures ?? 0) / FINAL_REPEATS);
}

/** Whether a correct node may reject operations during a fault, to stay consistent. */
function mayRejectOperations(workload: string): boolean {
  return workload === "lin-kv" || isTransactional(workload) || !isMaelstromWorkload(workload);
}

/**
 * Whether a correct node could pass this run. A run in which one type of operation never succeeds is invalid,
 * so each type must succeed before the first fault.
 */
function passesWhenFixed({ outcome, options }: CompletedRun): boolean {
  if (outcome.kind === "crashed" || !mayRejectOperations(options.workload)) return true;
  const { history } = outcome.judged.run;
  const firstFault = history.findIndex(({ process }) => process === "nemesis");
  const beforeFaults = firstFault < 0 ? history : history.slice(0, firstFault);
  const succeededBeforeFaults = new Set(beforeFaults.filter(({ type }) => type === "ok").map(({ f }) => f));
  return history.every(({ f, process }) => process === "nemesis" || succeededBeforeFaults.has(f));
}

const LATENCIES_MS = [0, 10, 100];
const MAX_GAPS_SECONDS = [0.5, 1, 2, 3];
const DECIMAL_PLACES = [0, 1, 2];

/** Draws a part of a run, possibly with fewer nodes, a simpler network and shorter gaps. */
function drawSubRun(original: TestOptions, citedTimes: ReadonlySet<number>, random: Random): TestOptions {
  let part = original;
  const nodesToRemove = random.choice([0, 0, 1, 2]);
  for (let removed = 0; removed < nodesToRemove; removed += 1) {
    const removable = findUncitedNodes(part, citedTimes);
    if (removable.length > 0) part = withoutNode(part, random.choice(removable));
  }
  part = drawSubScript(part, citedTimes, random);
  if (random.float() < 0.7) part = withReliableNetwork(part);
  if (random.float() < 0.2) part = withLatency(part, random.choice(LATENCIES_MS));
  if (random.float() < 0.3) part = withShorterGaps(part, random.choice(MAX_GAPS_SECONDS));
  if (random.float() < 0.5) part = withRoundedTimes(part, random.choice(DECIMAL_PLACES));
  return part;
}

/**
 * Samples the operations and faults. Cited operations are always kept, and everything after them is dropped.
 */
function drawSubScript(original: TestOptions, citedTimes: ReadonlySet<number>, random: Random): TestOptions {
  const { operations, faults } = getScript(original);
  // Each type of operation has its own probability, because a whole type, such as reads, is often irrelevant.
  const keepProbabilities = new Map<string, number>();
  for (const f of new Set(operations.map(({ f }) => f)))
    keepProbabilities.set(f, random.choice([0, 0, 0.3, 0.6, 0.9]));
  const keepFaultProbability = random.choice([0.5, 1]);
  const end = Math.max(...(citedTimes.size > 0 ? citedTimes : operations.map(({ at }) => at)));
  // Operations shortly before the failure are the most likely to matter.
  const recent = end - seconds(random.choice([2, 4, 8, 16]));
  const isKept = (at: number, f: string): boolean => {
    if (citedTimes.has(at)) return true;
    if (at > end) return false;
    if (at < recent) return random.float() < KEEP_OLD_OPERATION_PROBABILITY;
    return random.float() < (keepProbabilities.get(f) ?? 0);
  };
  return withScript(original, {
    operations: operations.filter(({ at, f }) => isKept(at, f)),
    faults: faults
      .filter(({ from }) => from < end && random.float() < keepFaultProbability)
      // The final phase heals all faults, so one that outlasts the operations needs no end of its own.
      .map((fault) => (fault.to < end ? fault : { ...fault, to: Number.POSITIVE_INFINITY })),
  });
}

/** Returns the nodes that received none of the cited operations. */
function findUncitedNodes(options: TestOptions, citedTimes: ReadonlySet<number>): readonly string[] {
  const { nodes } = options;
  const cited = getScript(options).operations.filter(({ at }) => citedTimes.has(at));
  return nodes.filter((_, index) => cited.every(({ thread }) => thread % nodes.length !== index));
}

/** The length of the replay command, plus a penalty for each node and each second. */
function computeSize(options: TestOptions): number {
  const { operations } = getScript(options);
  const lastSeconds = Math.max(0, ...operations.map(({ at }) => at / 1e9));
  // The first four arguments, workload and program, are the same for all candidates.
  const command = toTestArguments(options).slice(4).join(" ");
  return command.length + SIZE_PER_NODE * options.nodes.length + SIZE_PER_SECOND * lastSeconds;
}
