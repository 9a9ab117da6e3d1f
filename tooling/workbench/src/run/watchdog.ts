/**
 * Watches the main thread, from a thread of its own.
 *
 * A module under test and a workload's file run in this process, so an endless loop in either blocks everything,
 * even Ctrl-C, because signal handlers run on the event loop. The watchdog samples two numbers in shared memory,
 * and acts when one of them stays the same for too long:
 *
 * - A heartbeat, which a timer advances during a run. The watchdog prints the seed, and how to kill the process.
 * - The id of the running call to a workload's function. The watchdog interrupts the main thread through V8's
 *   inspector, without opening a port. That runs on top of the stuck function, so its stack has the loop's line.
 *
 * Guests run in worker threads, which the main thread can watch and end by itself.
 */
import { closeSync } from "node:fs";
import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { explainStuckWorkload, publishRunningCall, runUnguarded } from "@gossip-glomers/engine/data";

/** Prints the message and exits. The stuck function resumes if this returns. */
export type EndlessLoopHandler = (message: string) => void;

/** Checking a long history blocks the event loop, too, for up to several seconds. */
const STALL_TIMEOUT_MS = 10_000;
const HEARTBEATS_PER_TIMEOUT = 10;

/** Counting samples instead of reading a clock ignores the time for which the process was suspended. */
const SAMPLE_INTERVAL_MS = 50;

/** The indexes in shared memory. A limit is NaN while nothing is to be watched. */
const SLOT = { heartbeat: 0, seed: 1, stallLimitMs: 2, callLimitMs: 3 } as const;

/** The inspector can only evaluate text, so it calls a global function. */
const INTERRUPT_FUNCTION = "glomersStopWorkload";

const STDERR_FD = 2;

const slots = new Float64Array(
  new SharedArrayBuffer(Object.keys(SLOT).length * Float64Array.BYTES_PER_ELEMENT),
);
slots.fill(Number.NaN);
const runningCall = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
let hasStarted = false;

/** Watches the event loop until the returned function is called. Each stall is reported once, on stderr. */
export function watchRun(seed: number, timeoutMs = STALL_TIMEOUT_MS): () => void {
  startThread();
  const beat = (): void => {
    slots[SLOT.heartbeat] = performance.now();
  };
  beat();
  const timer = setInterval(beat, timeoutMs / HEARTBEATS_PER_TIMEOUT).unref();
  slots[SLOT.seed] = seed;
  slots[SLOT.stallLimitMs] = timeoutMs;
  return () => {
    clearInterval(timer);
    slots[SLOT.stallLimitMs] = Number.NaN;
  };
}

/** Watches all workloads of this thread from now on. */
export function watchWorkloads(limitSeconds: number, handler: EndlessLoopHandler): void {
  startThread();
  publishRunningCall(runningCall);
  Reflect.set(globalThis, INTERRUPT_FUNCTION, () => runUnguarded(() => stopWorkload(limitSeconds, handler)));
  slots[SLOT.callLimitMs] = limitSeconds * 1000;
}

function stopWorkload(limitSeconds: number, handler: EndlessLoopHandler): void {
  // A function that is paused at a breakpoint is not stuck.
  if (isBeingDebugged()) return;
  const error = explainStuckWorkload(limitSeconds);
  if (error === null) return;
  // The watchdog's session cannot close during this call, so Node would add "Waiting for the debugger to
  // disconnect" to the message. This listener is the last to run.
  process.on("exit", () => closeSync(STDERR_FD));
  handler(error.message);
}

function isBeingDebugged(): boolean {
  const inspector: typeof import("node:inspector") = createRequire(import.meta.url)("node:inspector");
  return inspector.url() !== undefined;
}

function startThread(): void {
  if (hasStarted) return;
  hasStarted = true;
  // Only a child of `glomers challenges` has an IPC channel, and must not outlive its parent.
  const parentPid = process.send === undefined ? null : process.ppid;
  const workerData = { slots, runningCall, parentPid, pid: process.pid };
  // The thread must not inherit Node's flags: --input-type=module would break its `require`.
  const worker = new Worker(THREAD_SOURCE, { eval: true, execArgv: [], workerData });
  // Without threads, or in a Node without an inspector, the command goes on unwatched.
  worker.on("error", () => {});
  worker.unref();
}

/**
 * The thread's code is a string, so that the bundle needs no file for it. It writes straight to the descriptor,
 * because `console.error` goes through the blocked main thread.
 */
const THREAD_SOURCE = `
const { workerData: { slots, runningCall, parentPid, pid } } = require("node:worker_threads");

// Calls back at each sample for which the value has not changed within the limit. Null stands for no activity.
function watch(readValue, limitSlot, onStuck) {
  let lastValue = null;
  let stuckMs = 0;
  setInterval(() => {
    const value = readValue();
    const limitMs = slots[limitSlot];
    stuckMs = value !== null && value === lastValue && limitMs > 0 ? stuckMs + ${SAMPLE_INTERVAL_MS} : 0;
    lastValue = value;
    if (stuckMs >= limitMs) onStuck(stuckMs < limitMs + ${SAMPLE_INTERVAL_MS}, limitMs);
  }, ${SAMPLE_INTERVAL_MS});
}

// No node is to blame for a stall within a workload's function.
watch(() => (runningCall[0] === 0 ? slots[${SLOT.heartbeat}] : null), ${SLOT.stallLimitMs}, (isNew, limitMs) => {
  if (parentPid !== null && process.ppid !== parentPid) process.kill(pid, "SIGKILL");
  if (!isNew) return;
  require("node:fs").writeSync(${STDERR_FD},
    "glomers: no progress for " + limitMs / 1000 + " s, with seed " + slots[${SLOT.seed}] + ". " +
    "Unless a long history is being checked, a node is probably stuck in an endless loop. " +
    "Ctrl-C does not work in this state. To stop the process, run: kill -9 " + pid + "\\n");
});

watch(() => Atomics.load(runningCall, 0) || null, ${SLOT.callLimitMs}, (isNew) => {
  if (!isNew) return;
  const session = new (require("node:inspector").Session)();
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: "${INTERRUPT_FUNCTION}()" });
  session.disconnect();
});
`;
