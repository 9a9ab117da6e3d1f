/** For running a server without a worker: as a process, or under a debugger. */
export { configureServer } from "./server/configure-server.ts";
export { loadServer } from "./server/load-server.ts";
