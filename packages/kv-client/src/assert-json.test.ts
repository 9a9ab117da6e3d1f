import type { Json } from "@gossip-glomers/protocol";
import { probe, type TestNode } from "@gossip-glomers/protocol/testing";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { assertJson, isInvalidJsonError } from "./assert-json.ts";
import { linKv } from "./lin-kv.ts";
import { lwwKv } from "./lww-kv.ts";
import { seqKv } from "./seq-kv.ts";
import { attachServices } from "./testing/index.ts";

test("every JSON value is accepted", async () => {
  await fc.assert(fc.property(fc.jsonValue({ depthSize: "medium" }), (value) => assertJson("it", value)));
});

test("only a TypeError with the code ERR_KV_INVALID_JSON counts as invalid JSON", () => {
  const code = "ERR_KV_INVALID_JSON";
  expect(isInvalidJsonError(Object.assign(new TypeError(), { code }))).toBe(true);
  const others = [null, { code }, new TypeError(), Object.assign(new TypeError(), { code: "ERR_OTHER" })];
  expect(others.filter(isInvalidJsonError)).toEqual([]);
});

/** Values that JavaScript callers can pass, each with its description in the error message. */
const INVALID_VALUES = [
  [undefined, "undefined"],
  [Number.NaN, "NaN"],
  [Number.POSITIVE_INFINITY, "Infinity"],
  [5n, "5"],
  [Promise.resolve(1), "a promise"],
] as unknown as readonly (readonly [Json, string])[];

describe.each(INVALID_VALUES)("%s", (value, description) => {
  /** Asserts that the call rejects, and returns the messages that it sent. */
  async function expectRejection(
    call: (node: TestNode["node"]) => Promise<unknown>,
    message = new RegExp(`must be JSON; it was ${description}$`),
  ): Promise<readonly unknown[]> {
    const { node, sent, world } = await probe(() => {});
    attachServices(world);
    const settled = expect(call(node)).rejects.toThrow(message);
    await world.advance(1_000);
    await settled;
    return sent;
  }

  test("is rejected as a key or value before anything is sent", async () => {
    for (const createClient of [linKv, seqKv, lwwKv]) {
      expect(await expectRejection((node) => createClient(node).read(value))).toEqual([]);
      expect(await expectRejection((node) => createClient(node).readOr(value, 0))).toEqual([]);
      expect(await expectRejection((node) => createClient(node).write("k", value))).toEqual([]);
      expect(await expectRejection((node) => createClient(node).cas("k", value, 1))).toEqual([]);
      expect(await expectRejection((node) => createClient(node).cas("k", 1, value))).toEqual([]);
    }
    expect(await expectRejection((node) => linKv(node).createIfAbsent("k", value))).toEqual([]);
  });

  test("is identified by the error's fields", async () => {
    const { node, world } = await probe(() => {});
    attachServices(world);
    const store = linKv(node);
    const calls = [store.write("k", value), store.update("k", () => value)];
    const rejections = Promise.all(calls.map((call) => call.catch((error: unknown) => error)));
    await world.advance(1_000);
    const errors = (await rejections).filter(isInvalidJsonError);
    expect(errors.map(({ source, received }) => [source, received])).toEqual([
      ["argument", value],
      ["change", value],
    ]);
  });

  test("is rejected as the result of a change, and not written", async () => {
    const message = value === undefined ? /^the change returned undefined: missing `return`\?$/ : undefined;
    const sent = await expectRejection((node) => linKv(node).update("k", () => value), message);
    expect(sent).toMatchObject([{ body: { type: "read" } }]);
  });
});
