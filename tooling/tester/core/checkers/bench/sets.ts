/**
 * Benchmarks the checkers of sets and counters.
 *
 * The cost of `set-full` is the total size of the reads. Challenge 3d has a thousand adds and a thousand
 * reads, hence half a million values, and should take less than 0.1 s. The longer histories have only 20
 * values per read, so almost all their elements are lost.
 */
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { checkCounter } from "../src/counter/counter.ts";
import { checkSetFull } from "../src/set-full/set-full.ts";
import { measure, sizesUpTo } from "./measure.ts";

/** Alternates adds and reads. Each read returns the last `window` elements. */
function generateSetHistory(adds: number, window: number): readonly Operation[] {
  const operations: Operation[] = [];
  const record = (type: Operation["type"], f: string, value: Operation["value"]): void => {
    operations.push({ index: operations.length, time: operations.length * 1e7, type, process: 0, f, value });
  };
  for (let element = 0; element < adds; element++) {
    record("invoke", "add", element);
    record("ok", "add", element);
    record("invoke", "read", null);
    const first = Math.max(0, element + 1 - window);
    record(
      "ok",
      "read",
      Array.from({ length: element + 1 - first }, (_, position) => first + position),
    );
  }
  return operations;
}

/** Generates adds of −5 to 4, of which one in twenty is indeterminate, and a final read. */
function generateCounterHistory(adds: number): readonly Operation[] {
  let sum = 0;
  const operations = Array.from({ length: adds }, (_, index): Operation => {
    const value = ((index * 7 + Math.floor(index / 20)) % 10) - 5;
    const type = index % 20 === 0 ? "info" : "ok";
    if (type === "ok") sum += value;
    return { index, time: index, type, process: index, f: "add", value };
  });
  return [
    ...operations,
    { index: adds, time: adds, type: "ok", process: 0, f: "read", value: sum, final: true },
  ];
}

export function benchSets(maxSize: number): void {
  const challenge = generateSetHistory(1_000, 1_000);
  measure("set of challenge 3d", challenge.length, () => checkSetFull(runOfHistory(challenge)).valid);
  for (const size of sizesUpTo(maxSize)) {
    const adds = generateSetHistory(size / 4, 20);
    measure("set, short reads", adds.length, () => checkSetFull(runOfHistory(adds)).valid);
  }
  for (const size of sizesUpTo(maxSize)) {
    const counter = generateCounterHistory(size);
    measure("counter", counter.length, () => checkCounter(runOfHistory(counter)).valid);
  }
}
