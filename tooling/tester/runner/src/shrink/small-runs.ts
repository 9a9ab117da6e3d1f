/**
 * Tries to reproduce a known failure in small random runs. The shrinker uses these runs as extra starting
 * points.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import { Random } from "@gossip-glomers/simulator";
import type { CompletedRun } from "../run/run-test.ts";
import type { TestCase } from "../run/test.ts";
import type { Trials } from "./trials.ts";

/**
 * The largest run size to try. Bugs that depend on a random collision need about this many operations. We
 * skip this size if a smaller run reproduces the failure.
 */
const MAX_OPERATIONS = 1000;

/** The approximate sizes to try, and the number of runs for each. */
const SIZES = [
  { operations: 4, runs: 300 },
  { operations: 8, runs: 300 },
  { operations: 16, runs: 200 },
  { operations: 40, runs: 100 },
  { operations: MAX_OPERATIONS, runs: 50 },
];

/**
 * The fraction of the remaining budget that this search may use. The rest is reserved for shrinking the runs
 * that it finds.
 */
const SEARCH_SHARE = 0.5;

/**
 * Yields small random runs that fail like the large one, in order of size.
 *
 * Most bugs that show with a thousand operations on five nodes also show with the right five operations on
 * two (the small-scope hypothesis). Such a run takes a millisecond or two, so hundreds can be tried.
 */
export async function* findSmallFailures(large: TestCase, trials: Trials): AsyncGenerator<CompletedRun> {
  const random = Random.fromSeed(large.seed).split("small worlds");
  const deadline = trials.budgetUsed + SEARCH_SHARE * (1 - trials.budgetUsed);
  let hasFailed = false;
  for (const { operations, runs } of SIZES) {
    if (hasFailed && operations === MAX_OPERATIONS) return;
    for (let run = 0; run < runs && trials.budgetUsed < deadline; run += 1) {
      const options = drawSmallRun(large.options, operations, random);
      const failure = await trials.tryCandidate({ options, seed: random.integer(2 ** 32) });
      if (failure === null) continue;
      hasFailed = true;
      yield failure;
    }
  }
}

function drawSmallRun(options: TestOptions, operations: number, random: Random): TestOptions {
  // Use at most five nodes, and at most three if there are very few operations.
  const maxNodes = Math.min(options.nodes.length, operations > 8 ? 5 : 3);
  const nodes = options.nodes.slice(0, 1 + random.integer(maxNodes));
  // Vary the duration, because some bugs need overlapping operations and others need sequential ones.
  const timeLimitSeconds = random.choice([0.1, 1, 5]);
  // lin-kv needs at least two clients per node.
  const clients = options.workload === "lin-kv" ? 2 : random.choice([1, 2]);
  return {
    ...options,
    nodes,
    concurrency: clients * nodes.length,
    rate: operations / timeLimitSeconds,
    timeLimitSeconds,
    latencyMs: random.choice([0, 10, options.latencyMs]),
    latencyDistribution: "constant",
    ...drawFewFaults(options, nodes, random),
    nemesisIntervalSeconds: timeLimitSeconds * random.choice([0.1, 0.3, 1]),
    keyCount: random.choice([1, 2]),
    maxTxnLength: Math.min(options.maxTxnLength, 2),
  };
}

/**
 * Keeps at most two of the large run's faults. Loss and duplication rates may rise to 50 %, because a small
 * run has few messages for them to affect.
 */
function drawFewFaults(
  { nemesis, faults, loss, duplicate, reorderMs, slowMs: allSlow }: TestOptions,
  nodes: readonly string[],
  random: Random,
): Partial<TestOptions> {
  const slowMs = new Map([...allSlow].filter(([node]) => nodes.includes(node)));
  const original: string[] = [...nemesis, ...faults];
  if (loss > 0) original.push("loss");
  if (duplicate > 0) original.push("duplicate");
  if (reorderMs > 0) original.push("reorder");
  if (slowMs.size > 0) original.push("slow");
  const kept = new Set(random.shuffle(original).slice(0, random.choice([0, 1, 1, 2])));
  return {
    nemesis: nemesis.filter((kind) => kept.has(kind)),
    faults: faults.filter((kind) => kept.has(kind)),
    loss: kept.has("loss") ? random.choice([loss, 0.5]) : 0,
    duplicate: kept.has("duplicate") ? random.choice([duplicate, 0.5]) : 0,
    reorderMs: kept.has("reorder") ? reorderMs : 0,
    slowMs: kept.has("slow") ? slowMs : new Map(),
    script: null,
  };
}
