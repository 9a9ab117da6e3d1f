/**
 * Replacements for the global time, timers, randomness and console, backed by a node's `Runtime`. Code that
 * is evaluated with them behaves as in its own process, and a seed replays it exactly:
 *
 *     const globals = simulatedGlobals(node.runtime);
 *     new Function(...Object.keys(globals), code)(...Object.values(globals));
 */

import type { Runtime } from "@gossip-glomers/protocol";
import { type Nanoseconds, NS_PER_MS } from "@gossip-glomers/trace";
import { assertFunction } from "./argument-checks.ts";
import {
  createDateFormatHandler,
  createDateHandler,
  createEventHandler,
  createHrtime,
  createTemporalNow,
  type Hrtime,
} from "./clocks.ts";
import { simulatedCrypto, type WebCrypto } from "./seeded-crypto.ts";
import {
  createAbortSignal,
  createTimers,
  MAX_INSTANT_IMMEDIATES,
  type TimerLoop,
  type Timers,
} from "./timers.ts";

export interface SimulatedGlobals extends Timers {
  readonly Math: typeof Math;
  readonly Date: DateConstructor;
  readonly Intl: typeof Intl;
  /** Absent if the JavaScript engine lacks it. */
  readonly Temporal?: { readonly Now: object };
  readonly AbortSignal: typeof AbortSignal;
  readonly Event: typeof Event;
  readonly CustomEvent: typeof CustomEvent;
  readonly performance: { now(): number; readonly timeOrigin: number };
  readonly process: { readonly hrtime: Hrtime; uptime(): number };
  readonly crypto: WebCrypto;
  readonly queueMicrotask: (task: () => void) => void;
  readonly console: { readonly [level in "log" | "info" | "debug" | "warn" | "error"]: Log };
}

type Log = (...parts: readonly unknown[]) => void;

/** Receives the text of one console call, without its final newline. */
export type Print = (stream: "stdout" | "stderr", text: string) => void;

/** The library's `Runtime`, with optional extensions that simulated nodes provide. */
interface NodeRuntime extends Omit<Runtime, "send">, Pick<TimerLoop, "bindContext"> {
  /** Receives the console's output. If it is missing, the output goes to `log`. */
  readonly print?: Print;
  /** Like `now`, but no two readings are equal. */
  readClock?(): Nanoseconds;
}

/** We cannot see which callback is running, so an immediate counts as nested if one fired less than 1 ms ago. */
function createImmediateScheduler(runtime: NodeRuntime): TimerLoop["scheduleImmediate"] {
  let last = { firedAt: Number.NEGATIVE_INFINITY, depth: 0 };
  return (fire) => {
    const depth = runtime.now() - last.firedAt < 1 ? last.depth + 1 : 1;
    return runtime.setTimer(depth > MAX_INSTANT_IMMEDIATES ? 1 : 0, () => {
      last = { firedAt: runtime.now(), depth };
      fire();
    });
  };
}

export function simulatedGlobals(runtime: NodeRuntime): SimulatedGlobals {
  const random = (): number => runtime.random();
  const now = (): number => Math.floor(runtime.wallTime());
  const timers = createTimers({
    prepareTimer: (delayMs) => (fire) => runtime.setTimer(delayMs, fire),
    scheduleImmediate: createImmediateScheduler(runtime),
    warn: (text) => runtime.log("warn", text),
    bindContext: runtime.bindContext,
  });
  const temporal: object | undefined = Reflect.get(globalThis, "Temporal");
  let timeOrigin: number | undefined;
  const createLog =
    (level: "info" | "warn" | "error"): Log =>
    (...parts) => {
      const text = parts.map(formatLogArgument).join(" ");
      if (runtime.print === undefined) runtime.log(level, text);
      else runtime.print(level === "info" ? "stdout" : "stderr", text);
    };
  return {
    ...timers,
    Math: Object.create(Math, { random: { value: random } }),
    Date: new Proxy(Date, {
      ...createDateHandler(now),
      get: (target, key) => (key === "now" ? now : Reflect.get(target, key)),
    }),
    Intl: Object.create(Intl, {
      DateTimeFormat: { value: new Proxy(Intl.DateTimeFormat, createDateFormatHandler(now)) },
    }),
    ...(temporal && {
      Temporal: Object.create(temporal, { Now: { value: createTemporalNow(temporal, now) } }),
    }),
    AbortSignal: createAbortSignal(timers),
    Event: new Proxy(
      Event,
      createEventHandler(() => runtime.now()),
    ),
    CustomEvent: new Proxy(
      CustomEvent,
      createEventHandler(() => runtime.now()),
    ),
    performance: {
      now: () => runtime.now(),
      get timeOrigin() {
        timeOrigin ??= runtime.wallTime() - runtime.now();
        return timeOrigin;
      },
    },
    process: {
      hrtime: createHrtime(() => runtime.readClock?.() ?? Math.round(runtime.now() * NS_PER_MS)),
      uptime: () => runtime.now() / 1000,
    },
    crypto: simulatedCrypto(random),
    queueMicrotask(task) {
      assertFunction("callback", task);
      void Promise.resolve().then(task);
    },
    console: {
      log: createLog("info"),
      info: createLog("info"),
      debug: createLog("info"),
      warn: createLog("warn"),
      error: createLog("error"),
    },
  };
}

function formatLogArgument(value: unknown): string {
  if (typeof value === "string") return value;
  if (value instanceof Error) return value.stack ?? value.message;
  try {
    return JSON.stringify(value) ?? String(value);
  } catch {
    return String(value);
  }
}
