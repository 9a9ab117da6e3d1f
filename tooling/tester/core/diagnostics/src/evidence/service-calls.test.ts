import { runOfEvents, type TraceEvent } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { listServiceCalls } from "./service-calls.ts";

test.each([
  ["links to a read whose reply arrived just before it", true],
  ["ignores a read whose reply arrived at the same time, but after it", false],
])("a write %s", (_, arrivesFirst) => {
  const delivery: TraceEvent = { kind: "recv", at: 2, id: 1 };
  const write = { type: "write", key: "k", value: 6, msg_id: 2 };
  const run = runOfEvents([
    { kind: "send", at: 0, id: 0, src: "n0", dest: "lin-kv", body: { type: "read", key: "k", msg_id: 1 } },
    { kind: "send", at: 1, id: 1, src: "lin-kv", dest: "n0", body: { type: "read_ok", in_reply_to: 1 } },
    ...(arrivesFirst ? [delivery] : []),
    { kind: "send", at: 2, id: 2, src: "n0", dest: "lin-kv", body: write },
    ...(arrivesFirst ? [] : [delivery]),
    { kind: "send", at: 3, id: 3, src: "lin-kv", dest: "n0", body: { type: "write_ok", in_reply_to: 2 } },
  ]);
  const [read, written] = listServiceCalls(run);
  expect(written?.lastRead).toBe(arrivesFirst ? read : undefined);
});
