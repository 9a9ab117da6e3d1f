import { traceValueRoutes } from "@gossip-glomers/diagnostics";
import { type ExactJson, type Operation, runOfEvents, type SendEvent } from "@gossip-glomers/trace";
import { expect, it } from "vitest";
import { followValue, suggestQuery } from "./follow.ts";

function message(id: number, body: ExactJson, src = "n0"): SendEvent {
  return { kind: "send", at: id, id, src, dest: "n1", body };
}

const messages = [
  message(0, { type: "append", msg_id: 6, key: "9", value: 4 }),
  message(1, { type: "append", msg_id: 9, key: "9", value: 6 }),
  message(2, { type: "gossip", txns: [["w", 9, 6]] }),
  message(3, { type: "gossip", logs: { "9": [[0, 6]] } }),
  message(4, { type: "append", key: "9", value: 6 }, "c0"),
];
const run = runOfEvents(messages);

it("finds the messages between nodes that contain a value, or a key together with a value", () => {
  expect([...(followValue(run, null, "9:6")?.messageIds ?? [])]).toEqual([1, 2, 3]);
  expect([...(followValue(run, null, " 4 ")?.messageIds ?? [])]).toEqual([0]);
  expect(followValue(run, null, "")).toBeNull();
});

it("takes no single field for both the key and the value", () => {
  const equal = runOfEvents([...messages, message(5, { type: "append", key: "9", value: 9 })]);
  expect([...(followValue(equal, null, "9:9")?.messageIds ?? [])]).toEqual([5]);
});

it("counts the messages with a broadcast value, although no node has learned it from them", () => {
  const op: Operation = { index: 0, time: 0, type: "invoke", process: 0, f: "broadcast", value: 7 };
  const ignored = runOfEvents([
    { kind: "op", at: 0, op },
    { ...message(0, { type: "broadcast", msg_id: 1, message: 7 }, "c0"), dest: "n0" },
    { kind: "recv", at: 0, id: 0 },
    message(1, { type: "gossip", message: 7 }),
    { kind: "recv", at: 1, id: 1 },
    { kind: "op", at: 2, op: { ...op, index: 1, time: 2, type: "ok" }, client: "c0", node: "n0", request: 0 },
  ]);
  const routes = traceValueRoutes(ignored);
  expect([routes.values, routes.carriersOf(7)]).toEqual([[7], []]);
  expect([...(followValue(ignored, routes, "7")?.messageIds ?? [])]).toEqual([1]);
});

it("suggests the key and value of a clicked message as the query", () => {
  expect(messages.slice(0, 3).map((sent) => suggestQuery(sent, null))).toEqual(["9:4", "9:6", null]);
});
