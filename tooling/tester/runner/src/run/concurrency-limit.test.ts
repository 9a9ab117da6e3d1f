import { expect, test } from "vitest";
import { mapConcurrentlyInOrder } from "./concurrency-limit.ts";

test.each([1, 2, 5])(
  "%i tasks at a time yield the same results, up to the same stop",
  async (concurrency) => {
    const consumed: number[] = [];
    const finishLaterItemsFirst = async (item: number): Promise<number> => {
      for (let turn = item; turn < 10; turn += 1) await Promise.resolve();
      return item;
    };
    const shouldStop = (): boolean => consumed.includes(3);
    const items = [0, 1, 2, 3, 4, 5, 6];
    await mapConcurrentlyInOrder(items, concurrency, shouldStop, finishLaterItemsFirst, (item) =>
      consumed.push(item),
    );
    expect(consumed).toEqual([0, 1, 2, 3]);
  },
);
