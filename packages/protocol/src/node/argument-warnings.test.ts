import { expect, test } from "vitest";
import { message } from "../definition.ts";
import { RpcError } from "../error/rpc-error.ts";
import { echo } from "../generated/contracts.ts";
import { probe } from "../testing/probe.ts";

const ping = message<object, object>("ping");

test.each([
  ["send", "a body in place of a definition", ["n1", { type: "ping", value: 1 }]],
  ["send", "the payload (Set) is sent as {}", ["n1", ping, new Set([1])]],
  ["rpc", "the payload (Promise) is sent as {}", ["n1", ping, Promise.resolve({})]],
  ["send", "It takes no options", ["n1", ping, {}, () => {}]],
  ["on", "It takes no options", [ping, () => {}, { once: true }]],
  ["serve", 'node.serve ignores "gossip"', [echo, { echo() {}, gossip() {} }]],
  ["quorum", "must be a synchronous function", [["n1"], ping, {}, { count: 1, accept: async () => false }]],
] as const)("%s warns: %s", async (method, text, args) => {
  const { node, logged } = await probe(() => {});
  Reflect.apply(node[method], node, args);
  expect(logged).toMatchObject([{ level: "warn", line: expect.stringContaining(text) }]);
});

test.each([
  ["a second argument", ["got", 1]],
  ["an object", [{ value: 1 }]],
])("the logger warns that it cannot print %s", async (_, args) => {
  const { node, logged } = await probe(() => {});
  Reflect.apply(node.log.info, node.log, args);
  expect(logged[0]).toMatchObject({ level: "warn", line: expect.stringContaining("takes one string") });
});

test("a handler that returns an error is told to throw it", async () => {
  const tested = await probe((node) => node.on(ping, (): object => RpcError.abort("no")));
  await tested.request("c1", ping, {});
  expect(tested.logged).toMatchObject([{ level: "warn", line: expect.stringContaining("throw it") }]);
});
