/**
 * The entry point of a worker. Each thread must enable the compile cache for itself, and the cache applies only
 * to modules that load afterwards. So the rest of the worker is imported dynamically.
 */
import { enableCompileCache } from "node:module";

enableCompileCache();
await import("./simulation-worker.ts");
