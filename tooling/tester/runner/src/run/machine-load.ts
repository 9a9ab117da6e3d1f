/**
 * Measures how long this process and the nodes wait for a CPU during a real-time run.
 * `challenges/src/machine-load.ts` decides which failures those waits can explain.
 *
 * Linux reports the waiting time of every thread in a node's process tree. Where that figure is unavailable,
 * we measure how late our own timers fire.
 */
import { availableParallelism, cpus } from "node:os";
import { performance } from "node:perf_hooks";
import { setTimeout } from "node:timers/promises";
import type { LoadSample, MachineLoad } from "@gossip-glomers/trace";
import { WaitLedger } from "./load/attribute-waits.ts";
import { Scheduler } from "./load/scheduler.ts";

/** The machine counts as starved if its cores are idle for less than this fraction of the time. */
const MIN_IDLE_FRACTION = 0.05;

/** The period of the timer that notices our own stalls. */
const PROBE_INTERVAL_MS = 5;

/** Timers can fire this late even on an idle machine, because the event loop counts whole milliseconds. */
const TIMER_RESOLUTION_MS = 2;

/**
 * Sample rarely, because each sample reads one file per node thread, and blocks message delivery while it
 * does.
 */
const SAMPLE_INTERVAL_MS = 500;

/** The system counts idle time in ticks of 10 ms, so a shorter sample would be noise. */
const IDLE_SAMPLE_MS = 200;

/** Samples CPU use briefly, and returns whether a whole core is idle and available to this process. */
export async function hasIdleCore(): Promise<boolean> {
  const start = performance.now();
  const idleMsAtStart = readTotalIdleMs();
  await setTimeout(IDLE_SAMPLE_MS);
  const idleMs = readTotalIdleMs() - idleMsAtStart;
  return availableParallelism() > 1 && idleMs >= performance.now() - start;
}

/** A timestamp, and the totals of `Observation.ranMs` and `Observation.activeMs` at that point. */
interface Instant {
  readonly atMs: number;
  readonly ranMs: number;
  readonly activeMs: number;
}

/** Samples the waits of this process and the nodes. Starts measuring when it is created. */
export class LoadMonitor {
  readonly #scheduler = new Scheduler();
  readonly #ledger = new WaitLedger(this.#scheduler.read([]));
  readonly #nodes = new Map<number, string>();
  readonly #probe: NodeJS.Timeout = setInterval(() => this.#onProbe(), PROBE_INTERVAL_MS).unref();
  #samples: LoadSample[] = [];
  #starvedMs = 0;
  #isInSetup = true;
  #result: MachineLoad | null = null;
  #lastProbe: Instant = readInstant();
  #sampleStart: Instant = this.#lastProbe;
  #idleMsAtSampleStart: number = readTotalIdleMs();
  #longestLatenessMs = 0;
  #totalLatenessMs = 0;

  /** @param leader - the PID of the node's first process. That process must be a session leader. */
  follow(node: string, leader: number): void {
    this.#nodes.set(leader, node);
  }

  /**
   * Call this when the first operation begins. It discards the earlier samples, because CPU load during a
   * successful setup is irrelevant.
   */
  endSetup(): void {
    if (!this.#isInSetup) return;
    this.#isInSetup = false;
    this.#finishSample();
    this.#samples = [];
    this.#starvedMs = 0;
  }

  /** Stops measuring. Later calls return the same result. */
  stop(): MachineLoad {
    if (this.#result !== null) return this.#result;
    clearInterval(this.#probe);
    this.#finishSample();
    const samples = this.#samples;
    this.#result = {
      seconds: Math.round(samples.reduce((sum, { durationMs }) => sum + durationMs, 0) / 1000),
      latestMs: samples.reduce((longest, { stallMs }) => Math.max(longest, stallMs), 0),
      starvedSeconds: Math.round(this.#starvedMs / 1000),
      samples,
    };
    return this.#result;
  }

  #onProbe(): void {
    const isSampleDue = performance.now() - this.#sampleStart.atMs >= SAMPLE_INTERVAL_MS;
    if (isSampleDue) this.#finishSample();
    else this.#measureLateness();
  }

  /**
   * Measures how late the probe timer fired. Subtracts our own CPU time, because that delay comes from
   * handling the nodes' messages.
   */
  #measureLateness(): void {
    const now = readInstant();
    const workMs = now.ranMs - this.#lastProbe.ranMs;
    const latenessMs = now.atMs - this.#lastProbe.atMs - Math.max(PROBE_INTERVAL_MS, workMs);
    this.#lastProbe = now;
    this.#longestLatenessMs = Math.max(this.#longestLatenessMs, latenessMs);
    if (latenessMs > TIMER_RESOLUTION_MS) this.#totalLatenessMs += latenessMs;
  }

  #finishSample(): void {
    this.#measureLateness();
    const now = this.#lastProbe;
    const durationMs = now.atMs - this.#sampleStart.atMs;
    const idleMs = readTotalIdleMs();
    const idleFraction = (idleMs - this.#idleMsAtSampleStart) / (durationMs * availableParallelism());
    if (idleFraction < MIN_IDLE_FRACTION) this.#starvedMs += durationMs;
    const observation = {
      durationMs,
      ranMs: now.ranMs - this.#sampleStart.ranMs,
      activeMs: now.activeMs - this.#sampleStart.activeMs,
      longestLatenessMs: this.#longestLatenessMs,
      totalLatenessMs: this.#totalLatenessMs,
    };
    const reading = this.#scheduler.read([...this.#nodes.keys()]);
    this.#samples.push(this.#ledger.takeSample(observation, reading, this.#nodes));
    this.#sampleStart = now;
    this.#idleMsAtSampleStart = idleMs;
    this.#longestLatenessMs = 0;
    this.#totalLatenessMs = 0;
  }
}

function readInstant(): Instant {
  const { user, system } = process.cpuUsage();
  const { active } = performance.eventLoopUtilization();
  return { atMs: performance.now(), ranMs: (user + system) / 1000, activeMs: active };
}

/** Returns the idle time since boot, summed over all cores. */
function readTotalIdleMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, 0);
}
