/** Exports for the entry scripts of a simulation worker and its child threads. */
export { runProcessThread } from "./javascript/run/process-thread.ts";
export { type JobContext, type SimulatedRun, serveJobs } from "./worker/serve-jobs.ts";
export type { RunEnd } from "./worker/worker-protocol.ts";
