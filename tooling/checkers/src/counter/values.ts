/** Parses the values of a counter's operations. */
import type { Datum, Operation } from "@gossip-glomers/history";
import { MalformedOperationError } from "../run/malformed-operation.ts";

export function deltaOf(add: Operation): number {
  const { value } = add;
  if (typeof value === "number" && Number.isSafeInteger(value)) return value;
  throw new MalformedOperationError(add, "an integer below 2^53");
}

/** A broken counter may return a total beyond 2^53, which is wrong but not malformed. */
export function totalOf(read: Operation): number | bigint {
  const { value } = read;
  if (isInteger(value)) return value;
  throw new MalformedOperationError(read, "an integer");
}

export function isInteger(value: Datum): value is number | bigint {
  return typeof value === "bigint" || Number.isInteger(value);
}
