/**
 * Extracts register operations from a raw trace. Keys and values become strings, in the format that facts
 * use.
 */
import { type Datum, isVector } from "@gossip-glomers/trace";
import { listOperations, type RawOperation } from "./raw-operations.ts";
import { cachePerTrace, type RawTrace, toJson } from "./raw-trace.ts";

export interface RawCall extends RawOperation {
  /** The result of a read, or the `from` of a cas. Null for a write. */
  readonly found: string | null;
  /** The value of a write, or the `to` of a cas. Null for a read. */
  readonly written: string | null;
  readonly f: string;
  readonly key: string;
  readonly isOk: boolean;
}

export const listCalls: (raw: RawTrace) => readonly RawCall[] = cachePerTrace((raw) =>
  listOperations(raw).map(toCall),
);

function toCall(operation: RawOperation): RawCall {
  const isOk = operation.end.type === "ok";
  const { f, value } = isOk ? operation.end : operation.invocation;
  const [key, argument] = isVector(value) ? value : [];
  const call = { ...operation, f, key: print(key), isOk };
  if (f === "read") return { ...call, found: print(argument), written: null };
  if (f === "write") return { ...call, found: null, written: print(argument) };
  const [from, to] = isVector(argument) ? argument : [];
  return { ...call, found: print(from), written: print(to) };
}

function print(value: Datum | undefined): string {
  return value === null || value === undefined ? "nothing" : toJson(value);
}
