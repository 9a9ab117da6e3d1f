/**
 * Derives a timeout from measured round-trip times (RTT), as TCP does (Jacobson and Karels 1988; RFC 6298).
 *
 * The timeout is the smoothed RTT plus four times its mean deviation, so it is tight on a steady link and
 * generous on an erratic one. Karn's algorithm (Karn and Partridge 1987) adds two rules:
 *
 * 1. Sample only a reply that is known to answer one particular request. This is up to the caller. A reply to
 *    `node.rpc` always qualifies, because a resent request has a new `msg_id`.
 * 2. After a timeout, double it and keep it so until the next sample. Otherwise, on a link that is slower
 *    than the timeout, every request would time out and none would ever be measured.
 *
 * The timeout has a ceiling, and samples above the ceiling are ignored. Otherwise, pausing a process for a
 * minute would produce a one-minute sample, and the next lost message would take minutes to time out.
 */
import { checkOptions, type OptionRules } from "./check-options.ts";

const RTT_GAIN = 1 / 8;
const DEVIATION_GAIN = 1 / 4;
const DEVIATIONS_OF_MARGIN = 4;

/**
 * The smallest safety margin. With constant latency the deviation decays to zero, so replies would otherwise
 * arrive just as they time out.
 */
const MIN_MARGIN_IN_RTTS = 1 / 4;

/** RFC 6298 allows a maximum timeout only if it is at least 60 seconds. */
const DEFAULT_MAX_MS = 60_000;

/** Options for the `RttEstimator` constructor. */
export interface RttEstimatorOptions {
  /** The timeout before the first sample. */
  readonly initialMs: number;
  /** The lowest timeout, however fast the link is. */
  readonly minMs: number;
  /** The highest timeout. Longer round-trip samples are ignored. Default: 60,000. */
  readonly maxMs?: number;
  /** Backoff stops doubling at this value. Samples can raise the timeout beyond it. Default: `maxMs`. */
  readonly maxBackoffMs?: number;
}

const OPTION_RULES: OptionRules<RttEstimatorOptions> = {
  initialMs: "duration",
  minMs: "duration",
  maxMs: "duration",
  maxBackoffMs: "duration",
};

interface Estimate {
  readonly rttMs: number;
  readonly deviationMs: number;
}

/** Derives one link's timeout from its round trips (RFC 6298). All requests on that link should share it. */
export class RttEstimator {
  readonly #options: RttEstimatorOptions;
  readonly #maxMs: number;
  #estimate: Estimate | undefined;
  /** The doubled timeout, or 0 if no request has timed out since the last sample. */
  #backedOffMs = 0;

  constructor(options: RttEstimatorOptions) {
    checkOptions("RttEstimator", options, OPTION_RULES);
    this.#options = options;
    this.#maxMs = options.maxMs ?? DEFAULT_MAX_MS;
  }

  /** How long to wait for the reply to a request that is sent now. */
  get timeoutMs(): number {
    const timeoutMs = Math.max(this.#computeMeasuredTimeoutMs(), this.#backedOffMs);
    return Math.max(Math.min(timeoutMs, this.#maxMs), this.#options.minMs);
  }

  /** Whether the timeout rests on at least one measurement. */
  get hasSample(): boolean {
    return this.#estimate !== undefined;
  }

  /**
   * Records the time between a request and its reply, and ends the backoff. Ignores a time that is negative,
   * above the ceiling, or NaN.
   */
  addSample(sampleMs: number): void {
    const isPlausible = sampleMs >= 0 && sampleMs <= this.#maxMs;
    if (!isPlausible) return;
    this.#backedOffMs = 0;
    if (this.#estimate === undefined) {
      this.#estimate = { rttMs: sampleMs, deviationMs: sampleMs / 2 };
      return;
    }
    const { rttMs, deviationMs } = this.#estimate;
    const errorMs = sampleMs - rttMs;
    this.#estimate = {
      rttMs: rttMs + RTT_GAIN * errorMs,
      deviationMs: deviationMs + DEVIATION_GAIN * (Math.abs(errorMs) - deviationMs),
    };
  }

  /**
   * Records that a request got no reply within `waitedMs`. The timeout becomes twice that time, and not twice
   * its current value, so a hundred requests that time out together double it only once.
   */
  backOff(waitedMs: number): void {
    const doubledMs = Math.min(2 * waitedMs, this.#options.maxBackoffMs ?? this.#maxMs);
    this.#backedOffMs = Math.max(this.#backedOffMs, doubledMs);
  }

  #computeMeasuredTimeoutMs(): number {
    if (this.#estimate === undefined) return this.#options.initialMs;
    const { rttMs, deviationMs } = this.#estimate;
    const marginMs = Math.max(DEVIATIONS_OF_MARGIN * deviationMs, MIN_MARGIN_IN_RTTS * rttMs);
    return Math.ceil(rttMs + marginMs);
  }
}
