/** Parses the values of a counter's operations. */
import type { Call, Datum, Operation } from "@gossip-glomers/history";
import { MalformedOperationError } from "../run/malformed-operation.ts";

export function deltaOf(add: Operation): number {
  const { value } = add;
  if (typeof value === "number" && Number.isSafeInteger(value)) return value;
  throw new MalformedOperationError(add, "an integer below 2^53");
}

/** Only an acknowledgement has to repeat the delta. A client may complete a timeout with any value. */
export function deltaOfCall({ invocation, completion }: Call): number {
  return deltaOf(completion?.type === "ok" ? completion : invocation);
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
