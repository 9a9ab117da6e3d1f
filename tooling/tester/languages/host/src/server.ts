/** Lets callers run a server or a JavaScript program without a worker thread, for example when debugging. */
export { runInThisThread } from "./worker/run-in-this-thread.ts";
