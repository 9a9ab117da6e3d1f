/**
 * Formats thrown values for the log.
 *
 * JavaScript can throw anything: an object that `String` rejects, an error whose `stack` getter throws, or an
 * error that is its own cause. These functions never throw, because a failure while reporting a failure would
 * leave the request without a reply.
 */
import { formatValue } from "./format-value.ts";

/** Formats an error with its stack and its chain of causes, or any other value as text. */
export function describeError(thrown: unknown): string {
  return formatSafely(thrown, () => listCauses(thrown).map(formatWithStack).join("\nCaused by: "));
}

/** Like `describeError`, but with only the name and the message of each error. */
export function describeWithoutStack(thrown: unknown): string {
  return formatSafely(thrown, () => listCauses(thrown).map(formatValue).join("\nCaused by: "));
}

/** Returns an error's message, or any other value as text. */
export function toText(value: unknown): string {
  return formatSafely(value, () => (value instanceof Error ? String(value.message) : formatValue(value)));
}

/** Returns the value followed by its causes, stopping at a cycle. */
function listCauses(thrown: unknown): unknown[] {
  const chain = [thrown];
  let current = thrown;
  while (current instanceof Error) {
    current = current.cause;
    if (current === undefined || chain.includes(current)) break;
    chain.push(current);
  }
  return chain;
}

function formatWithStack(value: unknown): string {
  if (!(value instanceof Error)) return formatValue(value);
  return String(value.stack ?? `${value.name}: ${value.message}`);
}

function formatSafely(value: unknown, format: () => string): string {
  try {
    return format();
  } catch {
    const kind = typeof value === "object" ? "an object" : `a ${typeof value}`;
    return `${kind} that cannot be converted to a string`;
  }
}
