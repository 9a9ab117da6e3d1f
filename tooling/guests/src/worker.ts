/** For the entry points of a guest worker, and of the threads that it starts. */
export { runProcessThread } from "./javascript/run/process-thread.ts";
export { watchRealIo } from "./server/real-io.ts";
export { type JobContext, type SimulatedRun, serveJobs } from "./worker/serve-jobs.ts";
export type { RunEnd } from "./worker/worker-protocol.ts";
