/** Matches the names that `node:assert`, Chai, Vitest and Jest use. */
const ASSERTION_ERROR = /^\w*AssertionError\b/;

/** @param text - starts with an error's name, as the `message` of a `ThrownException` does */
export function isFailedAssertion(text: string): boolean {
  return ASSERTION_ERROR.test(text);
}
