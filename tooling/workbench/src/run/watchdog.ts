/**
 * Detects a blocked event loop.
 *
 * A module under test runs in this process, so an endless loop in a node blocks everything: no progress is
 * printed, and Ctrl-C has no effect, because signal handlers run on the event loop. The main thread
 * therefore increments a heartbeat counter in shared memory. A worker thread watches the counter and, if
 * it stops, prints the seed of the run and how to kill the process.
 */
import { Worker } from "node:worker_threads";

/** Checking a long history blocks the event loop, too, for up to several seconds. */
const STALL_TIMEOUT_MS = 10_000;
const HEARTBEATS_PER_TIMEOUT = 10;

/** The index of the heartbeat counter in the shared array. */
const HEARTBEAT_SLOT = 0;
/** The index of the current run's seed in the shared array. It holds NaN between runs. */
const SEED_SLOT = 1;

/**
 * The id of the running call to a workload file's function, or 0. No node is to blame for a stall during such a
 * call, so ../workload/loop-watchdog.ts reports it.
 */
export const runningWorkloadCall: Int32Array = new Int32Array(
  new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT),
);

/** All runs of a process share one worker, which the first run starts. */
let sharedSlots: Float64Array | null = null;

/** Watches the main thread until the returned function is called. Each stall is reported once, on stderr. */
export function watchRun(seed: number, timeoutMs = STALL_TIMEOUT_MS): () => void {
  sharedSlots ??= startWorker(timeoutMs);
  const slots = sharedSlots;
  slots[SEED_SLOT] = seed;
  return () => {
    slots[SEED_SLOT] = Number.NaN;
  };
}

function startWorker(timeoutMs: number): Float64Array {
  const slots = new Float64Array(new SharedArrayBuffer(2 * Float64Array.BYTES_PER_ELEMENT));
  // Only a child of `glomers challenges` has an IPC channel, and must not outlive its parent.
  const parentPid = process.send === undefined ? null : process.ppid;
  const workerData = { slots, runningWorkloadCall, timeoutMs, parentPid, pid: process.pid };
  // The worker must not inherit Node's flags: --input-type=module would break its `require`.
  const worker = new Worker(WORKER_SOURCE, { eval: true, execArgv: [], workerData });
  // If no thread can be started, the run goes on without a watchdog.
  worker.on("error", () => {});
  // Neither the worker nor the timer may keep a finished process alive.
  worker.unref();
  setInterval(() => {
    slots[HEARTBEAT_SLOT] = (slots[HEARTBEAT_SLOT] ?? 0) + 1;
  }, timeoutMs / HEARTBEATS_PER_TIMEOUT).unref();
  return slots;
}

/**
 * The worker's code is a string, so that the bundle needs no file for it. It writes straight to file
 * descriptor 2, because `console.error` goes through the blocked main thread. It kills a stalled process
 * whose parent has exited, since nothing else would.
 */
const WORKER_SOURCE = `
const { workerData: { slots, runningWorkloadCall, timeoutMs, parentPid, pid } } = require("node:worker_threads");
let lastHeartbeat = -1;
let missedHeartbeats = 0;
setInterval(() => {
  const heartbeat = slots[${HEARTBEAT_SLOT}];
  const seed = slots[${SEED_SLOT}];
  const isHealthy = heartbeat !== lastHeartbeat || Number.isNaN(seed) || runningWorkloadCall[0] !== 0;
  missedHeartbeats = isHealthy ? 0 : missedHeartbeats + 1;
  lastHeartbeat = heartbeat;
  if (missedHeartbeats < ${HEARTBEATS_PER_TIMEOUT}) return;
  if (parentPid !== null && process.ppid !== parentPid) process.kill(pid, "SIGKILL");
  if (missedHeartbeats > ${HEARTBEATS_PER_TIMEOUT}) return;
  require("node:fs").writeSync(2,
    "glomers: no progress for " + timeoutMs / 1000 + " s, with seed " + seed + ". " +
    "Unless a long history is being checked, a node is probably stuck in an endless loop. " +
    "Ctrl-C does not work in this state. To stop the process, run: kill -9 " + pid + "\\n");
}, timeoutMs / ${HEARTBEATS_PER_TIMEOUT});
`;
