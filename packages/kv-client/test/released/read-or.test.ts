// Holds since release 0f13afb5a.
/** The package's typecheck is half of these tests. */
import { type CallOptions, type LinKv, type LwwKv, linKv } from "@gossip-glomers/kv-client";
import { attachServices } from "@gossip-glomers/kv-client/testing";
import type { Json } from "@gossip-glomers/protocol";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, expectTypeOf, test } from "vitest";

type Reader<Value extends Json> = Pick<LinKv<Value>, "readOr">;

class EmptyStore<Value extends Json> implements Reader<Value> {
  async readOr<Fallback>(_key: Json, fallback: Fallback, _options?: CallOptions): Promise<Value | Fallback> {
    return fallback;
  }
}

function wrap<Value extends Json>(kv: LinKv<Value>, cache: Map<Json, Value>): Reader<Value>[] {
  return [
    new EmptyStore<Value>(),
    { readOr: async (key, fallback) => cache.get(key) ?? fallback },
    { readOr: (key, fallback, options) => kv.readOr(["prefix", key], fallback, options) },
    { readOr: (key, fallback, options = {}) => kv.readOr(key, fallback, options) },
    { readOr: (...args) => kv.readOr(...args) },
    { readOr: <Fallback>(key: Json, fallback: Fallback) => kv.readOr<Fallback>(key, fallback) },
    { readOr: kv.readOr.bind(kv) },
  ];
}

test("readOr can be wrapped and implemented, and takes a fallback of any type", async () => {
  const { node, world } = await probe(() => {});
  attachServices(world);
  const options: Parameters<typeof linKv>[1] = { deadlineMs: 100 };
  const kv = linKv<number>(node, options);
  const explicit = kv.readOr<number | null>("k", 0);
  const untyped = kv.readOr("k", JSON.parse("0"));
  expectTypeOf(explicit).resolves.toEqualTypeOf<number | null>();
  expectTypeOf(untyped).resolves.toBeAny();
  const readEither = (either: LinKv<number> | LinKv<string>) => either.readOr("k", 0);
  const reads = [
    explicit,
    untyped,
    readEither(kv),
    ...wrap(kv, new Map()).map((reader) => reader.readOr("k", 0)),
  ];
  await world.advance(10);
  expect(new Set(await Promise.all(reads))).toEqual(new Set([0]));
});

test("generic code can use the result of readOr", () => {
  async function readBoth<Value extends Json, Fallback>(
    kv: LinKv<Value>,
    initial: Value,
    fallback: Fallback,
  ) {
    const value: Value = await kv.readOr("k", initial);
    await kv.write("k", (await kv.readOr("k", undefined)) ?? value);
    const found = await kv.readOr("k", null);
    if (found !== null) await kv.write("k", found);
    const present = await kv.readOr("k", undefined);
    if (present !== undefined) await kv.write("k", present);
    const pending: Promise<Value | Fallback> = kv.readOr("k", fallback);
    const either: Value | Fallback = await kv.readOr("k", fallback);
    return either ?? pending;
  }
  expectTypeOf(readBoth<number, string>).returns.resolves.toEqualTypeOf<number | string>();
  expectTypeOf<Reader<number>>().toExtend<Reader<Json>>();
  expectTypeOf<LwwKv<number>>().toExtend<LwwKv>();
  expectTypeOf<LinKv<number>>().toExtend<EmptyStore<number>>();
});

test("the result of an untyped client can be cast to an interface", () => {
  interface State {
    log: number[];
  }
  const readState = async (kv: LinKv) => (await kv.readOr("k", {})) as State;
  expectTypeOf(readState).returns.resolves.toEqualTypeOf<State>();
});

test("the result of a typed client can be cast to whatever its fallback can", () => {
  interface Counts {
    n0: number;
  }
  const readCounts = async (kv: LinKv<Record<string, Json>>) => (await kv.readOr("k", {})) as Counts;
  const readLater = (kv: LinKv<Record<string, number>>) => kv.readOr("k", {}) as Promise<Counts>;
  const readNames = async (kv: LinKv<number[]>) => (await kv.readOr("k", [])) as string[];
  expectTypeOf(readCounts).returns.resolves.toEqualTypeOf<Counts>();
  expectTypeOf(readLater).returns.resolves.toEqualTypeOf<Counts>();
  expectTypeOf(readNames).returns.resolves.toEqualTypeOf<string[]>();
});
