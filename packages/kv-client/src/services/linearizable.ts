/** The two linearizable services. They apply requests to one state, one at a time, in order of arrival. */
import { evaluateRequest, isKvRequest } from "./kv-request.ts";
import type { Service, ValueType } from "./service.ts";

/** Creates `lin-kv`, a key-value store. */
export function createLinKv<Value>(values: ValueType<Value>): Service<Value> {
  const valuesByKey = new Map<string, Value | null>();
  return (_src, request) => {
    if (!isKvRequest(request)) return undefined;
    const key = values.encode(request.key ?? null);
    const { reply, written } = evaluateRequest(values, request, valuesByKey.get(key));
    if (written !== undefined) valuesByKey.set(key, written);
    return reply;
  };
}

/** Creates `lin-tso`, a timestamp oracle that returns 0, 1, 2, … */
export function createLinTso<Value>(): Service<Value> {
  let nextTimestamp = 0;
  return (_src, { type }) => (type === "ts" ? { type: "ts_ok", ts: nextTimestamp++ } : undefined);
}
