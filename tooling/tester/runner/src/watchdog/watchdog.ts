/**
 * Watches the main thread from a separate thread.
 *
 * Two kinds of user code run in the main thread, where an endless loop blocks everything: a workload file,
 * and the server function that a test passes to `simulate`. The watchdog thread samples two numbers in shared
 * memory, and acts when one of them stays the same for too long:
 *
 * - The id of the current call to a workload function. The watchdog interrupts the main thread through V8's
 *   inspector, without opening a port. The interrupt runs on the stuck function's stack, so its stack trace
 *   locates the loop.
 * - A heartbeat, which a timer advances while `simulate` runs. If it stalls, the watchdog prints the seed.
 *
 * The watchdog also interrupts the main thread to check its memory use, because a checker blocks the event
 * loop too.
 *
 * Programs in virtual time need no watchdog thread. They run in worker threads, which the main thread can
 * watch and terminate.
 */
import { closeSync } from "node:fs";
import { Worker } from "node:worker_threads";
import { explainStuckWorkload, publishRunningCall, runUnguarded } from "@gossip-glomers/engine/data";
import type { WatchdogLimits } from "@gossip-glomers/engine/watchdog";
import { locateBundledScript } from "@gossip-glomers/host/bundled-script";
import { isBeingDebugged } from "@gossip-glomers/host/debugger";
import { getThreadId } from "@gossip-glomers/host/thread-timer";
import { INTERRUPTS, SLOT, STDERR_FD, type WatchdogData } from "./watchdog-protocol.ts";

/** Prints the message and exits. The stuck function resumes if this returns. */
export type EndlessLoopHandler = (message: string) => void;

/** Generous, because checking a long history also blocks the event loop for several seconds. */
const STALL_TIMEOUT_MS = 10_000;
const HEARTBEATS_PER_TIMEOUT = 10;

/** By default, a thread reserves so much address space for code that it cannot start under `ulimit -v`. */
const THREAD_LIMITS = { codeRangeSizeMb: 16 };

const status = new Int32Array(new SharedArrayBuffer(Object.keys(SLOT).length * Int32Array.BYTES_PER_ELEMENT));
const sharedSeed = new Float64Array(new SharedArrayBuffer(Float64Array.BYTES_PER_ELEMENT));
const limits: { -readonly [Name in keyof WatchdogLimits]: WatchdogLimits[Name] } = {};
let thread: Worker | null = null;

/** Watches the event loop until the returned function is called. Each stall is reported once, on stderr. */
export function watchRun(seed: number, timeoutMs = STALL_TIMEOUT_MS): () => void {
  setLimit("stepSeconds", timeoutMs / 1000);
  const beat = (): void => {
    Atomics.add(status, SLOT.heartbeat, 1);
  };
  beat();
  const timer = setInterval(beat, timeoutMs / HEARTBEATS_PER_TIMEOUT).unref();
  sharedSeed[0] = seed;
  Atomics.store(status, SLOT.run, 1);
  return () => {
    clearInterval(timer);
    Atomics.store(status, SLOT.run, 0);
  };
}

/** Watches all workloads of this thread from now on. */
export function watchWorkloads(limitSeconds: number, handler: EndlessLoopHandler): void {
  publishRunningCall(status.subarray(SLOT.workloadCall));
  Reflect.set(globalThis, INTERRUPTS.stopWorkload, () =>
    runUnguarded(() => stopWorkload(limitSeconds, handler)),
  );
  setLimit("workloadSeconds", limitSeconds);
}

function stopWorkload(limitSeconds: number, handler: EndlessLoopHandler): void {
  // A function that is paused at a breakpoint is not stuck.
  if (isBeingDebugged()) return;
  const error = explainStuckWorkload(limitSeconds);
  if (error !== null) exitFromInterrupt(handler, error.message);
}

/**
 * Calls `explain` regularly while the process is larger than `largeBytes`, and exits if it returns a message.
 */
export function watchMemory(
  largeBytes: number,
  explain: () => string | null,
  exit: EndlessLoopHandler,
): void {
  Reflect.set(globalThis, INTERRUPTS.checkMemory, () =>
    runUnguarded(() => {
      const message = explain();
      if (message !== null) exitFromInterrupt(exit, message);
    }),
  );
  Atomics.store(status, SLOT.largeMegabytes, largeBytes / 2 ** 20);
  thread ??= startThread();
}

function exitFromInterrupt(exit: EndlessLoopHandler, message: string): void {
  // Ensure that no further interrupt runs within the exit listeners.
  Reflect.deleteProperty(globalThis, INTERRUPTS.checkMemory);
  // The watchdog's inspector session cannot close during this call, so Node would print "Waiting for the
  // debugger to disconnect". Suppress that message by closing stderr in the last exit listener.
  process.on("exit", () => closeSync(STDERR_FD));
  exit(message);
}

function setLimit(name: keyof WatchdogLimits, value: number): void {
  if (limits[name] === value) return;
  limits[name] = value;
  thread ??= startThread();
  thread.postMessage(limits);
}

function startThread(): Worker {
  const workerData: WatchdogData = { status, seed: sharedSeed, threadId: getThreadId() };
  const url = locateBundledScript("watchdog-thread.js");
  // The flags of this process, such as --input-type or --import, are not meant for the thread.
  const worker = new Worker(url, { execArgv: [], workerData, resourceLimits: THREAD_LIMITS });
  // Continue without a watchdog if the thread fails, for example because a user's bundle omits its file.
  worker.on("error", () => {});
  worker.unref();
  return worker;
}
