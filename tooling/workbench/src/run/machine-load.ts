/**
 * Measures the machine's load during a run in real time, so that nodes are not blamed for a busy machine.
 *
 * There are two signals. Event loop lag is how late this process's timers fire, and so how late it
 * delivers messages. Idle CPU time shows whether the nodes' processes had to wait for a core.
 */
import { availableParallelism, cpus } from "node:os";
import { setTimeout } from "node:timers/promises";
import type { MachineLoad } from "@gossip-glomers/engine/data";
import type { Observer, Progress } from "@gossip-glomers/simulator";

/** The machine counts as starved if its cores are idle for less than this fraction of the time. */
const MIN_IDLE_FRACTION = 0.05;

/** The period of the timer that measures the lag. A shorter stall may go unnoticed. */
const PROBE_INTERVAL_MS = 5;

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

/** Starts measuring when it is created. A sample ends with each progress report, about once a second. */
export class LoadMonitor {
  /** The summary of all finished samples. */
  #load: MachineLoad = { seconds: 0, latestMs: 0, starvedSeconds: 0 };
  #sampleStart: number = performance.now();
  #idleMsAtSampleStart: number = readTotalIdleMs();
  #sampleMaxLagMs = 0;
  #probeDueAt: number = this.#sampleStart + PROBE_INTERVAL_MS;
  readonly #probe: NodeJS.Timeout = setInterval(() => {
    const now = performance.now();
    this.#sampleMaxLagMs = Math.max(this.#sampleMaxLagMs, now - this.#probeDueAt);
    this.#probeDueAt = now + PROBE_INTERVAL_MS;
  }, PROBE_INTERVAL_MS).unref();

  /** Progress is reported only while operations run, so the checkers' work is not counted as load. */
  wrapObserver(observer: Observer = {}): Observer {
    const progress = (report: Progress): void => {
      this.#finishSample();
      observer.progress?.(report);
    };
    return { ...observer, progress };
  }

  /** Stops measuring. If the run ended before its first progress report, the result covers its startup. */
  stop(): MachineLoad {
    clearInterval(this.#probe);
    if (this.#load.seconds > 0) return this.#load;
    const seconds = Math.round((performance.now() - this.#sampleStart) / 1000);
    return { seconds, latestMs: 0, starvedSeconds: this.#isStarved() ? seconds : 0 };
  }

  #finishSample(): void {
    const { seconds, latestMs, starvedSeconds } = this.#load;
    // The first sample includes the startup of the nodes, so its load is ignored.
    const isFirst = seconds === 0;
    const wasStarved = !isFirst && this.#isStarved();
    this.#load = {
      seconds: seconds + 1,
      latestMs: isFirst ? 0 : Math.max(latestMs, this.#sampleMaxLagMs),
      starvedSeconds: wasStarved ? starvedSeconds + 1 : starvedSeconds,
    };
    this.#idleMsAtSampleStart = readTotalIdleMs();
    this.#sampleStart = performance.now();
    this.#sampleMaxLagMs = 0;
  }

  #isStarved(): boolean {
    const idleMs = readTotalIdleMs() - this.#idleMsAtSampleStart;
    const availableMs = (performance.now() - this.#sampleStart) * cpus().length;
    return idleMs / availableMs < MIN_IDLE_FRACTION;
  }
}

/** Returns the idle time since boot, summed over all cores. */
function readTotalIdleMs(): number {
  return cpus().reduce((sum, { times }) => sum + times.idle, 0);
}
