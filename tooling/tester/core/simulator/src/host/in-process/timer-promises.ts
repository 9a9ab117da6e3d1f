/** `node:timers/promises`, on any implementation of `node:timers`. It also runs in a browser. */
import { createTypeError } from "./argument-checks.ts";
import type { SimulatedTimer, Timers } from "./timers.ts";

export type TimerPromises = Readonly<
  Record<"setTimeout" | "setImmediate" | "setInterval" | "scheduler", object>
>;

interface TimerOptions {
  readonly signal?: AbortSignal;
  readonly ref?: boolean;
}

export function createTimerPromises(timers: Timers): TimerPromises {
  const setTimeout = (delayMs?: number, value?: unknown, options?: TimerOptions) =>
    waitForTimer((callback) => timers.setTimeout(callback, delayMs), value, options);
  const setImmediate = (value?: unknown, options?: TimerOptions) =>
    waitForTimer((callback) => timers.setImmediate(callback), value, options);

  /** Ticks that pass while the consumer is busy are yielded later, as in Node. */
  async function* setInterval(delayMs?: number, value?: unknown, { signal, ref = true }: TimerOptions = {}) {
    checkSignal(signal);
    let dueTicks = 0;
    let wake = (): void => {};
    const onAbort = (): void => wake();
    const timer = timers.setInterval(() => {
      dueTicks += 1;
      wake();
    }, delayMs);
    if (!ref) timer.unref();
    signal?.addEventListener("abort", onAbort);
    try {
      while (signal?.aborted !== true) {
        if (dueTicks === 0) {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
        }
        for (; dueTicks > 0; dueTicks -= 1) yield value;
      }
      throw createAbortError(signal);
    } finally {
      timer.close();
      signal?.removeEventListener("abort", onAbort);
    }
  }

  const scheduler = {
    wait: (delayMs: number, options?: TimerOptions) => setTimeout(delayMs, undefined, options),
    yield: () => setImmediate(),
  };
  return { setTimeout, setImmediate, setInterval, scheduler };
}

function waitForTimer(
  start: (callback: () => void) => SimulatedTimer,
  value: unknown,
  { signal, ref = true }: TimerOptions = {},
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    checkSignal(signal);
    const onAbort = (): void => {
      timer.close();
      reject(createAbortError(signal));
    };
    const timer = start(() => {
      signal?.removeEventListener("abort", onAbort);
      resolve(value);
    });
    if (!ref) timer.unref();
    signal?.addEventListener("abort", onAbort, { once: true });
  });
}

/** Throws if the signal has aborted, or is something else, such as its controller. */
function checkSignal(signal: AbortSignal | undefined): void {
  if (signal === undefined) return;
  if (!("aborted" in Object(signal))) throw createTypeError("options.signal", "an AbortSignal", signal);
  if (signal.aborted) throw createAbortError(signal);
}

export function createAbortError(signal: AbortSignal | undefined): Error {
  const error = new Error("The operation was aborted", { cause: signal?.reason });
  return Object.assign(error, { name: "AbortError", code: "ABORT_ERR" });
}
