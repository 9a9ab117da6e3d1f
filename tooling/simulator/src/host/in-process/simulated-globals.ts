/**
 * Replacements for the global time, timers, randomness and console, backed by a node's `Runtime`. Code that
 * is evaluated with them behaves as in its own process, and a seed replays it exactly:
 *
 *     const globals = simulatedGlobals(node.runtime);
 *     new Function(...Object.keys(globals), code)(...Object.values(globals));
 */
import type { Runtime, Timer } from "@gossip-glomers/protocol";

export interface SimulatedGlobals {
  readonly Math: typeof Math;
  readonly Date: DateConstructor;
  readonly performance: { now(): number };
  readonly crypto: { randomUUID(): string; getRandomValues<T extends ArrayBufferView>(array: T): T };
  readonly setTimeout: SetTimer;
  readonly setInterval: SetTimer;
  readonly setImmediate: (task: Task, ...args: readonly unknown[]) => SimulatedTimer;
  readonly clearTimeout: ClearTimer;
  readonly clearInterval: ClearTimer;
  readonly clearImmediate: ClearTimer;
  readonly queueMicrotask: (task: () => void) => void;
  readonly console: { readonly [level in "log" | "info" | "debug" | "warn" | "error"]: Log };
}

type Task = (...args: readonly unknown[]) => void;
type SetTimer = (task: Task, ms?: number, ...args: readonly unknown[]) => SimulatedTimer;
type ClearTimer = (timer?: unknown) => void;
type Log = (...parts: readonly unknown[]) => void;

/** Takes the text of one call of the console, without its last newline. */
export type Print = (stream: "stdout" | "stderr", text: string) => void;

/**
 * @param runtime - console output goes to `runtime.print`, or to `runtime.log` if `print` is missing.
 * Simulated nodes provide `print`.
 */
export function simulatedGlobals(
  runtime: Omit<Runtime, "send"> & { readonly print?: Print },
): SimulatedGlobals {
  const random = (): number => runtime.random();
  const { startTimer, clearTimer } = createTimers(runtime);
  const createLog =
    (level: "info" | "warn" | "error"): Log =>
    (...parts) => {
      const text = parts.map(formatLogArgument).join(" ");
      if (runtime.print === undefined) runtime.log(level, text);
      else runtime.print(level === "info" ? "stdout" : "stderr", text);
    };
  return {
    Math: Object.create(Math, { random: { value: random } }),
    Date: createDate(() => Math.floor(runtime.wallTime())),
    performance: { now: () => runtime.now() },
    crypto: simulatedCrypto(random),
    setTimeout: (task, ms = 0, ...args) => startTimer(() => task(...args), ms, false),
    setInterval: (task, ms = 0, ...args) => startTimer(() => task(...args), ms, true),
    setImmediate: (task, ...args) => startTimer(() => task(...args), 0, false),
    clearTimeout: clearTimer,
    clearInterval: clearTimer,
    clearImmediate: clearTimer,
    queueMicrotask: (task) => void Promise.resolve().then(task),
    console: {
      log: createLog("info"),
      info: createLog("info"),
      debug: createLog("info"),
      warn: createLog("warn"),
      error: createLog("error"),
    },
  };
}

/** A timeout or an interval. It has the methods of Node's handle, and converts to a browser's numeric id. */
export class SimulatedTimer {
  readonly #id: number;
  /** Starts the timer, cancelling any pending timeout first. */
  readonly #arm: () => void;
  readonly #disarm: () => void;
  #isClosed = false;
  #hasRef = true;

  constructor(id: number, arm: () => void, disarm: () => void) {
    this.#id = id;
    this.#arm = arm;
    this.#disarm = disarm;
  }

  refresh(): this {
    if (!this.#isClosed) this.#arm();
    return this;
  }

  close(): this {
    this.#isClosed = true;
    this.#disarm();
    return this;
  }

  /** `ref` and `unref` have no real effect, because a simulated node runs until it is killed. */
  hasRef(): boolean {
    return this.#hasRef;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }

  toJSON(): number {
    return this.#id;
  }
}

function createTimers(runtime: Pick<Runtime, "setTimer">) {
  const pendingById = new Map<number, Timer>();
  let lastId = 0;

  function disarm(id: number): void {
    pendingById.get(id)?.cancel();
    pendingById.delete(id);
  }

  function startTimer(task: () => void, ms: number, isInterval: boolean): SimulatedTimer {
    const id = ++lastId;
    const arm = (): void => {
      disarm(id);
      // As in Node, a delay that is invalid or below 1 ms counts as 1 ms.
      const timer = runtime.setTimer(Math.max(Number(ms) || 0, 1), () => {
        pendingById.delete(id);
        // Rearm first, so that the task can clear its own interval.
        if (isInterval) arm();
        task();
      });
      pendingById.set(id, timer);
    };
    arm();
    return new SimulatedTimer(id, arm, () => disarm(id));
  }

  function clearTimer(timer: unknown): void {
    if (timer instanceof SimulatedTimer) timer.close();
    else disarm(Number(timer));
  }

  return { startTimer, clearTimer };
}

function createDate(now: () => number): DateConstructor {
  return new Proxy(Date, {
    apply: () => new Date(now()).toString(),
    construct: (target, args, self) => Reflect.construct(target, args.length === 0 ? [now()] : args, self),
    get: (target, key) => (key === "now" ? now : Reflect.get(target, key)),
  });
}

function generateUuid(random: () => number): string {
  const hexDigits = (count: number): string =>
    Array.from({ length: count }, () => Math.floor(random() * 16).toString(16)).join("");
  return `${hexDigits(8)}-${hexDigits(4)}-4${hexDigits(3)}-a${hexDigits(3)}-${hexDigits(12)}`;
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

export function simulatedCrypto(random: () => number): SimulatedGlobals["crypto"] {
  return {
    randomUUID: () => generateUuid(random),
    getRandomValues: (array) => {
      const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
      for (const index of bytes.keys()) bytes[index] = Math.floor(random() * 256);
      return array;
    },
  };
}
