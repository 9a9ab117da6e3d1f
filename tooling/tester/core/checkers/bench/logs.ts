/**
 * Benchmarks the kafka checker.
 *
 * The histories resemble Maelstrom's (MAELSTROM.md 10.7). There are ten live keys with 16 messages each, and
 * a client polls two of them from its last position. Sizes count invocations and completions.
 *
 * The message at offset n is always the number n + 1, so a log is fully described by its length. Operations
 * have these values, in which a pair is `[offset message]`:
 *
 *     send   invoked as [[:send "3" 1]]   completed as [[:send "3" [0 1]]]
 *     poll   invoked as [[:poll]]         completed as [[:poll {"3" [[0 1] [1 2]]}]]
 */
import { type Datum, isVector, keyword, type Operation, runOfHistory } from "@gossip-glomers/trace";
import { checkKafka } from "../src/maelstrom/kafka.ts";
import { randomFrom } from "../test/random-from.ts";
import { measure, sizesUpTo } from "./measure.ts";

const CLIENTS = 10;
const KEYS = 10;
const MESSAGES_PER_KEY = 16;
const SEND = keyword("send");
const POLL = keyword("poll");

/** Generates a history of correct logs with about `lines` entries. */
function generateHistory(lines: number): readonly Operation[] {
  const random = randomFrom(lines);
  // The logs currently in use. When a send finds its log full, an empty log with a new key takes over the
  // slot.
  const live = Array.from({ length: KEYS }, (_, key) => ({ key: String(key), length: 0 }));
  // The length of every non-empty log, including logs that are no longer in `live`.
  const logLengths = new Map<string, number>();
  // For each client, the next offset to poll from each key that is assigned to it.
  const positions = Array.from({ length: CLIENTS }, () => new Map<string, number>());
  let newestKey = KEYS - 1;
  const operations: Operation[] = [];
  const record = (type: Operation["type"], process: number, f: string, value: Datum): void => {
    operations.push({ index: operations.length, time: operations.length * 1e5, type, process, f, value });
  };
  while (operations.length < lines) {
    const process = Math.floor(random() * CLIENTS);
    const slot = Math.floor(random() * KEYS);
    const log = live[slot];
    const clientPositions = positions[process];
    if (log === undefined || clientPositions === undefined) continue;
    if (random() < 0.5) {
      if (log.length === MESSAGES_PER_KEY) live[slot] = { key: String(++newestKey), length: 0 };
      // Read the slot again, since `log` may just have been replaced. A slot is never empty.
      const { key } = live[slot] ?? log;
      const offset = logLengths.get(key) ?? 0;
      const target = live[slot];
      if (target !== undefined) target.length++;
      logLengths.set(key, offset + 1);
      record("invoke", process, "send", [[SEND, key, offset + 1]]);
      record("ok", process, "send", [[SEND, key, [offset, offset + 1]]]);
    } else {
      const keys = [log.key, live[(slot + 1) % KEYS]?.key ?? log.key];
      record("invoke", process, "assign", keys);
      record("ok", process, "assign", keys);
      for (const key of clientPositions.keys()) if (!keys.includes(key)) clientPositions.delete(key);
      const polled = keys.map((key): [string, Datum] => {
        const from = clientPositions.get(key) ?? 0;
        const end = logLengths.get(key) ?? 0;
        if (end > 0) clientPositions.set(key, end);
        return [
          key,
          Array.from({ length: end - from }, (_, position) => [from + position, from + position + 1]),
        ];
      });
      record("invoke", process, "poll", [[POLL]]);
      record("ok", process, "poll", [[POLL, new Map(polled.filter(([key]) => logLengths.has(key)))]]);
    }
  }
  // End with a poll that returns every message, so that none is reported as unseen.
  const everything = [...logLengths].map(([key, length]): [string, Datum] => [
    key,
    Array.from({ length }, (_, offset) => [offset, offset + 1]),
  ]);
  record("invoke", CLIENTS, "poll", [[POLL]]);
  record("ok", CLIENTS, "poll", [[POLL, new Map(everything)]]);
  return operations;
}

/** Rewrites a history as if the node stored each message twice, which makes every message an anomaly. */
function storedTwice(operations: readonly Operation[]): readonly Operation[] {
  return operations.map((operation): Operation => {
    const [step] = isVector(operation.value) ? operation.value : [];
    // A completed send is [:send key [offset message]], and a completed poll is [:poll pairs-by-key].
    const [, first, second] = isVector(step) ? step : [];
    if (operation.f === "send" && isVector(second)) {
      const [offset, message = null] = second;
      return { ...operation, value: [[SEND, first ?? null, [2 * Number(offset), message]]] };
    }
    if (operation.f !== "poll" || !(first instanceof Map)) return operation;
    const polled = [...first].map(([key, pairs]): [Datum, Datum] => [key, pairs.flatMap(duplicateMessage)]);
    return { ...operation, value: [[POLL, new Map(polled)]] };
  });
}

/** Stores the message from offset n at both 2n and 2n + 1. The send reports only offset 2n. */
function duplicateMessage([offset, message]: readonly [number, number]): readonly Datum[] {
  return [
    [2 * offset, message],
    [2 * offset + 1, message],
  ];
}

export function benchLogs(maxSize: number): void {
  for (const lines of sizesUpTo(maxSize)) {
    const operations = generateHistory(lines);
    measure("kafka", operations.length, () => checkKafka(runOfHistory(operations)).valid);
  }
  for (const lines of sizesUpTo(maxSize)) {
    const operations = storedTwice(generateHistory(lines));
    measure("kafka, stored twice", operations.length, () => checkKafka(runOfHistory(operations)).valid);
  }
}
