/**
 * Ends the process if a function of a workload file does not return.
 *
 * Such a function blocks the event loop, and with it all timers and signal handlers. So the engine writes the
 * id of the running call to shared memory, and a worker thread samples it. If one call lasts too long, the
 * worker interrupts the main thread through V8's inspector, without opening a port. The interrupt runs on top
 * of the stuck function, so its stack has the line of the loop.
 *
 * A workload that runs in a guest's thread is watched by its `GuestWorker` instead.
 */
import { closeSync } from "node:fs";
import { createRequire } from "node:module";
import { Worker } from "node:worker_threads";
import { explainStuckWorkload, publishRunningCall, runUnguarded } from "@gossip-glomers/engine/data";
import { readGuestLimits } from "@gossip-glomers/guests/node";
import { runningWorkloadCall } from "../run/watchdog.ts";

/** Prints the message and exits. The stuck function resumes if this returns. */
export type EndlessLoopHandler = (message: string) => void;

/** Counting samples instead of reading a clock ignores the time for which the process was suspended. */
const SAMPLES_PER_LIMIT = 10;

/** The inspector can only evaluate text, so it calls a global function. */
const INTERRUPT_FUNCTION = "glomersStopWorkload";

const STDERR_FD = 2;

let isWatching = false;

/**
 * Watches all workloads of this thread from now on. Further calls do nothing.
 *
 * @throws {OptionError} if `GLOMERS_STEP_SECONDS` is malformed
 */
export function watchForEndlessLoops(handler: EndlessLoopHandler): void {
  if (isWatching) return;
  const limitSeconds = readGuestLimits(process.env).stepSeconds;
  isWatching = true;
  publishRunningCall(runningWorkloadCall);
  Reflect.set(globalThis, INTERRUPT_FUNCTION, () => runUnguarded(() => stopWorkload(limitSeconds, handler)));
  const workerData = { runningCall: runningWorkloadCall, limitSeconds };
  // The worker must not inherit Node's flags: --input-type=module would break its `require`.
  const worker = new Worker(WORKER_SOURCE, { eval: true, execArgv: [], workerData });
  // Without threads, or in a Node without an inspector, the command goes on unwatched.
  worker.on("error", () => {});
  worker.unref();
}

function stopWorkload(limitSeconds: number, handler: EndlessLoopHandler): void {
  // A function that is paused at a breakpoint is not stuck.
  if (isBeingDebugged()) return;
  const error = explainStuckWorkload(limitSeconds);
  if (error === null) return;
  // The worker's session cannot close during this call, so Node would add "Waiting for the debugger to
  // disconnect" to the message. This listener is the last to run.
  process.on("exit", () => closeSync(STDERR_FD));
  handler(error.message);
}

function isBeingDebugged(): boolean {
  const inspector: typeof import("node:inspector") = createRequire(import.meta.url)("node:inspector");
  return inspector.url() !== undefined;
}

/** The worker's code is a string, so that the bundle needs no file for it. */
const WORKER_SOURCE = `
const { workerData: { runningCall, limitSeconds } } = require("node:worker_threads");
let lastCall = 0;
let sampleCount = 0;
setInterval(() => {
  const call = Atomics.load(runningCall, 0);
  sampleCount = call !== 0 && call === lastCall ? sampleCount + 1 : 0;
  lastCall = call;
  if (sampleCount !== ${SAMPLES_PER_LIMIT}) return;
  const session = new (require("node:inspector").Session)();
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: "${INTERRUPT_FUNCTION}()" });
  session.disconnect();
}, (limitSeconds * 1000) / ${SAMPLES_PER_LIMIT});
`;
