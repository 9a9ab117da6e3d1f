/** Makes a failing run small: what is left of it is what the bug needs. */
import type { Run } from "@gossip-glomers/checkers";
import type { TestOptions } from "@gossip-glomers/engine";
import { Random } from "@gossip-glomers/simulator";
import type { RunResult } from "../run/run-case.ts";
import { scriptIn } from "./changes.ts";
import { type Repeated, simplifyInRealTime } from "./real-time.ts";
import { simplify } from "./simplify.ts";
import type { Trials } from "./trials.ts";

/** How many small runs are taken apart. */
const SMALL_RUNS = 8;

/** The smallest run that was found to fail for the same cause; at worst the one that was given. */
export async function shrink(found: RunResult, trials: Trials): Promise<Repeated> {
  if (found.options.subject.kind === "bin") return simplifyInRealTime(found, trials);
  // What clients are told to do is seldom much, and what somebody looked for in it would be lost in another run.
  const isScripted = scriptIn(found.options).operations.length > 0;
  const small = isScripted ? null : await smallestOfSome(found, trials);
  // In virtual time it is the same each time.
  return { ran: small ?? (await simplify(found, trials)), failures: null };
}

/** Of some small runs, one may have nothing that can be left out, and yet be larger than what is left of another. */
async function smallestOfSome(found: RunResult, trials: Trials): Promise<RunResult | null> {
  let smallest: RunResult | null = null;
  let count = 0;
  for await (const run of smallRuns(found, trials)) {
    const small = await simplify(run, trials);
    if (smallest === null || lengthOf(small) < lengthOf(smallest)) smallest = small;
    if (++count === SMALL_RUNS) break;
  }
  return smallest;
}

/** How much there is to read. */
function lengthOf({ ending, options }: RunResult): number {
  if (ending.kind === "crashed") return 0;
  return Object.values(sizeOf(ending.judged.run, options)).reduce((sum, count) => sum + count, 0);
}

/** What is alike by chance takes so many to be seen. Where fewer show the failure, they are not tried. */
const MANY = 1000;

/** How many operations, about, and how many runs with so many are tried. */
const SIZES = [
  { operations: 4, runs: 300 },
  { operations: 8, runs: 300 },
  { operations: 16, runs: 200 },
  { operations: 40, runs: 100 },
  { operations: MANY, runs: 50 },
];

/** The share of the time after which the large run is taken apart instead. */
const LONGEST_SEARCH = 0.4;

/**
 * Small runs that fail as the large one does, those with the fewest operations first. Most bugs that show in a thousand operations on five nodes
 * show in five on two, if only one knew which. In virtual time such a run takes a millisecond or two; so hundreds of small ones are tried
 * before a large one is taken apart.
 */
async function* smallRuns(large: RunResult, trials: Trials): AsyncGenerator<RunResult> {
  const random = Random.fromSeed(large.seed).split("small worlds");
  let hasFailed = false;
  for (const { operations, runs } of SIZES) {
    if (hasFailed && operations === MANY) return;
    for (let run = 0; run < runs && trials.spent < LONGEST_SEARCH; run += 1) {
      const options = smaller(large.options, operations, random);
      const failure = await trials.failure({ options, seed: random.integer(2 ** 32) });
      if (failure === null) continue;
      hasFailed = true;
      yield failure;
    }
  }
}

function smaller(options: TestOptions, operations: number, random: Random): TestOptions {
  const nodes = options.nodes.slice(
    0,
    1 + random.integer(Math.min(options.nodes.length, operations > 8 ? 5 : 3)),
  );
  // Whether things happen at once or one after the other decides what can go wrong.
  const timeLimitSeconds = random.choice([0.1, 1, 5]);
  const clients = options.workload === "lin-kv" ? 2 : random.choice([1, 2]);
  return {
    ...options,
    nodes,
    concurrency: clients * nodes.length,
    rate: operations / timeLimitSeconds,
    timeLimitSeconds,
    latencyMs: random.choice([0, 10, options.latencyMs]),
    latencyDistribution: "constant",
    ...fewFaults(options, nodes, random),
    nemesisIntervalSeconds: timeLimitSeconds * random.choice([0.1, 0.3, 1]),
    keyCount: random.choice([1, 2]),
    maxTxnLength: Math.min(options.maxTxnLength, 2),
  };
}

/** At most two of the faults that the large run had. What befell few of its messages befalls half of them: there are so few here. */
function fewFaults(
  { nemesis, faults, loss, duplicate, reorderMs, slowMs: allSlow }: TestOptions,
  nodes: readonly string[],
  random: Random,
): Partial<TestOptions> {
  const slowMs = new Map([...allSlow].filter(([node]) => nodes.includes(node)));
  const had = [
    ...nemesis,
    ...faults,
    ...(loss > 0 ? ["loss"] : []),
    ...(duplicate > 0 ? ["duplicate"] : []),
    ...(reorderMs > 0 ? ["reorder"] : []),
    ...(slowMs.size > 0 ? ["slow"] : []),
  ];
  const kept = new Set<string>(random.shuffle(had).slice(0, random.choice([0, 1, 1, 2])));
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

/** What every run begins with. */
const SET_UP: ReadonlySet<unknown> = new Set(["init", "init_ok", "topology", "topology_ok"]);

interface Size {
  readonly nodes: number;
  readonly operations: number;
  readonly faults: number;
  readonly messages: number;
}

export function sizeOf(run: Run, options: TestOptions): Size {
  const { nodes, nemesis, faults, loss, duplicate, reorderMs, slowMs, script } = options;
  const harms = [loss, duplicate, reorderMs, slowMs.size].filter((harm) => harm > 0);
  return {
    nodes: nodes.length,
    operations: run.history.filter(({ type }) => type === "invoke").length,
    faults: harms.length + faults.length + nemesis.length + (script?.faults.length ?? 0),
    messages: [...run.messages.values()].filter(({ body }) => !SET_UP.has(Reflect.get(Object(body), "type")))
      .length,
  };
}

/** `3 nodes, 4 operations, 1 fault, 13 messages` */
export function sizeText(size: Size): string {
  return Object.entries(size)
    .map(([what, count]) => `${count} ${count === 1 ? what.slice(0, -1) : what}`)
    .join(", ");
}
