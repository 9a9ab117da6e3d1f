import { Script } from "@gossip-glomers/checkers/testing";
import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { nameHandler } from "./handling.ts";

type Exchange = readonly [request: object, reply: object];

/**
 * A client writes 4 to key 0 at n1, then reads it. n1 contacts n0 during each operation. Returns the node
 * that handled the write.
 */
function findWriter(write: Exchange, read: Exchange | null): string {
  const script = new Script();
  const addExchange = (at: number, exchange: Exchange | null) => {
    if (exchange === null) return;
    const [request, reply] = exchange;
    script.message(at, "n1", "n0", { ...request, msg_id: at });
    script.message(at + 2, "n0", "n1", { ...reply, in_reply_to: at });
  };
  const operation = (at: number, f: string, value: number | null, exchange: Exchange | null) => {
    const request = script.message(at, "c5", "n1", {
      type: f,
      key: 0,
      msg_id: at,
      ...(value === null ? {} : { value }),
    });
    addExchange(at + 2, exchange);
    const reply = script.message(at + 8, "n1", "c5", {
      type: `${f}_ok`,
      in_reply_to: at,
      ...(value === null ? { value: 4 } : {}),
    });
    const op = { index: at, time: at * 1e6, type: "invoke", process: 5, f, value: [0, value] } as const;
    const event = { kind: "op", client: "c5", node: "n1", request } as const;
    script.events.push({ ...event, at: op.time, op });
    const done = { ...op, index: at + 1, time: op.time + 9e6, type: "ok", value: [0, 4] } as const;
    script.events.push({ ...event, at: done.time, op: done, reply });
  };
  operation(100, "write", 4, write);
  operation(200, "read", null, read);
  const run = runOfEvents(script.events);
  const completion = run.history.find(({ type, f }) => type === "ok" && f === "write");
  if (completion === undefined) throw new Error("the script has a write");
  return nameHandler(run, completion);
}

test("a peer whose replies contain the results of reads is the handler", () => {
  const write: Exchange = [{ type: "forward", body: { type: "write", key: 0, value: 4 } }, { type: "done" }];
  const read: Exchange = [
    { type: "forward", body: { type: "read", key: 0 } },
    { type: "done", body: { value: 4 } },
  ];
  expect(findWriter(write, read)).toBe("n0");
});

test("a backup that only acknowledges is not the handler", () => {
  const replicate: Exchange = [{ type: "replicate", key: 0, value: 4 }, { type: "replicate_ok" }];
  expect(findWriter(replicate, null)).toBe("n1");
  // A replicated log also sends reads to the backup, but the backup returns no value.
  expect(findWriter(replicate, [{ type: "log", key: 0 }, { type: "log_ok" }])).toBe("n1");
});

test("the leader is the handler of every request, whichever of five nodes is asked", () => {
  const script = new Script();
  for (let turn = 0; turn < 1_500; turn++) {
    const [at, node] = [turn * 10, `n${turn % 5}`];
    const request = script.message(at, "c5", node, { type: "read", key: 0, msg_id: turn });
    if (node !== "n0") {
      script.message(at + 2, node, "n0", { type: "forward", body: { type: "read", key: 0 }, msg_id: turn });
      script.message(at + 4, "n0", node, { type: "done", body: { value: turn }, in_reply_to: turn });
    }
    const reply = script.message(at + 6, node, "c5", { type: "read_ok", value: turn, in_reply_to: turn });
    const op = {
      index: 2 * turn,
      time: at * 1e6,
      type: "invoke",
      process: 5,
      f: "read",
      value: [0, null],
    } as const;
    const done = { ...op, index: op.index + 1, time: op.time + 8e6, type: "ok", value: [0, turn] } as const;
    const event = { kind: "op", client: "c5", node, request } as const;
    script.events.push({ ...event, at: op.time, op }, { ...event, at: done.time, op: done, reply });
  }
  const run = runOfEvents(script.events);
  const handlers = run.history.filter(({ type }) => type === "ok").map((read) => nameHandler(run, read));
  expect(new Set(handlers)).toStrictEqual(new Set(["n0"]));
});
