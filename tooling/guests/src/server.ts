/** Lets callers run a server without a worker thread, for example when debugging. */
export { loadServer } from "./server/load-server.ts";
