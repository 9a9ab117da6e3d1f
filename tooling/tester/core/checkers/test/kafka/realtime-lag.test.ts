/** Compares the worst realtime lag with a brute-force search over all polls, keys and offsets. */
import { type Datum, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { analyse } from "../../src/kafka/analysis.ts";
import { findWorstRealtimeLag, type Lag } from "../../src/kafka/realtime-lag.ts";

interface Step {
  readonly process: number;
  readonly f: "send" | "poll" | "assign" | "subscribe";
  readonly outcome: "ok" | "info" | "fail";
  readonly keys: readonly string[];
  readonly offsets: readonly number[];
  /** Postpones the invocation, in thirds of the interval between steps, so that operations overlap. */
  readonly delay: number;
}

const KEYS = ["0", "1", "2", "3"];

const randomStep: fc.Arbitrary<Step> = fc.record({
  process: fc.nat(2),
  f: fc.constantFrom("send", "send", "poll", "assign", "subscribe"),
  outcome: fc.constantFrom("ok", "ok", "ok", "info", "fail"),
  keys: fc.oneof(fc.constant(KEYS), fc.subarray(KEYS)),
  offsets: fc.array(fc.nat(6), { minLength: 1, maxLength: 3 }),
  delay: fc.nat(9),
});

/** A step is left out if its process is still busy. */
function toHistory(steps: readonly Step[]): readonly Operation[] {
  const events = steps.flatMap((step, position) => {
    const start = position + step.delay / 3;
    return [
      { at: start, step, type: "invoke" as const },
      { at: start + 0.9, step, type: step.outcome },
    ];
  });
  const inFlight = new Map<number, Step>();
  const history: Operation[] = [];
  for (const { step, type } of events.sort((a, b) => a.at - b.at)) {
    const { process, f } = step;
    if (type === "invoke") {
      if (inFlight.has(process)) continue;
      inFlight.set(process, step);
    } else {
      if (inFlight.get(process) !== step) continue;
      inFlight.delete(process);
    }
    const index = history.length;
    history.push({ index, time: index, type, process, f, value: toValue(step, type) });
  }
  return history;
}

function toValue({ f, keys, offsets }: Step, type: Operation["type"]): Datum {
  if (f === "assign" || f === "subscribe") return keys;
  if (f === "send") return [[keyword("send"), keys[0] ?? "0", type === "invoke" ? 1 : [offsets[0] ?? 0, 1]]];
  if (type === "invoke") return [[keyword("poll")]];
  const messages = offsets.map((offset) => [offset, offset]);
  return [[keyword("poll"), new Map(keys.map((key) => [key, messages]))]];
}

/** Returns the key and offset of each message that a completed send or poll contains. */
function messagesIn({ f, value }: Operation): readonly (readonly [key: string, offset: number])[] {
  if ((f !== "send" && f !== "poll") || !Array.isArray(value)) return [];
  const [[, first, second]] = value;
  if (f === "send") return [[first, second[0]]];
  const polled: ReadonlyMap<string, readonly [number, number][]> = first;
  return [...polled].flatMap(([key, pairs]) => pairs.map(([offset]) => [key, offset] as const));
}

function timeOfGrowthBeyond(history: readonly Operation[], key: string, offset: number): number {
  const witness = history
    .filter(({ type }) => type === "ok" || type === "info")
    .find((operation) => messagesIn(operation).some((message) => message[0] === key && message[1] > offset));
  return witness?.time ?? Number.POSITIVE_INFINITY;
}

function worstLagByDefinition(history: readonly Operation[]): Lag | null {
  const positionsByProcess = new Map<unknown, Map<string, number>>();
  const invokedAt = new Map<unknown, number>();
  let worst: Lag | null = null;
  for (const operation of history) {
    const { type, process, f, value } = operation;
    if (type === "invoke") invokedAt.set(process, operation.time);
    if (type !== "ok" || f === "send") continue;
    const positions = positionsByProcess.get(process) ?? new Map<string, number>();
    if (f !== "poll") {
      const keys = f === "assign" && Array.isArray(value) ? value.map(String) : [];
      positionsByProcess.set(process, new Map(keys.map((key) => [key, positions.get(key) ?? -1])));
      continue;
    }
    positionsByProcess.set(process, positions);
    for (const [key, offset] of messagesIn(operation))
      positions.set(key, Math.max(positions.get(key) ?? -1, offset));
    const time = invokedAt.get(process) ?? operation.time;
    for (const [key, offset] of positions) {
      const lag = Math.max(0, time - timeOfGrowthBeyond(history, key, offset));
      if (worst === null || lag > worst.lag) worst = { time, process, key, lag };
    }
  }
  return worst;
}

test("the worst lag equals the result of a brute-force search", async () => {
  await fc.assert(
    fc.property(
      fc.array(randomStep, { maxLength: 25, size: "max" }),
      fc.constantFrom(1, 5),
      (steps, tick) => {
        // With a coarse clock, lags are often equal.
        const history = toHistory(steps).map((op) => ({ ...op, time: Math.floor(op.time / tick) }));
        expect(findWorstRealtimeLag(analyse(runOfHistory(history)))).toStrictEqual(
          worstLagByDefinition(history),
        );
      },
    ),
    { numRuns: 500 },
  );
});
