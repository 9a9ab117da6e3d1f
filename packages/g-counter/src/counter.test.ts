import { attachService, seqKvInMemory } from "@gossip-glomers/kv-client/testing";
import { cluster, type SentMessage, type WorldOptions } from "@gossip-glomers/protocol/testing";
import { describe, expect, test } from "vitest";
import { type Counter, createCounter } from "./counter.ts";

const MAX_STALE_MS = 500;

/** Two nodes, and a seq-kv that always serves the stalest state that sequential consistency allows. */
async function setUp(network: WorldOptions = {}) {
  const { world, node } = await cluster(() => {}, { nodes: 2, latencyMs: 10, ...network });
  const pickStalest = (): number => 0;
  attachService(world, "seq-kv", seqKvInMemory(pickStalest, "clamped"));
  return {
    world,
    /** Starts a counter with empty memory. A second call for the same node acts as a restart. */
    start: (id: string, maxStaleMs = MAX_STALE_MS): Counter => createCounter(node(id).node, maxStaleMs),
    /** Advances the clock until `promise` settles. */
    async settle<T>(promise: Promise<T>): Promise<T> {
      let isSettled = false;
      void Promise.allSettled([promise]).then(() => {
        isSettled = true;
      });
      expect(await world.advanceUntil(() => isSettled, 10_000)).toBe(true);
      return promise;
    },
    /** Returns the types of the requests to seq-kv since the last call. */
    takeRequests: (): string[] =>
      world.sent
        .splice(0)
        .filter(({ dest }) => dest === "seq-kv")
        .map(({ body }) => body.type),
  };
}

/** Returns a predicate that is true only for the first message of the given type. */
function matchFirst(type: string): (message: SentMessage) => boolean {
  let count = 0;
  return ({ body }) => body.type === type && ++count === 1;
}

describe("add", () => {
  test("costs one compare-and-set once the node knows its entry, however many adds are waiting", async () => {
    const { start, settle, takeRequests } = await setUp();
    const counter = start("n0");
    await settle(counter.add(1));
    expect(takeRequests()).toEqual(["read", "cas"]);

    await settle(Promise.all([counter.add(2), counter.add(3), counter.add(4)]));
    expect(takeRequests()).toEqual(["cas"]);
    expect(await settle(counter.read())).toBe(10);
  });

  test.each(["cas", "cas_ok"])("counts exactly once when a %s is lost", async (type) => {
    const { start, settle } = await setUp({ loses: matchFirst(type) });
    await settle(start("n0").add(5));
    expect(await settle(start("n1").read())).toBe(5);
  });

  test("is not undone or repeated by a request that arrives after its retry", async () => {
    const isDelayed = matchFirst("cas");
    const { world, start, settle } = await setUp({
      latencyMs: (message) => (isDelayed(message) ? 3_000 : 10),
    });
    const counter = start("n0");
    await settle(counter.add(5));
    await settle(counter.add(2));
    await world.advance(3_000);
    expect(await settle(start("n1").read())).toBe(7);
  });

  test("continues from the stored total after a restart", async () => {
    const { start, settle } = await setUp();
    await settle(start("n0").add(5));
    const restarted = start("n0");
    await settle(restarted.add(2));
    expect(await settle(restarted.read())).toBe(7);
  });

  test("fails before the client's timeout, even if it has to wait for an earlier write", async () => {
    const { world, start, settle } = await setUp({ loses: () => true });
    const counter = start("n0");
    counter.add(1).catch(() => {});
    await world.advance(100);
    const startedAt = world.now;
    await expect(settle(counter.add(2))).rejects.toThrow();
    expect(world.now - startedAt).toBeLessThan(4_900);
  });

  test("succeeds on a link so slow that the node's first add has timed out", async () => {
    const { world, start, settle } = await setUp({ latencyMs: 1_500 });
    const counter = start("n0");
    await expect(settle(counter.add(1))).rejects.toMatchObject({ definite: false });
    await world.advance(10_000);
    // The node knows its entry by now, so this add needs one round trip instead of two.
    await expect(settle(counter.add(10))).resolves.toBeUndefined();
  });

  test("leaves no timer behind", async () => {
    const { world, start, settle } = await setUp();
    await settle(start("n0").add(1));
    expect(world.clock.nextDue).toBeUndefined();
  });

  test("recovers after an add that timed out but was applied", async () => {
    let areRepliesLost = false;
    const { start, settle } = await setUp({ loses: ({ src }) => areRepliesLost && src === "seq-kv" });
    const counter = start("n0");
    await settle(counter.add(1));

    areRepliesLost = true;
    await expect(settle(counter.add(10))).rejects.toMatchObject({ definite: false });

    areRepliesLost = false;
    await settle(counter.add(100));
    expect(await settle(counter.read())).toBe(111);
  });
});

describe("read", () => {
  test("writes first, so that seq-kv cannot serve a stale total", async () => {
    const { start, settle } = await setUp();
    await settle(start("n0").add(5));
    expect(await settle(start("n1").read())).toBe(5);
  });

  test("uses a recent add as its read barrier", async () => {
    const { start, settle, takeRequests } = await setUp();
    const counter = start("n0");
    await settle(counter.add(1));
    takeRequests();
    await settle(counter.read());
    expect(takeRequests()).toEqual(["read"]);
  });

  test("serves the peers' totals from the cache until they are maxStale old", async () => {
    const { world, start, settle, takeRequests } = await setUp();
    const reader = start("n1");
    const expiresAt = world.now + MAX_STALE_MS;
    await settle(reader.read());
    await settle(start("n0").add(5));
    takeRequests();

    await world.advance(expiresAt - world.now);
    expect(await settle(reader.read())).toBe(0);
    expect(takeRequests()).toEqual([]);

    await world.advance(1);
    expect(await settle(reader.read())).toBe(5);
  });

  test("includes the node's own adds while the cache is still valid", async () => {
    const { start, settle } = await setUp();
    const counter = start("n0");
    await settle(counter.read());
    await settle(counter.add(3));
    expect(await settle(counter.read())).toBe(3);
  });

  test("includes every acknowledged add if maxStale is 0", async () => {
    const { start, settle } = await setUp();
    const writer = start("n0");
    const reader = start("n1", 0);
    for (const expected of [1, 2, 3]) {
      await settle(writer.add(1));
      expect(await settle(reader.read())).toBe(expected);
    }
  });

  test("gets a new refresh if the last one is too old for it, though not for the other waiting reads", async () => {
    const { world, start, settle } = await setUp({
      // n1's first refresh reads n0's total early, and waits a long time for the reply.
      latencyMs: ({ dest, body }) => (dest === "n1" && body.type === "read_ok" ? 900 : 10),
    });
    const writer = start("n0");
    const reader = start("n1");
    await settle(writer.add(1));
    const earlyReads = [reader.read()];
    await world.advance(100);
    earlyReads.push(reader.read());
    await settle(writer.add(10));
    await world.advance(MAX_STALE_MS + 1);
    const lateRead = reader.read();
    expect(await settle(Promise.all([...earlyReads, lateRead]))).toEqual([1, expect.any(Number), 11]);
  });

  test("never decreases, even if seq-kv serves an older total than before", async () => {
    const { world, start, settle } = await setUp();
    const store = seqKvInMemory(() => 0, "clamped");
    const servedTotals = [7, 5];
    attachService(world, "seq-kv", (src, request) =>
      request.key === "g-counter/n0"
        ? { type: "read_ok", value: { total: servedTotals.shift() ?? 0, id: 0 } }
        : store(src, request),
    );
    const reader = start("n1", 0);
    expect(await settle(reader.read())).toBe(7);
    expect(await settle(reader.read())).toBe(7);
  });

  test("fails instead of returning an expired total when seq-kv is unreachable", async () => {
    let isUnreachable = false;
    const { world, start, settle } = await setUp({ loses: () => isUnreachable });
    const counter = start("n0");
    await settle(counter.read());
    isUnreachable = true;
    await world.advance(MAX_STALE_MS);
    await expect(settle(counter.read())).rejects.toMatchObject({ codeName: "timeout" });
  });
});
