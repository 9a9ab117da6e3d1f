/** The entry point of the watchdog. A thread that only watches another loads nothing else of the engine. */
export { StallDetector } from "./stall-detector.ts";
export { explainStop, type StopCause } from "./stop-cause.ts";
export { type Sample, Watchdog, type WatchdogLimits } from "./watchdog.ts";
