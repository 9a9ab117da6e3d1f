import { runOfEvents, type SendEvent, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { render } from "../wording/render.ts";
import { explainMessageCost } from "./message-cost.ts";

const NODES = ["n0", "n1", "n2"];

const broadcastOf7: TraceEvent = {
  kind: "op",
  at: 0,
  op: { process: 0, f: "broadcast", value: 7, index: 0, time: 0, type: "invoke" },
  client: "c1",
  node: "n0",
  request: 9,
};

const gossip = { type: "tell", msg_id: 1, values: [7] };
const emptyGossip = { type: "tell", msg_id: 2, from: "n0", values: [] };
const ack = { type: "ok", in_reply_to: 1 };

/** n0 sends each body to another node. */
function explainBodies(bodies: readonly SendEvent["body"][]): string {
  const sends = bodies.map(
    (body, id): SendEvent => ({ kind: "send", at: 0, id, src: "n0", dest: `n${id + 1}`, body }),
  );
  return render(explainMessageCost(runOfEvents([broadcastOf7, ...sends]), NODES));
}

test("counts the messages per value by type", () => {
  expect(explainBodies([gossip, gossip, gossip, ack])).toMatch(
    /^On average, each value cost 3 tell and 1 ok messages\. One request per value and node is enough/,
  );
});

test("reports requests that carry no value", () => {
  expect(explainBodies([gossip, emptyGossip, emptyGossip, ack])).toMatch(
    /^2 of 3 messages between nodes carried no value/,
  );
});

test("gives no advice on requests if there were none", () => {
  expect(explainBodies([ack])).toBe("On average, each value cost 1 ok messages.");
});

test("counts a call to a service as a cost, but not as an empty message between nodes", () => {
  const body = { type: "read", msg_id: 1, key: "values" };
  const read: SendEvent = { kind: "send", at: 0, id: 0, src: "n0", dest: "lin-kv", body };
  expect(render(explainMessageCost(runOfEvents([broadcastOf7, read]), NODES))).toBe(
    "On average, each value cost 1 read messages.",
  );
});

test("has nothing to say about a run without values", () => {
  expect(explainMessageCost(runOfEvents([]), NODES)).toEqual([]);
});

test("reports a retry only if it was sent before a reply could arrive", () => {
  const sendWithLatency100 = (id: number, at: number): readonly TraceEvent[] => [
    { kind: "send", at, id, src: "n0", dest: "n1", body: { type: "tell", msg_id: id, value: 7 } },
    { kind: "recv", at: at + 100, id },
  ];
  const explainRetryAt = (at: number): string => {
    const run = runOfEvents([broadcastOf7, ...sendWithLatency100(1, 0), ...sendWithLatency100(2, at)]);
    return render(explainMessageCost(run, ["n0", "n1"]));
  };
  expect(explainRetryAt(150)).toContain("1 of 2 requests repeated an earlier one before its reply");
  expect(explainRetryAt(250)).not.toContain("retries");
});

test("does not call a duplicate without a msg_id a retry", () => {
  const copies = [0, 1].flatMap((id): readonly TraceEvent[] => [
    { kind: "send", at: 0, id, src: "n0", dest: "n1", body: { type: "tell", value: 7 } },
    { kind: "recv", at: 100, id },
  ]);
  expect(render(explainMessageCost(runOfEvents([broadcastOf7, ...copies]), NODES))).not.toMatch(
    /retries|reply/,
  );
});

test("does not call a request redundant if it replaces one that was lost", () => {
  const sends = [0, 1, 2, 3].map(
    (id): SendEvent => ({ kind: "send", at: id, id, src: "n0", dest: `n${1 + (id % 2)}`, body: gossip }),
  );
  const drops = [0, 1].map((id): TraceEvent => ({ kind: "drop", at: 4, id, reason: "loss" }));
  const explain = (...events: readonly TraceEvent[]) =>
    render(explainMessageCost(runOfEvents([broadcastOf7, ...events]), NODES));
  expect(explain(...sends)).toMatch(/sent more/);
  expect(explain(...sends, ...drops)).not.toMatch(/sent more/);
});
