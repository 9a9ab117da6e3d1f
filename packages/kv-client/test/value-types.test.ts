import type { StandardSchema } from "@gossip-glomers/protocol";
import { expect, expectTypeOf, test } from "vitest";
import { linKv, lwwKv, seqKv } from "../src/index.ts";
import { createStore, setUp } from "./scripted-service.ts";

/** Accepts numbers from 0, and transforms them to text. */
const schema: StandardSchema<number, string> = {
  "~standard": {
    version: 1,
    validate: (value) =>
      typeof value === "number" && value >= 0
        ? { value: String(value) }
        : { issues: [{ message: "no count" }] },
  },
};

test("readOr adds the type of its fallback only if that is not a value", async () => {
  const { node, resultAfter } = await setUp(createStore());
  const kv = linKv<Record<string, number>>(node);
  const counts = kv.readOr("k", {});
  const countsOrNull = kv.readOr("k", null);
  expectTypeOf(counts).resolves.toEqualTypeOf<Record<string, number>>();
  expectTypeOf(countsOrNull).resolves.toEqualTypeOf<Record<string, number> | null>();
  expect(await resultAfter(10, Promise.all([counts, countsOrNull]))).toEqual([{}, null]);
});

test.each([linKv, seqKv, lwwKv])(
  "%o neither writes nor returns a value that violates its schema",
  async (create) => {
    const { node, requests, resultAfter } = await setUp(createStore());
    const kv = create(node, { schema });
    await expect(kv.write("k", -1)).rejects.toThrow('write "k": the new value is invalid: no count');
    await expect(kv.cas("k", 0, -1)).rejects.toThrow(TypeError);
    expect(requests).toEqual([]);
    await resultAfter(10, create(node).write("k", "text"));
    expect(String(await resultAfter(10, kv.readOr("k", 0)))).toContain(
      'read "k": the stored value is invalid',
    );
  },
);

test("a violation inside a value is reported with its path", async () => {
  const { node } = await setUp(createStore());
  const nested: StandardSchema<{ count: number }> = {
    "~standard": { version: 1, validate: () => ({ issues: [{ message: "too low", path: ["count"] }] }) },
  };
  await expect(linKv(node, { schema: nested }).write("k", { count: -1 })).rejects.toThrow("/count");
});

test("a schema types the values, and does not transform them", async () => {
  const { node, resultAfter } = await setUp(createStore());
  const kv = linKv(node, { schema });
  expectTypeOf(kv.read).returns.resolves.toEqualTypeOf<number>();
  const increment = () => kv.update("k", (count = 0) => count + 1);
  expect(await resultAfter(10, increment())).toBe(1);
  expect(await resultAfter(10, increment())).toBe(2);
});

test("anything but a Standard Schema is refused at once", async () => {
  const { node } = await setUp(createStore());
  // @ts-expect-error A JSON Schema is not a Standard Schema.
  expect(() => linKv(node, { schema: { type: "number" } })).toThrow(
    "lin-kv: schema must be a Standard Schema",
  );
});

test("readOr keeps a field that only its fallback has", async () => {
  const { node, resultAfter } = await setUp(createStore());
  const isNew = linKv<{ count: number }>(node)
    .readOr("k", { count: 0, isNew: true })
    .then((value) => "isNew" in value && value.isNew);
  expectTypeOf(isNew).resolves.toEqualTypeOf<boolean>();
  expect(await resultAfter(10, isNew)).toBe(true);
});
