import { anySeed, checkScenarios } from "@gossip-glomers/fault-scenarios";
import type { Json } from "@gossip-glomers/protocol";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  alwaysCrash,
  CRASH,
  createStore,
  dropReplyThenReject,
  neverReply,
  setUp,
  UNAVAILABLE,
} from "../test/scripted-service.ts";
import { type LinKv, linKv } from "./lin-kv.ts";
import { linTso } from "./lin-tso.ts";
import { lwwKv } from "./lww-kv.ts";
import { createRttEstimator, Operation } from "./operation.ts";

const RETRY = { retry: true };

function intervalsBetween(times: readonly number[]): number[] {
  return times.slice(1).map((time, index) => time - (times[index] ?? 0));
}

describe("deadline", () => {
  test("without any reply, an operation fails at its deadline with an indefinite error", async () => {
    const { node, world, requests, resultAfter } = await setUp(neverReply);
    expect(await resultAfter(4_000, linKv(node, { deadlineMs: 4_000 }).read("k"))).toMatchObject({
      code: 0,
      definite: false,
      text: expect.stringMatching(/^lin-kv: read "k": deadline of 4000 ms exceeded; last error/),
    });
    expect(requests.length).toBeGreaterThan(1);
    expect(world.clock.nextDue).toBeUndefined();
  });

  test("no pause outlasts the deadline", async () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const { node, world, resultAfter } = await setUp(alwaysCrash, { seed });
      expect(await resultAfter(2_000, linKv(node, { deadlineMs: 2_000 }).read("k"))).toMatchObject({
        code: 0,
      });
      expect(world.clock.nextDue).toBeUndefined();
    }
  });

  test("a call's deadline overrides the client's", async () => {
    const { node, resultAfter } = await setUp(neverReply);
    const read = linKv(node, { deadlineMs: 60_000 }).read("k", { deadlineMs: 500 });
    expect(await resultAfter(500, read)).toMatchObject({
      text: expect.stringContaining("deadline of 500 ms"),
    });
  });

  test("with an infinite deadline, an operation retries until it gets a reply", async () => {
    const store = createStore();
    const { node, resultAfter } = await setUp((request, count) => (count < 20 ? undefined : store(request)));
    expect(
      await resultAfter(200_000, linKv(node, { deadlineMs: Infinity }).write("k", 1, RETRY)),
    ).toBeUndefined();
  });

  test.each([1e-9, 0.5])("with only %d ms left, an operation fails without sending", async (deadlineMs) => {
    const { node, requests, resultAfter } = await setUp(neverReply);
    expect(await resultAfter(0, linKv(node).read("k", { deadlineMs }))).toMatchObject({
      code: 0,
      text: expect.stringContaining("no time left"),
    });
    expect(requests).toEqual([]);
  });

  test("with 1 ms left, an operation still sends", async () => {
    const { node, resultAfter } = await setUp(() => ({ type: "read_ok", value: 7 }));
    expect(await resultAfter(0, linKv(node).read("k", { deadlineMs: 1 }))).toBe(7);
  });

  test("a short deadline still leaves time for a retry", async () => {
    const { node, resultAfter } = await setUp((_request, count) =>
      count === 1 ? CRASH : { type: "read_ok", value: 7 },
    );
    expect(await resultAfter(30, linKv(node).read("k", { deadlineMs: 30 }))).toBe(7);
  });
});

describe("backoff", () => {
  test("the timeout doubles up to four times attemptMs", async () => {
    const { node, arrivalTimes, resultAfter } = await setUp(neverReply);
    await resultAfter(60_000, linKv(node, { deadlineMs: 60_000, pauseMs: 0 }).read("k"));
    expect(intervalsBetween(arrivalTimes).slice(0, 5)).toEqual([1_000, 2_000, 4_000, 4_000, 4_000]);
  });

  test("on a slow link, a write succeeds once its timeout exceeds the round trip", async () => {
    const { node, requests, resultAfter } = await setUp(createStore(), { latencyMs: 400 });
    expect(await resultAfter(4_000, linKv(node, { attemptMs: 300 }).write("k", 1, RETRY))).toBeUndefined();
    expect(requests).toHaveLength(3);
  });

  test("on a slow link, nothing is resent once an operation has measured the round trip", async () => {
    const { node, requests, resultAfter } = await setUp(createStore(), { latencyMs: 700 });
    const kv = linKv(node);
    await resultAfter(1_400, kv.write("k", 1));
    expect(await resultAfter(1_400, kv.cas("k", 1, 2, { distinct: true }))).toBeUndefined();
    expect(await resultAfter(1_400, kv.read("k"))).toBe(2);
    expect(requests.map(({ type }) => type)).toEqual(["write", "cas", "read"]);
  });

  test("an error reply measures the round trip too, even if that is ten times attemptMs", async () => {
    const { node, world, requests, resultAfter } = await setUp(createStore(), { latencyMs: 500 });
    const kv = linKv(node, { attemptMs: 100 });
    await world.advance(60_000);
    expect(await resultAfter(1_000, kv.cas("k", 1, 2))).toMatchObject({ code: 20 });
    expect(await resultAfter(1_000, kv.readOr("k", "none"))).toBe("none");
    expect(requests.map(({ type }) => type)).toEqual(["cas", "read"]);
  });

  test("a reply that a paused process handles after its timeout does not measure the round trip", async () => {
    const { node, resultAfter } = await setUp(neverReply);
    const rtt = createRttEstimator({});
    const operation = new Operation(node, "read", {}, {}, rtt);
    const reply = operation.sendAttempt(() => node.sleep(3_000));
    expect(await resultAfter(3_000, reply)).toBeUndefined();
    expect(rtt.hasSample).toBe(false);
  });

  test("the doubled timeout carries over to the next operation, so that one gets its reply", async () => {
    const { node, resultAfter } = await setUp(createStore(), { latencyMs: 1_750 });
    const kv = linKv(node);
    expect(await resultAfter(4_000, kv.write("k", 1, RETRY))).toMatchObject({ code: 0 });
    expect(await resultAfter(3_500, kv.write("k", 1, RETRY))).toBeUndefined();
  });

  test("pauses are random, below a bound that doubles up to longestPauseMs", async () => {
    async function measurePauses(seed: number): Promise<number[]> {
      const { node, arrivalTimes, resultAfter } = await setUp(alwaysCrash, { seed });
      await resultAfter(10_000, linKv(node, { deadlineMs: 10_000 }).read("k"));
      return intervalsBetween(arrivalTimes);
    }
    const pauses = await measurePauses(1);
    expect(pauses).not.toEqual(await measurePauses(2));
    for (const [index, pause] of pauses.entries()) {
      expect(pause).toBeLessThanOrEqual(Math.min(50 * 2 ** index, 1_000));
    }
    expect(Math.max(...pauses)).toBeGreaterThan(500);
  });

  test("no pause exceeds longestPauseMs, even if that is below pauseMs or its default", async () => {
    const anyOptions = fc.record(
      { pauseMs: fc.constantFrom(5, 500), longestPauseMs: fc.constantFrom(1, 20, 200) },
      { requiredKeys: ["longestPauseMs"] },
    );
    await checkScenarios(fc.tuple(anySeed, anyOptions), 20, async ([seed, options]) => {
      const { node, arrivalTimes, resultAfter } = await setUp(alwaysCrash, { seed });
      await resultAfter(10 * options.longestPauseMs, linKv(node, options).read("k"));
      expect(arrivalTimes.length).toBeGreaterThan(1);
      expect(Math.max(...intervalsBetween(arrivalTimes))).toBeLessThanOrEqual(options.longestPauseMs);
    });
  });

  test("a long pause is shortened to leave time for the next attempt", async () => {
    for (let seed = 1; seed <= 30; seed += 1) {
      const { node, resultAfter } = await setUp(
        (_request, count) => (count === 1 ? CRASH : { type: "read_ok", value: 7 }),
        { seed, latencyMs: 100 },
      );
      const kv = linKv(node, { pauseMs: 60_000, longestPauseMs: 60_000, deadlineMs: 1_000 });
      expect(await resultAfter(1_000, kv.read("k"))).toBe(7);
    }
  });

  test("there is no burst of retries just before the deadline", async () => {
    const { node, requests, resultAfter } = await setUp(alwaysCrash, { seed: 1 });
    await resultAfter(4_000, linKv(node, { deadlineMs: 4_000 }).read("k"));
    expect(requests.length).toBeLessThan(40);
  });
});

describe("retry policy", () => {
  test.each([0, 13, 1_000])("the service's indefinite error %d is retried", async (code) => {
    const { node, requests, resultAfter } = await setUp((_request, count) =>
      count <= 2 ? { type: "error", code, text: "hiccup" } : { type: "read_ok", value: 7 },
    );
    expect(await resultAfter(4_000, linKv(node).read("k"))).toBe(7);
    expect(requests).toHaveLength(3);
  });

  test("a definite error is not retried", async () => {
    const { node, requests, resultAfter } = await setUp(createStore());
    expect(await resultAfter(10_000, linKv(node).read("k"))).toMatchObject({
      code: 20,
      text: 'lin-kv: read "k": key does not exist',
    });
    expect(requests).toHaveLength(1);
  });

  test("a timestamp request is retried", async () => {
    const { node, resultAfter } = await setUp((_request, count) =>
      count < 3 ? undefined : { type: "ts_ok", ts: 7 },
    );
    expect(await resultAfter(4_000, linTso(node).timestamp())).toBe(7);
  });

  describe.each<[string, (kv: LinKv) => Promise<unknown>]>([
    ["write", (kv) => kv.write("k", 1)],
    ["cas", (kv) => kv.cas("k", 1, 2)],
    ["createIfAbsent", (kv) => kv.createIfAbsent("k", 1)],
  ])("by default, %s", (_method, call) => {
    test("is sent once, and waits for its whole deadline", async () => {
      const { node, requests, resultAfter } = await setUp(neverReply);
      const result = call(linKv(node));
      expect(await resultAfter(3_999, result)).toBe("pending");
      expect(await resultAfter(1, result)).toMatchObject({ code: 0 });
      expect(requests).toHaveLength(1);
    });

    test("reports its timeout in whole milliseconds", async () => {
      const { node, resultAfter } = await setUp(neverReply);
      expect(await resultAfter(2_000, call(linKv(node, { deadlineMs: 1_118.5107 })))).toMatchObject({
        text: expect.stringMatching(/within 1119 ms$/),
      });
    });
  });

  test("a cas on lww-kv is sent once, and waits for its whole deadline", async () => {
    const { node, requests, resultAfter } = await setUp(neverReply);
    const cas = lwwKv(node).cas("k", 1, 2);
    expect(await resultAfter(3_999, cas)).toBe("pending");
    expect(await resultAfter(1, cas)).toMatchObject({ code: 0 });
    expect(requests).toHaveLength(1);
  });

  test("a request that cannot be serialized fails with the serializer's error, and is not retried", async () => {
    const { node, resultAfter } = await setUp(neverReply);
    const cycle: Json[] = [];
    cycle.push(cycle);
    const error = await resultAfter(0, linKv(node).write("k", cycle, RETRY));
    expect(error).toBeInstanceOf(Error);
    expect(error).toHaveProperty("message", expect.stringContaining("circular"));
  });

  test("a write whose first attempt is rejected fails with that definite error", async () => {
    const { node, resultAfter } = await setUp(() => UNAVAILABLE);
    const write = linKv(node).write("k", 1, RETRY);
    expect(await resultAfter(10, write)).toMatchObject({ code: 11, definite: true });
  });

  test("a write that is rejected after an attempt without a reply has an unknown outcome", async () => {
    const { node, resultAfter } = await setUp(dropReplyThenReject("write", "write"));
    expect(await resultAfter(10_000, linKv(node).write("k", 1, RETRY))).toMatchObject({
      code: 0,
      definite: false,
      text: expect.stringMatching(/^lin-kv: write "k": outcome unknown.*not now/),
    });
  });

  test.each(["endInput", "stop"] as const)("nothing is retried after node.%s()", async (shutDown) => {
    const { node, world, requests, resultAfter } = await setUp(neverReply);
    const kv = linKv(node);
    const read = kv.read("k");
    const write = kv.write("k", 1, RETRY);
    await world.advance(10);
    node[shutDown]();
    const results = await Promise.all([resultAfter(0, read), resultAfter(0, write)]);
    expect(results).toMatchObject([{ code: 0 }, { code: 0 }]);
    expect(await resultAfter(10, kv.read("k"))).toMatchObject({ code: 0 });
    expect(requests).toHaveLength(2);
  });

  test("a service's error is retried even if its text reads like that of a stopped node", async () => {
    const text = "rpc read to n1: this node has been stopped, so no reply is taken";
    const { node, resultAfter } = await setUp((_request, count) =>
      count === 1 ? { type: "error", code: 0, text } : { type: "read_ok", value: 7 },
    );
    expect(await resultAfter(4_000, linKv(node).read("k"))).toBe(7);
  });
});
