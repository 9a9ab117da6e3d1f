import { formatProgress } from "@gossip-glomers/runner/run/format-progress";
import { type Progress, seconds } from "@gossip-glomers/simulator";
import { describe, expect, it } from "vitest";
import { createRecordedOutput } from "../terminal/recorded-output.fixture.ts";
import { createProgressObserver } from "./progress.ts";

function after(elapsed: number, ok: number, more: Partial<Progress> = {}): Progress {
  return { elapsed: seconds(elapsed), ok, fail: 0, info: 0, inFlight: 0, partitioned: false, ...more };
}

describe("a line of progress", () => {
  it("shows the rate since the previous report", () => {
    expect(formatProgress(after(12, 11980, { info: 20 }), after(11, 11000), seconds(30))).toBe(
      "12.0 s of 30 s   1000 ops/s   11980 succeeded   20 with unknown outcome",
    );
  });

  it("shows no time limit for a run that ends with its script", () => {
    expect(formatProgress(after(2, 9), null, null)).toBe("2.0 s   4.5 ops/s   9 succeeded");
  });

  it("says whether a partition is on", () => {
    expect(formatProgress(after(2, 9, { partitioned: true }), null, seconds(10))).toBe(
      "2.0 s of 10 s   4.5 ops/s   9 succeeded   network partitioned",
    );
  });
});

describe("a line of progress after the time limit", () => {
  it("shows how many operations are pending", () => {
    const line = formatProgress(after(12, 9, { inFlight: 2 }), after(11, 9), seconds(10));
    expect(line).toBe("12.0 s   0.0 ops/s   9 succeeded   waiting for 2 replies");
  });

  it("mentions the recovery once no operation is pending", () => {
    const line = formatProgress(after(12, 9), after(11, 9), seconds(10));
    expect(line).toBe("12.0 s   0.0 ops/s   9 succeeded   pausing before the last requests");
  });
});

describe("progress", () => {
  it("is rewritten in place in a terminal", () => {
    const output = createRecordedOutput({ interactive: true });
    const observer = createProgressObserver(output, seconds(10));
    observer.progress?.(after(1, 5));
    observer.progress?.(after(2, 10));
    expect(output.printed).toEqual([]);
    expect(output.statuses).toHaveLength(2);
  });

  it("is printed every five seconds in a pipe", () => {
    const output = createRecordedOutput();
    const observer = createProgressObserver(output, seconds(12));
    for (let second = 1; second <= 12; second += 1) observer.progress?.(after(second, second * 5));
    expect(output.statuses).toEqual([]);
    expect(output.printed.map((line) => line.slice(0, 6))).toEqual(["5.0 s ", "10.0 s"]);
  });
});
