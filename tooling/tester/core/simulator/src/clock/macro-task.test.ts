import { setImmediate } from "node:timers/promises";
import { expect, test } from "vitest";
import { type Channel, createMessageChannelScheduler } from "./macro-task.ts";

const TASK_COUNT = 200;

/** Runs tasks that each continue in microtasks, and returns the order of events and the number of messages. */
async function runTasks(drainsAfterEachListener: boolean): Promise<{ log: string[]; messageCount: number }> {
  const listeners: (() => void)[] = [];
  let messageCount = 0;
  const channel: Channel = {
    port1: { addEventListener: (_, listener) => void listeners.push(listener), start() {} },
    port2: { postMessage: () => void messageCount++ },
  };
  const schedule = createMessageChannelScheduler(channel);

  const log: string[] = [];
  for (let index = 0; index < TASK_COUNT; index++) {
    schedule(async () => {
      log.push(`start ${index}`);
      for (let step = 0; step < 5; step++) await null;
      log.push(`end ${index}`);
    });
  }
  for (let delivered = 0; delivered < messageCount; delivered++) {
    for (const listener of listeners) {
      listener();
      if (drainsAfterEachListener) await setImmediate();
    }
    await setImmediate();
  }
  return { log, messageCount };
}

const IN_ORDER = Array.from({ length: TASK_COUNT }, (_, index) => [`start ${index}`, `end ${index}`]).flat();

test("in a browser, one message runs many tasks, each after the microtasks of the one before", async () => {
  expect(await runTasks(true)).toEqual({ log: IN_ORDER, messageCount: 4 });
});

test("where listeners run back to back, each task gets a message of its own", async () => {
  expect(await runTasks(false)).toEqual({ log: IN_ORDER, messageCount: TASK_COUNT });
});
