/**
 * The timers that ignore virtual time. They are captured at load time, because a test that calls `simulate` may
 * install fake timers, which would stop the watchdog and the flow of events.
 */
import timers from "node:timers";

export const realTimers: typeof timers = { ...timers };
