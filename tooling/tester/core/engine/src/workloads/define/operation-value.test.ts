import { printEdn, readEdn } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { Message } from "./definition.ts";
import { decodeValue, encodeValue } from "./operation-value.ts";
import type { Fields, Schema } from "./schema.ts";

const json: Schema = { kind: "json" };
const integer: Schema = { kind: "integer" };

function message(request: Fields, reply: Fields = {}): Message {
  return { type: "any", request, reply, errors: new Map(), isReadOnly: false };
}

const enqueue = message({ value: json });
const get = message({ key: json }, { value: json });
const cas = message({ key: json, from: integer, to: integer });

test.each([
  [message({}), {}, "nil"],
  [enqueue, { value: [1, 2] }, "[1 2]"],
  [enqueue, { value: { 0: 5, "a b": 6 } }, '{"0" 5, "a b" 6}'],
  [cas, { key: "k", from: 1, to: 2 }, '{:key "k", :from 1, :to 2}'],
  [message({ ttl: { kind: "optional", of: integer } }), {}, "nil"],
])("a request survives being printed and read: %#", (type, request, edn) => {
  expect(printEdn(encodeValue(type, request))).toBe(edn);
  expect(decodeValue(type, "request", readEdn(edn))).toEqual(request);
});

test.each([
  [message({}), "request", ":anything", {}],
  [get, "request", "[:x nil]", { key: "x" }],
  [get, "request", ":x", { key: "x" }],
  [get, "reply", "[:x 3]", { value: 3 }],
  [cas, "request", "[7 1 2]", { key: 7, from: 1, to: 2 }],
  [cas, "request", "[7 [1 2]]", { key: 7, from: 1, to: 2 }],
  [message({}, { balances: json }), "reply", "{0 10, 1 90}", { balances: { 0: 10, 1: 90 } }],
] as const)("Jepsen's layout is read: %#", (type, side, edn, payload) => {
  expect(decodeValue(type, side, readEdn(edn))).toEqual(payload);
});

test.each(["nil", "[7 1]", "[7 1 2 3]", '[7 "1" 2]', "{:key 7, :from 1}", "[7 9007199254740993 2]"])(
  "%s is not the value of a cas",
  (edn) => {
    expect(decodeValue(cas, "request", readEdn(edn))).toBeNull();
  },
);
