import { expect, test } from "vitest";
import {
  broadcast,
  gSet,
  kafka,
  linKvWorkload,
  txnListAppend,
  txnRwRegister,
} from "../generated/contracts.ts";
import type { Json } from "../message.ts";
import { probe } from "../testing/probe.ts";
import { narrowValues } from "./narrow-values.ts";

const isNumber = (value: Json): value is number => typeof value === "number";

const numbers = narrowValues(broadcast, isNumber);
const elements = narrowValues(gSet, isNumber);
const logs = narrowValues(kafka, isNumber);
const registers = narrowValues(txnRwRegister, isNumber);
const lists = narrowValues(txnListAppend, isNumber);

test("a handler gets only values of its type, and other requests get error 12", async () => {
  const seen = new Set<number>();
  const node = await probe((node) => {
    node.serve(numbers, {
      topology: () => {},
      broadcast: ({ message }) => seen.add(message),
      read: () => ({ messages: [...seen] }),
    });
  });
  await node.request("c1", numbers.broadcast, { message: 0 });
  await expect(node.request("c1", broadcast.broadcast, { message: "7" })).rejects.toMatchObject({
    code: 12,
    text: "broadcast: /message must be a value of the type that this node serves",
  });
  expect(await node.request("c1", numbers.read, {})).toEqual({ messages: [0] });
});

test.each([
  [elements.add, { element: 1 }, undefined],
  [elements.add, { element: null }, "/element"],
  [logs.send, { key: "k", msg: 1 }, undefined],
  [logs.send, { key: "k", msg: [1] }, "/msg"],
  [logs.send, { key: 1, msg: 1 }, "/key"],
  [logs.send, { key: "k", msg: 1, message: "an additional field" }, undefined],
  [numbers.read, { message: "an additional field" }, undefined],
  [registers.txn, { txn: [["r", "any key", null]] }, undefined],
  [registers.txn, { txn: [["w", 1, 7]] }, undefined],
  [registers.txn, { txn: [["w", 1, null]] }, "/txn/0/2"],
  [lists.txn, { txn: [["append", 1, [7]]] }, "/txn/0/2"],
])("the check of request %# finds only its invalid field", ({ type, checkRequest }, payload, path) => {
  expect(checkRequest?.({ type, msg_id: 1, ...payload })?.path).toBe(path);
});

test.each([
  [numbers.read, { messages: null }, undefined],
  [numbers.read, { messages: [1, "2"] }, "/messages/1"],
  [numbers.read, { messages: 1 }, "/messages"],
  [elements.read, { value: [1] }, undefined],
  [elements.read, { value: [true] }, "/value/0"],
  [logs.poll, { msgs: { a: [[0, 7]], b: null } }, undefined],
  [logs.poll, { msgs: { a: [[0, 7]], "b/c": [[0, "7"]] } }, "/msgs/b~1c/0/1"],
  [registers.txn, { txn: null }, undefined],
  [registers.txn, { txn: [["r", 1, 7]] }, undefined],
  [registers.txn, { txn: [["r", 1, [7]]] }, "/txn/0/2"],
  [lists.txn, { txn: [["r", 1, [7]]] }, undefined],
  [lists.txn, { txn: [["r", 1, [7, "8"]]] }, "/txn/0/2"],
])("the check of reply %# finds only its invalid field", ({ replyType, checkReply }, payload, path) => {
  expect(checkReply?.({ type: replyType, in_reply_to: 1, ...payload })?.path).toBe(path);
});

test("the original contract still accepts any JSON", () => {
  expect(broadcast.broadcast.checkRequest?.({ type: "broadcast", msg_id: 1, message: { a: [] } })).toBeNull();
});

test("a type guard that throws rejects the request", () => {
  const { add } = narrowValues(gSet, (value): value is string => JSON.parse(String(value)));
  const violation = add.checkRequest?.({ type: "add", msg_id: 1, element: "{" });
  expect(violation?.message).toContain("the type guard threw");
});

test("a wrong argument from untyped code is a TypeError", () => {
  // @ts-expect-error The workload has no values to narrow.
  expect(() => narrowValues(linKvWorkload, isNumber)).toThrow("expected the contract broadcast");
  // @ts-expect-error The type guard is missing.
  expect(() => narrowValues(broadcast)).toThrow("expected a type guard");
});
