import type { Json } from "@gossip-glomers/protocol";
import type { OpSpec } from "@gossip-glomers/simulator/workloads";
import { type Datum, isVector, type Operation } from "@gossip-glomers/trace";

export function createRead(key: Datum): OpSpec {
  return { f: "read", value: [key, null] };
}

export function readKey({ value }: Operation): Datum {
  return isVector(value) ? (value[0] ?? null) : null;
}

export function asPair(value: Datum): readonly [Json, Json] {
  const [first, second] = isVector(value) ? value : [];
  if (!isJson(first) || !isJson(second))
    throw new TypeError("lin-kv: the value is not a pair; this is a bug");
  return [first, second];
}

/** Accepts the subset of JSON that the generators in this file produce. */
function isJson(datum: Datum | undefined): datum is number | null | readonly number[] {
  return datum === null || typeof datum === "number" || (isVector(datum) && datum.every(isJson));
}
