import type { Json } from "@gossip-glomers/protocol";
import { expect, expectTypeOf, test } from "vitest";
import { CONFLICT, createStore, neverReply, setUp } from "../test/scripted-service.ts";
import { linKv } from "./lin-kv.ts";
import { seqKv } from "./seq-kv.ts";
import type { Change } from "./update.ts";

const increment: Change = (value) => Number(value) + 1;

// Without the sync, seq-kv could serve the same stale value until the deadline, even with no other writer.
test("on seq-kv, an update syncs after a conflict before it reads again", async () => {
  let hasSynced = false;
  const { node, resultAfter } = await setUp((request) => {
    if (request.type === "write") {
      hasSynced = true;
      return { type: "write_ok" };
    }
    if (request.type === "read") return { type: "read_ok", value: hasSynced ? 2 : 1 };
    return request.from === 2 ? { type: "cas_ok" } : CONFLICT;
  });
  expect(await resultAfter(5_000, seqKv(node).update("k", increment))).toBe(3);
});

test("an update that conflicts until its deadline fails with a definite error", async () => {
  const { node, resultAfter } = await setUp(({ type }) =>
    type === "cas" ? CONFLICT : { type: "read_ok", value: 4 },
  );
  const update = linKv(node).update("k", increment);
  expect(await resultAfter(10_000, update)).toMatchObject({ code: 14, definite: true });
});

test("an update whose read times out fails with a definite error", async () => {
  const { node, resultAfter } = await setUp(neverReply);
  const update = linKv(node).update("k", increment);
  expect(await resultAfter(10_000, update)).toMatchObject({ code: 14, definite: true });
});

test("if the change throws, the update rejects with that error and writes nothing", async () => {
  const { node, requests, resultAfter } = await setUp(createStore());
  const error = new Error("no such account");
  const update = linKv(node).update("k", () => {
    throw error;
  });
  expect(await resultAfter(10, update)).toBe(error);
  expect(requests).toHaveLength(1);
});

test("an update with a value in place of a change is refused before anything is sent", async () => {
  const { node, requests, resultAfter } = await setUp(createStore());
  // @ts-expect-error
  expect(await resultAfter(10, linKv(node).update("k", 5))).toBeInstanceOf(TypeError);
  expect(requests).toEqual([]);
});

test("a client with a type of values reads, writes and updates only that type", async () => {
  const { node, resultAfter } = await setUp(createStore());
  const kv = linKv<number>(node);
  const total = kv.update("k", (current = 0) => current + 1);
  expectTypeOf(total).resolves.toEqualTypeOf<number>();
  expectTypeOf(kv.read).returns.resolves.toEqualTypeOf<number>();
  expectTypeOf(kv.write).parameter(1).toEqualTypeOf<number>();
  expectTypeOf(seqKv<string>(node).cas).parameter(2).toEqualTypeOf<string>();
  expect(await resultAfter(10, total)).toBe(1);
});

test("a change may mutate its argument", async () => {
  const { node, resultAfter } = await setUp(createStore());
  const kv = linKv(node);
  const push: Change = (current) => {
    // JavaScript callers are not held to the read-only type.
    const list = (current ?? []) as Json[];
    list.push("n0");
    return list;
  };
  await resultAfter(10, kv.update("k", push));
  expect(await resultAfter(5_000, kv.update("k", push))).toEqual(["n0", "n0"]);
});

test("a change may mutate its argument at any depth, also when it runs again after a conflict", async () => {
  const store = createStore();
  let casCount = 0;
  const { node, resultAfter } = await setUp((request) => {
    if (request.type === "cas") casCount += 1;
    return request.type === "cas" && casCount === 1 ? CONFLICT : store(request);
  });
  const kv = linKv<{ rooms: { guests: string[] }[] }>(node);
  await resultAfter(10, kv.write("k", { rooms: [{ guests: [] }] }));
  const update = kv.update("k", (current = { rooms: [] }) => {
    current.rooms[0]?.guests.push("n0");
    return current;
  });
  expect(await resultAfter(5_000, update)).toEqual({ rooms: [{ guests: ["n0"] }] });
  expect(casCount).toBe(2);
});

test.each([true, false])("a change may return the current value if distinct is %s", async (distinct) => {
  const { node, resultAfter } = await setUp(createStore());
  const kv = linKv(node);
  await resultAfter(10, kv.write("k", 7));
  const update = kv.update("k", (value) => Math.max(Number(value), 3), { distinct });
  expect(await resultAfter(10, update)).toBe(7);
});
