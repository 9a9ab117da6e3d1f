import { NS_PER_MS } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Clock } from "./clock.ts";
import { VirtualClock } from "./virtual-clock.ts";
import { WallClock } from "./wall-clock.ts";

const clocks: readonly (readonly [string, () => Clock])[] = [
  ["VirtualClock", () => new VirtualClock()],
  ["WallClock", () => new WallClock()],
];

/** A countdown latch: `done` resolves after `count` calls of `countDown`. */
function createLatch(count: number): { readonly done: Promise<void>; readonly countDown: () => void } {
  let remaining = count;
  let finish = (): void => {};
  const done = new Promise<void>((resolve) => {
    finish = resolve;
  });
  return {
    done,
    countDown: () => {
      remaining -= 1;
      if (remaining === 0) finish();
    },
  };
}

describe.each(clocks)("%s", (_, createClock) => {
  test("never runs a callback synchronously or early", async () => {
    const clock = createClock();
    const { done, countDown } = createLatch(3);
    const early: number[] = [];
    let isScheduling = true;
    for (const at of [-5, 0, 3 * NS_PER_MS]) {
      clock.schedule(at, () => {
        expect(isScheduling).toBe(false);
        if (clock.now() < at) early.push(at);
        countDown();
      });
    }
    isScheduling = false;
    await clock.run(done);
    expect(early).toEqual([]);
  });

  test("runs callbacks in time order, and simultaneous ones in scheduling order", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(2), { minLength: 1, maxLength: 30 }), async (times) => {
        const clock = createClock();
        const { done, countDown } = createLatch(times.length);
        const base = clock.now() + NS_PER_MS;
        const order: { at: number; index: number }[] = [];
        for (const [index, at] of times.entries()) {
          clock.schedule(base + at * (NS_PER_MS / 4), () => {
            order.push({ at, index });
            countDown();
          });
        }
        // On a busy machine `base` may have passed already, and times in the past are not ordered.
        fc.pre(clock.now() < base);
        await clock.run(done);
        expect(order).toEqual([...order].sort((a, b) => a.at - b.at || a.index - b.index));
      }),
      { numRuns: 20 },
    );
  });

  test("runs a callback scheduled in the past after those that are already due", async () => {
    const clock = createClock();
    const { done, countDown } = createLatch(3);
    const order: string[] = [];
    const at = clock.now() + NS_PER_MS;
    clock.schedule(at, () => {
      order.push("first");
      clock.schedule(0, () => {
        order.push("third, wanted at 0");
        countDown();
      });
      countDown();
    });
    clock.schedule(at, () => {
      order.push("second");
      countDown();
    });
    await clock.run(done);
    expect(order).toEqual(["first", "second", "third, wanted at 0"]);
  });

  test("skips a cancelled callback, and ignores a repeated or late cancellation", async () => {
    const clock = createClock();
    const { done, countDown } = createLatch(2);
    const called: string[] = [];
    const cancelled = clock.schedule(0, () => called.push("cancelled"));
    const first = clock.schedule(0, () => {
      called.push("first");
      first.cancel();
      countDown();
    });
    clock.schedule(NS_PER_MS, () => {
      called.push("last");
      countDown();
    });
    cancelled.cancel();
    cancelled.cancel();
    await clock.run(done);
    expect(called).toEqual(["first", "last"]);
  });

  test("is monotonic", async () => {
    const clock = createClock();
    const { done, countDown } = createLatch(50);
    const seen: number[] = [clock.now()];
    for (let i = 0; i < 50; i++) {
      clock.schedule((i % 7) * (NS_PER_MS / 10), () => {
        seen.push(clock.now());
        countDown();
      });
    }
    await clock.run(done);
    expect(seen).toEqual([...seen].sort((a, b) => a - b));
  });

  test("propagates the result or the error of the work", async () => {
    expect(await createClock().run(Promise.resolve(42))).toBe(42);
    await expect(createClock().run(Promise.reject(new Error("work failed")))).rejects.toThrow("work failed");
  });

  test("rejects NaN as a time", () => {
    expect(() => createClock().schedule(Number.NaN, () => {})).toThrow(/NaN/);
  });
});

describe("VirtualClock", () => {
  test("drains all microtasks before time advances", async () => {
    await fc.assert(
      fc.property(fc.array(fc.nat(50), { minLength: 1, maxLength: 200 }), async (awaits) => {
        const clock = new VirtualClock();
        const { done, countDown } = createLatch(awaits.length);
        const times: number[] = [];
        for (const [at, count] of awaits.entries()) {
          clock.schedule(at, async () => {
            for (let i = 0; i < count; i++) await null;
            times.push(clock.now());
            countDown();
          });
        }
        await clock.run(done);
        expect(times).toEqual(awaits.map((_, at) => at));
      }),
      { numRuns: 20 },
    );
  });

  test("yields to the event loop, so that real timers and signals still fire", async () => {
    const clock = new VirtualClock();
    // The real timer is set from within the run, so it cannot fire before the run has begun.
    const realTimerFired = new Promise<void>((resolve) => clock.schedule(0, () => setTimeout(resolve, 0)));
    const reschedule = (): void => {
      clock.schedule(clock.now() + 1, reschedule);
    };
    reschedule();
    await clock.run(realTimerFired);
    expect(clock.eventCount).toBeGreaterThan(1);
  });

  test("skips an idle day without waiting", async () => {
    const clock = new VirtualClock();
    const { done, countDown } = createLatch(1);
    clock.schedule(86_400e9, countDown);
    await clock.run(done);
    expect(clock.now()).toBe(86_400e9);
  });

  test("does not advance to the time of a cancelled event", async () => {
    const clock = new VirtualClock();
    const { done, countDown } = createLatch(1);
    clock.schedule(5, () => {}).cancel();
    clock.schedule(1, countDown);
    await clock.run(done);
    expect(clock.now()).toBe(1);
  });

  test("stops when the work settles, and continues from there in the next run", async () => {
    const clock = new VirtualClock();
    const first = createLatch(1);
    const second = createLatch(1);
    clock.schedule(1, first.countDown);
    clock.schedule(2, second.countDown);
    await clock.run(first.done);
    expect(clock.now()).toBe(1);
    await clock.run(second.done);
    expect(clock.now()).toBe(2);
    expect(clock.eventCount).toBe(2);
  });

  test.each(["done", "failed"])(
    "resumes the caller only after the last event's microtasks (work %s)",
    async (result) => {
      const clock = new VirtualClock();
      let isEventOver = false;
      const work = new Promise<void>((resolve, reject) => {
        clock.schedule(0, async () => {
          if (result === "done") resolve();
          else reject(new Error("no"));
          for (let i = 0; i < 100; i++) await null;
          isEventOver = true;
        });
      });
      await clock.run(work).catch(() => {});
      expect(isEventOver).toBe(true);
    },
  );

  test("reports a deadlock when no event is left", async () => {
    await expect(new VirtualClock().run(new Promise(() => {}))).rejects.toThrow(
      /no event is left at 0 s and the work is not done/,
    );
  });

  test("rejects with the error that an event throws", async () => {
    const clock = new VirtualClock();
    clock.schedule(1, () => {
      throw new Error("a bug in an event");
    });
    await expect(clock.run(new Promise(() => {}))).rejects.toThrow("a bug in an event");
  });

  test("can run again after an event threw, unaffected by the abandoned work", async () => {
    const clock = new VirtualClock();
    const abandoned = createLatch(1);
    const next = createLatch(1);
    clock.schedule(1, () => {
      throw new Error("a bug in an event");
    });
    clock.schedule(2, abandoned.countDown);
    clock.schedule(3, next.countDown);
    await expect(clock.run(abandoned.done)).rejects.toThrow("a bug in an event");
    await clock.run(next.done);
    expect(clock.now()).toBe(3);
  });

  test("reports a livelock when time stops advancing", async () => {
    const clock = new VirtualClock();
    const reschedule = (): void => {
      clock.schedule(clock.now(), reschedule);
    };
    reschedule();
    await expect(clock.run(new Promise(() => {}))).rejects.toThrow(/time does not move/);
  });
});
