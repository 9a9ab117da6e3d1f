import { getEventListeners } from "node:events";
import { expect, test } from "vitest";
import { whenAborted } from "./when-aborted.ts";

test("one listener notifies each subscriber exactly once", () => {
  const controller = new AbortController();
  const { signal } = controller;
  const notified: number[] = [];
  const sharedCallback = (): void => void notified.push(0);
  whenAborted(signal, sharedCallback);
  whenAborted(signal, sharedCallback);
  for (let n = 1; n <= 20; n++) whenAborted(signal, () => notified.push(n));
  whenAborted(signal, () => notified.push(99))();
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  controller.abort();
  expect(notified).toEqual([0, 0, ...Array.from({ length: 20 }, (_, index) => index + 1)]);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});

test("unsubscribing early, twice or during the abort does not affect other subscribers", () => {
  const controller = new AbortController();
  const { signal } = controller;
  const notified: string[] = [];
  const unsubscribeFirst = whenAborted(signal, () => notified.push("first"));
  unsubscribeFirst();
  expect(getEventListeners(signal, "abort")).toEqual([]);
  const unsubscribeSecond = whenAborted(signal, () => {
    notified.push("second");
    unsubscribeSecond();
  });
  unsubscribeFirst();
  expect(getEventListeners(signal, "abort")).toHaveLength(1);
  controller.abort();
  expect(notified).toEqual(["second"]);
});
