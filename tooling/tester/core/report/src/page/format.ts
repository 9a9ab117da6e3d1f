/** Formats time axes, message bodies and operations for the page. */
import { describeInvocation, render } from "@gossip-glomers/diagnostics";
import {
  type ExactJson,
  type ExactRecord,
  isExactList,
  isExactRecord,
  type Nanoseconds,
  NS_PER_SECOND,
  printExactJson,
  type Run,
} from "@gossip-glomers/trace";
import { tickStep, ticks } from "d3-array";
import { shortenValue, truncate } from "../format.ts";
import { clamp } from "./geometry.ts";
import type { Span } from "./timeline/span.ts";

export interface TimeTick {
  readonly at: Nanoseconds;
  /** The time in seconds, without a unit. */
  readonly label: string;
}

const MAX_TICK_DECIMALS = 6;
/**
 * Absorbs floating-point error. Otherwise a tick step of 0.0999… would give the labels an extra decimal
 * place.
 */
const EPSILON = 1e-9;

/** Returns about `count` round times within a span, and at least two. */
export function computeTimeTicks({ from, to }: Span, count: number): readonly TimeTick[] {
  const seconds = ticks(from / NS_PER_SECOND, to / NS_PER_SECOND, Math.max(count, 2));
  const step = tickStep(from / NS_PER_SECOND, to / NS_PER_SECOND, Math.max(count, 2));
  const decimals = clamp(Math.ceil(-Math.log10(step) - EPSILON), 0, MAX_TICK_DECIMALS);
  return seconds.map((time) => ({ at: time * NS_PER_SECOND, label: time.toFixed(decimals) }));
}

/** Formats a message body with one line per top-level field. */
export function formatBody(body: ExactJson): string {
  if (!isExactRecord(body)) return shortenValue(formatInline(body));
  const fields = formatFields(body).map(shortenValue);
  return fields.length === 0 ? "{}" : `{\n  ${fields.join(",\n  ")}\n}`;
}

function formatInline(json: ExactJson): string {
  if (isExactList(json)) return `[${json.map(formatInline).join(", ")}]`;
  return isExactRecord(json) ? `{${formatFields(json).join(", ")}}` : printExactJson(json);
}

function formatFields(record: ExactRecord): readonly string[] {
  return Object.entries(record).map(
    ([name, value]) => `${JSON.stringify(name)}: ${formatInline(value ?? null)}`,
  );
}

const MAX_LABEL_LENGTH = 40;

/** Labels an operation in the words of a story: `c12 sends 2 to key 0`, `c5 reads`. */
export function labelOperation(run: Run, index: number): string {
  const op = run.operationEvents.get(index)?.op;
  return op === undefined ? "" : truncate(render(describeInvocation(run, op)), MAX_LABEL_LENGTH);
}
