/** A client may be told that nothing happened only if the handler says so. */
import { forwardError, kv, message, type Node, RpcError } from "@gossip-glomers/protocol";
import { probe } from "@gossip-glomers/protocol/testing";
import { expect, test } from "vitest";
import { linKv } from "../src/index.ts";
import { attachServices } from "../src/testing/index.ts";

type Call = (node: Node) => Promise<unknown>;

const WITH_SERVICES = { services: attachServices };

async function serve(call: Call, options: Parameters<typeof probe>[1] = WITH_SERVICES) {
  const node = await probe((node) => node.on(message("put"), async () => void (await call(node))), options);
  return { reply: await node.request("c1", { type: "put" }), logged: node.logged };
}

const FAILING_CALLS: [name: string, code: number, call: Call, options: Parameters<typeof probe>[1]][] = [
  ["node.rpc", 20, (node) => node.rpc("lin-kv", kv.read, { key: "missing" }), WITH_SERVICES],
  ["cas", 20, (node) => linKv(node).cas("missing", 0, 1), WITH_SERVICES],
  ["an update that cannot read", 14, (node) => linKv(node).update("k", () => 1), {}],
];

test.each(FAILING_CALLS)("the definite error of %s escapes as error 13", async (_, code, call, options) => {
  const { reply, logged } = await serve(call, options);
  expect(reply).toMatchObject({ code: 13, text: expect.stringContaining(`(${code})`) });
  expect(logged).toMatchObject([{ level: "warn", line: expect.stringContaining(".catch(forwardError)") }]);
});

test("the reply contains the text of the escaped error, and no advice", async () => {
  const { reply } = await serve((node) => linKv(node).read("missing"));
  expect(reply).toMatchObject({
    text: 'key-does-not-exist (20): lin-kv: read "missing": key does not exist',
  });
});

test.each(FAILING_CALLS)("forwardError passes on the error of %s", async (_, code, call, options) => {
  const { reply, logged } = await serve((node) => call(node).catch(forwardError), options);
  expect(reply).toMatchObject({ code });
  expect(logged).toEqual([]);
});

test("forwarding an error leaves it indefinite for other callers of the same call", async () => {
  const { reply } = await serve(async (node) => {
    const shared = linKv(node).read("missing");
    await Promise.allSettled([shared.catch(forwardError)]);
    await shared;
  });
  expect(reply).toMatchObject({ code: 13 });
});

test("a timeout stays a timeout", async () => {
  const { reply } = await serve((node) => linKv(node).read("k"), {});
  expect(reply).toMatchObject({ code: 0 });
});

test("an error that the change of an update throws is the handler's own", async () => {
  const refuse = (): never => {
    throw RpcError.preconditionFailed("sold out");
  };
  const { reply } = await serve((node) => linKv(node).update("seats", refuse));
  expect(reply).toMatchObject({ code: 22 });
});

test("a write of a nested NaN throws, and leaves the key missing", async () => {
  const { reply } = await serve(async (node) => {
    const store = linKv(node);
    await expect(store.write("k", { mean: Number.NaN })).rejects.toThrow("the field 'value.mean' is NaN");
    await store.read("k").catch(forwardError);
  });
  expect(reply).toMatchObject({ code: 20 });
});
