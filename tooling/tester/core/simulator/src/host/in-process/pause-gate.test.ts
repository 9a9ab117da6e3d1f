import * as fc from "fast-check";
import { expect, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { PauseGate } from "./pause-gate.ts";

function setUp() {
  const clock = new VirtualClock();
  const runUntil = (at: number) => clock.run(new Promise<void>((resolve) => clock.schedule(at, resolve)));
  return { clock, gate: new PauseGate(clock), runUntil };
}

/** Random actions within a few instants, so that many coincide, as they do in a busy node. */
const actions = fc.array(
  fc.record({ at: fc.nat(5), action: fc.constantFrom("run", "run", "run", "close", "open") }),
  { maxLength: 40 },
);

test("runs each task exactly once, in order, and never while closed", async () => {
  await fc.assert(
    fc.property(actions, async (script) => {
      const { clock, gate, runUntil } = setUp();
      const submitted: number[] = [];
      const executed: number[] = [];
      for (const [index, { at, action }] of script.entries()) {
        clock.schedule(at, () => {
          if (action === "close") gate.close();
          else if (action === "open") gate.open();
          else {
            submitted.push(index);
            gate.runWhenOpen(() => {
              expect(gate.isClosed).toBe(false);
              executed.push(index);
            });
          }
        });
      }
      await runUntil(6);
      gate.open();
      await runUntil(7);
      expect(executed).toEqual(submitted);
    }),
  );
});

test("runs a task's microtasks before the next queued task", async () => {
  const { gate, runUntil } = setUp();
  const order: string[] = [];
  gate.close();
  for (const name of ["a", "b"]) {
    gate.runWhenOpen(async () => {
      order.push(`${name} begins`);
      await null;
      order.push(`${name} ends`);
    });
  }
  gate.open();
  await runUntil(1);
  expect(order).toEqual(["a begins", "a ends", "b begins", "b ends"]);
});
