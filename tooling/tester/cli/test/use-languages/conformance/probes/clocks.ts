/** Probes of every clock that a node can read. */
import type { Subject } from "../probe.ts";

/** Simulated time passes far faster than real time, so a real clock that leaks into a host fails this probe. */
function followsTimers(readMs: string): string {
  return `
    const before = ${readMs};
    await sleep(100);
    return ${readMs} - before >= 90;`;
}

/** The loop is bounded, so that a clock that stands still fails the probe instead of hanging it. */
function advancesInLoop(readMs: string): string {
  return `
    const end = ${readMs} + 2;
    for (let count = 0; count < 500000; count += 1) if (${readMs} >= end) return true;
    return false;`;
}

const HRTIME_MS = "Number(process.hrtime.bigint()) / 1e6";
const TEMPORAL_MS = "Temporal.Now.instant().epochMilliseconds";

export const CLOCKS: Subject = {
  probes: {
    "Date.now follows the timers": followsTimers("Date.now()"),
    "new Date follows the timers": followsTimers("new Date().getTime()"),
    "performance.now follows the timers": followsTimers("performance.now()"),
    "perf_hooks follows the timers": `
      import { performance as imported } from "node:perf_hooks";
      ${followsTimers("imported.now()")}`,
    "process.hrtime.bigint follows the timers": followsTimers(HRTIME_MS),
    "process.uptime follows the timers": followsTimers("process.uptime() * 1000"),
    "Temporal.Now follows the timers": followsTimers(TEMPORAL_MS),
    "Date.now advances in a loop": advancesInLoop("Date.now()"),
    "performance.now advances in a loop": advancesInLoop("performance.now()"),
    "process.hrtime.bigint advances in a loop": advancesInLoop(HRTIME_MS),
    "a timer starts when a loop on the clock has ended": `
      const start = performance.now();
      for (let count = 0; count < 500000 && performance.now() < start + 8; ) count += 1;
      await sleep(10);
      return performance.now() - start >= 15;`,
    "process.hrtime advances while other code runs": `
      const before = process.hrtime.bigint();
      for (let count = 0; count < 100; count += 1) JSON.parse(JSON.stringify({ count }));
      return process.hrtime.bigint() > before;`,
    "process.hrtime subtracts an earlier reading": `
      const before = process.hrtime();
      await sleep(20);
      const [seconds, nanoseconds] = process.hrtime(before);
      return [before.map(Number.isInteger), seconds * 1e9 + nanoseconds >= 15e6, nanoseconds >= 0 && nanoseconds < 1e9];`,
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
    "performance.timeOrigin agrees with Date": `
      return Math.abs(performance.timeOrigin + performance.now() - Date.now()) < 60000;`,
    "all of Temporal.Now agrees with Date": {
      code: `
        const { Now } = Temporal;
        const today = Temporal.Instant.fromEpochMilliseconds(Date.now()).toZonedDateTimeISO("UTC");
        return [
          Math.abs(Now.zonedDateTimeISO().epochMilliseconds - Date.now()) < 60000,
          Math.abs(Now.plainDateTimeISO("UTC").since(today.toPlainDateTime()).total("minutes")) < 1,
          Math.abs(Now.plainDateISO("UTC").since(today.toPlainDate()).days) <= 1,
          Now.plainTimeISO() instanceof Temporal.PlainTime,
          Now.zonedDateTimeISO("Asia/Tokyo").offset,
          typeof Now.timeZoneId(),
          Object.getOwnPropertyNames(Now).sort(),
        ];`,
    },
    "Intl.DateTimeFormat is its instances' constructor, and can be extended": `
      class Labelled extends Intl.DateTimeFormat {
        format(date, label) { return label + super.format(date); }
      }
      const text = new Labelled("en", { timeZone: "UTC" }).format(0, "since ");
      return [text, new Intl.DateTimeFormat().constructor === Intl.DateTimeFormat];`,
    "Intl.DateTimeFormat formats the current time by default": `
      const formatter = new Intl.DateTimeFormat("en", { dateStyle: "short", timeStyle: "short" });
      const before = formatter.format(new Date());
      const parts = formatter.formatToParts().map(({ value }) => value);
      const texts = [formatter.format(), parts.join("")];
      const digits = (text) => text.replace(/\\D/g, "");
      return texts.map((text) => [before, formatter.format(new Date())].map(digits).includes(digits(text)));`,
    "performance.mark and performance.measure follow the timers": {
      code: `
        const mark = performance.mark("start");
        const isNow = Math.abs(mark.startTime - performance.now()) < 1000;
        await sleep(100);
        const open = [performance.measure("wait", "start"), performance.measure("wait", { start: "start" })];
        performance.mark("given", { startTime: 5 });
        const closed = [performance.measure("a", undefined, "given"), performance.measure("b", { start: 1, duration: 2 })];
        performance.clearMarks();
        return [isNow, open.map(({ duration }) => duration >= 90), closed.map(({ duration }) => duration)];`,
      // A module that mentions these functions gets a shared realm instead of isolated nodes.
      hosts: ["function", "shared", "playground"],
      refusedBy: ["playground"],
    },
    "an event's timeStamp follows the timers": followsTimers('new Event("tick").timeStamp'),
    "a subclass of CustomEvent reads the clock, and can be dispatched": `
      class Tick extends CustomEvent {}
      const target = new EventTarget();
      const received = new Promise((resolve) => target.addEventListener("tick", resolve));
      target.dispatchEvent(new Tick("tick", { detail: 1 }));
      const event = await received;
      const isNow = Math.abs(event.timeStamp - performance.now()) < 1000;
      return [isNow, event.detail, event instanceof Event, event.constructor === Tick, new Event("a").constructor === Event];`,
  },
};
