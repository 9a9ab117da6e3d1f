/** Probes of the built-in modules and globals that are pure, and of the functions that no host simulates. */
import type { Subject } from "../probe.ts";

export const PURE_MODULES: Subject = {
  refusedBy: ["playground"],
  probes: {
    "events is its own EventEmitter": `
      import events, { EventEmitter, once } from "node:events";
      const emitter = new (class extends events {})();
      setTimeout(() => emitter.emit("done", 1), 1);
      return [events === EventEmitter, await once(emitter, "done")];`,
    "a package can replace an export of a future Node": `
      import util from "node:util";
      util.futureHelper = () => "polyfill";
      return util.futureHelper();`,
    "process has the tag by which packages detect Node": {
      code: "return Object.prototype.toString.call(process);",
      hosts: ["function", "shared", "isolated"],
    },
    "assert can be called": `
      import assert from "node:assert/strict";
      assert(true);
      assert.equal(1, 2);`,
    "util formats and compares": `
      import util, { format, inspect } from "node:util";
      return [format("%d%%", 5), inspect(new Map([[1, 2]])), util.isDeepStrictEqual([1], [1]), util.types.isDate(new Date())];`,
    "streams can be piped and consumed": `
      import { PassThrough, Readable } from "node:stream";
      import { text } from "node:stream/consumers";
      return text(Readable.from(["a", "b"]).pipe(new PassThrough()));`,
    "os lists a processor": `
      import { cpus } from "node:os";
      return [typeof cpus()[0].model, Object.keys(cpus()[0].times)];`,
    "path and url parse": `
      import { join, resolve } from "node:path";
      import { fileURLToPath } from "node:url";
      return [join("a", "../b"), resolve("/a", "b"), fileURLToPath("file:///a%20b")];`,
    "zlib compresses synchronously": `
      import { gunzipSync, gzipSync } from "node:zlib";
      return String(gunzipSync(gzipSync("abc")));`,
    "cloned and deserialized values have the program's own types": `
      import { isDeepStrictEqual } from "node:util";
      import { deserialize, serialize } from "node:v8";
      const bytes = new Uint8Array([7]);
      const values = [{ log: [1] }, bytes, bytes.buffer, new Float64Array(1), new Date(0), /a/, new Map([[[1], new Set([bytes])]]),
        Buffer.from("a"), new RangeError("a")];
      return [structuredClone({ values }), deserialize(serialize({ values }))].map((copy) =>
        copy.values.map((value, index) => [value.constructor === values[index].constructor, isDeepStrictEqual(value, values[index])]));`,
    "an imported function is called without a receiver, and not through its call property": `
      import { format } from "node:util"
      Object.defineProperty(format, "call", { value: () => "wrong", configurable: true })
      const text = format("%d", 1)
      format("a line without a semicolon ends before this one")
      delete format.call
      return text`,
    "the pure globals exist": {
      code: `
        const bytes = new TextEncoder().encode(new URL("a?b=c", "file:///").searchParams.get("b"));
        return [bytes instanceof Uint8Array, btoa("a"), structuredClone(new Map([[1, 2]])).get(1), new Blob(["ab"]).size];`,
      refusedBy: [],
    },
  },
};

/** The shared realm is absent, because a module that mentions one of these functions gets isolated nodes. */
export const UNSUPPORTED_FUNCTIONS: Subject = {
  hosts: ["function", "isolated", "playground"],
  refusedBy: ["function", "isolated", "playground"],
  probes: {
    "util.debounce follows the timers": {
      code: `
        import { debounce } from "node:util";
        let hasRun = false;
        debounce(() => { hasRun = true; }, 100)();
        await sleep(200);
        return hasRun;`,
      requires: "util.debounce",
    },
    "an export of a future Node follows the timers": `
      import events from "node:events";
      const before = events.readFutureClock();
      await sleep(1000);
      return events.readFutureClock() - before >= 900;`,
  },
};
