import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { getThreadId, SAMPLE_INTERVAL_MS, ThreadTimer } from "./thread-timer.ts";

/** Returns a timer on a miniature of /proc, and a function that sets a thread's entry there. */
function createTimer() {
  const folder = mkdtempSync(join(tmpdir(), "glomers-threads-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const setThread = (id: number, state: "R" | "S", userTicks: number): void => {
    mkdirSync(join(folder, String(id)), { recursive: true });
    writeFileSync(
      join(folder, String(id), "stat"),
      `${id} (a) b) ${state} 1 1 1 0 -1 0 9 0 0 0 ${userTicks} 7 0`,
    );
  };
  return { timer: new ThreadTimer(folder, folder), setThread };
}

test("a thread that waits for a CPU is charged only for what it gets", () => {
  const { timer, setThread } = createTimer();
  const charges = [100, 100, 101, 106].map((ticks) => {
    setThread(-1, "R", ticks);
    return timer.measure(-1);
  });
  expect(charges).toEqual([0, 0, 10, 50]);
});

test("a blocked thread is charged in full, unless it may be waiting for a starved one", () => {
  vi.spyOn(process, "cpuUsage").mockReturnValue({ user: 0, system: 0 });
  const { timer, setThread } = createTimer();
  setThread(-1, "S", 100);
  setThread(-2, "S", 100);
  expect(timer.measure(-1)).toBe(SAMPLE_INTERVAL_MS);
  setThread(-2, "R", 100);
  expect(timer.measure(-1)).toBe(0);
});

test("a thread that waits for a process is charged only for what that process gets", () => {
  const { timer, setThread } = createTimer();
  setThread(-1, "S", 100);
  const charges = [500, 500, 503].map((ticks) => {
    setThread(-2, "R", ticks);
    return timer.measure(-1, -2);
  });
  expect(charges).toEqual([0, 0, 30]);
});

test("a thread that the platform does not show is charged in full", () => {
  expect(createTimer().timer.measure(0)).toBe(SAMPLE_INTERVAL_MS);
});

test.runIf(process.platform === "linux")("Linux shows the calling thread as running", () => {
  expect(new ThreadTimer().measure(getThreadId())).toBe(0);
});
