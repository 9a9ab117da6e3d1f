import * as fc from "fast-check";
import { expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { Random } from "../random/random.ts";
import { milliseconds } from "../vocabulary.ts";
import type { Envelope } from "./message.ts";
import { SimulatedNetwork } from "./simulated-network.ts";

const NODES = ["n0", "n1", "n2"];
const SENDS = 200;

/** Sends a message every millisecond, and returns them in the order of arrival. n0 is slow for the first half. */
async function deliver(seed: number, isFifo: boolean, slowMs: number): Promise<readonly Envelope[]> {
  const clock = new VirtualClock();
  const random = Random.fromSeed(seed);
  const network = new SimulatedNetwork({
    clock,
    latency: { distribution: "exponential", mean: 5 },
    random: random.split("latency"),
    trace: { write() {} },
    isFifo,
  });
  const arrivals: Envelope[] = [];
  for (const node of NODES) network.attach(node, (message) => arrivals.push(message));
  network.impair({ loss: 0, duplicate: 0, reorderMs: 0, slowMs: new Map([["n0", slowMs]]) }, new Set(NODES));
  clock.schedule(milliseconds(SENDS / 2), () => network.impair(null, new Set(NODES)));
  for (let ms = 0; ms < SENDS; ms++) {
    const message = { src: random.choice(NODES), dest: random.choice(NODES), body: {} };
    clock.schedule(milliseconds(ms), () => network.send(message));
  }
  await clock.run(new Promise<void>((resolve) => clock.schedule(milliseconds(10 * SENDS), resolve)));
  expect(arrivals).toHaveLength(SENDS);
  return arrivals;
}

function isInOrder(arrivals: readonly Envelope[], getQueue: (message: Envelope) => string): boolean {
  const lastIds = new Map<string, number>();
  for (const message of arrivals) {
    if (message.id < (lastIds.get(getQueue(message)) ?? 0)) return false;
    lastIds.set(getQueue(message), message.id);
  }
  return true;
}

const getLink = ({ src, dest }: Envelope): string => `${src} ${dest}`;
const getReceiver = ({ dest }: Envelope): string => dest;

test("random latencies reorder a link unless the network is FIFO", async () => {
  expect(isInOrder(await deliver(1, false, 0), getLink)).toBe(false);
});

test("on a FIFO network, each receiver gets its messages in the order of sending", async () => {
  const keepsOrder = async (seed: number) => isInOrder(await deliver(seed, true, 0), getReceiver);
  await fc.assert(fc.property(fc.nat(), keepsOrder), { numRuns: 20 });
});

test("a slow node holds up only its own links, which keep their order when it recovers", async () => {
  const arrivals = await deliver(1, true, 40);
  expect(isInOrder(arrivals, getLink)).toBe(true);
  expect(isInOrder(arrivals, getReceiver)).toBe(false);
});
