/** For running a server without a worker, as under a debugger. */
export { loadServer } from "./server/load-server.ts";
