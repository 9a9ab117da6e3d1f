/**
 * Uses the kernel's scheduler statistics to compute how long this process and each node waited for a CPU
 * because of other programs.
 *
 * The scheduler does not say which program caused a wait, so we split waits in proportion to CPU use. If
 * other programs account for 10 % of the CPU use, we count 10 % of each wait. Load from the nodes themselves
 * therefore never makes a failure inconclusive.
 */
import type { LoadSample, NodeLoad } from "@gossip-glomers/trace";
import type { SchedulerReading, ThreadTimes, TreeReading } from "./scheduler.ts";

/** A thread that is active for more than this fraction of the time has a queue of work. */
const SATURATED_FRACTION = 0.9;

/** The measurements of our own process during one sample. */
export interface Observation {
  readonly durationMs: number;
  /** The processor time of our process. */
  readonly ranMs: number;
  /** How long our event loop had work to do, including its waits for a CPU. */
  readonly activeMs: number;
  /**
   * How late our probe timer fired: the longest delay, and the sum of all delays. Both exclude this process's
   * own CPU time.
   */
  readonly longestLatenessMs: number;
  readonly totalLatenessMs: number;
}

/** How long a node's threads ran and waited for a CPU during one sample. */
interface TreeTimes extends ThreadTimes {
  /** The part of `ranMs` that belongs to threads which ended before we could read their waits. */
  readonly unseenMs: number;
}

/** Turns the scheduler's cumulative counters into samples, by subtracting the previous reading. */
export class WaitLedger {
  #previous: SchedulerReading | null;
  /** The CPU time that earlier samples have already counted, per process tree. */
  readonly #coveredMs = new Map<number, number>();

  constructor(first: SchedulerReading | null) {
    this.#previous = first;
  }

  /** @param nodes - maps each process tree to its node's name. A restarted node has several trees. */
  takeSample(
    observation: Observation,
    reading: SchedulerReading | null,
    nodes: ReadonlyMap<number, string>,
  ): LoadSample {
    const previous = this.#previous;
    this.#previous = reading;
    const { durationMs, activeMs, longestLatenessMs, totalLatenessMs } = observation;
    const isBusy = activeMs > durationMs * SATURATED_FRACTION;
    // Without scheduler statistics, estimate every wait from how late our timers fired.
    if (previous === null || reading === null) {
      const estimates = [...new Set(nodes.values())].map((node) => estimateFromTimers(node, observation));
      const isSaturated = isBusy && totalLatenessMs < activeMs / 2;
      return buildSample(durationMs, longestLatenessMs, totalLatenessMs, estimates, isSaturated);
    }

    // Compute the share of the CPU use that belongs to programs other than this process and the nodes.
    const timesByLeader = new Map<number, TreeTimes>();
    let ownMs = observation.ranMs;
    for (const [leader, tree] of reading.trees) {
      const times = this.#measureTree(leader, tree, previous.trees.get(leader));
      timesByLeader.set(leader, times);
      ownMs += times.ranMs;
    }
    const usedMs = durationMs * reading.processors - (reading.idleMs - previous.idleMs);
    // Count cgroup throttling like CPU time taken by other programs.
    const othersMs = Math.max(0, usedMs - ownMs) + reading.throttledMs - previous.throttledMs;
    const othersShare = othersMs > 0 ? othersMs / (othersMs + ownMs) : 0;

    const ownThread = subtract(reading.ownThread, previous.ownThread);
    const loads: NodeLoad[] = [];
    for (const [leader, node] of nodes) {
      const times = timesByLeader.get(leader);
      if (times === undefined) continue;
      if (reading.trees.get(leader)?.isProxy === true) {
        loads.push(estimateFromTimers(node, observation));
        continue;
      }
      const waitedMs = Math.min(durationMs, times.waitedMs + estimateUnseenWait(times, ownThread));
      const awakeMs = Math.min(durationMs, times.ranMs + waitedMs);
      loads.push({ node, waitedMs: waitedMs * othersShare, awakeMs });
    }
    // Split the stall into time in the run queue and the rest. Scale the queue time by `othersShare`,
    // because this process and the nodes cause some of that wait themselves. Count the rest in full, because
    // the process or the whole machine was suspended.
    const stallMs = longestLatenessMs - Math.min(longestLatenessMs, ownThread.waitedMs) * (1 - othersShare);
    const ownWaitMs = Math.max(stallMs, ownThread.waitedMs * othersShare);
    // If we mostly waited for CPUs that the nodes kept busy, the nodes were the bottleneck.
    const isSaturated = isBusy && ownThread.waitedMs * (1 - othersShare) < activeMs / 2;
    return buildSample(durationMs, stallMs, ownWaitMs, loads, isSaturated);
  }

  #measureTree(leader: number, tree: TreeReading, previous: TreeReading | undefined): TreeTimes {
    let seenMs = 0;
    let waitedMs = 0;
    for (const [id, times] of tree.threads) {
      const added = subtract(times, previous?.threads.get(id));
      seenMs += added.ranMs;
      waitedMs += added.waitedMs;
    }
    // Compare running totals rather than single samples, because the kernel rounds a process's CPU time down
    // to ticks.
    const coveredMs = (this.#coveredMs.get(leader) ?? 0) + seenMs;
    const unseenMs = Math.max(0, tree.ranMs - coveredMs);
    this.#coveredMs.set(leader, coveredMs + unseenMs);
    return { ranMs: seenMs + unseenMs, waitedMs, unseenMs };
  }
}

/**
 * Estimates the wait of threads that ended between samples, as with a thread per request. Their wait
 * statistics are gone, but their CPU time remains in the process total. Assume that they waited as long per
 * millisecond of work as the threads that we saw.
 */
function estimateUnseenWait({ ranMs, waitedMs, unseenMs }: TreeTimes, ownThread: ThreadTimes): number {
  const seen = { ranMs: ranMs - unseenMs, waitedMs };
  return unseenMs * Math.max(computeWaitPerWork(seen), computeWaitPerWork(ownThread));
}

function computeWaitPerWork({ ranMs, waitedMs }: ThreadTimes): number {
  return ranMs > 0 ? waitedMs / ranMs : 0;
}

/**
 * Estimates a node's CPU wait from how late our own timers fired. Used when we cannot see the node's threads.
 * Assumes that the node never slept.
 */
function estimateFromTimers(node: string, { durationMs, totalLatenessMs }: Observation): NodeLoad {
  return { node, waitedMs: totalLatenessMs, awakeMs: durationMs };
}

function subtract(now: ThreadTimes, before: ThreadTimes = { ranMs: 0, waitedMs: 0 }): ThreadTimes {
  return {
    ranMs: Math.max(0, now.ranMs - before.ranMs),
    waitedMs: Math.max(0, now.waitedMs - before.waitedMs),
  };
}

/** Rounds to whole milliseconds and omits idle nodes, because samples are stored in the trace. */
function buildSample(
  durationMs: number,
  stallMs: number,
  waitedMs: number,
  loads: readonly NodeLoad[],
  isSaturated: boolean,
): LoadSample {
  const nodes = loads.map(({ node, waitedMs, awakeMs }) => ({
    node,
    waitedMs: Math.round(waitedMs),
    awakeMs: Math.round(awakeMs),
  }));
  return {
    durationMs: Math.round(durationMs),
    stallMs: Math.round(stallMs),
    waitedMs: Math.round(waitedMs),
    ...(isSaturated && { isSaturated }),
    nodes: nodes.filter(({ awakeMs }) => awakeMs > 0),
  };
}
