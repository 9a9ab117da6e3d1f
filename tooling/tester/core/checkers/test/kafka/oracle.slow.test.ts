/**
 * Compares the anomalies of logs with a naive implementation of their definitions (MAELSTROM.md 14.2). The
 * random histories have so few keys, messages and offsets that every type of anomaly occurs.
 */
import { type Datum, isRecord, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { checkKafka } from "../../src/maelstrom/kafka.ts";

const KEYS = ["a", "b"];
const PROCESSES = [0, 1, 2];

type Message = readonly [offset: number, value: number];

/**
 * One operation. A history is a sequence of them without overlap. The oracle reads these, not the history.
 */
interface Step {
  readonly f: "send" | "poll" | "assign";
  readonly type: "ok" | "info" | "fail";
  readonly process: number;
  readonly key: string;
  /** The message of a send. Its offset is known only if the send succeeds. */
  readonly sent: Message;
  /** The result of a successful poll. */
  readonly polled: readonly Message[];
}

/**
 * An offset usually holds the value with the same number, so that offsets are only sometimes inconsistent.
 */
const polledMessage = fc
  .tuple(fc.nat(3), fc.nat(5))
  .map(([offset, roll]): Message => [offset, roll === 0 ? offset + 1 : offset]);

function randomSteps(maxLength: number): fc.Arbitrary<readonly Step[]> {
  const step: fc.Arbitrary<Step> = fc.record({
    f: fc.constantFrom("send", "send", "send", "poll", "poll", "poll", "assign"),
    type: fc.constantFrom("ok", "ok", "ok", "ok", "info", "fail"),
    process: fc.constantFrom(...PROCESSES),
    key: fc.constantFrom(...KEYS),
    sent: fc.nat(4).map((offset): Message => [offset, 0]),
    polled: fc.array(polledMessage, { maxLength: 4 }),
  });
  return fc.array(step, { maxLength }).map(numberMessages);
}

/** Gives each key's sends the values 0, 1, 2, …. Drops any polled value that nobody sends. */
function numberMessages(steps: readonly Step[]): readonly Step[] {
  return steps.map((step) => {
    const sends = steps.filter(({ f, key }) => f === "send" && key === step.key);
    return {
      ...step,
      sent: [step.sent[0], sends.indexOf(step)],
      polled: step.polled.filter(([, value]) => value < sends.length),
    };
  });
}

function toHistory(steps: readonly Step[]): readonly Operation[] {
  return steps.flatMap((step, position) => {
    const { f, type, process } = step;
    const index = 2 * position;
    return [
      { index, time: index, type: "invoke", process, f, value: toValue(step, false) },
      { index: index + 1, time: index + 1, type, process, f, value: toValue(step, type === "ok") },
    ];
  });
}

function toValue({ f, key, sent, polled }: Step, hasResult: boolean): Datum {
  if (f === "assign") return [key];
  if (f === "send") return [[keyword("send"), key, hasResult ? sent : sent[1]]];
  return [hasResult ? [keyword("poll"), new Map([[key, polled]])] : [keyword("poll")]];
}

function isPollOf(key: string, step: Step): boolean {
  return step.f === "poll" && step.type === "ok" && step.key === key;
}

/** Lists the anomaly types found in one key, with one entry per occurrence. */
function anomaliesOfKey(steps: readonly Step[], key: string): string[] {
  const anomalies: string[] = [];
  const sends = steps.filter((step) => step.f === "send" && step.key === key);
  const polls = steps.filter((step) => isPollOf(key, step));
  const polledMessages = polls.flatMap(({ polled }) => polled);
  const readValues = new Set(polledMessages.map(([, value]) => value));

  // `log` holds one set of values per known offset, and skips unknown offsets.
  const messages = [...sends.filter(({ type }) => type === "ok").map(({ sent }) => sent), ...polledMessages];
  const offsets = [...new Set(messages.map(([offset]) => offset))].sort((a, b) => a - b);
  const log = offsets.map(
    (offset) => new Set(messages.filter(([at]) => at === offset).map(([, value]) => value)),
  );
  for (const value of new Set(messages.map(([, value]) => value))) {
    if (log.filter((values) => values.has(value)).length > 1) anomalies.push("duplicate");
  }
  for (const values of log) {
    if (values.size > 1) anomalies.push("inconsistent-offsets");
  }

  const order = log.map((values) => Math.min(...values));
  function checkOrder(
    first: Message | undefined,
    second: Message | undefined,
    skip: string | null,
    nonmonotonic: string,
  ) {
    if (first === undefined || second === undefined) return;
    if (!order.includes(first[1]) || !order.includes(second[1])) return;
    const delta = order.lastIndexOf(second[1]) - order.lastIndexOf(first[1]);
    if (delta > 1 && skip !== null) anomalies.push(skip);
    if (delta < 1) anomalies.push(nonmonotonic);
  }
  for (const { polled } of polls) {
    for (const [position, message] of polled.entries()) {
      checkOrder(message, polled[position + 1], "int-poll-skip", "int-nonmonotonic-poll");
    }
  }
  for (const process of PROCESSES) {
    let lastPolled: Message | undefined;
    let lastSent: Message | undefined;
    for (const step of steps) {
      if (step.process !== process || step.type === "fail") continue;
      if (step.f === "assign" && step.key !== key) {
        lastPolled = undefined;
        lastSent = undefined;
      } else if (polls.includes(step)) {
        checkOrder(lastPolled, step.polled[0], "poll-skip", "nonmonotonic-poll");
        lastPolled = step.polled.at(-1);
      } else if (sends.includes(step)) {
        checkOrder(lastSent, step.sent, null, "nonmonotonic-send");
        lastSent = step.sent;
      }
    }
  }

  for (const [, value] of polledMessages) {
    if (sends[value]?.type === "fail") anomalies.push("G1a");
  }
  const firstIndexes = [...readValues].map((value) => log.findIndex((values) => values.has(value)));
  const maxReadIndex = Math.max(-1, ...firstIndexes);
  for (const [value, { type }] of sends.entries()) {
    if (type !== "ok" || readValues.has(value)) continue;
    anomalies.push("unseen");
    if (log.findLastIndex((values) => values.has(value)) <= maxReadIndex) anomalies.push("lost-write");
  }
  return anomalies;
}

function countByDefinition(steps: readonly Step[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const type of KEYS.flatMap((key) => anomaliesOfKey(steps, key))) {
    // The result has one entry for all unseen messages.
    counts.set(type, type === "unseen" ? 1 : (counts.get(type) ?? 0) + 1);
  }
  return counts;
}

test("each type of anomaly has as many cases as its definition gives", async () => {
  const coveredTypes = new Set<string>();
  await fc.assert(
    fc.property(randomSteps(14), (steps) => {
      const { result } = checkKafka(runOfHistory(toHistory(steps)));
      const counts = new Map<string, number>();
      for (const [type, errors] of Object.entries(result)) {
        // Lag and cycles have their own oracles.
        if (!isRecord(errors) || /^(worst|empty|G1c|strong)/.test(type)) continue;
        counts.set(type, type === "unseen" ? 1 : Number(errors.count));
        coveredTypes.add(type);
      }
      expect(counts).toStrictEqual(countByDefinition(steps));
    }),
    { numRuns: 1000 },
  );
  expect([...coveredTypes].sort()).toStrictEqual([
    "G1a",
    "duplicate",
    "inconsistent-offsets",
    "int-nonmonotonic-poll",
    "int-poll-skip",
    "lost-write",
    "nonmonotonic-poll",
    "nonmonotonic-send",
    "poll-skip",
    "unseen",
  ]);
});

/** Whether the write-read and realtime dependencies form a cycle. */
function hasCycle(steps: readonly Step[]): boolean {
  const operations = steps.filter(({ f }) => f !== "assign");
  function precedes(a: Step, b: Step): boolean {
    const isRealtime = a.type === "ok" && operations.indexOf(a) < operations.indexOf(b);
    const isWriteRead =
      a.f === "send" && isPollOf(a.key, b) && b.polled.some(([, value]) => value === a.sent[1]);
    return isRealtime || isWriteRead;
  }
  return operations.some((start) => {
    // A Set also iterates over what is added meanwhile, so this loop computes the transitive closure.
    const reachable = new Set(operations.filter((next) => precedes(start, next)));
    for (const step of reachable) {
      for (const next of operations) {
        if (precedes(step, next)) reachable.add(next);
      }
    }
    return reachable.has(start);
  });
}

test("a cycle is reported exactly if a message was polled before it was sent", async () => {
  let cyclic = 0;
  await fc.assert(
    fc.property(randomSteps(8), (steps) => {
      const { result } = checkKafka(runOfHistory(toHistory(steps)));
      const expected = hasCycle(steps);
      if (expected) cyclic++;
      expect(result["G1c-realtime"] !== undefined).toBe(expected);
      expect(result["strong-PL-2-cycle-exists"] !== undefined).toBe(expected);
    }),
    { numRuns: 1000 },
  );
  expect(cyclic).toBeGreaterThan(50);
});
