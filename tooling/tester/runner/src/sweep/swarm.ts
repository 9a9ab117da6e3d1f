/**
 * Maps a seed to a run, by swarm testing (Groce, Zhang, Eide, Chen and Regehr, "Swarm Testing", ISSTA 2012).
 *
 * Each fault is enabled at random, independently of the others. Enabling every fault in every run would miss
 * states, because faults mask each other. For example, heavy message loss hides the effect of reordering.
 *
 * For the same reason, a virtual-time sweep gives each run one main fault, and often disables the faults that
 * could mask it. Other runs inject many faults, but so briefly that the cluster keeps working.
 */
import {
  assertOptionsTakeEffect,
  countScriptedClients,
  listGivenOptions,
  OptionError,
  parseScript,
  parseTestArguments,
  type Subject,
  selectWorkload,
  type TestOptions,
  toSubjectArguments,
  type Workload,
} from "@gossip-glomers/engine";
import { FAULT_KINDS, type LatencyDistribution, Random } from "@gossip-glomers/simulator";
import { BRIEF_FAULT_KINDS } from "@gossip-glomers/simulator/vocabulary";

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
 * These faults are off by default. The challenges allow a solution to keep its data in memory and trust its
 * clock. Most solutions do, so these faults would fail them unfairly.
 */
export const OPT_IN_FAULTS: readonly SweepFault[] = ["kill", "power-loss", "clock"];

/**
 * The probability of enabling each fault in a run. Partitions find the most bugs, so a real-time sweep spends
 * most of its few runs on them. It seldom adds other faults, because they could mask a partition's effect.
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
 * Faults that disrupt messages or nodes, and can therefore mask each other. A sweep picks each run's main
 * fault from these families in rotation. Faults are grouped into a family if they lead to similar states.
 * `duplicate` and `clock` are not disruptive.
 */
const DISRUPTIVE_FAMILIES: readonly (readonly SweepFault[])[] = [
  ["partition", "one-way"],
  ["pause", "kill"],
  ["power-loss"],
  ["straggle"],
  ["loss", "reorder", "slow"],
];

/** In a virtual-time sweep, this share of runs gets the main fault and no other disruptive fault. */
const SINGLE_FAULT_SHARE = 0.5;

/**
 * The probability of each additional disruptive fault, in runs that may have several. With a higher value,
 * the cluster would seldom work at all.
 */
const FURTHER_FAULT_PROBABILITY = 0.2;

/**
 * The choices for the mean interval between faults, as fractions of the main phase. We keep them small: if
 * one fault paused every node for the whole phase, there would be nothing to check.
 */
const INTERVAL_FRACTIONS = [0.05, 0.1, 0.2];
/** The durations of a rotating partition. */
const PARTITION_SECONDS = [3, 5];
const REORDER_MS = [5, 50, 500];
const SLOW_MS = [50, 200, 500];
const MAX_DUPLICATE = 0.2;
/**
 * The choices for `--preempt`. Frequent short pauses suit a busy node. A quiet node needs long pauses, so
 * that another request arrives during the pause.
 */
const PREEMPT_MS = [20, 100, 300];

/**
 * Seeds up to this one avoid single-node clusters, which most faults cannot affect, so that a short sweep
 * does not waste its few runs.
 */
const LAST_EARLY_SEED = 8;

/**
 * These workloads never get a moving cut (a partition that isolates each new leader), because their solutions
 * usually have no leader.
 */
const LEADERLESS_WORKLOADS: ReadonlySet<string> = new Set([
  "echo",
  "unique-ids",
  "broadcast",
  "g-set",
  "g-counter",
  "pn-counter",
  "kafka",
  "txn-rw-register",
]);

/** The share of runs whose main fault is a moving cut. Does not apply to `LEADERLESS_WORKLOADS`. */
const MOVING_CUT_SHARE = 0.4;

/**
 * The choices for lin-kv clients per node under a moving cut. Most clients are stuck waiting for a timeout,
 * so we need many to sustain the request rate.
 *
 * More clients also use more keys, so the final reads can usually still detect a lost write. The drawback is
 * that few clients read during the main phase.
 */
const MOVING_CUT_LIN_KV_CLIENTS = [2, 20, 20, 20];

/**
 * Among lin-kv runs with a moving cut, this share uses a high load and gives each client its own key. On a
 * shared key, a lost write is usually overwritten before anyone notices.
 */
const MOVING_CUT_OWN_KEYS_SHARE = 0.25;

/** The share of eligible seeds that use `--brief-faults`. See `Swarm.hasBriefFaults`. */
const BRIEF_FAULTS_SHARE = 0.6;

/**
 * How often `#drawBusyRun` picks the smallest fault-tolerant cluster. Small clusters are cheaper to simulate,
 * and it takes fewer simultaneous faults to affect a majority.
 */
const SMALLEST_CLUSTER_SHARE = 0.7;

/** Among lin-kv runs with brief faults, this share gives each client its own key to update. */
const BRIEF_OWN_KEYS_SHARE = 0.5;

/** The share of lin-kv's seeds that get a second run, in which each client updates its own key. */
const OWN_KEYS_SHARE = 0.1;

/** Clients per node in a run from `drawOwnKeys`. With fewer, all clients may end up waiting for a timeout. */
const OWN_KEYS_CLIENTS_PER_NODE = 4;

const KEYED_WORKLOADS: ReadonlySet<string> = new Set(["kafka", "txn-list-append", "txn-rw-register"]);
/** Few keys cause more contention; many keys test that nodes keep them apart. */
const KEY_COUNTS = [2, 10];

/** The share of kafka's seeds whose logs grow long enough to span a node's pages or segments. */
const LONG_LOGS_SHARE = 0.2;
const LONG_LOG_LENGTH = 1024;

/** The space of runs. Each seed picks one value from each list, and a subset of the faults. */
export interface SweepRange {
  /** The value of `-w`: a name, or the path of a file. */
  readonly workload: string;
  readonly subject: Subject;
  /** Whether the subject runs in virtual time and has goroutines or threads to preempt. */
  readonly isPreemptible?: boolean;
  /**
   * Enables the bug-finding heuristics: early seeds use several nodes, and virtual-time runs get a main fault
   * and often use `--aim`. `simulate` leaves this off, because users' tests depend on specific seeds.
   */
  readonly isTargeted?: boolean;
  readonly nodeCounts: readonly number[];
  /** Whether `testArguments` names the nodes, in which case the counts do not apply. */
  readonly hasNamedNodes?: boolean;
  readonly faults: readonly SweepFault[];
  readonly maxLoss: number;
  readonly latenciesMs: readonly number[];
  readonly distributions: readonly LatencyDistribution[];
  readonly rates: readonly number[];
  readonly timeLimitSeconds: number;
  /** If set, virtual time waits this long. By default, the recovery is as in `glomers test`. */
  readonly recoverySeconds?: number;
  /** Arguments of `glomers test` for every run. These options are never randomized. */
  readonly testArguments: readonly string[];
}

type Changes = { -readonly [name in keyof TestOptions]?: TestOptions[name] };

/** Maps the seeds of a sweep to their options. */
export class Swarm {
  readonly #range: SweepRange;
  readonly #workload: Workload;
  /**
   * The base options for each node count, before randomization. They are parsed separately because
   * `--concurrency 2n` and scripts depend on the node count.
   */
  readonly #clusters: readonly TestOptions[];
  readonly #givenOptions: readonly string[];

  /**
   * @param workload - required if the range names a file
   * @throws {OptionError} if one of the range's arguments is invalid
   */
  constructor(range: SweepRange, workload: Workload = selectWorkload(range.workload)) {
    this.#range = range;
    this.#workload = workload;
    this.#clusters = range.nodeCounts.map((nodeCount) => parseCluster(range, nodeCount, workload));
    this.#givenOptions = listGivenOptions(range.testArguments);
  }

  /** @throws {OptionError} if one of the range's arguments can affect no run */
  assertOptionsTakeEffect(): void {
    const { faults, isPreemptible } = this.#range;
    const largest = this.#clusters.reduce((a, b) => (b.nodes.length > a.nodes.length ? b : a));
    const options = this.#applyChanges(largest, {
      nemesis: faults.includes("partition") ? ["partition"] : [],
      faults: FAULT_KINDS.filter((kind) => faults.includes(kind)),
    });
    assertOptionsTakeEffect(options, isPreemptible);
    if (options.maxDown === "minority" && !canSpareNode(largest))
      throw new OptionError("--max-down minority allows no kill with fewer than three nodes");
  }

  /** @param attempt - how many of the seed's draws have been rejected */
  draw(seed: number, attempt = 0): TestOptions {
    // Use a separate random stream, so that choosing the options does not affect the run's own random
    // numbers.
    const random = Random.fromSeed(seed).split(attempt === 0 ? "swarm" : `swarm ${attempt}`);
    if (this.hasBriefFaults(seed)) return this.#drawBriefRun(seed, random);
    const movingCut = this.#drawMovingCut(seed);
    if (movingCut && this.#drawsOwnKeys(MOVING_CUT_OWN_KEYS_SHARE, Random.fromSeed(seed))) {
      return { ...this.#drawBusyRun(new Set(["partition"]), true, random), movingCut };
    }
    const cluster = this.#drawCluster(seed, movingCut, random.split("node count"));
    const range = this.#range;
    const faults = movingCut ? drawMovingCutFaults(range, seed, random) : drawFaults(range, seed, random);
    return this.#applyChanges(cluster, {
      ...drawLoad(range, cluster, movingCut, random),
      ...drawLongLogs(range, seed),
      ...this.#drawFaultOptions(faults, cluster.nodes, random),
      movingCut,
    });
  }

  /** Whether this seed uses brief faults. Early seeds do not, because runs with few faults are easier to read. */
  hasBriefFaults(seed: number): boolean {
    const { isTargeted, subject, faults, workload } = this.#range;
    if (isTargeted !== true || subject.kind !== "module" || seed <= LAST_EARLY_SEED) return false;
    if (!BRIEF_FAULT_KINDS.some((kind) => faults.includes(kind)) || this.#drawMovingCut(seed)) return false;
    // Leaderless workloads get brief faults only if the main fault is `straggle`. Their solutions seldom use
    // quorums or commit protocols, so we prefer long faults.
    if (LEADERLESS_WORKLOADS.has(workload) && drawMainFault(faults, seed) !== "straggle") return false;
    return Random.fromSeed(seed).split("brief faults").float() < BRIEF_FAULTS_SHARE;
  }

  /**
   * Whether this seed gets a second run, in which each client updates its own key. Early seeds never do, so
   * that a short sweep tests only what Maelstrom's clients would.
   */
  hasOwnKeysRun(seed: number): boolean {
    if (this.#range.workload !== "lin-kv" || seed <= LAST_EARLY_SEED) return false;
    if (this.#clusters.some(({ ownKeys, script }) => ownKeys || script !== null)) return false;
    return Random.fromSeed(seed).split("own keys").float() < OWN_KEYS_SHARE;
  }

  /**
   * Picks options for a run in which each client updates its own key, to test a store's uncontended code
   * path.
   *
   * We add message loss if allowed, because a lost message disturbs only one protocol round. A long outage
   * would force the store off the uncontended path. We also use the highest request rate, because each key
   * has only one writer.
   */
  drawOwnKeys(seed: number, attempt = 0): TestOptions {
    const range = this.#range;
    const random = Random.fromSeed(seed).split(`own keys ${attempt}`);
    const cluster = random.split("node count").choice(this.#listReplicatedClusters());
    const faults = drawFaults(range, seed, random);
    if (range.faults.includes("loss")) faults.add("loss");
    return this.#applyChanges(cluster, {
      ...drawLoad(range, cluster, false, random),
      ...this.#drawFaultOptions(faults, cluster.nodes, random),
      rate: Math.max(...range.rates),
      concurrency: OWN_KEYS_CLIENTS_PER_NODE * cluster.nodes.length,
      ownKeys: true,
    });
  }

  #applyChanges(cluster: TestOptions, changes: Changes): TestOptions {
    for (const name of this.#givenOptions) Reflect.deleteProperty(changes, name);
    return {
      ...cluster,
      ...changes,
      hasDrawnFaults: true,
      // Merge with the user's faults, because `--nemesis` and `--faults` accept each other's values.
      nemesis: [...new Set([...cluster.nemesis, ...(changes.nemesis ?? [])])],
      faults: [...new Set([...cluster.faults, ...(changes.faults ?? [])])],
    };
  }

  /**
   * Whether this seed uses a moving cut. Early seeds do not, because failures under plain faults are easier
   * to read.
   */
  #drawMovingCut(seed: number): boolean {
    const { isTargeted, subject, faults, workload } = this.#range;
    if (isTargeted !== true || subject.kind !== "module" || !faults.includes("partition")) return false;
    if (LEADERLESS_WORKLOADS.has(workload) || !this.#clusters.some(canSpareNode)) return false;
    return seed > LAST_EARLY_SEED && Random.fromSeed(seed).split("moving cut").float() < MOVING_CUT_SHARE;
  }

  #drawsOwnKeys(probability: number, random: Random): boolean {
    return this.#range.workload === "lin-kv" && random.split("busy own keys").float() < probability;
  }

  #drawBriefRun(seed: number, random: Random): TestOptions {
    const faults = drawBriefFaults(this.#range, seed, random);
    const ownKeys = this.#drawsOwnKeys(BRIEF_OWN_KEYS_SHARE, random);
    return { ...this.#drawBusyRun(faults, ownKeys, random), briefFaults: true };
  }

  /** Picks the highest rate and a fast network, so that every fault hits requests that are in progress. */
  #drawBusyRun(faults: Set<SweepFault>, ownKeys: boolean, random: Random): TestOptions {
    const range = this.#range;
    const clusters = this.#listReplicatedClusters().toSorted((a, b) => a.nodes.length - b.nodes.length);
    const isSmallest = random.split("smallest cluster").float() < SMALLEST_CLUSTER_SHARE;
    const cluster = random.split("node count").choice(isSmallest ? clusters.slice(0, 1) : clusters);
    const clients = countBusyClientsPerNode(range.workload, ownKeys) * cluster.nodes.length;
    // Avoid zero latency. A protocol round would then take no time, so a network fault could never interrupt
    // it.
    const latenciesMs = range.latenciesMs.filter((latencyMs) => latencyMs > 0);
    return this.#applyChanges(cluster, {
      ...drawLoad(range, cluster, false, random),
      ...this.#drawFaultOptions(faults, cluster.nodes, random),
      rate: Math.max(...range.rates),
      concurrency: Math.max(clients, countScriptedClients(cluster.script)),
      latencyMs: latenciesMs.length > 0 ? Math.min(...latenciesMs) : 0,
      ownKeys,
    });
  }

  /** Lists the clusters that can lose a node and keep a majority, or all clusters if none can. */
  #listReplicatedClusters(): readonly TestOptions[] {
    const replicated = this.#clusters.filter(canSpareNode);
    return replicated.length > 0 ? replicated : this.#clusters;
  }

  #drawCluster(seed: number, movingCut: boolean, random: Random): TestOptions {
    if (movingCut) return random.choice(this.#clusters.filter(canSpareNode));
    const cluster = random.choice(this.#clusters);
    const larger = this.#clusters.filter(({ nodes }) => nodes.length > 1);
    const needsPeers = this.#range.isTargeted === true && seed <= LAST_EARLY_SEED && larger.length > 0;
    return cluster.nodes.length === 1 && needsPeers ? random.choice(larger) : cluster;
  }

  #drawFaultOptions(faults: Set<SweepFault>, nodes: readonly string[], random: Random): Changes {
    const range = this.#range;
    const changes: Changes = {};
    // In real time, script the partitions ourselves, because Maelstrom's random ones rarely isolate a leader
    // for long enough.
    if (range.subject.kind === "bin" && nodes.length > 2 && faults.has("partition")) {
      const { timeLimitSeconds } = range;
      const lines = drawRotatingPartitions(nodes, timeLimitSeconds, random.split("turns"));
      if (lines.length > 0)
        changes.script = parseScript(lines, { workload: this.#workload, nodes, timeLimitSeconds });
      faults.delete("partition");
    }
    if (faults.has("loss")) changes.loss = drawProbability(range.maxLoss, random.split("loss"));
    if (faults.has("duplicate"))
      changes.duplicate = drawProbability(MAX_DUPLICATE, random.split("duplicate"));
    if (faults.has("reorder")) changes.reorderMs = drawStrength(random.split("reorder"), REORDER_MS);
    // Slowness affects links between nodes, so it needs at least two.
    if (faults.has("slow") && nodes.length > 1) changes.slowMs = drawSlowNodes(nodes, random.split("slow"));
    if (range.isPreemptible === true) changes.preemptMs = random.split("preempt").choice(PREEMPT_MS);
    return { ...changes, ...drawNemesis(faults, range, random) };
  }
}

/** Whether a majority remains when one node is cut off. */
function canSpareNode({ nodes }: TestOptions): boolean {
  return nodes.length > 2;
}

function parseCluster(range: SweepRange, nodeCount: number, workload: Workload): TestOptions {
  const args = ["-w", range.workload, ...toSubjectArguments(range.subject)];
  if (range.hasNamedNodes !== true) args.push("--node-count", String(nodeCount));
  args.push("--time-limit", String(range.timeLimitSeconds));
  if (range.recoverySeconds !== undefined) args.push("--recovery", String(range.recoverySeconds));
  return parseTestArguments([...args, ...range.testArguments], range.subject.args, undefined, workload);
}

function drawLoad(
  range: SweepRange,
  { nodes, script }: TestOptions,
  movingCut: boolean,
  swarm: Random,
): Changes {
  const clients = drawClientsPerNode(range, movingCut, swarm) * nodes.length;
  const changes: Changes = {
    rate: swarm.split("rate").choice(range.rates),
    concurrency: Math.max(clients, countScriptedClients(script)),
    latencyMs: swarm.split("latency").choice(range.latenciesMs),
    latencyDistribution: swarm.split("latency distribution").choice(range.distributions),
    isLatencyFixed: true,
  };
  if (KEYED_WORKLOADS.has(range.workload)) changes.keyCount = swarm.split("key count").choice(KEY_COUNTS);
  return changes;
}

/**
 * Maelstrom replaces a key after 16 sends, and early seeds do the same. A long log needs the highest rate to
 * fill. It also needs a fast network, because a correct node may make one round trip per message in a poll.
 */
function drawLongLogs({ workload, isTargeted, rates, latenciesMs }: SweepRange, seed: number): Changes {
  if (workload !== "kafka" || isTargeted !== true || seed <= LAST_EARLY_SEED) return {};
  if (Random.fromSeed(seed).split("long logs").float() >= LONG_LOGS_SHARE) return {};
  return { maxWritesPerKey: LONG_LOG_LENGTH, rate: Math.max(...rates), latencyMs: Math.min(...latenciesMs) };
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

/** Picks the faults of a run with `--brief-faults`. Omits `reorder` and `slow`, which slow down every round. */
function drawBriefFaults({ faults }: SweepRange, seed: number, swarm: Random): Set<SweepFault> {
  const drawn = new Set<SweepFault>();
  function addOneOf(group: readonly SweepFault[], probability: number): void {
    const random = swarm.split(group.join());
    const allowed = group.filter((fault) => faults.includes(fault));
    if (allowed.length > 0 && random.float() < probability) drawn.add(random.choice(allowed));
  }
  addOneOf(["kill", "power-loss"], faults.includes("straggle") ? 0.5 : 1);
  // We rarely add `straggle` to a run that restarts nodes. With late messages, fewer protocol rounds succeed,
  // so a restart has fewer chances to interrupt one.
  const needsStragglers = drawn.size === 0 || drawMainFault(faults, seed) === "straggle";
  addOneOf(["straggle"], needsStragglers ? 1 : FURTHER_FAULT_PROBABILITY);
  // Some runs add an outage or loss, so that late messages also arrive during elections and retries.
  addOneOf(["partition", "one-way", "pause", "loss"], FURTHER_FAULT_PROBABILITY);
  addOneOf(["duplicate"], 0.5);
  addOneOf(["clock"], 0.5);
  return drawn;
}

/** A cluster barely works under a moving cut, so most such runs have no other fault. */
function drawMovingCutFaults(range: SweepRange, seed: number, swarm: Random): Set<SweepFault> {
  const hasOthers = swarm.split("moving cut").float() < FURTHER_FAULT_PROBABILITY;
  return new Set(["partition", ...(hasOthers ? drawFaults(range, seed, swarm) : [])]);
}

/**
 * Picks a run's main fault by rotating through the families, and through the faults in each family. Purely
 * random picks could miss a fault for dozens of seeds. Returns undefined if no fault is disruptive.
 */
function drawMainFault(faults: readonly SweepFault[], seed: number): SweepFault | undefined {
  const families = DISRUPTIVE_FAMILIES.map((family) => family.filter((fault) => faults.includes(fault)));
  const enabledFamilies = families.filter((family) => family.length > 0);
  if (enabledFamilies.length === 0) return undefined;
  const round = Math.floor(seed / enabledFamilies.length);
  // Shuffle the families on each rotation. With a fixed order, one shard of a sweep could get the same family
  // for all its seeds.
  const order = Random.fromSeed(round).split("families").shuffle(enabledFamilies);
  const family = order[seed % order.length];
  return family?.[round % family.length];
}

/** Some bugs need concurrent clients on one node, and others are masked by them. */
function drawClientsPerNode({ workload }: SweepRange, movingCut: boolean, swarm: Random): number {
  if (workload === "lin-kv" && movingCut) return swarm.split("concurrency").choice(MOVING_CUT_LIN_KV_CLIENTS);
  // lin-kv needs at least two clients per node. With more clients, most writes are overwritten before anyone
  // reads them.
  if (workload === "lin-kv") return 2;
  return swarm.split("concurrency").choice([1, 2, 4]);
}

/**
 * A busy run needs spare clients to sustain its request rate, because a lost request blocks its client until
 * the timeout.
 */
function countBusyClientsPerNode(workload: string, ownKeys: boolean): number {
  // With shared keys, use only two clients per node. Additional clients would update keys that the workload
  // never reads.
  if (workload === "lin-kv") return ownKeys ? 20 : 2;
  // A transaction takes 5 s to time out. Other workloads get fewer clients, because a linearizability check
  // becomes exponentially slower as more requests overlap.
  return workload === "txn-list-append" || workload === "txn-rw-register" ? 10 : 4;
}

/** Repeatedly isolates a random minority, for long enough that the majority can elect a new leader. */
function drawRotatingPartitions(
  nodes: readonly string[],
  timeLimitSeconds: number,
  random: Random,
): readonly string[] {
  const length = random.choice(PARTITION_SECONDS);
  const starts: number[] = [];
  for (let start = 1; start < timeLimitSeconds; start += length + 1) starts.push(start);
  return starts.map((start) => {
    const minority = random.shuffle(nodes).slice(0, Math.floor((nodes.length - 1) / 2));
    return `${start}-${start + length}s cut ${minority.join(" ")}`;
  });
}

/** Draws the options for the faults that the nemesis starts and stops. */
function drawNemesis(
  faults: ReadonlySet<SweepFault>,
  { timeLimitSeconds, isTargeted, subject }: SweepRange,
  swarm: Random,
): Changes {
  const kinds = FAULT_KINDS.filter((kind) => faults.has(kind));
  if (kinds.length === 0 && !faults.has("partition")) return {};
  const seconds = swarm.split("interval").choice(INTERVAL_FRACTIONS) * timeLimitSeconds;
  const mayAim = isTargeted === true && subject.kind === "module";
  return {
    nemesis: faults.has("partition") ? ["partition"] : [],
    faults: kinds,
    nemesisIntervalSeconds: Number(seconds.toPrecision(3)),
    aim: mayAim && swarm.split("aim").float() < 0.5,
  };
}

/**
 * Picks a low or a high fault probability. Some bugs need only one lost message. Others need the same message
 * to be lost four times.
 */
function drawProbability(max: number, random: Random): number {
  return Math.max(0.01, Number((max * drawStrength(random, [0.1, 1])).toFixed(2)));
}

function drawStrength(random: Random, strengths: readonly number[]): number {
  return random.split("strength").choice(strengths);
}

/** Slows down at least one node and up to a third of them. Returns their extra latencies. */
function drawSlowNodes(nodes: readonly string[], random: Random): ReadonlyMap<string, number> {
  const count = 1 + random.split("count").integer(Math.ceil(nodes.length / 3));
  const slowNodes = random.split("nodes").shuffle(nodes).slice(0, count);
  return new Map(slowNodes.map((node) => [node, drawStrength(random.split(node), SLOW_MS)]));
}
