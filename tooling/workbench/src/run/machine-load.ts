/**
 * Measures for how long we and the nodes wait for a processor during a run in real time. The engine's
 * `machine-load.ts` decides what such a wait excuses.
 */
import { availableParallelism, cpus } from "node:os";
import { setTimeout } from "node:timers/promises";
import type { LoadSample, MachineLoad } from "@gossip-glomers/history";
import { WaitLedger } from "./load/attribute-waits.ts";
import { Scheduler } from "./load/scheduler.ts";

/** The machine counts as starved if its cores are idle for less than this fraction of the time. */
const MIN_IDLE_FRACTION = 0.05;

/** The period of the timer that notices our own stalls. */
const PROBE_INTERVAL_MS = 5;

/** A timer is this late on an idle machine too, because the event loop counts whole milliseconds. */
const TIMER_RESOLUTION_MS = 2;

/** Kept long, because sampling reads a file per node thread, and blocks message delivery meanwhile. */
const SAMPLE_INTERVAL_MS = 500;

/** The system counts idle time in ticks of 10 ms, so a shorter sample would be noise. */
const IDLE_SAMPLE_MS = 200;

/** Takes a short sample, and tells whether a whole core was idle that this process may use. */
export async function hasIdleCore(): Promise<boolean> {
  const start = performance.now();
  const idleMsAtStart = readTotalIdleMs();
  await setTimeout(IDLE_SAMPLE_MS);
  const idleMs = readTotalIdleMs() - idleMsAtStart;
  return availableParallelism() > 1 && idleMs >= performance.now() - start;
}

/** A moment, with the processor time that this process had used by then. */
interface Instant {
  readonly atMs: number;
  readonly ranMs: number;
}

/** Starts measuring when it is created. */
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

  /** @param leader - the id of the node's first process, which must lead a session */
  follow(node: string, leader: number): void {
    this.#nodes.set(leader, node);
  }

  /**
   * Discards the samples so far when the first operation begins. CPU load during a successful setup is
   * irrelevant.
   */
  endSetup(): void {
    if (!this.#isInSetup) return;
    this.#isInSetup = false;
    this.#finishSample();
    this.#samples = [];
    this.#starvedMs = 0;
  }

  /** Stops measuring. Later calls return the same. */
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
   * Measures how late the probe timer fired. Excludes our own CPU time, because the nodes' messages cause
   * that.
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
  return { atMs: performance.now(), ranMs: (user + system) / 1000 };
}

/** Returns the idle time since boot, summed over all cores. */
function readTotalIdleMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, 0);
}
