/** The building blocks that other packages need to implement a `Host`. */
export type { Clock, Scheduled } from "./clock/clock.ts";
export { ClockReadings } from "./host/clock-readings.ts";
export {
  type ExceptionLog,
  type LocateError,
  toExceptionLog,
  writeExceptionLog,
} from "./host/exception-log.ts";
export { FaultReporter } from "./host/fault-reporter.ts";
export type { DiskCall, Host, HostEvents, HostedNode } from "./host/host.ts";
export { assertFunction, assertInteger, createTypeError } from "./host/in-process/argument-checks.ts";
export {
  createDateFormatHandler,
  createDateHandler,
  createEventHandler,
  createHrtime,
  createTemporalNow,
} from "./host/in-process/clocks.ts";
export { EXPORT_KINDS, GLOBAL_KINDS, listFunctions, MODULE_KINDS } from "./host/in-process/node-apis.ts";
export { PauseGate } from "./host/in-process/pause-gate.ts";
export {
  createGetRandomValues,
  createSeededCrypto,
  simulatedCrypto,
  type WebCrypto,
} from "./host/in-process/seeded-crypto.ts";
export { createAbortError, createTimerPromises } from "./host/in-process/timer-promises.ts";
export {
  createAbortSignal,
  createTimers,
  MAX_INSTANT_IMMEDIATES,
  type Timers,
} from "./host/in-process/timers.ts";
export { buildLibraryEnv, type LibrarySettings } from "./host/library-settings.ts";
export { classifyOverlongLine, quoteLine, sendOutputLine } from "./host/node-output.ts";
export { LineSplitter } from "./host/process/line-splitter.ts";
export { DEFAULT_RATE_LIMIT, RateLimiter } from "./host/process/rate-limiter.ts";
export { toUnixMs, toWallTime, type WallClock, WallClocks } from "./host/wall-time.ts";
export type { Envelope } from "./network/message.ts";
export type { SimulatedNetwork } from "./network/simulated-network.ts";
export { Random } from "./random/random.ts";
export { milliseconds } from "./vocabulary.ts";
