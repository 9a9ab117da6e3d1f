/** Draws the load of a sweep's run: its request rate, clients, keys and latency. */
import { countScriptedClients, type TestOptions } from "@gossip-glomers/engine";
import { Random } from "@gossip-glomers/simulator";
import { type Changes, LAST_EARLY_SEED, type SweepRange } from "./sweep-range.ts";

/**
 * The choices for lin-kv clients per node under a moving cut. Most clients are stuck waiting for a timeout,
 * so we need many to sustain the request rate.
 *
 * More clients also use more keys, so the final reads can usually still detect a lost write. The drawback is
 * that few clients read during the main phase.
 */
const MOVING_CUT_LIN_KV_CLIENTS = [2, 20, 20, 20];

const KEYED_WORKLOADS: ReadonlySet<string> = new Set(["kafka", "txn-list-append", "txn-rw-register"]);

/** Few keys cause more contention; many keys test that nodes keep them apart. */
const KEY_COUNTS = [2, 10];

/** The share of kafka's seeds whose logs grow long enough to span a node's pages or segments. */
const LONG_LOGS_SHARE = 0.2;

const LONG_LOG_LENGTH = 1024;

export function drawLoad(
  range: SweepRange,
  { nodes, script }: TestOptions,
  movingCut: boolean,
  random: Random,
): Changes {
  const clients = drawClientsPerNode(range, movingCut, random) * nodes.length;
  const changes: Changes = {
    rate: random.split("rate").choice(range.rates),
    concurrency: Math.max(clients, countScriptedClients(script)),
    latencyMs: random.split("latency").choice(range.latenciesMs),
    latencyDistribution: random.split("latency distribution").choice(range.distributions),
    isLatencyFixed: true,
  };
  if (KEYED_WORKLOADS.has(range.workload)) changes.keyCount = random.split("key count").choice(KEY_COUNTS);
  return changes;
}

/**
 * Lets some kafka runs grow long logs. Maelstrom replaces a key after 16 sends, and early seeds keep that
 * default. A long log needs the highest rate to fill. It also needs a fast network, because a correct node
 * may make one round trip per message in a poll.
 */
export function drawLongLogs(
  { workload, isTargeted, rates, latenciesMs }: SweepRange,
  seed: number,
): Changes {
  if (workload !== "kafka" || isTargeted !== true || seed <= LAST_EARLY_SEED) return {};
  if (Random.fromSeed(seed).split("long logs").float() >= LONG_LOGS_SHARE) return {};
  return { maxWritesPerKey: LONG_LOG_LENGTH, rate: Math.max(...rates), latencyMs: Math.min(...latenciesMs) };
}

/** Some bugs need concurrent clients on one node, and others are masked by them. */
function drawClientsPerNode({ workload }: SweepRange, movingCut: boolean, random: Random): number {
  if (workload === "lin-kv" && movingCut)
    return random.split("concurrency").choice(MOVING_CUT_LIN_KV_CLIENTS);
  // lin-kv needs at least two clients per node. With more clients, most writes are overwritten before anyone
  // reads them.
  if (workload === "lin-kv") return 2;
  return random.split("concurrency").choice([1, 2, 4]);
}

/**
 * Returns the clients per node for a run at the highest request rate. Such a run needs spare clients to
 * sustain its rate, because a lost request blocks its client until the timeout.
 */
export function countBusyClientsPerNode(workload: string, ownKeys: boolean): number {
  // With shared keys, use only two clients per node. Additional clients would update keys that the workload
  // never reads.
  if (workload === "lin-kv") return ownKeys ? 20 : 2;
  // A transaction takes 5 s to time out. Other workloads get fewer clients, because a linearizability check
  // becomes exponentially slower as more requests overlap.
  return workload === "txn-list-append" || workload === "txn-rw-register" ? 10 : 4;
}
