import { createRequire } from "node:module";

/** Whether this process listens for a debugger, as after `node --inspect`. */
export function isBeingDebugged(): boolean {
  // Node can be built without an inspector.
  if (!process.features.inspector) return false;
  const inspector: typeof import("node:inspector") = createRequire(import.meta.url)("node:inspector");
  return inspector.url() !== undefined;
}
