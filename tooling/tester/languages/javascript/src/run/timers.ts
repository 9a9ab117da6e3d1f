/** `node:timers` and `node:timers/promises` on a process's event loop. */
import { promisify } from "node:util";
import { createTimerPromises, createTimers, milliseconds, type Timers } from "@gossip-glomers/simulator/host";
import { bindContext } from "@gossip-glomers/simulator/node";
import type { ProcessParts } from "./process.ts";

/** @returns the exports of `node:timers`, and those of `node:timers/promises` */
export function createTimerModules({ loop, runtime, system }: ProcessParts): {
  readonly timers: Timers;
  readonly promises: object;
} {
  const timers = createTimers({
    prepareTimer: (delayMs) => loop.prepareTimer(milliseconds(delayMs)),
    scheduleImmediate: (fire) => loop.setImmediate(fire),
    warn: (text) => system.writeStderr(`WARN  ${text}\n`),
    bindContext,
    hasSerializableTimers: runtime !== "Node",
    ref: () => loop.ref(),
    unref: () => loop.unref(),
  });
  const promises = createTimerPromises(timers);
  Reflect.set(timers.setTimeout, promisify.custom, promises.setTimeout);
  Reflect.set(timers.setImmediate, promisify.custom, promises.setImmediate);
  return { timers, promises };
}
