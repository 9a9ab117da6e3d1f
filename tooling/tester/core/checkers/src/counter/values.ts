/** Parses the values of a counter's operations. */
import type { Call, Datum, Operation } from "@gossip-glomers/trace";
import { MalformedOperationError } from "../run/malformed-operation.ts";

export function deltaOf(add: Operation): number {
  const { value } = add;
  if (typeof value === "number" && Number.isSafeInteger(value)) return value;
  throw new MalformedOperationError(add, "an integer below 2^53");
}

/**
 * Returns an add's delta. The completion is trusted only if the add succeeded, because a client may record
 * any value after a timeout.
 */
export function deltaOfCall({ invocation, completion }: Call): number {
  return deltaOf(completion?.type === "ok" ? completion : invocation);
}

/** Returns the total of a read. Accepts bigints, because a total beyond 2^53 is wrong but not malformed. */
export function totalOf(read: Operation): number | bigint {
  const { value } = read;
  if (isInteger(value)) return value;
  throw new MalformedOperationError(read, "an integer");
}

export function isInteger(value: Datum): value is number | bigint {
  return typeof value === "bigint" || Number.isInteger(value);
}
