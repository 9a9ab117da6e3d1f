/**
 * Estimates the official test's messages per operation and latencies while it runs, for the progress display.
 * Applies only to parts with latency limits.
 */
import {
  formatMetric,
  IdleTrafficMeter,
  LatencyMeter,
  type MetricName,
  type Part,
  type PlannedRun,
  predictMessagesPerOp,
} from "@gossip-glomers/challenges";
import { MessageCounter, type TestOptions } from "@gossip-glomers/engine";
import { seconds } from "@gossip-glomers/simulator";
import type { Nanoseconds, TraceSink } from "@gossip-glomers/trace";

export interface FigureWatch extends TraceSink {
  /** Returns no lines if there is nothing to show. */
  describe(elapsed: Nanoseconds): readonly string[];
}

export class LiveFigures {
  readonly #part: Part;
  /**
   * Measures the nodes' background traffic in the smoke test, which has no faults. That test may still be
   * running when the official test starts.
   */
  #idleTraffic = new IdleTrafficMeter();

  constructor(part: Part) {
    this.#part = part;
  }

  /** Returns null for a run that contributes nothing to the figures. */
  watch({ name, kind }: PlannedRun, options: TestOptions): FigureWatch | null {
    if (this.#findLimit("median latency") === undefined) return null;
    if (kind === "official") return this.#watchOfficial(options);
    if (name !== "smoke") return null;
    const meter = new IdleTrafficMeter();
    this.#idleTraffic = meter;
    return { write: (event) => meter.write(event), describe: () => [] };
  }

  #watchOfficial(options: TestOptions): FigureWatch {
    const counter = new MessageCounter();
    const meter = new LatencyMeter();
    return {
      write(event) {
        counter.write(event);
        meter.write(event);
      },
      describe: (elapsed) => {
        if (counter.operations === 0) return [];
        const idleRate = this.#idleTraffic.messagesPerSecond;
        const cost = predictMessagesPerOp(counter, elapsed / seconds(1), options, idleRate ?? 0);
        const lines = [`Official test so far: messages per operation ${this.#format("msgs/op", cost)}`];
        if (idleRate === null)
          lines.push("Gossip after the clients stop counts too, so that figure will rise.");
        const latencies = meter.estimate();
        if (latencies === null) return lines;
        const median = this.#format("median latency", latencies.medianMs);
        const max = this.#format("max latency", latencies.maxMs);
        return [...lines, `Latency: median ${median}, max ${max}`];
      },
    };
  }

  #format(measure: MetricName, value: number): string {
    const figure = formatMetric(measure, value, measure === "msgs/op" ? 3 : undefined);
    return `${figure} (limit ${this.#findLimit(measure)})`;
  }

  #findLimit(measure: MetricName): number | undefined {
    const limit = this.#part.limit?.find((requirement) => requirement.measure === measure);
    return limit !== undefined && "than" in limit ? limit.than : undefined;
  }
}
