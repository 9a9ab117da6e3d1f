import { type JournalEvent, type Operation, runOfEvents } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { reconstructTrace } from "./maelstrom-events.ts";

/** How far the journal's clock is ahead of the history's. */
const CLOCK_OFFSET_NS = 500;

function operation(time: number, process: number | "nemesis", type: Operation["type"], f: string): Operation {
  return { index: time, time, process, type, f, value: null };
}

const history = [
  operation(10, 0, "invoke", "read"),
  operation(20, 1, "invoke", "add"),
  operation(30, 0, "ok", "read"),
  operation(40, 1, "info", "add"),
];

type Line = readonly [
  type: "send" | "recv",
  time: number,
  id: number,
  src: string,
  dest: string,
  body: object,
];

function journal(...lines: readonly Line[]): readonly JournalEvent[] {
  return lines.map(([type, time, id, src, dest, body]) => ({
    type,
    time: time + CLOCK_OFFSET_NS,
    message: { id, src, dest, body: { ...body } },
  }));
}

const init: Line = ["send", -CLOCK_OFFSET_NS, 0, "c0", "n0", { type: "init", node_ids: ["n0", "n1"] }];
const read: Line = ["send", 12, 1, "c4", "n0", { type: "read", msg_id: 1 }];
const add: Line = ["send", 23, 2, "c5", "n1", { type: "add", msg_id: 1 }];
const reply: Line = ["send", 25, 3, "n0", "c4", { type: "read_ok", in_reply_to: 1 }];

describe("reconstructTrace", () => {
  it("links operations to their messages, and shifts messages to the history's clock", () => {
    const { operationEvents, messages } = runOfEvents(
      reconstructTrace(history, journal(init, read, add, reply)),
    );
    expect(operationEvents.get(30)).toMatchObject({ client: "c4", node: "n0", request: 1, reply: 3 });
    expect(operationEvents.get(40)).toMatchObject({ client: "c5", node: "n1", request: 2 });
    expect(operationEvents.get(40)).not.toHaveProperty("reply");
    expect([0, 1, 2].map((id) => messages.get(id)?.at)).toEqual([0, 10, 21]);
  });

  it.each([["1"], [[1]], [{ toString: 1 }]])(
    "takes no message with in_reply_to %j for the reply",
    (wrongId) => {
      const wrong: Line = ["send", 20, 9, "n0", "c4", { type: "read_ok", in_reply_to: wrongId }];
      const { operationEvents } = runOfEvents(
        reconstructTrace(history, journal(init, read, wrong, add, reply)),
      );
      expect(operationEvents.get(30)).toMatchObject({ request: 1, reply: 3 });
    },
  );

  it("leaves operations unlinked if no client's requests fit", () => {
    const second: Line = ["send", 50, 4, "c4", "n0", { type: "read", msg_id: 2 }];
    const { operationEvents } = runOfEvents(
      reconstructTrace(history, journal(init, read, add, reply, second)),
    );
    expect(operationEvents.get(30)).not.toHaveProperty("node");
    expect(operationEvents.get(40)).toHaveProperty("node", "n1");
  });

  it("follows a client that is reused by the successor of a crashed process", () => {
    const crashed = [
      operation(10, 0, "invoke", "read"),
      operation(20, 0, "info", "read"),
      operation(30, 2, "invoke", "add"),
    ];
    const second: Line = ["send", 31, 4, "c4", "n0", { type: "add", msg_id: 2 }];
    const { operationEvents } = runOfEvents(reconstructTrace(crashed, journal(init, read, second)));
    expect(operationEvents.get(10)).toMatchObject({ client: "c4", request: 1 });
    expect(operationEvents.get(30)).toMatchObject({ client: "c4", request: 4 });
  });

  it("tells threads apart when the first operation of each times out", () => {
    const timedOut = [
      operation(10, 0, "invoke", "read"),
      operation(20, 1, "invoke", "add"),
      operation(30, 0, "info", "read"),
      operation(40, 1, "info", "add"),
      operation(50, 2, "invoke", "add"),
    ];
    const second: Line = ["send", 51, 4, "c4", "n0", { type: "add", msg_id: 2 }];
    const { operationEvents } = runOfEvents(reconstructTrace(timedOut, journal(init, read, add, second)));
    expect([10, 20, 50].map((index) => operationEvents.get(index)?.request)).toEqual([1, 2, 4]);
  });

  it.each([
    { sentAt: 35, linked: 4 },
    { sentAt: 50, linked: undefined },
  ])("links an indeterminate operation only to a reply that came in time: %o", ({ sentAt, linked }) => {
    const error = [4, "n1", "c5", { type: "error", code: 13, in_reply_to: 1 }] as const;
    const lines = journal(init, read, add, ["send", sentAt, ...error], ["recv", sentAt, ...error]);
    expect(runOfEvents(reconstructTrace(history, lines)).operationEvents.get(40)?.reply).toBe(linked);
  });

  it("attributes an undelivered message across a partition to that partition", () => {
    const grudge = new Map([
      ["n0", new Set(["n1"])],
      ["n1", new Set(["n0"])],
    ]);
    const cut: Operation = {
      ...operation(15, "nemesis", "info", "start-partition"),
      value: ["isolated", grudge],
    };
    const gossip: Line = ["send", 24, 5, "n1", "n0", { type: "gossip" }];
    const readArrives: Line = ["recv", 13, 1, "c4", "n0", { type: "read", msg_id: 1 }];
    const { drops } = runOfEvents(
      reconstructTrace([cut, ...history.slice(1)], journal(init, read, readArrives, add, gossip)),
    );
    expect([...drops.values()]).toMatchObject([{ id: 5, reason: "partition" }]);
  });
});
