/** Probes of every clock that a node can read. */
import type { Subject } from "../probe.ts";

/** Simulated time passes far faster than real time, so a real clock that leaks into a host fails this probe. */
function followsTimers(readMs: string): string {
  return `
    const before = ${readMs};
    await sleep(100);
    return ${readMs} - before >= 90;`;
}

const HRTIME_MS = "Number(process.hrtime.bigint()) / 1e6";

export const CLOCKS: Subject = {
  probes: {
    "Date.now follows the timers": followsTimers("Date.now()"),
    "new Date follows the timers": followsTimers("new Date().getTime()"),
    "performance.now follows the timers": followsTimers("performance.now()"),
    "perf_hooks follows the timers": `
      import { performance as imported } from "node:perf_hooks";
      ${followsTimers("imported.now()")}`,
    "process.hrtime.bigint follows the timers": followsTimers(HRTIME_MS),
    "Date.now is a whole number": "return Number.isInteger(Date.now());",
    "Date as a function returns the current time":
      "return Math.abs(Date.parse(Date()) - Date.now()) < 60000;",
    "Date with arguments ignores the clock": `
      return [new Date(0), new Date(undefined), new Date("2020-02-03T04:05:06Z"), Date.UTC(2020, 1)];`,
    "a subclass of Date reads the clock": `
      class Stamp extends Date {}
      const stamp = new Stamp();
      return [stamp instanceof Stamp, stamp instanceof Date, Math.abs(stamp - Date.now()) < 60000];`,
    "a date's constructor is Date": {
      code: "return new Date().constructor === Date;",
      exception: {
        hosts: ["function", "shared", "playground"],
        reason: "The nodes share Date.prototype with the simulator, whose Date is the real one.",
      },
    },
  },
};
