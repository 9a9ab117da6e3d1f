import { TraceBuilder } from "@gossip-glomers/engine/testing";
import { expect, test } from "vitest";
import { findValueFromService } from "./own-values.ts";

type Hop = readonly [at: number, src: string, dest: string];

/** n0 gets the value 7 at 1 s, and n2 returns it at 9 s. The messages between them are opaque. */
function findAfter(hops: readonly Hop[], returned = 7) {
  const trace = new TraceBuilder();
  trace.message(1, "c1", "n0", { type: "broadcast", message: 7 });
  for (const [at, src, dest] of hops) trace.message(at, src, dest, { type: "data", bits: "gA==" });
  trace.message(9, "n2", "c2", { type: "read_ok", messages: [returned] });
  return findValueFromService(trace.run());
}

const THROUGH_SERVICE: readonly Hop[] = [
  [2, "n0", "lin-kv"],
  [8, "lin-kv", "n2"],
];

test("a value that only a service can have carried is found, however it is encoded", () => {
  expect(findAfter(THROUGH_SERVICE)).toMatchObject({
    value: 7,
    broadcast: { dest: "n0" },
    serviceReply: { src: "lin-kv", dest: "n2" },
  });
});

test("the reply that has the value is blamed, and not a later one", () => {
  const trace = new TraceBuilder();
  trace.message(1, "c1", "n0", { type: "broadcast", message: 7 });
  trace.message(2, "lin-kv", "n2", { type: "read_ok", value: "[6,7]" });
  trace.message(3, "lin-kv", "n2", { type: "read_ok", value: [17] });
  trace.message(9, "n2", "c2", { type: "read_ok", messages: [7] });
  expect(findValueFromService(trace.run())?.serviceReply.body).toMatchObject({ value: "[6,7]" });
});

test("nodes may use a service as long as a chain of their own messages can have carried the value", () => {
  expect(findAfter([...THROUGH_SERVICE, [3, "n0", "n1"], [4, "n1", "n2"]])).toBeNull();
});

test("messages that left before the value arrived are no such chain", () => {
  expect(findAfter([...THROUGH_SERVICE, [0, "n0", "n2"]])).not.toBeNull();
  expect(findAfter([...THROUGH_SERVICE, [3, "n1", "n2"], [4, "n0", "n1"]])).not.toBeNull();
});

test("no service is blamed for an invented value, or at a node that has heard from none", () => {
  expect(findAfter(THROUGH_SERVICE, 8)).toBeNull();
  expect(findAfter([[2, "lin-kv", "n0"]])).toBeNull();
});
