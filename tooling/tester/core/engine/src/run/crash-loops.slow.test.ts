import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { Random, SimulatedNetwork, seconds, VirtualClock } from "@gossip-glomers/simulator";
import { bodyField, type ExactRecord } from "@gossip-glomers/trace";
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
  maxAttempts = Number.POSITIVE_INFINITY,
  startGapSeconds = 0,
  getValue = (_loop: number, _attempt: number): number => 0,
  peers = ["n1"],
}) {
  const clock = new VirtualClock();
  const limit = new StormLimit({ nodeCount: 1 + peers.length, latencyMs, isRealTime: false });
  const latency = { distribution: "constant", mean: latencyMs } as const;
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(1), trace: limit });
  limit.attach({ clock, network, nodes: ["n0", ...peers] });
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
  const gaveUpAfter: number[] = [];
  const retries = new Map<unknown, () => void>();
  function request(loop: number, attempt: number): void {
    if (attempt === maxAttempts) {
      gaveUpAfter.push(clock.now() - seconds(loop * startGapSeconds));
      return;
    }
    retries.set(++requestCount, () => request(loop, attempt + 1));
    const body = { type: "gossip", msg_id: requestCount, value: getValue(loop, attempt) };
    network.send({ src: "n0", dest: peers[attempt % peers.length] ?? "n1", body });
  }
  network.attach("c0", () => {});
  network.attach("n0", (message) => {
    const resend = retries.get(bodyField(message, "in_reply_to"));
    if (resend === undefined) request(Number(bodyField(message, "loop")), 0);
    else if (bodyField(message, "type") === "gossip_ok") acknowledgedAt.push(clock.now());
    else if (!limit.signal.aborted) clock.schedule(clock.now() + getPause(clock.now()), resend);
  });
  for (const peer of peers) {
    network.attach(peer, (message) => {
      const isReady = clock.now() >= seconds(refusesForSeconds);
      const reply: ExactRecord = isReady ? { type: "gossip_ok" } : { type: "error", code };
      network.send({
        src: peer,
        dest: "n0",
        body: { ...reply, in_reply_to: bodyField(message, "msg_id") ?? null },
      });
    });
  }
  for (let loop = 0; loop < loopCount; loop++) {
    const ask = () => network.send({ src: "c0", dest: "n0", body: { type: "add", loop } });
    clock.schedule(seconds(loop * startGapSeconds), ask);
  }
  await clock.run(new Promise<void>((resolve) => clock.schedule(seconds(40), resolve)));
  return { isStopped: limit.signal.aborted, requestCount, acknowledgedAt, gaveUpAfter };
}

const BODIES = [
  { bodies: "equal bodies", getValue: () => 0 },
  ...includeIfNightly({ bodies: "one body per loop", getValue: (loop: number) => loop }),
  { bodies: "changing bodies", getValue: (_: number, attempt: number) => Math.floor(attempt / 10) },
];

test.each(BODIES)(
  "loops that give up are no storm, and end nearly on time, with $bodies",
  async ({ getValue }) => {
    const { isStopped, gaveUpAfter } = await retry({
      loopCount: 200,
      startGapSeconds: 0.0713,
      maxAttempts: 100,
      getValue,
    });
    expect([isStopped, gaveUpAfter.length]).toEqual([false, 200]);
    expect(Math.max(...gaveUpAfter)).toBeLessThan(seconds(1.5));
  },
);

test.each([
  ...includeIfNightly({ maxAttempts: 1_000, pauseSeconds: 0 }),
  { maxAttempts: 300, pauseSeconds: 0.005 },
])("loops that give up after $maxAttempts attempts are no storm", async ({ maxAttempts, pauseSeconds }) => {
  const { isStopped, gaveUpAfter } = await retry({
    loopCount: 80,
    startGapSeconds: 0.0013,
    maxAttempts,
    getPause: () => seconds(pauseSeconds),
    getValue: (loop) => loop,
  });
  expect([isStopped, gaveUpAfter.length]).toEqual([false, 80]);
});

test.each(BODIES)("endless loops are a storm, with $bodies", async ({ getValue }) => {
  const { isStopped, requestCount } = await retry({ loopCount: 200, startGapSeconds: 0.0713, getValue });
  expect(isStopped).toBe(true);
  expect(requestCount).toBeLessThan(15_000);
});

test.each([
  { habit: "try one peer after another", peers: ["n1", "n2", "n3"], getValue: (loop: number) => loop },
  {
    habit: "pause, and then send another body",
    getPause: () => seconds(0.001),
    getValue: (_: number, attempt: number) => Math.floor(attempt / 100),
  },
])("loops that $habit are a storm only if they are endless", async (habit) => {
  const loops = { ...habit, loopCount: 200, startGapSeconds: 0.0713 };
  const endless = await retry(loops);
  expect(endless.isStopped).toBe(true);
  expect(endless.requestCount).toBeLessThan(15_000);
  expect((await retry({ ...loops, maxAttempts: 150 })).isStopped).toBe(false);
});

test.each([0, 1])(
  "retries against a handler that always throws end the run early, with latency %i",
  async (latencyMs) => {
    const { isStopped, requestCount } = await retry({ latencyMs, refusesForSeconds: 10 });
    expect(isStopped).toBe(true);
    // The undelayed loop sends 2,500 requests in 5 s.
    expect(requestCount).toBeLessThan(6_000 + 2_500);
  },
);

test.each([0.1, 4.9, ...includeIfNightly(2)])(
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
