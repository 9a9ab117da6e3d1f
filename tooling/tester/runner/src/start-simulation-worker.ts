/**
 * The entry point of a worker. Each thread must enable the compile cache of Node 22 and newer for itself, and
 * the cache applies only to modules that load afterwards. So the rest of the worker is imported dynamically.
 */
import module from "node:module";

if ("enableCompileCache" in module && typeof module.enableCompileCache === "function") {
  module.enableCompileCache();
}
await import("./simulation-worker.ts");
