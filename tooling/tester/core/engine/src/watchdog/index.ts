/** A separate entry point, so that the watchdog's thread does not load the rest of the engine. */
export { explainStop, type StopCause } from "./stop-cause.ts";
export { type Sample, Watchdog, type WatchdogLimits } from "./watchdog.ts";
