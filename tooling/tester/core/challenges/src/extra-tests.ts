/**
 * The extra tests: short runs that precede a challenge's official test.
 *
 * The official test is long and gentle: it has no latency, and its keys seldom collide. Most bugs appear
 * within a few hundred operations once requests overlap, a partition starts at a known time, or seq-kv is
 * stale.
 *
 * Invariant: an extra test does only what could also happen in the official test, so a program that fails it
 * is wrong for that challenge. It keeps the official nodes, clients and models: more clients would give one
 * node concurrent requests that the challenge never sends. Links preserve message order, seq-kv is no staler
 * than Maelstrom's can be, and a burst gets time to drain. Partitions occur only if the challenge's page
 * requires them, and then the extra tests cover every kind that Maelstrom makes. Other faults belong to
 * `sweep`. The one exception is an advisory test, which fails no part (`isAdvisory`).
 *
 * If the official test has partitions, two cuts outlast a client's timeout. The opening cut covers the nodes'
 * first requests, and the final cut separates nodes that have already communicated. In virtual time, the final
 * cut is as long as the longest that the official test can make. After changing any schedule, run the tests in
 * `test/waiting-nodes`.
 */
import type { TestOptions } from "@gossip-glomers/engine/data";
import {
  MAX_FAST_LATENCY_MS,
  parseScript,
  selectWorkload,
  toRunArguments,
} from "@gossip-glomers/engine/data";
import { hasDemand, type Part } from "./challenges.ts";
import { getOfficialOptions } from "./official-options.ts";
import { type Cut, cutToRing, isSmallCluster, listHalves, listRings, listThirds } from "./partition-turns.ts";

export type ExtraTestName =
  | "smoke"
  | "stale reads"
  | "last add"
  | "one add"
  | "contention"
  | "slow node"
  | "healed partition"
  | "final partition"
  | "rolling partition";

export interface ExtraTest {
  readonly name: ExtraTestName;
  /**
   * A sentence describing how this test differs from the official test. Null if it differs only in length.
   */
  readonly difference: string | null;
  /** Whether this test has a partition only because a condition requires it. The official test then has none. */
  readonly addsPartition: boolean;
  /** The options that differ from the official test. */
  readonly changes: Changes;
  /** The whole run as arguments of `glomers test`, without a program. */
  readonly args: readonly string[];
}

/**
 * The mean latency of an extra test: enough to overlap about six requests, but too short to trigger a node's
 * timeouts, or to hide a message storm.
 */
export const EXTRA_TEST_LATENCY_MS: number = MAX_FAST_LATENCY_MS;

const CALM_RATE = 20;
const BURST_RATE = 300;

/**
 * The share of kafka `assign` operations in Maelstrom 0.2.3, the version that the challenge pages link to.
 * Later versions assign eight times less often.
 */
const FREQUENT_ASSIGN_SHARE = 1 / 8;

/**
 * The extra delay of each message to or from the slow node. It is long enough for n1 to serve two requests
 * meanwhile, even in real time.
 */
const SLOW_NODE_DELAY_MS = 50;

/**
 * This script leaves n1 and n2 with a stale view of seq-kv, by ending with a successful add on n0. Random
 * adds cannot guarantee staleness, because even a rejected cas refreshes a node's view. The last add is
 * repeated, because n0 may give up after a rejected cas.
 */
const LAST_ADDS = ["0s n0 add 1", "0.1s n1 add 2", "0.2s n2 add 3", "0.3s n0 add 4", "0.4s n0 add 4"];

/** At this rate, each of 25 nodes gets about two requests per turn of a rolling partition. */
const ROLLING_RATE = 130;

/**
 * The duration of each cut (a "turn") in a rolling partition. We avoid a round number, so that heals do not
 * line up with a node's retry timer. A new value can then arrive after a heal, before the node resends the
 * lost values.
 */
const TURN_MS = 370;

/**
 * A longer turn, so that a value can spread among several nodes on one side of the cut. It covers one tick of
 * a 1 s timer, or two ticks of a 0.5 s timer.
 */
const LONG_TURN_MS = 1_130;

/**
 * The duration of client traffic per turn. It exceeds `TURN_MS`, so that requests continue after the last
 * heal.
 */
const LOAD_PER_TURN_MS = 400;

/** Scripted broadcasts are sent this long after a turn starts, so that the new cut is already in place. */
const VALUE_DELAY_MS = 10;

/**
 * A run length that exceeds the 5 s client timeout. A client sends nothing while it waits for a reply. If a
 * request hangs in the first two seconds, the client still gets to send more requests after the timeout, as
 * in the official test.
 */
const PAST_TIMEOUT_SECONDS = 7;

const SHORT_PARTITION_RUN_SECONDS = 3;

/**
 * The duration of the cut at the start of a run. Like Maelstrom's first partition, this cut covers the first
 * requests, when a node may initialise itself. If a node blocks until the cut heals, requests from the first
 * second will time out.
 */
const OPENING_CUT_SECONDS = 6;

/** The final cut starts this late, so that the nodes have already communicated. */
const FINAL_CUT_START_SECONDS = 1;

/** In the healed partition run, the network is healthy for this long after each cut. */
const HEALED_SECONDS = 0.5;

/**
 * The partition for the process run. It starts after some messages have arrived, and lasts long enough to
 * drop a batch. It leaves 1.7 s for a node's timeout to expire.
 */
const PROCESS_RUN_CUT = "0.3-1s cut n0";

type Changes = Partial<TestOptions>;

/** The client traffic and network conditions of an extra test. */
interface Plan {
  readonly rate: number;
  readonly seconds: number;
  readonly changes?: Changes;
  readonly script?: readonly string[];
  readonly hasPartition?: true;
}

interface Turn {
  readonly cut: Cut;
  readonly fromMs: number;
  readonly toMs: number;
}

interface Recipe extends Pick<ExtraTest, "name" | "difference"> {
  appliesTo(official: TestOptions, part: Part): boolean;
  plan(official: TestOptions, isRealTime: boolean): Plan;
}

/**
 * Kafka's smoke test needs a higher rate, because in twenty operations a consumer seldom polls the same key
 * again.
 */
const LOG_SMOKE: Plan = { rate: 100, seconds: 1 };

/** The simplest comes first, because its failure is the easiest to read. */
const RECIPES: readonly Recipe[] = [
  {
    name: "smoke",
    difference: null,
    appliesTo: () => true,
    plan: ({ workload, nodes }) =>
      workload === "kafka" && nodes.length === 1 ? LOG_SMOKE : { rate: CALM_RATE, seconds: 1 },
  },
  {
    name: "stale reads",
    difference:
      "In this test, seq-kv returns the stalest values allowed: a node sees other nodes' recent writes only after it has changed a value itself.",
    appliesTo: ({ workload }) => workload === "g-counter",
    plan: () => ({ rate: CALM_RATE, seconds: PAST_TIMEOUT_SECONDS, changes: { seqKv: "oldest" } }),
  },
  {
    name: "last add",
    difference:
      "In this test, the last add requests all go to n0, and seq-kv returns the stalest values allowed to the other nodes.",
    appliesTo: ({ workload }) => workload === "g-counter",
    plan: () => ({
      rate: CALM_RATE,
      seconds: 1,
      changes: { seqKv: "oldest", isLatencyFixed: true },
      script: LAST_ADDS,
    }),
  },
  {
    name: "one add",
    difference: "In this test, only n2 receives an add request.",
    appliesTo: ({ workload }) => workload === "g-counter",
    plan: () => ({
      rate: CALM_RATE,
      seconds: 1,
      changes: { isLatencyFixed: true },
      script: ["0s n2 add 1"],
    }),
  },
  {
    name: "contention",
    difference: "In this test, requests arrive in a burst, and messages take a few milliseconds.",
    // Skip this test if the official test has latency, because its requests already overlap.
    appliesTo: ({ workload, latencyMs }) => workload !== "echo" && latencyMs === 0,
    plan: (official) => ({
      rate: chooseBurstRate(official),
      seconds: 1,
      changes: {
        ...addLatency(official),
        ...(hasKeys(official) && { keyCount: 2 }),
        ...(official.workload === "kafka" && { assignShare: FREQUENT_ASSIGN_SHARE }),
      },
    }),
  },
  {
    name: "slow node",
    difference:
      "In this test, n0 is slow. Shortly after each send request to n0, n1 receives a send request and a poll request.",
    appliesTo: ({ workload, nodes }) => workload === "kafka" && nodes.length > 1,
    plan: () => ({
      rate: CALM_RATE,
      seconds: 2,
      // Disable virtual time's default latency, which would change the scripted schedule.
      changes: { slowMs: new Map([["n0", SLOW_NODE_DELAY_MS]]), fifo: true, isLatencyFixed: true },
      script: scriptOvertakenSends(),
    }),
  },
  {
    name: "healed partition",
    difference: "In this test, n0 is partitioned from the other nodes until shortly before the clients stop.",
    appliesTo: hasRollingPartition,
    plan: (official) => planPartition(official, SHORT_PARTITION_RUN_SECONDS, ["0.5-2.5s cut n0"]),
  },
  {
    name: "healed partition",
    difference:
      "In this test, n0 is partitioned from the other nodes for the first 6 s, and again until shortly before the clients stop.",
    appliesTo: (official, part) => needsOpeningCut(official, part) && !hasOneWayRing(official),
    plan: (official) => planAfterOpeningCut(official, ["n0"], 2),
  },
  {
    name: "healed partition",
    difference:
      "In this test, n0 is partitioned from the other nodes for the first 6 s. Later, each link works in only one direction for 1 s.",
    appliesTo: (official, part) => needsOpeningCut(official, part) && hasOneWayRing(official),
    plan: (official) => planAfterOpeningCut(official, cutToRing(official.nodes), 1),
  },
  {
    name: "final partition",
    difference: "In this test, n1 is partitioned from the other nodes from 1 s until the clients stop.",
    appliesTo: mustToleratePartitions,
    plan: planFinalPartition,
  },
  {
    name: "rolling partition",
    difference: "In this test, one partition follows another, and clients send new values during each.",
    appliesTo: hasRollingPartition,
    plan: planRollingPartition,
  },
];

/** Whether a run sends input that Maelstrom practically never does, so that its failure is only a warning. */
export function isAdvisory(runName: string): boolean {
  return runName === "one add";
}

/** Returns a challenge's extra tests, in running order. */
export function listExtraTests(part: Part, isRealTime = false): readonly ExtraTest[] {
  const official = getOfficialOptions(part);
  const recipes = RECIPES.filter((recipe) => recipe.appliesTo(official, part));
  return recipes.map(({ name, difference, plan }) => ({
    name,
    difference,
    ...describePlan(part, plan(official, isRealTime)),
  }));
}

/**
 * Plans the process run, which confirms that the program also works as a standalone process. We use a burst
 * of requests, because that finds the most bugs in one second. A partition exercises the retry code, which
 * users tend to test least.
 */
export function describeProcessRun(part: Part): Pick<ExtraTest, "addsPartition" | "args"> {
  const official = getOfficialOptions(part);
  const burst = RECIPES.find((recipe) => recipe.name === "contention" && recipe.appliesTo(official, part));
  const plan = burst?.plan(official, true) ?? { rate: CALM_RATE, seconds: 1 };
  const hasPartition = mustToleratePartitions(official, part);
  const { addsPartition, args } = describePlan(
    part,
    hasPartition ? { ...plan, script: [PROCESS_RUN_CUT], hasPartition } : plan,
  );
  return { addsPartition, args };
}

function describePlan(part: Part, plan: Plan): Pick<ExtraTest, "addsPartition" | "changes" | "args"> {
  const official = getOfficialOptions(part);
  const changes = listChanges(official, plan);
  const args = ["-w", official.workload, ...toRunArguments({ ...official, ...changes })];
  const addsPartition = plan.hasPartition === true && !hasPartitions(official);
  return { addsPartition, changes, args };
}

function listChanges(official: TestOptions, plan: Plan): Changes {
  const workload = selectWorkload(official.workload);
  const context = { workload, nodes: official.nodes, timeLimitSeconds: plan.seconds };
  return {
    nemesis: [],
    seqKv: "wrapping",
    rate: plan.rate,
    timeLimitSeconds: plan.seconds,
    script: plan.script === undefined ? null : parseScript(plan.script, context),
    ...plan.changes,
    ...addDrainTime(official, plan),
  };
}

function hasPartitions({ nemesis }: TestOptions): boolean {
  return nemesis.includes("partition");
}

function mustToleratePartitions(official: TestOptions, part: Part): boolean {
  return hasPartitions(official) || hasDemand(part, "partition tolerance");
}

function hasRollingPartition(official: TestOptions, part: Part): boolean {
  return official.workload === "broadcast" && mustToleratePartitions(official, part);
}

/**
 * Whether the "healed partition" test starts with the long opening cut. Most buggy broadcast nodes fail that
 * test, so we keep it short for broadcast, and put the opening cut in the "rolling partition" test instead.
 */
function needsOpeningCut(official: TestOptions, part: Part): boolean {
  return hasPartitions(official) && !hasRollingPartition(official, part);
}

/**
 * Whether to test Maelstrom's ring partition. Three-node clusters need this test, because all their other
 * partitions isolate at most one node. With two nodes, the ring cuts no links.
 */
function hasOneWayRing({ nodes }: TestOptions): boolean {
  return nodes.length === 3;
}

function hasKeys({ workload }: TestOptions): boolean {
  return workload === "kafka" || workload === "txn-rw-register";
}

/** Caps the rate, so that a one-second burst sends no more requests than the whole official test. */
function chooseBurstRate({ workload, rate, timeLimitSeconds }: TestOptions): number {
  // Do not cap unique-ids, because clock-based ids collide only at the full rate.
  return workload === "unique-ids" ? rate : Math.min(BURST_RATE, rate * timeLimitSeconds);
}

function addLatency({ latencyMs }: TestOptions): Changes {
  if (latencyMs > 0) return {};
  return {
    latencyMs: EXTRA_TEST_LATENCY_MS,
    latencyDistribution: "exponential",
    isLatencyFixed: true,
    fifo: true,
  };
}

/**
 * Extends the recovery period, so that nodes can work off a burst. They get as much time per request as in
 * the official test.
 */
function addDrainTime(official: TestOptions, { rate, seconds }: Plan): Changes {
  const drainSeconds = Math.ceil((rate * seconds) / official.rate - seconds);
  return drainSeconds > 0 ? { recoverySeconds: official.recoverySeconds + drainSeconds } : {};
}

/**
 * Plans one long cut, which catches nodes that wait for a heal before they reply, that stop retrying, or that
 * keep only their latest updates for a peer.
 *
 * The run has only one cut, so that a late reply cannot be the sum of two shorter waits. The cut lasts until
 * the clients stop, because later requests could revive a node that has given up on a peer.
 */
function planFinalPartition(official: TestOptions, isRealTime: boolean): Plan {
  const seconds = chooseFinalPartitionSeconds(official, isRealTime);
  const plan = {
    ...planPartition(official, seconds, [`${FINAL_CUT_START_SECONDS}-${seconds}s cut n1`]),
    rate: Math.floor(countFinalPartitionRequests(official, seconds) / seconds),
  };
  if (official.workload !== "txn-rw-register") return plan;
  // Write each key once, so that a later write cannot hide one that the partition has lost.
  return { ...plan, changes: { ...plan.changes, maxWritesPerKey: 1 } };
}

function chooseFinalPartitionSeconds(official: TestOptions, isRealTime: boolean): number {
  // If the official test has no partitions, slow replies are allowed, so the cut must not cause timeouts.
  if (!hasPartitions(official)) return SHORT_PARTITION_RUN_SECONDS;
  // In real time the user waits for the cut, so it only outlasts a client's timeout.
  if (isRealTime) return PAST_TIMEOUT_SECONDS;
  // Maelstrom's first partition starts at once, and lasts up to twice the nemesis interval (MAELSTROM.md 6).
  const longestCutSeconds = Math.min(2 * official.nemesisIntervalSeconds, official.timeLimitSeconds);
  return FINAL_CUT_START_SECONDS + longestCutSeconds;
}

function countFinalPartitionRequests(official: TestOptions, seconds: number): number {
  // A node may lease ids or flush adds in batches, and contact its peers only once per batch. Send enough
  // requests to complete a batch.
  const mayUseBlocks = official.workload === "unique-ids" || official.workload === "g-counter";
  if (mayUseBlocks) return official.rate * PAST_TIMEOUT_SECONDS;
  return Math.min(CALM_RATE * seconds, official.rate * official.timeLimitSeconds);
}

/** Plans the opening cut, and then a short one. The pause between them lets waiting requests finish. */
function planAfterOpeningCut(official: TestOptions, cut: Cut, cutSeconds: number): Plan {
  const from = OPENING_CUT_SECONDS + HEALED_SECONDS;
  const to = from + cutSeconds;
  const script = [`0-${OPENING_CUT_SECONDS}s cut n0`, `${from}-${to}s cut ${cut.join(" ")}`];
  return planPartition(official, to + HEALED_SECONDS, script);
}

/** Like Maelstrom's partitions, a scripted one never cuts off clients or services. */
function planPartition(official: TestOptions, seconds: number, script: readonly string[]): Plan {
  return {
    rate: CALM_RATE,
    seconds,
    changes: addLatency(official),
    script,
    hasPartition: true,
  };
}

/**
 * Cuts and heals every link while clients send values, because any link may be the only path in the nodes'
 * overlay.
 *
 * This targets two bugs. First, a retry queue may remove the wrong entry on an acknowledgement. That loses a
 * value only if a lost message is queued at the time, and no other path delivers the value. Second, a node
 * may mix up its peers. That loses a value only while some peers are reachable and others are not.
 */
function planRollingPartition(official: TestOptions): Plan {
  const { nodes } = official;
  const common = { changes: addLatency(official), hasPartition: true } as const;
  const wideCuts = [...listHalves(nodes), ...listRings(nodes)];
  const openingMs = hasPartitions(official) ? OPENING_CUT_SECONDS * 1000 : 0;
  if (!isSmallCluster(nodes)) {
    const turns = extendFirstTurn(scheduleTurns([...listThirds(nodes), ...wideCuts], openingMs, TURN_MS));
    const seconds = (openingMs + turns.length * LOAD_PER_TURN_MS) / 1000;
    return { ...common, rate: ROLLING_RATE, seconds, script: turns.map(scriptCut) };
  }

  const shortTurns = scheduleTurns(listThirds(nodes), openingMs, TURN_MS);
  const longTurns = scheduleTurns(wideCuts, openingMs + shortTurns.length * TURN_MS, LONG_TURN_MS);
  const turns = extendFirstTurn([...shortTurns, ...longTurns]);
  const lastHealMs = turns.at(-1)?.toMs ?? 0;
  const valueTimesMs = [...turns.map(({ fromMs }) => fromMs), lastHealMs];
  // Send the first reads during the opening cut too, because a node may initialise itself on its first read.
  const firstReads = nodes.map((node) => `${2 * VALUE_DELAY_MS}ms ${node} read`);
  const operations = [...scriptBroadcasts(valueTimesMs, nodes), ...firstReads];
  const seconds = Math.ceil((lastHealMs + VALUE_DELAY_MS) / 1000);
  return {
    ...common,
    rate: Math.ceil(operations.length / seconds),
    seconds,
    script: [...turns.map(scriptCut), ...operations],
  };
}

/** Makes the first turn start with the run, so that it serves as the opening cut. */
function extendFirstTurn(turns: readonly Turn[]): readonly Turn[] {
  return turns.map((turn, index) => (index === 0 ? { ...turn, fromMs: 0 } : turn));
}

function scheduleTurns(cuts: readonly Cut[], startMs: number, turnMs: number): readonly Turn[] {
  return cuts.map((cut, index) => ({
    cut,
    fromMs: startMs + index * turnMs,
    toMs: startMs + (index + 1) * turnMs,
  }));
}

function scriptCut({ cut, fromMs, toMs }: Turn): string {
  return `${fromMs}-${toMs}ms cut ${cut.join(" ")}`;
}

/**
 * Sends every node a new value right after each of these times. Random timing would leave some partitions
 * with no value on one side, because the official five-node test has only about a hundred values.
 */
function scriptBroadcasts(timesMs: readonly number[], nodes: readonly string[]): readonly string[] {
  const lines: string[] = [];
  for (const atMs of timesMs) {
    for (const node of nodes) lines.push(`${atMs + VALUE_DELAY_MS}ms ${node} broadcast ${lines.length}`);
  }
  return lines;
}

/**
 * Scripts three sends at n0, to catch polls that skip a reserved but unwritten offset. n1 interrupts each
 * send by handling a send and a poll of the same key. The interruption comes after n0 has made one, two or
 * three requests to a service or peer. Random operations would need thousands of tries, because clients
 * seldom poll the right key.
 */
function scriptOvertakenSends(): readonly string[] {
  const lines: string[] = [];
  let message = 0;
  const add = (atMs: number, operation: string) => lines.push(`${atMs / 1000}s ${operation}`);
  const send = (atMs: number, node: string) => add(atMs, `${node} send [[:send "0" ${++message}]]`);
  const roundTripMs = 2 * SLOW_NODE_DELAY_MS;

  send(0, "n1");
  add(0, 'n1 assign ["0"]');
  // `requests` is how many requests n0 makes before the interruption. The case 1 goes last because it takes
  // longest: n0 has to restart the send.
  for (const [round, requests] of [2, 3, 1].entries()) {
    const startMs = (2 + 5 * round) * roundTripMs;
    // Wait until that many requests have been delivered, plus 10 ms. n1 then has almost a round trip before
    // n0's next request arrives.
    const interruptionMs = startMs + requests * roundTripMs - SLOW_NODE_DELAY_MS + 10;
    send(startMs, "n0");
    send(interruptionMs, "n1");
    add(interruptionMs, "n1 poll [[:poll]]");
  }
  return lines;
}
