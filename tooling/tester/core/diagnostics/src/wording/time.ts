/** Formats times and durations. */
import { type Nanoseconds, NS_PER_MS, NS_PER_SECOND } from "@gossip-glomers/trace";

const UNITS = [
  ["s", NS_PER_SECOND],
  ["ms", NS_PER_MS],
  ["µs", 1e3],
] as const;

/** A time since the start of the run: `1.250 s`. */
export function formatTime(at: Nanoseconds): string {
  return `${(at / NS_PER_SECOND).toFixed(3)} s`;
}

/** A measured duration, in the largest unit that fits: `4.9 s`, `214 µs`. */
export function formatDuration(duration: Nanoseconds): string {
  if (duration === 0) return "0 ms";
  for (const [unit, nanoseconds] of UNITS) {
    const amount = duration / nanoseconds;
    if (amount >= 10) return `${Math.round(amount)} ${unit}`;
    if (amount >= 1) return `${Number(amount.toPrecision(2))} ${unit}`;
  }
  return `${duration} ns`;
}

/** A duration in an explanation, where microseconds do not matter: `1.2 s`, `7 ms`, `less than 1 ms`. */
export function formatRoughDuration(duration: Nanoseconds): string {
  const ms = duration / NS_PER_MS;
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`;
  return ms >= 1 ? `${Math.round(ms)} ms` : "less than 1 ms";
}

/**
 * Returns text such as `7 ms before`. Returns just `before` for durations under 1 ms. That also covers
 * histories without timestamps.
 */
export function formatTimeBefore(duration: Nanoseconds): string {
  return duration >= NS_PER_MS ? `${formatRoughDuration(duration)} before` : "before";
}
