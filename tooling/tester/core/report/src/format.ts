/** Formats numbers, durations and lists. Shared by the terminal and the page. */
import { truncate } from "@gossip-glomers/diagnostics";
import { type Nanoseconds, NS_PER_SECOND, type SourceLocation } from "@gossip-glomers/trace";

export { capitalize, joinWithAnd, pluralize, truncate } from "@gossip-glomers/diagnostics";

/** This limit fits a read of a few thousand values. A browser takes seconds to lay out megabytes. */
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

/** Formats how long a client waited for a reply: `1.31 ms`. */
export function formatLatency(ms: number): string {
  return `${formatSignificant(ms, 3)} ms`;
}

/** `10.0 s` */
export function formatSeconds(duration: Nanoseconds): string {
  return `${(duration / NS_PER_SECOND).toFixed(1)} s`;
}
