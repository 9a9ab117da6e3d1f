import { expect, test } from "vitest";
import { classifyAddress, involvesClient, isBetweenNodes, isClient, isKvService } from "./address.ts";

test("an address belongs to a client if it starts with c", () => {
  expect(["c1", "coordinator", "n1", "lin-kv"].filter(isClient)).toEqual(["c1", "coordinator"]);
});

test("the key-value services do not include lin-tso", () => {
  const addresses = ["lin-kv", "seq-kv", "lww-kv", "lin-tso", "n1"];
  expect(addresses.filter(isKvService)).toEqual(["lin-kv", "seq-kv", "lww-kv"]);
});

test("a message involves a client if either end is one", () => {
  expect(involvesClient({ src: "c1", dest: "n1" })).toBe(true);
  expect(involvesClient({ src: "n1", dest: "c1" })).toBe(true);
  expect(involvesClient({ src: "n1", dest: "seq-kv" })).toBe(false);
});

test("lin-tso is a service, and no node", () => {
  expect(["c1", "n1", "lin-kv", "lin-tso"].map(classifyAddress)).toEqual([
    "client",
    "node",
    "service",
    "service",
  ]);
  expect(isBetweenNodes({ src: "n0", dest: "lin-tso" })).toBe(false);
});
