import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Scheduled } from "./clock.ts";
import { TimerQueue } from "./timer-queue.ts";

const step = fc.oneof(
  { arbitrary: fc.record({ kind: fc.constant("add" as const), at: fc.nat(9) }), weight: 6 },
  { arbitrary: fc.record({ kind: fc.constant("cancel" as const), index: fc.nat() }), weight: 5 },
  { arbitrary: fc.record({ kind: fc.constant("take" as const) }), weight: 1 },
);

interface ModelTimer {
  readonly at: number;
  readonly id: number;
  readonly scheduled: Scheduled;
}

test("returns uncancelled timers in order, and bounds the number of cancelled entries", async () => {
  await fc.assert(
    fc.property(fc.array(step, { minLength: 1000, maxLength: 1000 }), (steps) => {
      const queue = new TimerQueue();
      const called: number[] = [];
      const pending: ModelTimer[] = [];
      const takeAndCompare = (): void => {
        const first = pending.reduce<ModelTimer | null>(
          (earliest, timer) => (earliest === null || timer.at < earliest.at ? timer : earliest),
          null,
        );
        expect(queue.peek()?.at).toBe(first?.at);
        queue.takeCallback()?.();
        if (first === null) return;
        expect(called.pop()).toBe(first.id);
        pending.splice(pending.indexOf(first), 1);
      };
      for (const [id, step] of steps.entries()) {
        if (step.kind === "take") takeAndCompare();
        else if (step.kind === "add") {
          pending.push({ at: step.at, id, scheduled: queue.add(step.at, () => called.push(id)) });
        } else if (pending.length > 0) {
          const [cancelled] = pending.splice(step.index % pending.length, 1);
          cancelled?.scheduled.cancel();
          // Cancelling again must have no effect.
          cancelled?.scheduled.cancel();
          // Cancelled entries may be half of the heap, plus COMPACTION_SLACK.
          expect(queue.size).toBeLessThanOrEqual(2 * pending.length + 64);
        }
      }
      while (pending.length > 0) takeAndCompare();
      expect(queue.takeCallback()).toBeNull();
    }),
    { numRuns: 30 },
  );
});
