import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { checkNodeFaults } from "../../test/checkers-with-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";

test("a node is not blamed for the age of a request that was queued while it was down", () => {
  const run = new RunBuilder();
  run.kill("n1");
  const call = run.call("n1", { type: "echo", echo: "a" }, "a");
  // Maelstrom keeps the request that the builder has just dropped.
  run.events.pop();
  run.timeOut(call);
  run.wait(200).start("n1");
  run.deliver(call.request);
  const line = JSON.stringify({ src: "n1", dest: call.client, body: { type: "echo_ok", in_reply_to: 1 } });
  run.wait(79).fault("n1", { fault: "late-reply", line, client: call.client, request: 1 });

  const story = checkNodeFaults(runOfEvents(run.events), { maelstromCompat: true }).findings.find(
    ({ kind }) => kind === "late-reply",
  )?.story;
  expect(story?.headline).toBe("n1 replied to an echo request that had arrived while it was down.");
  expect(story?.because).toContain("delivered it after the restart. n1 replied 79 ms later");
  expect(story?.because).not.toContain("worse than none");
});
