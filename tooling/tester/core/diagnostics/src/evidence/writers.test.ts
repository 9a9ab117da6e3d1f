/** A message counts for the node that wrote it, whatever its `src` says. */
import { type Run, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkUniqueIds } from "../../test/checkers-with-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { countConversation } from "../conversation/conversation.ts";
import { countByLink } from "../performance/links.ts";
import { explainStorm } from "../triage/explain-storm.ts";

function writeAtN2({ events }: RunBuilder, ids: readonly number[]): Run {
  return runOfEvents(
    events.map((event) =>
      event.kind === "send" && ids.includes(event.id) ? { ...event, writer: "n2" } : event,
    ),
  );
}

test("a request that a node forwards in a client's name is not counted as the client's", () => {
  const builder = new RunBuilder();
  const { client, msgId } = builder.callAdd("n2", 1);
  const run = writeAtN2(builder, [builder.send(client, "n0", { type: "add", delta: 1, msg_id: msgId })]);
  expect(countConversation(run).map(({ from }) => from)).toEqual(["client", "node"]);
  expect(countByLink([...run.messages.values()]).at(-1)).toEqual({ from: "n2", to: "n0", count: 1 });
});

test("a storm does not blame a node for copies that another wrote", () => {
  const builder = new RunBuilder();
  builder.reply(builder.callBroadcast("n0", 7), { type: "broadcast_ok" });
  const ids = Array.from({ length: 200 }, () =>
    builder.wait(1).send("n0", "n1", { type: "gossip", message: 7 }),
  );
  expect(explainStorm(runOfEvents(builder.events))[0]?.story.because).toContain("n0 sent n1");
  expect(explainStorm(writeAtN2(builder, ids))[0]?.story.because).toBe("");
});

test("a duplicate id is blamed on the writer of the replies, or on no node if that is not recorded", () => {
  const builder = new RunBuilder();
  for (const node of ["n0", "n1"]) {
    const call = builder.call(node, { type: "generate" });
    builder.send(node, "n2", { type: "forward", client: call.client });
    builder.reply(call, { type: "generate_ok", id: 1 }, { type: "ok", value: 1 });
  }
  const run = runOfEvents(builder.events);
  const replies = [...run.operationEvents.values()].flatMap(({ reply }) => reply ?? []);
  const explain = (checked: Run) =>
    checkUniqueIds(checked, { maelstromCompat: false }).findings[0]?.story.headline;
  expect(explain(writeAtN2(builder, replies))).toBe("Duplicate ID: n2 returned the same ID (1) twice.");
  expect(explain({ ...run, isReconstructed: true })).toBe(
    "Duplicate ID: the cluster returned the same ID (1) twice.",
  );
});
