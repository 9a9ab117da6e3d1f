/** Exports for the entry scripts of a guest worker and its child threads. */
export { runProcessThread } from "./javascript/run/process-thread.ts";
export { watchRealIo } from "./server/real-io.ts";
export { type JobContext, type SimulatedRun, serveJobs } from "./worker/serve-jobs.ts";
export type { RunEnd } from "./worker/worker-protocol.ts";
