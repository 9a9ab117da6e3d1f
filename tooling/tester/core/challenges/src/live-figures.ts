/** Estimates the figures of a broadcast test while it runs, for the progress display. It decides nothing. */

import { seconds } from "@gossip-glomers/simulator";
import {
  type Datum,
  involvesClient,
  type Nanoseconds,
  NS_PER_MS,
  type Operation,
  type TraceEvent,
  type TraceSink,
} from "@gossip-glomers/trace";

/** A median of fewer values jumps around too much to be worth showing. */
const MIN_VALUES = 30;

/** The nodes may still be spreading the last values for this long after the clients stop. */
const SETTLING_NS = seconds(4);

/** A shorter sample may miss a node's timer altogether. */
const MIN_IDLE_SAMPLE_NS = seconds(3);

interface Value {
  readonly acknowledgedAt: Nanoseconds;
  /** From the acknowledgement to the start of the last read that missed the value. */
  latency: Nanoseconds;
}

/**
 * Estimates broadcast latency: the time from a value's acknowledgement until reads no longer miss the value.
 */
export class LatencyMeter implements TraceSink {
  readonly #values = new Map<Datum, Value>();
  readonly #readStarts = new Map<Operation["process"], Nanoseconds>();
  #max: Nanoseconds = 0;
  /** When the latest successful read started. Only such a read can show that a value has spread. */
  #lastReadStart: Nanoseconds = 0;

  write(event: TraceEvent): void {
    if (event.kind !== "op") return;
    const { type, f, process, value, time } = event.op;
    if (f === "broadcast" && type === "ok") this.#values.set(value, { acknowledgedAt: time, latency: 0 });
    if (f === "read" && type === "invoke") this.#readStarts.set(process, time);
    if (f === "read" && type === "ok" && Array.isArray(value))
      this.#noteRead(new Set(value), this.#readStarts.get(process) ?? time);
  }

  /**
   * Estimates the latencies so far. Omits recent values, because their latency may still grow. Returns null
   * until `MIN_VALUES` remain.
   */
  estimate(): { readonly medianMs: number; readonly maxMs: number } | null {
    const settled = [...this.#values.values()].filter(
      ({ acknowledgedAt }) => this.#lastReadStart - acknowledgedAt > this.#max,
    );
    if (settled.length < MIN_VALUES) return null;
    const latencies = settled.map(({ latency }) => latency).sort((a, b) => a - b);
    const median = latencies[Math.floor(latencies.length / 2)] ?? 0;
    return { medianMs: Math.floor(median / NS_PER_MS), maxMs: Math.floor(this.#max / NS_PER_MS) };
  }

  #noteRead(present: ReadonlySet<Datum>, startedAt: Nanoseconds): void {
    this.#lastReadStart = Math.max(this.#lastReadStart, startedAt);
    for (const [element, value] of this.#values) {
      if (present.has(element)) continue;
      value.latency = Math.max(value.latency, startedAt - value.acknowledgedAt);
      this.#max = Math.max(this.#max, value.latency);
    }
  }
}

/** Measures the nodes' message rate during the recovery period, after all values have spread. */
export class IdleTrafficMeter implements TraceSink {
  /** Null until the recovery has ended, or if it was too short to tell. */
  messagesPerSecond: number | null = null;
  #idleFrom = Number.POSITIVE_INFINITY;
  #messages = 0;
  #hasEnded = false;

  write(event: TraceEvent): void {
    if (this.#hasEnded) return;
    if (event.kind === "send" && !involvesClient(event) && event.at >= this.#idleFrom) this.#messages += 1;
    if (event.kind !== "op" || event.op.type !== "invoke" || event.op.process === "nemesis") return;
    this.#hasEnded = event.op.final === true;
    const sample = event.at - this.#idleFrom;
    if (this.#hasEnded && sample >= MIN_IDLE_SAMPLE_NS)
      this.messagesPerSecond = (this.#messages * seconds(1)) / sample;
    this.#idleFrom = event.at + SETTLING_NS;
    this.#messages = 0;
  }
}

interface Counts {
  readonly messages: number;
  readonly operations: number;
}

interface Schedule {
  readonly timeLimitSeconds: number;
  readonly recoverySeconds: number;
}

/**
 * Predicts the final messages per operation. Idle traffic during the recovery counts too, as on Maelstrom.
 */
export function predictMessagesPerOp(
  { messages, operations }: Counts,
  elapsedSeconds: number,
  { timeLimitSeconds, recoverySeconds }: Schedule,
  idleMessagesPerSecond: number,
): number {
  const finalOperations = operations * Math.max(1, timeLimitSeconds / elapsedSeconds);
  const recoveredSeconds = Math.max(0, elapsedSeconds - timeLimitSeconds);
  const idleMessages = idleMessagesPerSecond * Math.max(0, recoverySeconds - recoveredSeconds);
  return messages / operations + idleMessages / finalOperations;
}
