/** The clients' guarantees, tested against the in-memory services. */
import { isRpcError, type Json } from "@gossip-glomers/protocol";
import { type SentMessage, TestRuntime, type WorldOptions } from "@gossip-glomers/protocol/testing";
import fc from "fast-check";
import { expect, test } from "vitest";
import { type LinKv, linKv, linTso, lwwKv, type SeqKv, seqKv } from "../src/index.ts";
import { setUp } from "./cluster.ts";

const anySeed = fc.nat({ max: 1_000_000 });
/** Each run simulates a whole cluster, so there are only a few. */
const FEW_RUNS = { numRuns: 15 };

test("read, write and cas follow the semantics of a register", async () => {
  const { node, settle } = await setUp();
  const kv = linKv(node("n0").node);
  await expect(settle(kv.read("k"))).rejects.toMatchObject({ code: 20, definite: true });
  expect(await settle(kv.readOr("k", "nothing"))).toBe("nothing");
  await settle(kv.write("k", null));
  expect(await settle(kv.readOr("k", "nothing"))).toBeNull();
  await settle(kv.cas("k", null, [1]));
  await expect(settle(kv.cas("k", null, 2))).rejects.toMatchObject({ code: 22 });
  expect(await settle(kv.read("k"))).toEqual([1]);
  await expect(settle(kv.cas("missing", 1, 2))).rejects.toMatchObject({ code: 20 });
});

test("only one createIfAbsent wins, even if all write the same value", async () => {
  const { node, settle } = await setUp();
  const clients = ["n0", "n1", "n2"].flatMap((id) => [linKv(node(id).node), linKv(node(id).node)]);
  const wins = await settle(Promise.all(clients.map((kv) => kv.createIfAbsent("leader", "me"))));
  expect(wins.filter(Boolean)).toHaveLength(1);
});

test.each<Json>([null, 0, "", "me"])("createIfAbsent leaves a key that holds %j unchanged", async (value) => {
  const { node, settle } = await setUp();
  const kv = linKv(node("n0").node);
  await settle(kv.write("leader", value));
  expect(await settle(kv.createIfAbsent("leader", "me"))).toBe(false);
  expect(await settle(kv.read("leader"))).toEqual(value);
});

test("no concurrent update is lost, however stale the reads", async () => {
  await fc.assert(
    fc.asyncProperty(anySeed, fc.constantFrom(linKv, seqKv), async (seed, createClient) => {
      const { nodes, settle } = await setUp({ seed, latencyMs: 3 });
      const increments = nodes.flatMap(({ node }) => {
        const kv = createClient(node, { pauseMs: 10 });
        return Array.from({ length: 4 }, () =>
          kv.update("count", (count) => Number(count ?? 0) + 1, { deadlineMs: 20_000 }),
        );
      });
      const results = await settle(Promise.all(increments));
      expect([...results].sort((a, b) => Number(a) - Number(b))).toEqual([
        1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12,
      ]);
    }),
    FEW_RUNS,
  );
});

test("a read after sync reflects all earlier writes", async () => {
  await fc.assert(
    fc.asyncProperty(
      anySeed,
      fc.constantFrom("wrapping" as const, "clamped" as const),
      fc.array(fc.integer({ min: 0, max: 70 }), { minLength: 1, maxLength: 4 }),
      async (seed, lostStates, rounds) => {
        const { node, settle } = await setUp({ seed, lostStates });
        const writer = seqKv(node("n0").node);
        const reader = seqKv(node("n1").node);
        let written = 0;
        for (const writes of rounds) {
          for (let i = 0; i < writes; i += 1) await settle(writer.write("k", ++written));
          await settle(reader.sync());
          expect(await settle(reader.readOr("k", 0))).toBe(written);
        }
      },
    ),
    FEW_RUNS,
  );
});

test("a read without sync may be stale", async () => {
  const values = new Set<Json>();
  for (let seed = 0; seed < 30; seed += 1) {
    const { node, settle } = await setUp({ seed });
    await settle(seqKv(node("n0").node).write("k", 1));
    values.add(await settle(seqKv(node("n1").node).readOr("k", "stale")));
  }
  expect(values).toEqual(new Set([1, "stale"]));
});

test("a slow write cannot undo a later one by being applied twice", async () => {
  // The write is applied at once, but its reply takes longer than an attempt's timeout.
  const latencyMs = ({ dest }: SentMessage): number => (dest === "n0" ? 1_500 : 1);
  const { node, settle, advance } = await setUp({ latencyMs });
  const slowWrite = linKv(node("n0").node).write("k", "old");
  await advance(100);
  const kv = linKv(node("n1").node);
  await settle(kv.cas("k", "old", "new"));
  await settle(slowWrite);
  expect(await settle(kv.read("k"))).toBe("new");
});

test("timestamps increase across nodes", async () => {
  const { nodes, settle } = await setUp();
  const timestamps: number[] = [];
  for (const { node } of [...nodes, ...nodes]) timestamps.push(await settle(linTso(node).timestamp()));
  expect(timestamps).toEqual([0, 1, 2, 3, 4, 5]);
});

test("a write to lww-kv eventually becomes visible", async () => {
  const { node, settle } = await setUp();
  const kv = lwwKv(node("n0").node);
  await settle(kv.write("k", 1));
  let value: Json = null;
  // Each request merges one replica into the other with probability 1/2.
  for (let i = 0; value !== 1 && i < 50; i += 1) value = await settle(kv.readOr("k", null));
  expect(value).toBe(1);
  await expect(settle(kv.cas("missing", 1, 2))).rejects.toMatchObject({ code: 20 });
});

// Each update appends its unique name to a list, so the final list shows how often each one was applied.
test("under loss and reordering, a distinct update is applied as often as it reports", async () => {
  await fc.assert(
    fc.asyncProperty(
      anySeed,
      fc.constantFrom(linKv, seqKv),
      fc.integer({ min: 0, max: 35 }),
      async (seed, createClient, percentLost) => {
        const { node, nodes, settle, advance } = await setUp({
          seed,
          ...createFaultyNetwork(seed, percentLost),
        });
        const updates = nodes.flatMap(({ id, node: clientNode }) => {
          const kv = createClient(clientNode, { attemptMs: 100 });
          return [0, 1, 2, 3].map(async (number) => {
            const name = `${id}-${number}`;
            const promise = kv.update("list", (list) => [...asList(list), name], { distinct: true });
            return { name, allowedCounts: await promise.then(() => [1], getAllowedCounts) };
          });
        });
        const results = await settle(Promise.all(updates));
        await advance(5_000);
        const names = asList(
          await settle(readLatest(createClient(node("n0").node, { attemptMs: 100 }), "list")),
        );
        for (const { name, allowedCounts } of results) {
          expect(allowedCounts).toContain(names.filter((applied) => applied === name).length);
        }
      },
    ),
    FEW_RUNS,
  );
});

// A maximum obeys the rules of `distinct` although its values repeat, both across calls and within one.
test("under loss and reordering, a distinct maximum never falls below an acknowledged value", async () => {
  const candidates = fc.array(fc.nat(4), { minLength: 6, maxLength: 12 });
  await fc.assert(
    fc.asyncProperty(
      anySeed,
      fc.constantFrom(linKv, seqKv),
      candidates,
      async (seed, createClient, values) => {
        const { node, settle, advance } = await setUp({ seed, ...createFaultyNetwork(seed, 20) });
        const connect = (index: number): LinKv =>
          createClient(node(`n${index % 3}`).node, { attemptMs: 100 });
        const updates = values.map((value, index) =>
          connect(index).update("max", (current) => Math.max(Number(current ?? 0), value), {
            distinct: true,
          }),
        );
        const results = await settle(Promise.allSettled(updates));
        await advance(5_000);
        const finalValue = Number(await settle(readLatest(connect(0), "max")));
        const acknowledged = values.filter((_value, index) => results[index]?.status === "fulfilled");
        expect(acknowledged).not.toEqual([]);
        expect(finalValue).toBeGreaterThanOrEqual(Math.max(...acknowledged));
        expect(finalValue).toBeLessThanOrEqual(Math.max(...values));
      },
    ),
    FEW_RUNS,
  );
});

test("on seq-kv, an update that changes nothing may return a stale value", async () => {
  const results = new Set<Json>();
  for (let seed = 0; seed < 30; seed += 1) {
    const { node, settle } = await setUp({ seed });
    const kv = seqKv(node("n0").node);
    await settle(kv.write("k", 1));
    await settle(seqKv(node("n1").node).write("k", 2));
    results.add(await settle(kv.update("k", (current) => current ?? null)));
  }
  expect(results).toEqual(new Set([1, 2]));
});

function createFaultyNetwork(seed: number, percentLost: number): WorldOptions {
  const runtime = new TestRuntime({ seed });
  return {
    loses: () => 100 * runtime.random() < percentLost,
    // One message in ten may take longer than the tests' timeout of 100 ms.
    latencyMs: () => runtime.random() * (runtime.random() < 0.1 ? 500 : 20),
  };
}

/** Returns how often an update that failed with `error` may have been applied. */
function getAllowedCounts(error: unknown): readonly number[] {
  if (!isRpcError(error)) throw error;
  return error.definite ? [0] : [0, 1];
}

function asList(value: Json | undefined): readonly Json[] {
  return Array.isArray(value) ? value : [];
}

async function readLatest(kv: LinKv | SeqKv, key: string): Promise<Json> {
  const options = { deadlineMs: 25_000 };
  if ("sync" in kv) await kv.sync(options);
  return kv.readOr(key, null, options);
}
