/** Probes from https://nodejs.org/api/timers.html, and of the other functions that defer a callback. */
import type { Subject } from "../probe.ts";

export const TIMERS: Subject = {
  probes: {
    "a callback gets the extra arguments": `
      const start = (set, ...args) => new Promise((resolve) => set((...given) => resolve(given), ...args));
      return [await start(setTimeout, 1, "a", 2), await start(setImmediate, "b")];`,
    "a callback's this is its handle": `
      return new Promise((resolve) => {
        const timer = setTimeout(function () { resolve(this === timer); }, 1);
      });`,
    "setTimeout rejects a callback that is not a function": "setTimeout(undefined, 10000).unref();",
    "setInterval rejects a string of code": 'clearInterval(setInterval("tick()", 10));',
    "setImmediate rejects a promise": "clearImmediate(setImmediate(Promise.resolve()));",
    "process.nextTick rejects a callback that is not a function": "process.nextTick(undefined);",
    "queueMicrotask rejects a callback that is not a function": "queueMicrotask(undefined);",
    "a delay that is too small or not a number counts as 1 ms": `
      const fired = [];
      for (const ms of [1, 0, -5, NaN, undefined, null, "soon"]) setTimeout(() => fired.push(String(ms)), ms);
      await sleep(5);
      return fired;`,
    "a delay above 2 ** 31 - 1 counts as 1 ms": `
      const fired = [];
      const timers = [2 ** 31 - 1, 2 ** 31, Infinity].map((ms) => setTimeout(() => fired.push(String(ms)), ms));
      await sleep(5);
      timers.forEach(clearTimeout);
      return fired;`,
    "a delay may be a numeric string": `
      const fired = [];
      const timer = setTimeout(() => fired.push("late"), "100000");
      await sleep(5);
      clearTimeout(timer);
      return fired;`,
    "a delay must not be a BigInt": "clearTimeout(setTimeout(() => {}, 5n));",
    "a delay loses its fraction": `
      const fired = [];
      setTimeout(() => fired.push("first"), 2.9);
      setTimeout(() => fired.push("second"), 2.1);
      await sleep(10);
      return fired;`,
    "timeouts with equal delays fire in order, with microtasks between them": `
      const fired = [];
      for (const name of ["a", "b"]) {
        setTimeout(() => {
          fired.push(name);
          Promise.resolve().then(() => fired.push("after " + name));
        }, 2);
      }
      await sleep(10);
      return fired;`,
    "immediates run in order, after microtasks": `
      const fired = [];
      setImmediate(() => {
        fired.push("a");
        setImmediate(() => fired.push("nested"));
      });
      setImmediate(() => fired.push("b"));
      queueMicrotask(() => fired.push("microtask"));
      while (fired.length < 4) await sleep(5);
      return fired;`,
    "an immediate runs before a timeout that the same callback set": `
      await new Promise((resolve) => setTimeout(resolve, 7));
      return new Promise((resolve) => {
        setTimeout(resolve, 0, "timeout");
        setImmediate(resolve, "immediate");
      });`,
    "polling with setImmediate lets a timeout fire": `
      let hasFired = false;
      setTimeout(() => { hasFired = true; }, 5);
      while (!hasFired) await new Promise((resolve) => setImmediate(resolve));
      return hasFired;`,
    "a callback's ticks run before its microtasks": {
      code: `
        return new Promise((resolve) => {
          setTimeout(() => {
            Promise.resolve().then(() => resolve("microtask"));
            process.nextTick(resolve, "tick");
          }, 1);
        });`,
      exception: { hosts: ["playground"], reason: "A browser has no queue that runs before microtasks." },
    },
    "an interval repeats until its callback clears it": `
      let count = 0;
      await new Promise((resolve) => {
        const timer = setInterval(() => {
          if (++count < 3) return;
          clearInterval(timer);
          resolve();
        }, 1);
      });
      await sleep(5);
      return count;`,
    "a timer can be cleared by its handle, its number or its string": `
      const fired = [];
      const start = (name) => setTimeout(() => fired.push(name), 1);
      clearTimeout(start("handle"));
      clearTimeout(Number(start("number")));
      clearTimeout(String(start("string")));
      clearInterval(start("clearInterval"));
      start("close").close();
      clearImmediate(setImmediate(() => fired.push("immediate")));
      start("kept");
      await sleep(5);
      return fired;`,
    "clearing something else does nothing": `
      for (const value of [undefined, null, 0, "x", {}]) clearTimeout(value);
      clearImmediate(undefined);`,
    "clearTimeout does not clear an immediate": `
      let hasRun = false;
      clearTimeout(setImmediate(() => { hasRun = true; }));
      await new Promise((resolve) => setImmediate(resolve));
      return hasRun;`,
    "refresh restarts a timeout that has fired, but not one that was cleared": `
      const fired = [];
      const timers = ["fired", "cleared"].map((name) => setTimeout(() => fired.push(name), 1));
      clearTimeout(timers[1]);
      await sleep(5);
      for (const timer of timers) timer.refresh();
      await sleep(5);
      return fired;`,
    "ref and unref return the handle, and hasRef follows them": `
      const timer = setTimeout(() => {}, 1);
      return [timer.hasRef(), timer.unref() === timer, timer.hasRef(), timer.ref() === timer, timer.hasRef()];`,
    "a handle has Node's public methods": `
      const names = Object.getOwnPropertyNames(Object.getPrototypeOf(setTimeout(() => {}, 1)));
      return names.filter((name) => !name.startsWith("_") && name !== "toJSON").sort();`,
    "an unreferenced timer still fires": `
      let hasFired = false;
      setTimeout(() => { hasFired = true; }, 1).unref();
      await sleep(5);
      return hasFired;`,
    "a pending timeout cannot be serialized": "JSON.stringify({ timer: setTimeout(() => {}, 1) });",
    "a replacer can skip a pending timeout": `
      return JSON.stringify({ timer: setTimeout(() => {}, 1) }, (key, value) => (key === "timer" ? undefined : value));`,
    "a replacer can cut the cycle in a pending timeout": `
      const seen = new Set();
      const once = (_, value) => (typeof value === "object" && seen.has(value) ? undefined : (seen.add(value), value));
      return typeof JSON.stringify([setTimeout(() => {}, 1)], once);`,
    "a cleared timeout can be serialized": "return typeof JSON.stringify(setTimeout(() => {}, 1).close());",
    "disposing of a handle clears it": `
      const fired = [];
      setTimeout(() => fired.push("timeout"), 1)[Symbol.dispose]();
      setImmediate(() => fired.push("immediate"))[Symbol.dispose]();
      await sleep(5);
      return fired;`,
    "using clears a timer at the end of its block": {
      code: `
        let hasFired = false;
        {
          using timer = setTimeout(() => { hasFired = true; }, 1);
        }
        await sleep(5);
        return hasFired;`,
    },
    "a promised timeout resolves with its value": `
      import { scheduler, setImmediate, setTimeout as wait } from "node:timers/promises";
      return [await wait(1, "a"), await setImmediate("b"), await scheduler.wait(1), await scheduler.yield()];`,
    "a promised timeout rejects when its signal aborts": `
      import { setTimeout as wait } from "node:timers/promises";
      const controller = new AbortController();
      const waiting = wait(100000, "late", { signal: controller.signal });
      controller.abort("why");
      return waiting.catch(({ name, code, cause }) => [name, code, cause]);`,
    "a promised interval yields its value": `
      import { setInterval } from "node:timers/promises";
      const values = [];
      for await (const value of setInterval(1, "tick")) if (values.push(value) === 3) break;
      return values;`,
    "node:timers exports the global timers": `
      import timers from "node:timers";
      let hasFired = false;
      clearTimeout(timers.setTimeout(() => { hasFired = true; }, 1));
      await timers.promises.setTimeout(5);
      return hasFired;`,
    "promisify turns setTimeout into a promised timeout": {
      code: `
        import { promisify } from "node:util";
        const start = Date.now();
        return [await promisify(setTimeout)(20, "a"), Date.now() - start >= 15];`,
      refusedBy: ["playground"],
    },
    "a timer keeps the store of an AsyncLocalStorage": {
      code: `
        import { AsyncLocalStorage } from "node:async_hooks";
        const storage = new AsyncLocalStorage();
        return new Promise((resolve) => storage.run("store", () => setTimeout(() => resolve(storage.getStore()), 1)));`,
      refusedBy: ["playground"],
    },
    "AbortSignal.timeout aborts with a TimeoutError": `
      const signal = AbortSignal.timeout(2);
      const wasAborted = signal.aborted;
      await sleep(10);
      return [wasAborted, signal.aborted, signal.reason.name, signal instanceof AbortSignal];`,
    "AbortSignal.timeout rejects a fraction": "AbortSignal.timeout(1.5);",
    "AbortSignal.timeout rejects a negative delay": "AbortSignal.timeout(-1);",
    "AbortSignal.timeout rejects a missing delay": "AbortSignal.timeout();",
    "AbortSignal.any follows a timeout": `
      const signal = AbortSignal.any([new AbortController().signal, AbortSignal.timeout(2)]);
      await sleep(10);
      return signal.aborted;`,
    "refresh postpones a pending timeout, and repeats one from its own callback": `
      const fired = [];
      const first = setTimeout(() => fired.push("first"), 5);
      setTimeout(() => fired.push("second"), 5);
      const isSame = first.refresh() === first;
      await new Promise((resolve) => {
        const timer = setTimeout(() => (fired.push("again") < 5 ? timer.refresh() : resolve()), 5);
      });
      return [isSame, fired];`,
    "a promised interval keeps the ticks that a slow consumer misses, until its signal aborts": `
      import { setInterval } from "node:timers/promises";
      const controller = new AbortController();
      let count = 0;
      try {
        for await (const _ of setInterval(2, null, { signal: controller.signal })) {
          if (++count > 1) continue;
          for (let round = 0; round < 5; round += 1) await sleep(5);
          controller.abort("stop");
        }
      } catch (error) {
        return [count > 2, error.name, error.code, error.cause];
      }`,
    "promised timers reject a signal that has aborted, and bad options": `
      import { scheduler, setImmediate, setTimeout as wait } from "node:timers/promises";
      const signal = AbortSignal.abort();
      const controller = new AbortController();
      const calls = [wait(1, "a", { signal }), setImmediate("b", { signal }), scheduler.wait(1, { signal }),
        wait(1, "c", { signal: controller }), wait(1, "d", { ref: false }), sleep(5)];
      const results = await Promise.allSettled(calls);
      return results.map(({ value, reason }) => (reason ? [reason.name, reason.code] : value));`,
    "events.once and util.aborted follow a timeout signal": {
      code: `
        import { EventEmitter, getEventListeners, once } from "node:events";
        import { setTimeout as wait } from "node:timers/promises";
        import { aborted } from "node:util";
        const emitter = new EventEmitter();
        const signal = AbortSignal.timeout(20);
        await wait(1, null, { signal: AbortSignal.any([]) });
        const waiting = once(emitter, "reply", { signal }).catch((error) => [error.name, error.code, error.cause.name]);
        const [result] = await Promise.all([waiting, aborted(signal, emitter), sleep(30)]);
        return [result, emitter.listenerCount("reply"), getEventListeners(signal, "abort").length, signal.reason instanceof DOMException];`,
      refusedBy: ["playground"],
    },
    "a DisposableStack clears its timers in reverse order": {
      code: `
        const events = [];
        try {
          using stack = new DisposableStack();
          stack.use(setInterval(() => events.push("interval"), 1));
          stack.adopt(setTimeout(() => events.push("timeout"), 1), (timer) => (clearTimeout(timer), events.push("adopted")));
          stack.defer(() => events.push("deferred"));
          throw new RangeError("stop");
        } catch (error) {
          events.push(error.name);
        }
        await sleep(5);
        return events;`,
    },
  },
};
