import { type ExactJson, runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { listServiceCalls } from "../evidence/service-calls.ts";
import { explainOverwrite } from "./service-updates.ts";

test.each<{ stored: ExactJson; next: ExactJson }>([
  { stored: 3, next: 1 },
  { stored: { n0: 3 }, next: { n0: 1 } },
])("a node that read its own $stored and overwrote it gets no advice on racing", ({ stored, next }) => {
  const run = new RunBuilder();
  run.send("n0", "lin-kv", { type: "write", key: "sum", value: stored, msg_id: 1 });
  run.send("lin-kv", "n0", { type: "write_ok", in_reply_to: 1 });
  run.send("n0", "lin-kv", { type: "read", key: "sum", msg_id: 2 });
  run.send("lin-kv", "n0", { type: "read_ok", value: structuredClone(stored), in_reply_to: 2 });
  run.send("n0", "lin-kv", { type: "write", key: "sum", value: next, msg_id: 3 });
  run.send("lin-kv", "n0", { type: "write_ok", in_reply_to: 3 });
  const overwrite = listServiceCalls(runOfEvents(run.events)).at(-1);
  const cause = overwrite && explainOverwrite(overwrite);
  expect(cause?.facts).toMatchObject([{ id: "overwrote-value" }]);
  expect(cause?.advice).toBeUndefined();
});
