import { runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainIsolatedNodes } from "./isolated-nodes.ts";

test.each([
  { reads: [3], fact: "value-arrived-without-message", because: "it was written at another node" },
  { reads: [0], fact: "no-messages-between-nodes", because: "0 may be a default" },
  { reads: [3, 9], fact: "no-messages-between-nodes", because: "the node also invents values" },
])("reads of $reads give $fact, because $because", ({ reads, fact }) => {
  const run = new RunBuilder();
  for (const value of [0, 3]) {
    run.reply(run.callRegister("n0", { type: "write", key: 7, value }), { type: "write_ok" });
  }
  for (const value of reads) {
    const call = run.callRegister("n1", { type: "read", key: 7 });
    run.reply(call, { type: "read_ok", value }, { type: "ok", value: [7, value] });
  }
  expect(explainIsolatedNodes(runOfEvents(run.events), "n1")?.facts).toMatchObject([{ id: fact }]);
});
