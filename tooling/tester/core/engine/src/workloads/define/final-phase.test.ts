import { expect, test } from "vitest";
import kv from "../examples/kv.ts";
import mutex from "../examples/mutex.ts";
import queue from "../examples/queue.ts";
import type { Json } from "./api.ts";
import { type Handlers, runDefined } from "./run-defined.fixture.ts";

const FINAL_PHASE = ["--final-phase"];
const UNAVAILABLE = 11;
const PRECONDITION_FAILED = 22;

function createStore(): Handlers {
  const values = new Map<Json | undefined, string>();
  return {
    get: ({ key }) => ({ value: values.get(key) ?? "" }),
    put({ key, value }) {
      values.set(key, String(value));
      return {};
    },
    append({ key, value }) {
      values.set(key, `${values.get(key) ?? ""}${value}`);
      return {};
    },
  };
}

function createQueue(): Handlers {
  const values: Json[] = [];
  return {
    enqueue({ value = null }) {
      values.push(value);
      return {};
    },
    dequeue: () => (values.length === 0 ? PRECONDITION_FAILED : { value: values.shift() ?? null }),
  };
}

function createLock(): Handlers {
  let isLocked = false;
  return {
    acquire() {
      if (isLocked) return PRECONDITION_FAILED;
      isLocked = true;
      return {};
    },
    release() {
      const wasLocked = isLocked;
      isLocked = false;
      return wasLocked ? {} : PRECONDITION_FAILED;
    },
  };
}

function dieAfter(requestCount: number, handlers: Handlers): Handlers {
  let served = 0;
  const dying: { [type: string]: Handlers[string] } = {};
  for (const [type, handle] of Object.entries(handlers)) {
    dying[type] = (request) => (served++ < requestCount ? handle(request) : UNAVAILABLE);
  }
  return dying;
}

test.each([
  ["reads", kv, createStore],
  ["`final`", queue, createQueue],
  ["neither reads nor `final`", mutex, createLock],
])("a workload with %s passes a correct node, and fails one that dies", async (_, workload, create) => {
  const correct = await runDefined(workload, create, FINAL_PHASE);
  expect([correct.valid, ...correct.findings]).toEqual([true]);
  const dead = await runDefined(workload, () => dieAfter(30, create()), FINAL_PHASE);
  expect(dead.findings[0]).toMatchObject({ kind: "no-final-answer", severity: "error" });
});

test("every read that has succeeded is repeated at the end", async () => {
  const { run } = await runDefined(kv, createStore, FINAL_PHASE);
  const listKeys = (isFinal: boolean) =>
    run.history
      .filter(({ type, f, final = false }) => type === "invoke" && f === "get" && final === isFinal)
      .map(({ value }) => JSON.stringify(value));
  expect(listKeys(true)).toEqual(expect.arrayContaining(listKeys(false)));
});

test("an update that waits is neither repeated nor held against the node", async () => {
  const wait = () => new Promise<never>(() => {});
  const create = (): Handlers => ({ ...createLock(), acquire: wait });
  const { run, results } = await runDefined(mutex, create, [...FINAL_PHASE, "--at", "0s n0 release"]);
  expect(run.history.filter(({ final }) => final).map(({ type }) => type)).toEqual(["invoke", "info"]);
  expect(results).toMatchObject({ "final-phase": { "valid?": true } });
});

test("a read that hangs for good fails the node, although an update may wait", async () => {
  function create(): Handlers {
    let readCount = 0;
    const get = () => (readCount++ === 0 ? { value: "" } : new Promise<never>(() => {}));
    return { ...createStore(), get };
  }
  const { results } = await runDefined(kv, create, FINAL_PHASE);
  expect(results).toMatchObject({ "final-phase": { "valid?": false } });
});

test("a declared error counts as an answer, but fails the node if the model rules it out", async () => {
  const create = (): Handlers => ({ ...createLock(), acquire: () => PRECONDITION_FAILED });
  const { valid } = await runDefined(mutex, create, [...FINAL_PHASE, "--availability", "total"]);
  expect(valid).toBe(false);
});
