/**
 * Matches the names that `node:assert`, Chai, Vitest and Jest use. Vitest's custom matchers throw a
 * `JestExtendError`. Names must match whole, because a node may throw a `SamlAssertionError` on purpose.
 */
const ASSERTION_ERROR = /^(?:AssertionError|JestAssertionError|JestExtendError)\b/;

/** @param text - starts with an error's name, as the `message` of a `ThrownException` does */
export function isFailedAssertion(text: string): boolean {
  return ASSERTION_ERROR.test(text);
}
