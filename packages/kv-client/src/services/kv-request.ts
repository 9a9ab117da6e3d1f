/**
 * The semantics of read, write and cas on a single key. The three key-value services differ only in the state
 * against which they evaluate a request.
 */
import type { ServiceReply, ServiceRequest, ValueType } from "./service.ts";

const KEY_DOES_NOT_EXIST = 20;
const PRECONDITION_FAILED = 22;

const MISSING_KEY_REPLY = { type: "error", code: KEY_DOES_NOT_EXIST, text: "key does not exist" };

export interface KvResult<Value> {
  readonly reply: ServiceReply<Value>;
  /** The value to store at the request's key. Absent if the request writes nothing. */
  readonly written?: Value | null;
}

export function isKvRequest({ type }: ServiceRequest<unknown>): boolean {
  return type === "read" || type === "write" || type === "cas";
}

/**
 * Evaluates a read, write or cas without applying it.
 * @param current the value at the request's key, or undefined if the key does not exist
 */
export function evaluateRequest<Value>(
  values: ValueType<Value>,
  request: ServiceRequest<Value>,
  current: Value | null | undefined,
): KvResult<Value> {
  const { type, value = null, from = null, to = null, create_if_not_exists: create = null } = request;
  if (type === "read") {
    return { reply: current === undefined ? MISSING_KEY_REPLY : { type: "read_ok", value: current } };
  }
  if (type === "write") return { reply: { type: "write_ok" }, written: value };

  // In Clojure, every value except false and nil is truthy.
  const mayCreate = create !== null && create !== false;
  if (current === undefined && !mayCreate) return { reply: MISSING_KEY_REPLY };
  if (current !== undefined && !values.areEqual(current, from)) {
    const text = `current value ${values.format(current)} is not ${values.format(from)}`;
    return { reply: { type: "error", code: PRECONDITION_FAILED, text } };
  }
  return { reply: { type: "cas_ok" }, written: to };
}
