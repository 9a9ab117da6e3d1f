/** A `TypeError` for a key or value that JSON cannot represent. */
export interface InvalidJsonError extends TypeError {
  readonly code: "ERR_KV_INVALID_JSON";
  /** Where the value came from: a call argument, or the `change` callback of `update`. */
  readonly source: "argument" | "change";
  /** The rejected value. */
  readonly received: unknown;
}

const CODE = "ERR_KV_INVALID_JSON";

export function createInvalidJsonError(
  source: InvalidJsonError["source"],
  received: unknown,
  message: string,
): InvalidJsonError {
  return Object.assign(new TypeError(message), { code: CODE, source, received } as const);
}

export function isInvalidJsonError(value: unknown): value is InvalidJsonError {
  return value instanceof TypeError && "code" in value && value.code === CODE;
}

/**
 * Rejects a value that JSON cannot represent. The node checks the contents of arrays and objects as it
 * sends them.
 *
 * `JSON.stringify` drops `undefined` and turns NaN into null. Either way the service would store null, and
 * the mistake would only surface in a later read, far from its cause.
 *
 * @param label names the value in the error message
 * @throws {InvalidJsonError} if the value is not valid JSON
 */
export function assertJson(
  label: string,
  value: unknown,
  source: InvalidJsonError["source"] = "argument",
): void {
  if (isShallowJson(value)) return;
  const actual = value instanceof Promise ? "a promise" : String(value);
  throw createInvalidJsonError(source, value, `${label} must be JSON; it was ${actual}`);
}

function isShallowJson(value: unknown): boolean {
  if (typeof value === "number") return Number.isFinite(value);
  if (typeof value === "object") return !(value instanceof Promise);
  return typeof value === "string" || typeof value === "boolean";
}
