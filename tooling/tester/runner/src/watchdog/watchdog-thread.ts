/** The entry point of the thread that watches the main thread. `watchdog.ts` starts it. */
import { writeSync } from "node:fs";
import { createRequire } from "node:module";
import { parentPort, workerData } from "node:worker_threads";
import { explainStop, Watchdog, type WatchdogLimits } from "@gossip-glomers/engine/watchdog";
import { SAMPLE_INTERVAL_MS, ThreadTimer } from "@gossip-glomers/host/thread-timer";
import { INTERRUPTS, SLOT, STDERR_FD, type WatchdogData } from "./watchdog-protocol.ts";

const { status, seed, threadId }: WatchdogData = workerData;
const threadTimer = new ThreadTimer();
let watchdog = new Watchdog({});
/** Ensures that a stall is handled once, rather than at every sample. */
let wasStuck = false;

function sample(): void {
  const workloadCall = Atomics.load(status, SLOT.workloadCall);
  const cause = watchdog.check({
    usedMs: threadTimer.measure(threadId),
    step: Atomics.load(status, SLOT.heartbeat),
    // Report no active run while a workload function is executing, so that a stall there is not blamed on a
    // node.
    run: workloadCall === 0 ? Atomics.load(status, SLOT.run) : 0,
    workloadCall,
  });
  const isNew = !wasStuck;
  wasStuck = cause !== null;
  if (!isNew) return;
  if (cause?.kind === "workload") interruptMainThread(INTERRUPTS.stopWorkload);
  if (cause?.kind === "step") reportBlockedThread(cause.seconds);
}

function sampleMemory(): void {
  const largeMegabytes = Atomics.load(status, SLOT.largeMegabytes);
  const isLarge = largeMegabytes > 0 && process.memoryUsage.rss() / 2 ** 20 > largeMegabytes;
  if (isLarge) interruptMainThread(INTERRUPTS.checkMemory);
}

/** Writes straight to the descriptor, because `console.error` goes through the blocked main thread. */
function reportBlockedThread(seconds: number): void {
  const [problem, advice] = explainStop({ kind: "blocked", seconds, seed: seed[0] ?? 0, pid: process.pid });
  writeSync(STDERR_FD, `glomers: ${problem} ${advice}\n`);
}

function interruptMainThread(functionName: string): void {
  // Node can be built without an inspector. Skip the interrupt then, so that this thread keeps watching the
  // event loop.
  if (!process.features.inspector) return;
  const { Session }: typeof import("node:inspector") = createRequire(import.meta.url)("node:inspector");
  const session = new Session();
  session.connectToMainThread();
  session.post("Runtime.evaluate", { expression: `globalThis.${functionName}?.()` });
  session.disconnect();
}

parentPort?.on("message", (limits: WatchdogLimits) => {
  watchdog = new Watchdog(limits);
});
setInterval(sample, SAMPLE_INTERVAL_MS);
setInterval(sampleMemory, SAMPLE_INTERVAL_MS);
