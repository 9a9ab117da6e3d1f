/**
 * Draws the runs that test a solution's guarantee under crashes: rolling restarts, with partitions around
 * them and up to a second of latency.
 *
 * A sweep's random faults may kill every node at once, which no node without a disk survives. A plan stays
 * within what a README promises, and spends its few requests where they matter. Three times over:
 *
 *     ── requests ── kill ── restart ── requests ── heal ── time to catch up ──▶
 *     ╰── one cut ───╯╰─────────── another cut ─────╯
 *
 * `CRASH_SEEDS=1-2000` replaces the few seeds that every test run takes.
 */
import * as fc from "fast-check";

const DEFAULT_SEEDS = "1-12";
const SERVICES = ["lin-kv", "seq-kv"];
const EPISODE_COUNT = 3;
const CLIENT_TIMEOUT_MS = 5_000;

/** The limits of a guarantee, and the requests that test it. */
export interface Guarantee {
  readonly nodeCounts: readonly number[];
  /** How many nodes may be down or catching up at a time. */
  readonly maxDown: number;
  /** How long the cluster needs after a restart or a partition, for a given latency. */
  readonly getCatchUpMs: (latencyMs: number) => number;
  /** Whether a node must stay up for `getCatchUpMs` after a write, so that the write can replicate. */
  readonly acksBeforeReplicating: boolean;
  /** Returns a client's operations, as in a script. `value` is unique, and counts from 1. */
  readonly listOperations: (value: number) => readonly string[];
  /** Returns the operations that every node gets at the end, for a workload without final reads. */
  readonly listFinalOperations?: (valueCount: number) => readonly string[];
}

/** The options of `simulate` for one run, except for its workload. */
export interface CrashPlan {
  readonly seeds: readonly number[];
  readonly nodes: number;
  readonly latency: number;
  readonly timeLimit: number;
  readonly script: readonly string[];
  readonly options: string;
}

export async function drawCrashPlans(guarantee: Guarantee): Promise<CrashPlan[]> {
  const range = process.env.CRASH_SEEDS ?? DEFAULT_SEEDS;
  const match = /^(\d+)-(\d+)$/.exec(range);
  const first = Number(match?.[1]);
  const last = Number(match?.[2]);
  if (!(first <= last)) throw new RangeError(`CRASH_SEEDS is "${range}". Use a range, such as 1-2000.`);
  const seeds = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  return Promise.all(seeds.map((seed) => drawCrashPlan(guarantee, seed)));
}

async function drawCrashPlan(guarantee: Guarantee, seed: number): Promise<CrashPlan> {
  const [pick] = await fc.sample(fc.noBias(fc.gen()), { seed, numRuns: 1 });
  if (pick === undefined) throw new Error("fast-check drew no sample");
  const choose = <T>(...values: T[]): T => pick(() => fc.constantFrom(...values));
  const drawMs = (max: number): number => pick(fc.nat, max);

  const nodes = Array.from({ length: choose(...guarantee.nodeCounts) }, (_, index) => `n${index}`);
  const drawNodes = (minLength: number, maxLength: number): string[] =>
    pick(() => fc.shuffledSubarray(nodes, { minLength, maxLength: Math.min(maxLength, nodes.length) }));
  const latencyMs = choose(0, 10, 100, 500, 1_000);
  const catchUpMs = guarantee.getCatchUpMs(latencyMs);
  // Some plans send no requests around crashes. A request could trigger recovery, and hide that the node does
  // not recover by itself.
  const isQuiet = choose(true, false, false);

  const script = new Script(guarantee);
  const maybeCut = (fromMs: number, toMs: number): void => {
    if (choose(true, false)) script.addFault(fromMs, toMs, `cut ${drawNodes(1, nodes.length - 1).join(" ")}`);
  };
  // Each stretch has its own delay, so messages from before a crash may arrive after those that follow it.
  const addDelay = (fromMs: number, toMs: number): void => {
    const slowNodes = choose(nodes, drawNodes(1, nodes.length));
    const delayMs = choose(latencyMs, latencyMs, drawMs(latencyMs));
    script.addFault(fromMs, toMs, `delay ${listLinks(slowNodes, nodes).join(" ")} ${delayMs}ms`);
  };
  const maybeRequest = (candidates: readonly string[], fromMs: number, toMs: number): void => {
    for (const node of isQuiet ? [] : candidates) {
      if (choose(true, false)) script.addRequest(fromMs + drawMs(toMs - fromMs), node);
    }
  };

  // Send the first request once the cluster has started, so that a crash always has some data to lose.
  const startedAtMs = 100 + 6 * latencyMs;
  script.addRequest(startedAtMs, choose(...nodes));
  let nowMs = startedAtMs + catchUpMs;
  addDelay(0, nowMs);
  for (let episode = 0; episode < EPISODE_COUNT; episode += 1) {
    const victims = drawNodes(1, guarantee.maxDown);
    const survivors = nodes.filter((node) => !victims.includes(node));
    const killAtMs = nowMs + 1_000 + 2 * latencyMs;
    const restartAtMs = killAtMs + choose(1, 100, 2_000);
    const healAtMs = restartAtMs + choose(500, 2_000, 6_000);

    addDelay(nowMs, killAtMs);
    maybeCut(nowMs, killAtMs);
    maybeRequest(survivors, nowMs, killAtMs);
    if (!guarantee.acksBeforeReplicating) {
      maybeRequest(victims, nowMs, killAtMs);
      maybeRequest(victims, killAtMs - 100, killAtMs);
    }
    for (const victim of victims) script.addFault(killAtMs, restartAtMs, `kill ${victim}`);
    maybeCut(killAtMs, healAtMs);
    maybeRequest(victims, restartAtMs + 1, restartAtMs + 100);
    maybeRequest(nodes, restartAtMs + 1, healAtMs);
    nowMs = healAtMs + catchUpMs;
    addDelay(killAtMs, nowMs);
  }
  for (const node of nodes) script.addFinalRequest(nowMs, node);

  return {
    seeds: [seed],
    nodes: nodes.length,
    latency: 0,
    timeLimit: Math.ceil(nowMs / 1_000) + 1,
    script: script.listLines(),
    // The script already ends with time to catch up, so the run needs no recovery period.
    options: "--recovery 0",
  };
}

/** Lists the links from `senders` to all other nodes, and those between them and the services. */
function listLinks(senders: readonly string[], nodes: readonly string[]): string[] {
  const links: string[] = [];
  for (const sender of senders) {
    for (const node of nodes) {
      if (node !== sender) links.push(`${sender}->${node}`);
    }
    for (const service of SERVICES) links.push(`${sender}->${service}`, `${service}->${sender}`);
  }
  return links;
}

interface Request {
  readonly atMs: number;
  readonly node: string;
  readonly operations: readonly string[];
}

class Script {
  readonly #guarantee: Guarantee;
  readonly #faults: string[] = [];
  readonly #requests: Request[] = [];
  #valueCount = 0;

  constructor(guarantee: Guarantee) {
    this.#guarantee = guarantee;
  }

  addFault(fromMs: number, toMs: number, fault: string): void {
    this.#faults.push(`${fromMs / 1_000}-${toMs / 1_000}s ${fault}`);
  }

  addRequest(atMs: number, node: string): void {
    this.#valueCount += 1;
    this.#requests.push({ atMs, node, operations: this.#guarantee.listOperations(this.#valueCount) });
  }

  addFinalRequest(atMs: number, node: string): void {
    const operations = this.#guarantee.listFinalOperations?.(this.#valueCount) ?? [];
    this.#requests.push({ atMs, node, operations });
  }

  /** Gives each request an idle client. A busy one would send it late, perhaps just before a crash. */
  listLines(): string[] {
    const lines = [...this.#faults];
    const busyUntilMs = new Map<string, number>();
    for (const { atMs, node, operations } of this.#requests.toSorted((a, b) => a.atMs - b.atMs)) {
      let number = 1;
      while ((busyUntilMs.get(`${node}/${number}`) ?? 0) > atMs) number += 1;
      const client = `${node}/${number}`;
      busyUntilMs.set(client, atMs + CLIENT_TIMEOUT_MS);
      for (const operation of operations) lines.push(`${atMs / 1_000}s ${client} ${operation}`);
    }
    return lines;
  }
}
