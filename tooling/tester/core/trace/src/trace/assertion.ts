/** Recognises failed assertions among the exceptions that a node logs. */
import type { ThrownException } from "./events.ts";

/**
 * Matches the names that `node:assert`, Chai, Vitest and Jest use. Vitest's custom matchers throw a
 * `JestExtendError`. Names must match whole, because a node may throw a `SamlAssertionError` on purpose.
 */
const ASSERTION_ERROR = /^(?:AssertionError|JestAssertionError|JestExtendError)\b/;

/** @param text - starts with an error's name, as the `message` of a `ThrownException` does */
export function isFailedAssertion(text: string): boolean {
  return ASSERTION_ERROR.test(text);
}

/** The line that our library logs for an exception in a handler, a timer or another callback. */
const LOGGED_EXCEPTION =
  /^(?:\S+ )?ERROR (?:The handler for \S+ from \S+ failed|[^:]*the node keeps running): (.*)/;

/**
 * Returns the message of the failed assertion that a log line reports, or null. Uses `thrown` if it is set,
 * as in virtual time. For a real process, the text of the line is all that we have.
 */
export function readFailedAssertion({
  line,
  thrown,
}: {
  line: string;
  thrown?: ThrownException | undefined;
}): string | null {
  const message = thrown?.message ?? LOGGED_EXCEPTION.exec(line)?.[1];
  return message !== undefined && isFailedAssertion(message) ? message : null;
}
