import { expect, test } from "vitest";
import { createTimerPromises } from "./timer-promises.ts";
import { createTimers } from "./timers.ts";

/** Returns the module on timers that fire only when the test says so. */
function createModule() {
  const callbacks = new Set<() => void>();
  const schedule = (callback: () => void) => {
    callbacks.add(callback);
    return { cancel: () => callbacks.delete(callback) };
  };
  const timers = createTimers({ prepareTimer: () => schedule, scheduleImmediate: schedule, warn() {} });
  function fire(): void {
    for (const callback of [...callbacks]) callback();
  }
  const promises = createTimerPromises(timers) as typeof import("node:timers/promises");
  return { promises, callbacks, fire };
}

test("a timeout resolves to its value when the timer fires", async () => {
  const { promises, fire } = createModule();
  const waits = [promises.setTimeout(5, "a"), promises.setImmediate("b"), promises.scheduler.wait(5)];
  expect(await Promise.race([...waits, "pending"])).toBe("pending");
  fire();
  expect(await Promise.all(waits)).toEqual(["a", "b", undefined]);
});

test("an abort rejects a timeout as Node does, and leaves no timer", async () => {
  const { promises, callbacks } = createModule();
  const controller = new AbortController();
  const { signal } = controller;
  const error = { name: "AbortError", code: "ABORT_ERR", cause: "why" };
  const wait = promises.setTimeout(5, null, { signal });
  controller.abort("why");
  await expect(wait).rejects.toMatchObject(error);
  await expect(promises.setTimeout(5, null, { signal })).rejects.toMatchObject(error);
  expect(callbacks.size).toBe(0);
});

test("an interval yields the ticks that passed while its consumer was busy, and ends at an abort", async () => {
  const { promises, callbacks, fire } = createModule();
  const controller = new AbortController();
  const ticks = promises.setInterval(5, "tick", { signal: controller.signal })[Symbol.asyncIterator]();
  const first = ticks.next();
  fire();
  fire();
  expect(await first).toMatchObject({ value: "tick" });
  expect(await ticks.next()).toMatchObject({ value: "tick" });
  const third = ticks.next();
  controller.abort();
  await expect(third).rejects.toMatchObject({ name: "AbortError" });
  expect(callbacks.size).toBe(0);
});
