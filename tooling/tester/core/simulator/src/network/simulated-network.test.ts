import { NS_PER_MS, type TraceEvent } from "@gossip-glomers/trace";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../clock/virtual-clock.ts";
import { Random } from "../random/random.ts";
import type { Latency } from "./message.ts";
import { SimulatedNetwork } from "./simulated-network.ts";

/** Creates a network with the given addresses, and records each delivery with its time in milliseconds. */
function setUp(
  addresses: readonly string[],
  latency: Latency = { distribution: "constant", mean: 0 },
  seed = 1,
) {
  const clock = new VirtualClock();
  const events: TraceEvent[] = [];
  const trace = { write: (event: TraceEvent) => events.push(event) };
  const network = new SimulatedNetwork({ clock, latency, random: Random.fromSeed(seed), trace });
  const arrivals: string[] = [];
  for (const address of addresses) {
    network.attach(address, ({ src, dest, body }) => {
      arrivals.push(`${clock.now() / NS_PER_MS} ${src}→${dest} ${JSON.stringify(body)}`);
    });
  }
  const at = (ms: number, action: () => void) => clock.schedule(ms * NS_PER_MS, action);
  /** Runs the clock until `ms`. */
  const runUntil = (ms: number) => clock.run(new Promise<void>((resolve) => at(ms, resolve)));
  return { clock, network, events, arrivals, at, runUntil };
}

/** A constant latency, so that tests can assert exact arrival times. */
const latency100Ms: Latency = { distribution: "constant", mean: 100 };

describe("delivery", () => {
  test("applies the latency among nodes and services, but not to client traffic", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1", "c0", "lin-kv"], latency100Ms);
    network.send({ src: "n0", dest: "n1", body: "a" });
    network.send({ src: "c0", dest: "n0", body: "b" });
    network.send({ src: "n0", dest: "lin-kv", body: "c" });
    await runUntil(200);
    expect(arrivals).toEqual(['0 c0→n0 "b"', '100 n0→n1 "a"', '100 n0→lin-kv "c"']);
  });

  test("is never synchronous, not even for a node that sends to itself", async () => {
    const { network, arrivals, runUntil } = setUp(["n0"]);
    network.send({ src: "n0", dest: "n0", body: 1 });
    expect(arrivals).toEqual([]);
    await runUntil(0);
    expect(arrivals).toEqual(["0 n0→n0 1"]);
  });

  test("is FIFO per link when there is no latency", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1"]);
    for (let i = 0; i < 5; i++) network.send({ src: "n0", dest: "n1", body: i });
    await runUntil(1);
    expect(arrivals).toEqual([0, 1, 2, 3, 4].map((i) => `0 n0→n1 ${i}`));
  });

  // The mailbox waits for n0's message, due at 100. The client's message, due at 10, queues behind it.
  test("blocks a message with an earlier deadline behind the one already dequeued", async () => {
    const { network, arrivals, at, runUntil } = setUp(["n0", "n1", "c0"], latency100Ms);
    network.send({ src: "n0", dest: "n1", body: "first" });
    at(10, () => network.send({ src: "c0", dest: "n1", body: "urgent" }));
    at(20, () => network.send({ src: "n0", dest: "n1", body: "last" }));
    await runUntil(200);
    expect(arrivals).toEqual(['100 n0→n1 "first"', '100 c0→n1 "urgent"', '120 n0→n1 "last"']);
  });

  test("replaces a null body with an empty object", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1"]);
    network.send({ src: "n0", dest: "n1", body: null });
    await runUntil(0);
    expect(arrivals).toEqual(["0 n0→n1 {}"]);
  });

  test("continues with the next message after a receiver throws", async () => {
    const { network, arrivals, runUntil } = setUp(["n0"]);
    network.attach("n1", ({ body }) => {
      if (body === "bad") throw new Error("receiver failed");
      network.send({ src: "n1", dest: "n0", body });
    });
    network.send({ src: "n0", dest: "n1", body: "bad" });
    network.send({ src: "n0", dest: "n1", body: "good" });
    await expect(runUntil(1)).rejects.toThrow("receiver failed");
    await runUntil(2);
    expect(arrivals).toEqual(['0 n1→n0 "good"']);
  });
});

describe("addresses", () => {
  test("an unknown source or destination throws, consumes an id and leaves no trace event", () => {
    const { network, events } = setUp(["n0", "n1"]);
    expect(network.send({ src: "n0", dest: "n1", body: 1 })).toBe(0);
    expect(() => network.send({ src: "n0", dest: "n9", body: 1 })).toThrow(
      'no node, client or service has the destination "n9"',
    );
    expect(() => network.send({ src: "n9", dest: "n0", body: 1 })).toThrow(
      'no node, client or service has the source "n9"',
    );
    expect(network.send({ src: "n0", dest: "n1", body: 1 })).toBe(3);
    expect(events.map((event) => (event.kind === "send" ? event.id : event.kind))).toEqual([0, 3]);
  });

  test("a detached address loses its undelivered messages, and is reported as gone", async () => {
    const { network, arrivals, at, runUntil } = setUp(["n0", "n1"], latency100Ms);
    network.send({ src: "n0", dest: "n1", body: "taken" });
    network.send({ src: "n0", dest: "n1", body: "queued" });
    at(50, () => {
      network.detach("n1");
      network.detach("n1");
      expect(network.isAttached("n1")).toBe(false);
      expect(() => network.send({ src: "n0", dest: "n1", body: 1 })).toThrow(
        expect.objectContaining({ address: "n1", role: "destination", isGone: true }),
      );
    });
    await runUntil(200);
    expect(arrivals).toEqual([]);
  });

  test("a reattached address receives only messages sent after that", async () => {
    const { network, arrivals, at, runUntil } = setUp(["n0", "n1"], latency100Ms);
    network.send({ src: "n0", dest: "n1", body: "old" });
    at(50, () => {
      network.detach("n1");
      network.attach("n1", ({ body }) => arrivals.push(`new n1 got ${body}`));
      network.send({ src: "n0", dest: "n1", body: "new" });
    });
    await runUntil(200);
    expect(arrivals).toEqual(["new n1 got new"]);
  });

  test("a receiver may detach itself during a delivery", async () => {
    const { network, runUntil, events } = setUp(["n0"]);
    network.attach("c0", () => network.detach("c0"));
    network.send({ src: "n0", dest: "c0", body: 1 });
    network.send({ src: "n0", dest: "c0", body: 2 });
    await runUntil(1);
    expect(events.filter((event) => event.kind === "recv")).toHaveLength(1);
  });
});

describe("partitions", () => {
  test("block one direction only, and accumulate until healed", async () => {
    const { network, arrivals, at, runUntil } = setUp(["n0", "n1", "n2"]);
    const sendOnAllLinks = () => {
      for (const src of ["n0", "n1", "n2"]) {
        for (const dest of ["n0", "n1", "n2"]) if (src !== dest) network.send({ src, dest, body: 0 });
      }
    };
    network.block("n0", ["n1"]);
    network.block("n0", ["n2"]);
    sendOnAllLinks();
    at(1, () => {
      network.heal();
      sendOnAllLinks();
    });
    await runUntil(2);
    const receivedByN0 = arrivals.filter((arrival) => arrival.includes("→n0"));
    expect(receivedByN0).toEqual(["1 n1→n0 0", "1 n2→n0 0"]);
    expect(arrivals).toHaveLength(4 + 6);
  });

  // MAELSTROM.md 5: the partition is checked when the message is dequeued, before its latency elapses.
  test("apply when a message is dequeued, not when it is sent or delivered", async () => {
    const { network, arrivals, events, at, runUntil } = setUp(["n0", "n1"], latency100Ms);
    network.send({ src: "n0", dest: "n1", body: "dequeued before the partition" });
    at(10, () => network.send({ src: "n0", dest: "n1", body: "sent before the partition, dequeued at 100" }));
    at(20, () => network.block("n1", ["n0"]));
    at(150, () =>
      network.send({ src: "n0", dest: "n1", body: "dequeued immediately, during the partition" }),
    );
    at(160, () => network.heal());
    await runUntil(300);
    expect(arrivals).toEqual(['100 n0→n1 "dequeued before the partition"']);
    expect(events.filter((event) => event.kind === "drop")).toEqual([
      { kind: "drop", at: 100 * NS_PER_MS, id: 1, reason: "partition" },
      { kind: "drop", at: 150 * NS_PER_MS, id: 2, reason: "partition" },
    ]);
  });
});

describe("one-way faults", () => {
  test("have their own drop reason, and heal independently of partitions", async () => {
    const { network, arrivals, events, at, runUntil } = setUp(["n0", "n1", "n2"]);
    const sendToN0 = () => {
      network.send({ src: "n1", dest: "n0", body: 0 });
      network.send({ src: "n2", dest: "n0", body: 0 });
    };
    network.block("n0", ["n1"]);
    network.block("n0", ["n2"], "one-way");
    sendToN0();
    at(1, () => network.heal());
    at(1, sendToN0);
    at(2, () => network.block("n0", ["n1"]));
    at(2, () => network.heal("one-way"));
    at(2, sendToN0);
    await runUntil(3);
    expect(arrivals).toEqual(["1 n1→n0 0", "2 n2→n0 0"]);
    const reasons = events.flatMap((event) => (event.kind === "drop" ? [event.reason] : []));
    expect(reasons).toEqual(["partition", "one-way", "one-way", "partition"]);
  });
});

describe("a node that is down", () => {
  test("keeps its address, and drops the messages that arrive before it is reattached", async () => {
    const { network, arrivals, events, at, runUntil } = setUp(["n0", "n1", "c0"], latency100Ms);
    const received: string[] = [];
    network.send({ src: "n0", dest: "n1", body: "taken" });
    at(30, () => network.send({ src: "n0", dest: "n1", body: "on its way" }));
    at(50, () => network.takeDown("n1"));
    at(60, () => network.send({ src: "c0", dest: "n1", body: "request" }));
    at(110, () => network.attach("n1", ({ body }) => received.push(String(body))));
    at(140, () => network.send({ src: "n0", dest: "n1", body: "later" }));
    await runUntil(300);
    expect([arrivals, received]).toEqual([[], ["on its way", "later"]]);
    expect(events.filter((event) => event.kind === "drop")).toEqual([
      { kind: "drop", at: 60 * NS_PER_MS, id: 2, reason: "down" },
      { kind: "drop", at: 100 * NS_PER_MS, id: 0, reason: "down" },
    ]);
  });

  test("with a backlog, gets the first ten messages after init, each no earlier than its deadline", async () => {
    const { network, events, at, runUntil } = setUp(["n0", "n1", "c0"], latency100Ms);
    const received: unknown[] = [];
    network.send({ src: "n0", dest: "n1", body: "dequeued" });
    at(30, () => network.send({ src: "n0", dest: "n1", body: "queued" }));
    at(50, () => network.takeDown("n1", true));
    const requests = Array.from({ length: 12 }, (_, index) => index);
    for (const body of requests) at(60 + body, () => network.send({ src: "c0", dest: "n1", body }));
    at(110, () => network.attach("n1", ({ body }) => received.push(body)));
    at(111, () => network.send({ src: "c0", dest: "n1", body: "init" }));
    at(112, () => network.deliverBacklog("n1"));
    await runUntil(300);
    expect(received).toEqual(["init", ...requests.slice(0, 9), "queued"]);
    expect(events.at(-1)).toEqual({ kind: "recv", at: 130 * NS_PER_MS, id: 1 });
    expect(events.flatMap((event) => (event.kind === "drop" ? event.id : []))).toEqual([0, 11, 12, 13]);
  });

  test("cannot send, and keeps its address even if its host detaches it", () => {
    const { network } = setUp(["n0", "n1"]);
    network.takeDown("n1");
    network.detach("n1");
    expect(network.isAttached("n1")).toBe(false);
    expect(() => network.send({ src: "n1", dest: "n0", body: 0 })).toThrow(/source "n1"/);
    expect(network.send({ src: "n0", dest: "n1", body: 0 })).toBe(1);
  });
});

describe("an impaired network", () => {
  const nodes = new Set(["n0", "n1"]);
  const noImpairment = { loss: 0, duplicate: 0, reorderMs: 0, slowMs: new Map<string, number>() };

  test("traces a duplicate as one send and two receives", async () => {
    const { network, arrivals, events, runUntil } = setUp(["n0", "n1"], latency100Ms);
    network.impair({ ...noImpairment, duplicate: 1 }, nodes);
    network.send({ src: "n0", dest: "n1", body: "a" });
    await runUntil(200);
    expect(arrivals).toEqual(['100 n0→n1 "a"', '100 n0→n1 "a"']);
    expect(events.map((event) => event.kind)).toEqual(["send", "recv", "recv"]);
  });

  test("delivers the original on time if a link's copies are late", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1"], latency100Ms);
    network.setLinkFaults([["n0", "n1", 500, 2]]);
    network.send({ src: "n0", dest: "n1", body: "a" });
    await runUntil(1000);
    expect(arrivals).toEqual(['100 n0→n1 "a"', '600 n0→n1 "a"']);
  });

  test("traces a loss as a drop", async () => {
    const { network, arrivals, events, runUntil } = setUp(["n0", "n1"]);
    network.impair({ ...noImpairment, loss: 1 }, nodes);
    network.send({ src: "n0", dest: "n1", body: "a" });
    await runUntil(1);
    expect(arrivals).toEqual([]);
    expect(events[1]).toEqual({ kind: "drop", at: 0, id: 0, reason: "loss" });
  });

  // The delay must elapse outside the mailbox, or head-of-line blocking would keep the sending order.
  test("lets messages overtake each other", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1"]);
    network.impair({ ...noImpairment, reorderMs: 100 }, nodes);
    for (let i = 0; i < 20; i++) network.send({ src: "n0", dest: "n1", body: i });
    await runUntil(100);
    const order = arrivals.map((arrival) => Number(arrival.split(" ")[2]));
    expect(order).not.toEqual([...order].sort((a, b) => a - b));
    expect(new Set(order).size).toBe(20);
  });

  test("delays a slow node's messages without blocking those of others", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1", "n2"], latency100Ms);
    network.impair({ ...noImpairment, slowMs: new Map([["n0", 250]]) }, nodes);
    network.send({ src: "n0", dest: "n1", body: "slow" });
    network.send({ src: "n2", dest: "n1", body: "quick" });
    await runUntil(400);
    expect(arrivals).toEqual(['100 n2→n1 "quick"', '350 n0→n1 "slow"']);
  });

  test("stops impairing new messages after impair(null)", async () => {
    const { network, arrivals, runUntil } = setUp(["n0", "n1"]);
    network.impair({ ...noImpairment, loss: 1 }, nodes);
    network.impair(null, nodes);
    network.send({ src: "n0", dest: "n1", body: "a" });
    await runUntil(1);
    expect(arrivals).toEqual(['0 n0→n1 "a"']);
  });

  test("drops a delayed message whose receiver goes down in the meantime", async () => {
    const { network, events, at, runUntil } = setUp(["n0", "n1", "n2"]);
    network.impair({ ...noImpairment, slowMs: new Map([["n0", 50]]) }, nodes);
    network.send({ src: "n0", dest: "n1", body: "to one that is down" });
    network.send({ src: "n0", dest: "n2", body: "to one that is gone" });
    at(10, () => network.takeDown("n1"));
    at(10, () => network.detach("n2"));
    await runUntil(100);
    expect(events.slice(2)).toEqual([{ kind: "drop", at: 50 * NS_PER_MS, id: 0, reason: "down" }]);
  });

  test("never delays a message by duplicating others", async () => {
    const deliveries = async (duplicate: number) => {
      const { network, events, runUntil } = setUp(["n0", "n1"], { distribution: "uniform", mean: 100 }, 5);
      network.impair({ ...noImpairment, duplicate }, nodes);
      for (let i = 0; i < 30; i++) network.send({ src: "n0", dest: "n1", body: i });
      await runUntil(1000);
      const first = new Map<number, number>();
      for (const event of events)
        if (event.kind === "recv" && !first.has(event.id)) first.set(event.id, event.at);
      return first;
    };
    const withoutDuplicates = await deliveries(0);
    for (const [id, at] of await deliveries(0.5))
      expect(at).toBeLessThanOrEqual(withoutDuplicates.get(id) ?? 0);
  });
});

describe("the trace", () => {
  /** Sends the given messages while blocking and healing links, and returns the trace. */
  async function runTraffic(seed: number, steps: readonly (readonly [number, number, number])[]) {
    const names = ["n0", "n1", "n2", "c0", "seq-kv"];
    const { network, events, at, runUntil } = setUp(names, { distribution: "exponential", mean: 20 }, seed);
    for (const [index, [time, from, to]] of steps.entries()) {
      const src = names[from] ?? "n0";
      const dest = names[to] ?? "n0";
      at(time, () => {
        if (index % 7 === 6) network.block(dest, [src]);
        if (index % 11 === 10) network.heal();
        network.send({ src, dest, body: { index } });
      });
    }
    await runUntil(10_000);
    return events;
  }

  const traffic = fc.array(fc.tuple(fc.nat(100), fc.nat(4), fc.nat(4)), { maxLength: 60 });

  test("is the same for the same seed", async () => {
    await fc.assert(
      fc.property(fc.nat(), traffic, async (seed, steps) => {
        expect(JSON.stringify(await runTraffic(seed, steps))).toBe(
          JSON.stringify(await runTraffic(seed, steps)),
        );
      }),
      { numRuns: 50 },
    );
  });

  test("has one send per message, followed by exactly one recv or drop", async () => {
    await fc.assert(
      fc.property(fc.nat(), traffic, async (seed, steps) => {
        const sent = new Map<number, number>();
        const ended = new Set<number>();
        for (const event of await runTraffic(seed, steps)) {
          if (event.kind === "send") sent.set(event.id, event.at);
          if (event.kind !== "recv" && event.kind !== "drop") continue;
          expect(sent.get(event.id)).toBeLessThanOrEqual(event.at);
          expect(ended.has(event.id)).toBe(false);
          ended.add(event.id);
        }
        expect([...sent.keys()]).toEqual(steps.map((_, id) => id));
        expect(ended.size).toBe(sent.size);
      }),
      { numRuns: 50 },
    );
  });

  test("differs for another seed", async () => {
    const steps = Array.from({ length: 20 }, () => [0, 0, 1] as const);
    expect(await runTraffic(1, steps)).not.toEqual(await runTraffic(2, steps));
  });
});
