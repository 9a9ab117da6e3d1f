import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { DEFAULT_LIMITS, eachInput } from "./each-input.ts";

test("every input is tried once, in order, even if the last batch is partial", () => {
  const tried: number[] = [];
  eachInput(7, 1, (inputNumber) => tried.push(inputNumber), { ...DEFAULT_LIMITS, batchSize: 3 });
  expect(tried).toEqual([0, 1, 2, 3, 4, 5, 6]);
});

test("an input that causes an infinite loop is named", () => {
  const attempt = (inputNumber: number): void => {
    while (inputNumber === 4);
  };
  expect(() => eachInput(7, 9, attempt, { ...DEFAULT_LIMITS, batchTimeoutMs: 100 })).toThrow(
    "input 4 of seed 9: Error: it had not ended after 100 ms",
  );
});

/** If earlier tests' garbage were freed during an attempt, it would hide the attempt's allocations. */
function collectGarbage(): void {
  setFlagsFromString("--expose-gc");
  // Buffers are freed in the background; a second collection waits for that.
  runInNewContext("gc(); gc();");
}

test.each<[string, () => unknown]>([
  ["bytes", () => new Uint8Array(40 * 2 ** 20)],
  ["values", () => Array.from({ length: 4_000_000 }, (_, index) => index)],
])("an input that allocates too many %s is named", (_, allocate) => {
  collectGarbage();
  const kept: unknown[] = [];
  const attempt = (inputNumber: number): void => {
    if (inputNumber === 2) kept.push(allocate());
  };
  expect(() => eachInput(7, 1, attempt, { ...DEFAULT_LIMITS, maxBytesPerInput: 8 * 2 ** 20 })).toThrow(
    /input 2 of seed 1: Error: it took \d+ MiB of memory/,
  );
});

test("any other error is wrapped in one that names the input", () => {
  const error = new TypeError("no such thing");
  const attempt = (): void => {
    throw error;
  };
  expect(() => eachInput(7, 1, attempt)).toThrow(
    expect.objectContaining({
      cause: error,
      message: expect.stringContaining("input 0 of seed 1: TypeError"),
    }),
  );
});
