/** Small histories that violate a consistency model's definition. Elle misses these violations. */
import type { Operation } from "@gossip-glomers/trace";
import type { WriteFunction } from "../../src/transactions/transaction.ts";
import { concurrent, info, ok, serial, timed } from "./script.ts";

export interface ViolationExample {
  readonly title: string;
  readonly write: WriteFunction;
  readonly model: string;
  readonly anomaly: string;
  readonly history: readonly Operation[];
}

const ONE_PROCESS = { process: 0 };

export const VIOLATIONS_THAT_ELLE_MISSES: readonly ViolationExample[] = [
  {
    title: "a read of a blind write that a completed one had replaced",
    write: "w",
    model: "strict-serializable",
    anomaly: "stale-read",
    history: serial(ok("[[:w 1 11]]"), ok("[[:w 1 21]]"), ok("[[:r 1 11]]")),
  },
  {
    title: "a process that misses its own later write",
    write: "w",
    model: "causal",
    anomaly: "stale-read",
    history: serial(
      ok("[[:w 1 1]]", ONE_PROCESS),
      ok("[[:w 1 2]]", ONE_PROCESS),
      ok("[[:r 1 1]]", ONE_PROCESS),
    ),
  },
  {
    title: "a read of one key from each of two blind writers of both",
    write: "w",
    model: "read-atomic",
    anomaly: "inferred-cycle",
    history: concurrent(ok("[[:w 1 1] [:w 2 1]]"), ok("[[:w 1 2] [:w 2 2]]"), ok("[[:r 1 1] [:r 2 2]]")),
  },
  {
    title: "a read of one new value and one that the same transaction replaced",
    write: "w",
    model: "read-atomic",
    anomaly: "fractured-read",
    history: concurrent(ok("[[:w 1 1]]"), ok("[[:r 1 1] [:w 1 2] [:w 2 2]]"), ok("[[:r 1 1] [:r 2 2]]")),
  },
  {
    title: "a read of an effect without its cause",
    write: "w",
    model: "causal-cerone",
    anomaly: "G-single-item",
    history: concurrent(ok("[[:w 1 1]]"), ok("[[:r 1 1] [:w 2 1]]"), ok("[[:r 2 1] [:r 1 nil]]")),
  },
  {
    title: "two readers that see two blind writes in opposite orders",
    write: "w",
    model: "strong-session-serializable",
    anomaly: "inferred-cycle",
    history: timed(
      [0, 9, ok("[[:w 1 1]]")],
      [0, 9, ok("[[:w 1 2]]")],
      [0, 1, ok("[[:r 1 1]]", { process: 7 })],
      [2, 3, ok("[[:r 1 2]]", { process: 7 })],
      [0, 1, ok("[[:r 1 2]]", { process: 8 })],
      [2, 3, ok("[[:r 1 1]]", { process: 8 })],
    ),
  },
  {
    title: "two pairs of blind writes for which all four orders fail",
    write: "w",
    model: "serializable",
    anomaly: "no-version-order",
    history: concurrent(
      ok("[[:w 1 1] [:w 11 1]]"),
      ok("[[:w 1 2] [:w 12 1]]"),
      ok("[[:w 2 1] [:w 21 1]]"),
      ok("[[:w 2 2] [:w 22 1]]"),
      ok("[[:r 1 1] [:r 21 1] [:r 22 1]]"),
      ok("[[:r 1 2] [:r 21 1] [:r 22 1]]"),
      ok("[[:r 2 1] [:r 11 1] [:r 12 1]]"),
      ok("[[:r 2 2] [:r 11 1] [:r 12 1]]"),
    ),
  },
  {
    title: "a read of half of an indeterminate transaction",
    write: "w",
    model: "serializable",
    anomaly: "G-single-item",
    history: concurrent(info("[[:w 1 1] [:w 2 1]]"), ok("[[:r 1 1] [:r 2 nil]]")),
  },
  {
    title: "a transaction that reads nil and then a value",
    write: "w",
    model: "read-atomic",
    anomaly: "internal",
    history: concurrent(ok("[[:r 0 nil] [:r 0 3]]"), ok("[[:w 0 3]]")),
  },
  {
    title: "a transaction that misses its own write",
    write: "w",
    model: "read-uncommitted",
    anomaly: "internal",
    history: serial(ok("[[:w 1 1] [:r 1 nil]]")),
  },
  {
    title: "a transaction that reads its own later write",
    write: "w",
    model: "serializable",
    anomaly: "future-read",
    history: serial(ok("[[:r 1 1] [:w 1 1]]")),
  },
  {
    title: "a value that nobody wrote",
    write: "w",
    model: "read-uncommitted",
    anomaly: "garbage-read",
    history: serial(ok("[[:r 1 0]]")),
  },
  {
    title: "an element that nobody appended",
    write: "append",
    model: "read-uncommitted",
    anomaly: "garbage-read",
    history: serial(ok("[[:r 0 [77]]]")),
  },
  {
    title: "a read of a list that returns a number",
    write: "append",
    model: "read-uncommitted",
    anomaly: "garbage-read",
    history: serial(ok("[[:append 0 7]]"), ok("[[:r 0 7]]")),
  },
  {
    title: "two reads that disagree on the order of appends",
    write: "append",
    model: "read-uncommitted",
    anomaly: "incompatible-order",
    history: concurrent(
      ok("[[:append 0 1]]"),
      ok("[[:append 0 3]]"),
      ok("[[:r 0 [1 3]]]"),
      ok("[[:r 0 [3 1]]]"),
    ),
  },
  {
    title: "a transaction that reads its own append in two places",
    write: "append",
    model: "read-uncommitted",
    anomaly: "internal",
    history: serial(ok("[[:append 0 1]]"), ok("[[:append 0 3] [:r 0 [1 3]] [:r 0 [3 1]]]")),
  },
  {
    title: "a list with the appends of one transaction in reverse",
    write: "append",
    model: "read-uncommitted",
    anomaly: "reordered-appends",
    history: serial(ok("[[:append 0 1] [:append 0 2]]"), ok("[[:r 0 [2 1]]]")),
  },
];
