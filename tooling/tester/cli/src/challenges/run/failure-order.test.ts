import { expect, it } from "vitest";
import { FailureOrder } from "./failure-order.ts";

it.each([true, false])(
  "a failure waits for an earlier part that still runs, which fails: %s",
  async (fails) => {
    const order = new FailureOrder([]);
    const recordEarlier = order.start("3a");
    order.start("3c")(true);
    const isFirst = order.isFirst("3c");
    recordEarlier(fails);
    expect(await isFirst).toBe(!fails);
  },
);

it("a failure waits neither for later parts nor for those that have not started", async () => {
  const order = new FailureOrder(["5a"]);
  order.start("4");
  expect(await order.isFirst("3c")).toBe(true);
});
