/**
 * Maps a seed to a run, by swarm testing (Groce, Zhang, Eide, Chen and Regehr, "Swarm Testing", ISSTA 2012).
 *
 * Each fault is enabled at random, independently of the others. Runs that always have every fault rarely
 * reach the states that a single fault leads to: heavy message loss, for example, masks the effect of
 * reordering. For the same reason, a sweep in virtual time gives each run a main fault, and often no other
 * that could mask it.
 *
 * A run is drawn as arguments of `glomers test`, so the sweep and its replay command cannot diverge. The
 * labels passed to `split` determine the random streams: changing one changes the run of every seed.
 */
import { type Subject, toSubjectArguments } from "@gossip-glomers/engine";
import { FAULT_KINDS, type LatencyDistribution, Random } from "@gossip-glomers/simulator";

/** The faults that a sweep can inject. */
export const SWEEP_FAULTS = [
  "partition",
  "one-way",
  "pause",
  "kill",
  "loss",
  "duplicate",
  "reorder",
  "slow",
  "straggle",
  "power-loss",
  "clock",
] as const;

export type SweepFault = (typeof SWEEP_FAULTS)[number];

/**
 * Most solutions keep their data in memory and trust their clocks, as the challenges allow. These faults would
 * fail them for a guarantee that they were not asked to give.
 */
export const OPT_IN_FAULTS: readonly SweepFault[] = ["kill", "power-loss", "clock"];

/**
 * The probability that a run has each fault. Real time allows only few runs, so it favours partitions, which
 * find the most bugs, and adds few other faults that could mask their effect.
 */
const FAULT_PROBABILITIES: {
  readonly [kind in Subject["kind"]]: { readonly others: number } & {
    readonly [fault in SweepFault]?: number;
  };
} = {
  module: { others: 0.5 },
  bin: { partition: 0.75, others: 0.2 },
};

/**
 * The faults that take messages or nodes away, and can therefore mask each other. The kinds of a family lead to
 * similar states, so they share one turn as a run's main fault. `duplicate` and `clock` take nothing away.
 */
const DISRUPTIVE_FAMILIES: readonly (readonly SweepFault[])[] = [
  ["partition", "one-way"],
  ["pause", "kill"],
  ["power-loss"],
  ["straggle"],
  ["loss", "reorder", "slow"],
];

/** The share of a sweep's runs in virtual time whose main fault is their only disruptive one. */
const SINGLE_FAULT_SHARE = 0.5;

/** The probability of each further disruptive fault in the other runs. With more, a cluster seldom works at all. */
const FURTHER_FAULT_PROBABILITY = 0.2;

/**
 * The mean interval between faults, as a fraction of the main phase. A fault that lasted the whole phase,
 * with every node paused, would leave nothing to check.
 */
const INTERVAL_FRACTIONS = [0.05, 0.1, 0.2];
/** The durations of a rotating partition. */
const PARTITION_SECONDS = [3, 5];
const REORDER_MS = [5, 50, 500];
const SLOW_MS = [50, 200, 500];
const MAX_DUPLICATE = 0.2;
/** Short pauses are many, which suits a busy node. On a quiet one, only a long pause meets another request. */
const PREEMPT_MS = [20, 100, 300];

/** A short sweep should not spend its few runs on a single node, which most faults cannot touch. */
const LAST_EARLY_SEED = 8;

const KEYED_WORKLOADS: ReadonlySet<string> = new Set(["kafka", "txn-list-append", "txn-rw-register"]);
/** Few keys cause more contention; many keys test that nodes keep them apart. */
const KEY_COUNTS = [2, 10];

/** The space of runs. Each seed picks one value from each list, and a subset of the faults. */
export interface SweepRange {
  /** The value of `-w`: a name, or the path of a file. */
  readonly workload: string;
  readonly subject: Omit<Subject, "args">;
  /** Whether the subject is a Go program in virtual time. */
  readonly isPreemptible?: boolean;
  /**
   * Whether early seeds have several nodes, and many runs in virtual time aim their faults, and all have a main
   * one. `simulate` goes without, because its users' tests name seeds.
   */
  readonly isTargeted?: boolean;
  readonly nodeCounts: readonly number[];
  readonly faults: readonly SweepFault[];
  readonly maxLoss: number;
  readonly latenciesMs: readonly number[];
  readonly distributions: readonly LatencyDistribution[];
  readonly rates: readonly number[];
  readonly timeLimitSeconds: number;
  readonly recoverySeconds: number;
  /** Arguments of `glomers test` that are added to every run. */
  readonly testArguments: readonly string[];
}

/**
 * Draws the arguments of `glomers test` for one seed. They do not include `--seed`.
 *
 * @param attempt - how many of the seed's draws have been rejected
 */
export function drawRun(range: SweepRange, seed: number, attempt = 0): readonly string[] {
  const { workload, subject, testArguments } = range;
  // A separate stream, so that these draws do not affect what the run itself draws from the seed.
  const swarm = Random.fromSeed(seed).split(attempt === 0 ? "swarm" : `swarm ${attempt}`);
  const nodeCount = drawNodeCount(range, seed, swarm.split("node count"));
  const faults = drawFaults(range, seed, swarm);

  const args = ["-w", workload, ...toSubjectArguments(subject)];
  args.push("--node-count", String(nodeCount));
  args.push("--rate", String(swarm.split("rate").choice(range.rates)));
  if (!testArguments.includes("--concurrency")) args.push("--concurrency", drawConcurrency(range, swarm));
  if (KEYED_WORKLOADS.has(workload) && !testArguments.includes("--key-count"))
    args.push("--key-count", String(swarm.split("key count").choice(KEY_COUNTS)));
  args.push("--time-limit", String(range.timeLimitSeconds));
  args.push("--recovery", String(range.recoverySeconds));
  args.push("--latency", String(swarm.split("latency").choice(range.latenciesMs)));
  args.push("--latency-dist", swarm.split("latency distribution").choice(range.distributions));

  // Maelstrom's random partitions rarely isolate a leader for long enough, so real time scripts its own.
  if (subject.kind === "bin" && nodeCount > 2 && faults.has("partition")) {
    args.push(...drawRotatingPartitions(nodeCount, range, swarm.split("turns")));
    faults.delete("partition");
  }
  args.push(...drawNemesisArguments((fault) => faults.has(fault), range, swarm));
  if (faults.has("loss")) args.push("--loss", drawProbability(range.maxLoss, swarm.split("loss")));
  if (faults.has("duplicate"))
    args.push("--duplicate", drawProbability(MAX_DUPLICATE, swarm.split("duplicate")));
  if (faults.has("reorder")) args.push("--reorder", String(drawStrength(swarm.split("reorder"), REORDER_MS)));
  // Slowness affects links between nodes, so it needs at least two.
  if (faults.has("slow") && nodeCount > 1) args.push("--slow", drawSlowNodes(nodeCount, swarm.split("slow")));
  if (range.isPreemptible === true && !testArguments.includes("--preempt"))
    args.push("--preempt", String(swarm.split("preempt").choice(PREEMPT_MS)));
  return [...args, ...testArguments];
}

function drawNodeCount({ nodeCounts, isTargeted }: SweepRange, seed: number, random: Random): number {
  const count = random.choice(nodeCounts);
  const clusters = nodeCounts.filter((candidate) => candidate > 1);
  const needsCluster = isTargeted === true && seed <= LAST_EARLY_SEED && clusters.length > 0;
  return count === 1 && needsCluster ? random.choice(clusters) : count;
}

function drawFaults(
  { faults, subject, isTargeted }: SweepRange,
  seed: number,
  swarm: Random,
): Set<SweepFault> {
  // A user who asks for a single fault wants it in every run.
  if (faults.length === 1) return new Set(faults);
  const probabilities = FAULT_PROBABILITIES[subject.kind];
  const mainFault =
    isTargeted === true && subject.kind === "module" ? drawMainFault(faults, seed) : undefined;
  const isSingle = swarm.split("single fault").float() < SINGLE_FAULT_SHARE;
  const getProbability = (fault: SweepFault): number => {
    const isDisruptive = DISRUPTIVE_FAMILIES.some((family) => family.includes(fault));
    if (mainFault === undefined || !isDisruptive) return probabilities[fault] ?? probabilities.others;
    if (fault === mainFault) return 1;
    return isSingle ? 0 : FURTHER_FAULT_PROBABILITY;
  };
  return new Set(faults.filter((fault) => swarm.split(fault).float() < getProbability(fault)));
}

/**
 * The families take turns, and so do the kinds of each, since independent draws can leave one out for dozens of
 * seeds. Returns undefined if no fault is disruptive.
 */
function drawMainFault(faults: readonly SweepFault[], seed: number): SweepFault | undefined {
  const families = DISRUPTIVE_FAMILIES.map((family) => family.filter((fault) => faults.includes(fault)));
  const enabledFamilies = families.filter((family) => family.length > 0);
  if (enabledFamilies.length === 0) return undefined;
  const round = Math.floor(seed / enabledFamilies.length);
  // In a fixed order, a shard could get the same family in every turn.
  const order = Random.fromSeed(round).split("families").shuffle(enabledFamilies);
  const family = order[seed % order.length];
  return family?.[round % family.length];
}

/** Some bugs need concurrent clients on one node, and others are masked by them. */
function drawConcurrency({ workload }: SweepRange, swarm: Random): string {
  // lin-kv needs at least 2n clients, and with more, most writes are overwritten before they are read.
  if (workload === "lin-kv") return "2n";
  return swarm.split("concurrency").choice(["1n", "2n", "4n"]);
}

/** Repeatedly isolates a random minority, for long enough that the majority can elect a new leader. */
function drawRotatingPartitions(
  nodeCount: number,
  { timeLimitSeconds }: SweepRange,
  random: Random,
): readonly string[] {
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  const length = random.choice(PARTITION_SECONDS);
  const starts: number[] = [];
  for (let start = 1; start < timeLimitSeconds; start += length + 1) starts.push(start);
  return starts.flatMap((start) => {
    const minority = random.shuffle(nodes).slice(0, Math.floor((nodeCount - 1) / 2));
    return ["--at", `${start}-${start + length}s cut ${minority.join(" ")}`];
  });
}

/** Draws the arguments for the faults that the nemesis starts and stops. */
function drawNemesisArguments(
  isEnabled: (fault: SweepFault) => boolean,
  { timeLimitSeconds, isTargeted, subject }: SweepRange,
  swarm: Random,
): readonly string[] {
  const kinds = FAULT_KINDS.filter(isEnabled);
  const args = [
    ...(isEnabled("partition") ? ["--nemesis", "partition"] : []),
    ...(kinds.length > 0 ? ["--faults", kinds.join(",")] : []),
  ];
  const seconds = swarm.split("interval").choice(INTERVAL_FRACTIONS) * timeLimitSeconds;
  const interval = String(Number(seconds.toPrecision(3)));
  if (args.length === 0) return [];
  const mayAim = isTargeted === true && subject.kind === "module";
  if (mayAim && swarm.split("aim").float() < 0.5) args.push("--aim");
  return [...args, "--nemesis-interval", interval];
}

/** Draws a low or a high rate: some bugs need one lost message, others the same message lost four times. */
function drawProbability(max: number, random: Random): string {
  return String(Math.max(0.01, Number((max * random.split("strength").choice([0.1, 1])).toFixed(2))));
}

function drawStrength(random: Random, strengths: readonly number[]): number {
  return random.split("strength").choice(strengths);
}

/** Slows down at least one node and up to a third of them, as in `n2=200,n0=50`. */
function drawSlowNodes(nodeCount: number, random: Random): string {
  const nodes = Array.from({ length: nodeCount }, (_, index) => `n${index}`);
  const count = 1 + random.split("count").integer(Math.ceil(nodeCount / 3));
  return random
    .split("nodes")
    .shuffle(nodes)
    .slice(0, count)
    .map((node) => `${node}=${drawStrength(random.split(node), SLOW_MS)}`)
    .join(",");
}
