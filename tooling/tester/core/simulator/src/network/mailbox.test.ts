import { expect, test } from "vitest";
import type { Clock } from "../clock/clock.ts";
import { Mailbox } from "./mailbox.ts";

/** Enqueues a message for each deadline, and returns the deadlines that one callback delivers at time 10. */
function deliverOnce(isRealTime: boolean, deadlines: readonly number[]): readonly number[] {
  const callbacks = new Set<() => void>();
  const clock: Clock = {
    isRealTime,
    now: () => 10,
    schedule(_, callback) {
      callbacks.add(callback);
      return { cancel: () => callbacks.delete(callback) };
    },
    run: (work) => work,
  };
  const delivered: number[] = [];
  const mailbox = new Mailbox(clock, { shouldDrop: () => false, deliver: ({ id }) => delivered.push(id) });
  for (const at of deadlines) mailbox.enqueue({ id: at, src: "n0", dest: "n1", body: {} }, at);
  for (const callback of [...callbacks]) {
    callbacks.delete(callback);
    callback();
  }
  expect(callbacks.size).toBe(1);
  return delivered;
}

test("in real time, one turn of the event loop delivers all overdue messages, and no others", () => {
  expect(deliverOnce(true, [1, 2, 3, 11])).toEqual([1, 2, 3]);
});

test("in virtual time, each delivery is an event of its own", () => {
  expect(deliverOnce(false, [1, 2, 3, 11])).toEqual([1]);
});
