import { bodyField, type ExactRecord } from "@gossip-glomers/history";
import { Random, SimulatedNetwork, seconds, VirtualClock } from "@gossip-glomers/simulator";
import { expect, test } from "vitest";
import { StormLimit } from "./storm-limit.ts";

const LOOP_COUNT = 32;

/** n0 resends each of its values as soon as n1 refuses it, which n1 does for some time. */
async function retry({
  refusesForSeconds = 30,
  code = 13,
  latencyMs = 1,
  isPartitioned = false,
  loopCount = LOOP_COUNT,
  getPause = (_now: number): number => 0,
}) {
  const clock = new VirtualClock();
  const limit = new StormLimit({ nodeCount: 2, latencyMs, isRealTime: false });
  const latency = { distribution: "constant", mean: latencyMs } as const;
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace: limit });
  limit.attach({ clock, network, nodes: ["n0", "n1"] });
  const op = {
    index: 0,
    time: 0,
    type: "info",
    process: "nemesis",
    f: "start-partition",
    value: null,
  } as const;
  if (isPartitioned) limit.write({ kind: "op", at: 0, op });

  let requestCount = 0;
  const acknowledgedAt: number[] = [];
  function request(): void {
    network.send({ src: "n0", dest: "n1", body: { type: "gossip", msg_id: ++requestCount } });
  }
  network.attach("n0", (reply) => {
    if (bodyField(reply, "type") === "gossip_ok") acknowledgedAt.push(clock.now());
    else if (!limit.signal.aborted) clock.schedule(clock.now() + getPause(clock.now()), request);
  });
  network.attach("n1", (message) => {
    const isReady = clock.now() >= seconds(refusesForSeconds);
    const reply: ExactRecord = isReady ? { type: "gossip_ok" } : { type: "error", code };
    network.send({
      src: "n1",
      dest: "n0",
      body: { ...reply, in_reply_to: bodyField(message, "msg_id") ?? null },
    });
  });
  for (let loop = 0; loop < loopCount; loop++) request();
  await clock.run(new Promise<void>((resolve) => clock.schedule(seconds(40), resolve)));
  return { isStopped: limit.signal.aborted, requestCount, acknowledgedAt };
}

test.each([0, 1])(
  "retries against a handler that always throws end the run early, with latency %i",
  async (latencyMs) => {
    const { isStopped, requestCount } = await retry({ latencyMs, refusesForSeconds: 10 });
    expect(isStopped).toBe(true);
    expect(requestCount).toBeLessThan(6_000);
  },
);

test.each([0.1, 2, 4.9])(
  "a handler that throws for %s s is heard soon after it recovers",
  async (refusesForSeconds) => {
    const { isStopped, acknowledgedAt } = await retry({ refusesForSeconds });
    expect([isStopped, acknowledgedAt.length]).toEqual([false, LOOP_COUNT]);
    expect(Math.max(...acknowledgedAt)).toBeLessThan(seconds(refusesForSeconds * 1.11));
  },
);

test("a loop within the limit on messages may wait for longer than a client", async () => {
  const { isStopped, acknowledgedAt } = await retry({ loopCount: 1 });
  expect([isStopped, acknowledgedAt.length]).toEqual([false, 1]);
});

test("loops that slow down by themselves are counted at their own pace", async () => {
  const getPause = (now: number) => (now < seconds(1) ? 0 : seconds(0.02));
  expect((await retry({ getPause })).acknowledgedAt).toHaveLength(LOOP_COUNT);
});

test("an error long after a loop has ended is not delayed", async () => {
  const getPause = (now: number) => (now < seconds(1) ? 0 : seconds(15));
  const { acknowledgedAt } = await retry({ getPause });
  expect(acknowledgedAt).toHaveLength(LOOP_COUNT);
  expect(Math.max(...acknowledgedAt)).toBeLessThan(seconds(31.2));
});

test("a handler may throw for as long as a fault lasts", async () => {
  expect((await retry({ isPartitioned: true })).acknowledgedAt).toHaveLength(LOOP_COUNT);
});

test("any other error is neither delayed nor limited to a client's timeout", async () => {
  const { isStopped, acknowledgedAt } = await retry({ code: 11, loopCount: 8, refusesForSeconds: 6 });
  expect(isStopped).toBe(false);
  expect(Math.max(...acknowledgedAt)).toBeLessThan(seconds(6.01));
});
