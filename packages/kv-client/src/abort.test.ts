import { getEventListeners } from "node:events";
import { RpcError } from "@gossip-glomers/protocol";
import { describe, expect, test } from "vitest";
import { alwaysCrash, CRASH, neverReply, setUp } from "../test/scripted-service.ts";
import { linKv } from "./lin-kv.ts";
import type { CallOptions } from "./options.ts";
import { type SeqKv, seqKv } from "./seq-kv.ts";

const LONG_PAUSES = { pauseMs: 60_000, longestPauseMs: 60_000, deadlineMs: 120_000 };

describe.each([
  ["waiting for a reply", neverReply],
  ["pausing between attempts", alwaysCrash],
])("while %s", (_phase, script) => {
  test("an abort ends a read and a write, and leaves no timer", async () => {
    const { node, world, resultAfter } = await setUp(script, { seed: 3 });
    const kv = linKv(node, LONG_PAUSES);
    const controller = new AbortController();
    const { signal } = controller;
    const calls = Promise.allSettled([kv.read("k", { signal }), kv.write("k", 1, { signal, retry: true })]);
    expect(await resultAfter(10, calls)).toBe("pending");
    controller.abort("enough");
    expect(await resultAfter(0, calls)).toMatchObject([{ reason: "enough" }, { reason: "enough" }]);
    expect(world.clock.nextDue).toBeUndefined();
  });

  test("operations that share a signal add only one listener to it", async () => {
    const { node, world } = await setUp(script, { seed: 3 });
    const kv = linKv(node, LONG_PAUSES);
    const controller = new AbortController();
    const reads = Array.from({ length: 20 }, (_, key) => kv.read(key, { signal: controller.signal }));
    const results = Promise.allSettled(reads);
    await world.advance(10);
    expect(getEventListeners(controller.signal, "abort")).toHaveLength(1);
    controller.abort("enough");
    expect(await results).toEqual(reads.map(() => ({ status: "rejected", reason: "enough" })));
  });
});

test("an abort reason that is an RpcError is not mistaken for the service's reply", async () => {
  const methods: readonly ((kv: SeqKv, options: CallOptions) => Promise<unknown>)[] = [
    (kv, options) => kv.read("k", options),
    (kv, options) => kv.readOr("k", 0, options),
    (kv, options) => kv.write("k", 1, options),
    (kv, options) => kv.write("k", 1, { ...options, retry: true }),
    (kv, options) => kv.cas("k", 1, 2, { ...options, distinct: true }),
    (kv, options) => kv.createIfAbsent("k", 2, { ...options, distinct: true }),
    (kv, options) => kv.update("k", () => 2, options),
    (kv, options) => kv.sync(options),
  ];
  const reasons = [
    RpcError.temporarilyUnavailable("leaving"),
    RpcError.timeout("leaving"),
    RpcError.keyDoesNotExist("leaving"),
    RpcError.preconditionFailed("leaving"),
  ];
  for (const reason of reasons) {
    for (const method of methods) {
      // At 1500 ms the first attempt has timed out, and may have been applied.
      for (const abortAtMs of [10, 1_500]) {
        const { node, resultAfter } = await setUp(neverReply);
        const controller = new AbortController();
        const call = method(seqKv(node), { signal: controller.signal });
        expect(await resultAfter(abortAtMs, call)).toBe("pending");
        controller.abort(reason);
        expect(await resultAfter(0, call)).toBe(reason);
      }
    }
  }
});

test("an abort cancels all pending attempts of a read", async () => {
  const { node, world, resultAfter } = await setUp(neverReply);
  const controller = new AbortController();
  const read = linKv(node, { attemptMs: 10 }).read("k", { signal: controller.signal });
  expect(await resultAfter(100, read)).toBe("pending");
  controller.abort("enough");
  expect(await resultAfter(0, read)).toBe("enough");
  expect(world.clock.nextDue).toBeUndefined();
  expect(getEventListeners(controller.signal, "abort")).toEqual([]);
});

test("with a signal that is already aborted, nothing is sent", async () => {
  const { node, requests, resultAfter } = await setUp(neverReply);
  const signal = AbortSignal.abort("enough");
  expect(await resultAfter(0, linKv(node).read("k", { signal }))).toBe("enough");
  expect(await resultAfter(0, linKv(node).write("k", 1, { signal }))).toBe("enough");
  expect(requests).toEqual([]);
});

test("if the signal is aborted and the deadline has passed, a call rejects with the reason", async () => {
  const { node, resultAfter } = await setUp(neverReply);
  const write = linKv(node).write("k", 1, { signal: AbortSignal.abort("enough"), deadlineMs: 0 });
  expect(await resultAfter(0, write)).toBe("enough");
});

test("an abort just after an error that would be retried rejects with the reason", async () => {
  const { node, world, resultAfter } = await setUp(neverReply);
  const controller = new AbortController();
  const write = linKv(node).write("k", 1, { signal: controller.signal, retry: true });
  const [request] = world.sent;
  const body = { type: "error", code: 13, in_reply_to: request?.body.msg_id ?? 0 };
  node.receive({ src: "lin-kv", dest: node.id, body });
  controller.abort("enough");
  expect(await resultAfter(0, write)).toBe("enough");
});

test("a completed operation removes its listener from the signal", async () => {
  const { node, requests, resultAfter } = await setUp((_request, count) =>
    count < 4 ? CRASH : { type: "read_ok", value: 1 },
  );
  const { signal } = new AbortController();
  expect(await resultAfter(4_000, linKv(node).read("k", { signal }))).toBe(1);
  expect(requests).toHaveLength(4);
  expect(getEventListeners(signal, "abort")).toEqual([]);
});
