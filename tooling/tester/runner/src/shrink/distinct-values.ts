/**
 * Gives a script's operations distinct values that are easy to follow. Generators count from 0 for each key,
 * so a small run is full of zeros and ones. A zero can also hide a lost update, because adding 0 changes
 * nothing.
 */
import type { TestOptions } from "@gossip-glomers/engine";
import type { ScriptedOperation } from "@gossip-glomers/simulator";
import { type Datum, isVector, toName } from "@gossip-glomers/trace";
import { getScript } from "./changes.ts";

/** Written values are multiples of this, so that they do not look like keys, offsets or terms. */
const VALUE_STEP = 10;

/**
 * The maximum number of counter deltas to rewrite. Deltas become powers of two, so that a sum reveals which
 * adds it includes. Higher powers would be hard to read.
 */
const MAX_DELTAS = 12;

const WRITING_MICRO_OPS: ReadonlySet<unknown> = new Set(["w", "append", "send"]);

/**
 * @param owner - the value's scope, such as its key. Equal values in the same scope get the same replacement.
 */
type Rename = (value: number, owner: Datum) => number;

/** Keeps the values if they are already distinct and nonzero, or if a workload file defines their meaning. */
export function withDistinctValues(options: TestOptions): TestOptions {
  const { faults, operations } = getScript(options);
  const isCounter = options.workload.endsWith("counter");
  if (options.workloadFile !== null || (isCounter && operations.length > MAX_DELTAS)) return options;
  /** Numbers the distinct values in order of first appearance. The key is a value's owner and the value. */
  const indices = new Map<string, number>();
  const oldValues: number[] = [];
  const rename: Rename = (value, owner) => {
    const index = indices.getOrInsertComputed(`${owner} ${value}`, () => {
      oldValues.push(value);
      return oldValues.length - 1;
    });
    if (!isCounter) return VALUE_STEP * (index + 1);
    return value < 0 ? -(2 ** index) : 2 ** index;
  };
  const renamed = operations.map((operation, index) => ({
    ...operation,
    value: renameValues(operation, index, rename),
  }));
  const areDistinctAndNonzero = !oldValues.includes(0) && new Set(oldValues).size === oldValues.length;
  return areDistinctAndNonzero ? options : { ...options, script: { faults, operations: renamed } };
}

/**
 * Renames the values that an operation writes. Its `value` is a number (an add or a broadcast), a key and a
 * value (a write or a cas), or a list of micro-operations (a transaction). A bare number is scoped to its
 * operation.
 */
function renameValues({ f, value }: ScriptedOperation, index: number, rename: Rename): Datum {
  if (typeof value === "number") return rename(value, index);
  if (!isVector(value)) return value;
  const renameIn = (key: Datum, written: Datum): Datum => {
    if (isVector(written)) return written.map((each) => renameIn(key, each));
    return typeof written === "number" ? rename(written, key) : written;
  };
  const [key = null, argument = null] = value;
  if (f === "write" || f === "cas") return [key, renameIn(key, argument)];
  return value.map((microOp) => {
    const [name = null, target = null, written = null] = isVector(microOp) ? microOp : [];
    return WRITING_MICRO_OPS.has(toName(name)) ? [name, target, renameIn(target, written)] : microOp;
  });
}
