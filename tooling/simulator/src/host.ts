/** The building blocks that other packages need to implement a `Host`. */
export type { Clock, Scheduled } from "./clock/clock.ts";
export {
  type ExceptionLog,
  type LocateError,
  toExceptionLog,
  writeExceptionLog,
} from "./host/exception-log.ts";
export { FaultReporter } from "./host/fault-reporter.ts";
export type { DiskCall, Host, HostEvents, HostedNode } from "./host/host.ts";
export { PauseGate } from "./host/in-process/pause-gate.ts";
export { createSeededCrypto } from "./host/in-process/seeded-crypto.ts";
export { simulatedCrypto } from "./host/in-process/simulated-globals.ts";
export { createTimerPromises, type Timers } from "./host/in-process/timer-promises.ts";
export { classifyOverlongLine, quoteLine, sendOutputLine } from "./host/node-output.ts";
export { LineSplitter } from "./host/process/line-splitter.ts";
export { DEFAULT_RATE_LIMIT, RateLimiter } from "./host/process/rate-limiter.ts";
export { toUnixMs, WallClocks, type WallTime } from "./host/wall-time.ts";
export type { Envelope } from "./network/message.ts";
export type { SimulatedNetwork } from "./network/simulated-network.ts";
export { Random } from "./random/random.ts";
export { milliseconds } from "./vocabulary.ts";
