/** Rejects bad arguments with the same error classes and codes as Node. */

export function assertFunction(name: string, value: unknown): asserts value is CallableFunction {
  if (typeof value !== "function") throw createTypeError(name, "a function", value);
}

export function assertInteger(name: string, value: unknown, min: number, max: number): void {
  if (typeof value !== "number") throw createTypeError(name, "a number", value);
  if (Number.isInteger(value) && value >= min && value <= max) return;
  const message = `The "${name}" argument must be an integer from ${min} to ${max}. Received ${value}`;
  throw Object.assign(new RangeError(message), { code: "ERR_OUT_OF_RANGE" });
}

export function createTypeError(name: string, expected: string, value: unknown): TypeError {
  const received = typeof value === "number" ? value : typeof value;
  const message = `The "${name}" argument must be ${expected}. Received ${received}`;
  return Object.assign(new TypeError(message), { code: "ERR_INVALID_ARG_TYPE" });
}
