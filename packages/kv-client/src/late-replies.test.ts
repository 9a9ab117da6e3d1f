import { RpcError } from "@gossip-glomers/protocol";
import { expect, test } from "vitest";
import { CRASH, createStore, neverReply, setUp } from "../test/scripted-service.ts";
import { linKv } from "./lin-kv.ts";
import { createRttEstimator, Operation, type Send } from "./operation.ts";
import { seqKv } from "./seq-kv.ts";

test("a read accepts the reply to its first attempt after it has sent the second", async () => {
  const { node, arrivalTimes, resultAfter } = await setUp(
    (_request, count) => ({ type: "read_ok", value: count }),
    { latencyMs: 400 },
  );
  const read = linKv(node, { attemptMs: 300, pauseMs: 0 }).read("k");
  expect(await resultAfter(799, read)).toBe("pending");
  expect(arrivalTimes).toEqual([400, 700]);
  expect(await resultAfter(1, read)).toBe(1);
});

test("a late reply ends the pause before the next attempt", async () => {
  const { node, world, requests, resultAfter } = await setUp(createStore(), { latencyMs: 400 });
  const kv = linKv(node, { attemptMs: 799, pauseMs: 60_000, deadlineMs: 120_000 });
  expect(await resultAfter(800, kv.readOr("k", "none"))).toBe("none");
  expect(requests).toHaveLength(1);
  expect(world.clock.nextDue).toBeUndefined();
});

test("a late definite error is final, and stops the retries", async () => {
  const { node, world, requests, resultAfter } = await setUp(createStore(), { latencyMs: 400 });
  const read = linKv(node, { attemptMs: 300, pauseMs: 0 }).read("k");
  expect(await resultAfter(800, read)).toMatchObject({ code: 20 });
  await world.advance(2_000);
  expect(requests).toHaveLength(2);
  expect(world.clock.nextDue).toBeUndefined();
});

test("a read or sync takes one round trip, however far that exceeds the timeout", async () => {
  let latencyMs = 0;
  const { node, world, resultAfter } = await setUp(createStore(), { latencyMs: () => latencyMs });
  const kv = seqKv(node, { attemptMs: 50 });
  for (latencyMs of [60, 200, 390]) {
    expect(await resultAfter(2 * latencyMs, kv.sync())).toBeUndefined();
    expect(await resultAfter(2 * latencyMs, kv.readOr("k", "none"))).toBe("none");
    await world.advance(2_000);
  }
});

test("a client's first read accepts a reply that takes ten times its timeout", async () => {
  const { node, resultAfter } = await setUp(createStore(), { latencyMs: 250 });
  expect(await resultAfter(500, linKv(node, { attemptMs: 50 }).readOr("k", "none"))).toBe("none");
});

test("an indefinite error in reply to the latest attempt is retried before the timeout", async () => {
  const replies = [undefined, CRASH, { type: "read_ok", value: 7 }];
  const { node, arrivalTimes, resultAfter } = await setUp(() => replies.shift());
  expect(await resultAfter(300, linKv(node, { attemptMs: 300, pauseMs: 0 }).read("k"))).toBe(7);
  expect(arrivalTimes).toEqual([0, 300, 300]);
});

test("an indefinite error in reply to an earlier attempt is ignored", async () => {
  const { node, requests, resultAfter } = await setUp(
    (_request, count) => (count === 1 ? CRASH : { type: "read_ok", value: 7 }),
    { latencyMs: 200 },
  );
  expect(await resultAfter(700, linKv(node, { attemptMs: 300, pauseMs: 0 }).read("k"))).toBe(7);
  expect(requests).toHaveLength(2);
});

test("a read waits for late replies until its deadline, and no longer", async () => {
  const { node, world, requests, resultAfter } = await setUp(neverReply);
  const read = linKv(node, { attemptMs: 300, deadlineMs: 2_000 }).read("k");
  expect(await resultAfter(1_999, read)).toBe("pending");
  expect(await resultAfter(1, read)).toMatchObject({
    code: 0,
    text: expect.stringContaining("deadline of 2000 ms"),
  });
  expect(requests.length).toBeGreaterThan(2);
  expect(world.clock.nextDue).toBeUndefined();
});

test("with an infinite deadline, pending requests do not accumulate", async () => {
  const { node, resultAfter } = await setUp(neverReply);
  let pending = 0;
  let maxPending = 0;
  const send: Send<never> = async ({ timeoutMs = 0 }) => {
    pending += 1;
    maxPending = Math.max(maxPending, pending);
    await node.sleep(timeoutMs);
    pending -= 1;
    throw RpcError.timeout("no reply");
  };
  const options = { attemptMs: 10, deadlineMs: Infinity, pauseMs: 0 };
  const operation = new Operation(node, "read", options, {}, createRttEstimator(options));
  expect(await resultAfter(60_000, operation.retryAcceptingLateReplies(send))).toBe("pending");
  expect(maxPending).toBeLessThanOrEqual(6);
});
