/**
 * Maps a seed to a run, by swarm testing (Groce, Zhang, Eide, Chen and Regehr, "Swarm Testing", ISSTA 2012).
 *
 * Each fault is enabled at random, independently of the others. Enabling every fault in every run would miss
 * states, because faults mask each other. For example, heavy message loss hides the effect of reordering.
 *
 * For the same reason, a virtual-time sweep gives each run one *main fault*, and often disables the faults
 * that could mask it. Some seeds get a special kind of run instead:
 *
 * - *Brief faults*: many faults, each so short that the cluster keeps working.
 * - A *moving cut*: a partition that isolates each new leader as soon as it is elected.
 * - *Own keys*: each lin-kv client updates a key that no other client writes.
 *
 * This file chooses the kind of run and its cluster. `draw-faults.ts` and `draw-load.ts` draw the rest.
 */
import {
  assertOptionsTakeEffect,
  countScriptedClients,
  listGivenOptions,
  OptionError,
  parseScript,
  parseTestArguments,
  selectWorkload,
  type TestOptions,
  toSubjectArguments,
  type Workload,
} from "@gossip-glomers/engine";
import { FAULT_KINDS, Random } from "@gossip-glomers/simulator";
import { BRIEF_FAULT_KINDS } from "@gossip-glomers/simulator/vocabulary";
import {
  drawBriefFaults,
  drawFaults,
  drawMainFault,
  drawMovingCutFaults,
  drawNemesis,
  drawProbability,
  drawRotatingPartitions,
  drawSlowNodes,
  drawStrength,
} from "./draw-faults.ts";
import { countBusyClientsPerNode, drawLoad, drawLongLogs } from "./draw-load.ts";
import { type Changes, LAST_EARLY_SEED, type SweepFault, type SweepRange } from "./sweep-range.ts";

/** The choices for `--reorder`. */
const REORDER_MS = [5, 50, 500];
const MAX_DUPLICATE = 0.2;
/**
 * The choices for `--preempt`. Frequent short pauses suit a busy node. A quiet node needs long pauses, so
 * that another request arrives during the pause.
 */
const PREEMPT_MS = [20, 100, 300];

/** These workloads never get a moving cut, because their solutions usually have no leader. */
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
    const movingCut = this.#hasMovingCut(seed);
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
    if (!BRIEF_FAULT_KINDS.some((kind) => faults.includes(kind)) || this.#hasMovingCut(seed)) return false;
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
  #hasMovingCut(seed: number): boolean {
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
