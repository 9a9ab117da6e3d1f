import { expect, test } from "vitest";
import { type LogEntry, LogRun } from "./log-run.ts";

test("a poll that passes a record on its way from a peer is shown that message, and no service call", () => {
  const run = new LogRun();
  const sendCopy = ({ value }: LogEntry) =>
    run.builder.sendInFlight("n0", "n1", { type: "copy", key: "7", msg: value });
  // It takes many copies to show which field carries the records.
  const earlier = Array.from({ length: 30 }, (_, offset) => ({ value: 100 + offset, offset }));
  for (const entry of earlier) run.send("n0", entry, () => run.builder.deliver(sendCopy(entry)));

  const skipped = { value: 130, offset: 30 };
  const last = { value: 131, offset: 31 };
  run.send("n0", skipped, () => {
    run.builder.send("n0", "lin-kv", { type: "cas", key: "next-offset", from: 30, to: 31, msg_id: 1 });
    run.builder.send("lin-kv", "n0", { type: "cas_ok", in_reply_to: 1 });
  });
  const copy = sendCopy(skipped);
  run.send("n1", last).poll("n1", [...earlier, last], () => run.builder.deliver(copy));
  run.poll("n1", [...earlier, skipped, last]);

  const steps = run.diagnose()[0]?.story.steps ?? [];
  expect(steps.map(({ message }) => message)).toContain(copy);
  expect(steps.map(({ node }) => node)).not.toContain("lin-kv");
});
