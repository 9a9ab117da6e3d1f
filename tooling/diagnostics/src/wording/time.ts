import type { Nanoseconds } from "@gossip-glomers/history";

const UNITS = [
  ["s", 1e9],
  ["ms", 1e6],
  ["µs", 1e3],
] as const;

/** Formats a duration in the largest unit that fits: `4.9 s`, `214 µs`. */
export function formatDuration(duration: Nanoseconds): string {
  if (duration === 0) return "0 ms";
  for (const [unit, nanoseconds] of UNITS) {
    const amount = duration / nanoseconds;
    if (amount >= 10) return `${Math.round(amount)} ${unit}`;
    if (amount >= 1) return `${Number(amount.toPrecision(2))} ${unit}`;
  }
  return `${duration} ns`;
}

/** A time in seconds since the start of the run, to the millisecond. */
export function formatTime(at: Nanoseconds): string {
  return `${(at / 1e9).toFixed(3)} s`;
}

/** `7 ms before`; `before` alone if that was next to nothing, as it also seems where a history tells no times. */
export function formatTimeBefore(time: Nanoseconds): string {
  return time >= 1e6 ? `${formatRoughDuration(time)} before` : "before";
}

/** `7 ms`, `1.2 s`. */
export function formatRoughDuration(time: Nanoseconds): string {
  const ms = time / 1e6;
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`;
  return ms >= 1 ? `${Math.round(ms)} ms` : "less than 1 ms";
}
