import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { listHandlerExchanges } from "./handler-exchanges.ts";

test("each message of a forwarding loop is listed once", () => {
  const hopCount = 100;
  const builder = new RunBuilder();
  const call = builder.callAdd("n0", 5);
  const getSender = (hop: number) => `n${hop % 2}`;
  for (let hop = 0; hop < hopCount; hop++) {
    builder.send(getSender(hop), getSender(hop + 1), { type: "add", delta: 5, msg_id: hop });
  }
  for (let hop = 0; hop < hopCount; hop++) {
    builder.send(getSender(hop + 1), getSender(hop), { type: "error", code: 0, in_reply_to: hop });
  }
  builder.timeOut(call);

  const run = runOfEvents(builder.events);
  const exchanges = run.history.slice(-1).flatMap((timeout) => listHandlerExchanges(run, timeout));
  expect(exchanges).toHaveLength(hopCount);
});
