/** Formats numbers, durations and lists. Shared by the terminal and the page. */
import { truncate } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_SECOND, type SourceLocation } from "@gossip-glomers/trace";

export { capitalize, joinWithAnd, pluralize, truncate } from "@gossip-glomers/diagnostics";

export const MS_PER_SECOND = 1e3;

const THIN_SPACE = "\u2009";

/** Enough for a read of a few thousand values. A browser takes seconds to lay out megabytes. */
const MAX_VALUE_CHARS = 20_000;

/** Shortens a node's value, which a report otherwise shows in full. */
export function shortenValue(text: string): string {
  return truncate(text, MAX_VALUE_CHARS);
}

/** `main.go:41` */
export function formatSource({ file, line }: SourceLocation): string {
  return `${file}:${line}`;
}

/** Rounds to a number of significant digits, without trailing zeros or an exponent. */
export function formatSignificant(value: number, digits: number): string {
  return String(Number(value.toPrecision(digits)));
}

/** `1 031`, with a thin space between the groups. */
export function groupDigits(value: number): string {
  return String(value).replaceAll(/\B(?=(\d{3})+$)/g, THIN_SPACE);
}

/** Formats a latency in milliseconds, or in seconds from one second up: `0.21 ms`, `303 ms`, `1.2 s`. */
export function formatMs(ms: number): string {
  if (ms >= MS_PER_SECOND) return `${formatSignificant(ms / MS_PER_SECOND, 2)} s`;
  return `${ms >= 10 ? Math.round(ms) : formatSignificant(ms, 2)} ms`;
}

/** `10.0 s` */
export function formatSeconds(duration: Nanoseconds): string {
  return `${(duration / NS_PER_SECOND).toFixed(1)} s`;
}
