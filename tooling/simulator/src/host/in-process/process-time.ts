/** `process.hrtime` and `AbortSignal.timeout` on a node's simulated clock. */
import type { SimulatedGlobals } from "./simulated-globals.ts";

const NANOSECONDS_PER_SECOND = 1e9;

type Hrtime = readonly [seconds: number, nanoseconds: number];

export function readNanoseconds({ performance }: SimulatedGlobals): bigint {
  return BigInt(Math.round(performance.now() * 1e6));
}

export function readHrtime(globals: SimulatedGlobals, since: Hrtime = [0, 0]): Hrtime {
  const elapsed = Number(readNanoseconds(globals)) - since[0] * NANOSECONDS_PER_SECOND - since[1];
  const seconds = Math.floor(elapsed / NANOSECONDS_PER_SECOND);
  return [seconds, elapsed - seconds * NANOSECONDS_PER_SECOND];
}

export function createTimeoutSignal({ setTimeout }: SimulatedGlobals, ms: number): AbortSignal {
  const controller = new AbortController();
  const reason = new DOMException("The operation was aborted due to timeout", "TimeoutError");
  setTimeout(() => controller.abort(reason), ms);
  return controller.signal;
}
