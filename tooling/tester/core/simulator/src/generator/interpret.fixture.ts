/**
 * A minimal reference interpreter for testing generators, without clients or a network.
 *
 * Time jumps to the next completion, or to the time that the generator asks for.
 */
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import { Random } from "../random/random.ts";
import type { Generator, Invocation, Thread } from "./generator.ts";
import { ThreadPool } from "./thread-pool.ts";
import type { TurnOptions } from "./turns.ts";

export interface InterpretOptions {
  readonly concurrency?: number;
  readonly turns?: TurnOptions;
  readonly seed?: number;
  /** How long an operation takes. */
  readonly latency?: (invocation: Invocation) => Nanoseconds;
  /** The completion type of an operation. */
  readonly outcome?: (invocation: Invocation) => "ok" | "fail" | "info";
  /** The number of operations after which to stop an endless generator. */
  readonly operations?: number;
}

/** An invocation or a log line that the generator emitted. */
export interface EmittedOp {
  readonly time: Nanoseconds;
  readonly thread: Thread | "log";
  readonly f: string;
  readonly value: unknown;
  readonly process: number | string;
}

interface InFlight {
  readonly end: Nanoseconds;
  readonly invocation: Invocation;
}

/**
 * Runs `generator`, and returns what it emitted and the time at which the run ended.
 * @throws {Error} if a stable pending step changes before its time
 */
export function interpret(
  generator: Generator,
  options: InterpretOptions = {},
): { ops: EmittedOp[]; end: Nanoseconds } {
  const { concurrency = 1, seed = 1, latency = () => 0, outcome = () => "ok", operations = 10_000 } = options;
  const random = Random.fromSeed(seed);
  const pool = new ThreadPool(concurrency, options.turns);
  const ops: EmittedOp[] = [];
  let inFlight: InFlight[] = [];
  let current = generator;
  let now = 0;
  let index = 0;
  let stableUntil = 0;

  const notify = (invocation: Invocation, type: Operation["type"]): void => {
    const { thread, process, f, value } = invocation;
    const operation: Operation = { index: index++, time: now, type, process, f, value };
    current = current.update(pool.context(now, random), { thread, operation });
  };

  for (;;) {
    const step = current.op(pool.context(now, random));
    const isStillPending = step.kind === "pending" && step.until === stableUntil;
    if (now < stableUntil && !isStillPending) {
      throw new Error(`interpret: the step changed at ${now}, although it was stable until ${stableUntil}`);
    }
    stableUntil = step.kind === "pending" && step.isStable ? step.until : 0;
    const nextEnd = inFlight.reduce((end, op) => Math.min(end, op.end), Number.POSITIVE_INFINITY);
    if (step.kind === "log") {
      ops.push({ time: now, thread: "log", f: "log", value: step.text, process: "log" });
      current = step.next;
      continue;
    }
    if (step.kind === "invoke" && step.op.time <= now) {
      if (ops.length === operations) return { ops, end: now };
      const { thread, f, value, process } = step.op;
      current = step.next;
      pool.markBusy(thread);
      ops.push({ time: now, thread, f, value, process });
      notify(step.op, "invoke");
      inFlight.push({ end: now + latency(step.op), invocation: step.op });
      continue;
    }
    if (step.kind === "pending") current = step.next;
    if (step.kind === "exhausted" && inFlight.length === 0) return { ops, end: now };
    now = nextEnd;
    if (step.kind === "invoke") now = Math.min(now, step.op.time);
    if (step.kind === "pending") now = Math.min(now, step.until);
    if (now === Number.POSITIVE_INFINITY) throw new Error("interpret: the generator waits for nothing");
    for (const { end, invocation } of inFlight) {
      if (end > now) continue;
      const type = outcome(invocation);
      if (type === "info") pool.retireProcess(invocation.thread);
      pool.markFree(invocation.thread);
      notify(invocation, type);
    }
    inFlight = inFlight.filter((op) => op.end > now);
  }
}
