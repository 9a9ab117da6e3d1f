import { Script } from "@gossip-glomers/checkers/testing";
import { keyword, type Operation, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { render } from "../wording/render.ts";
import { explainFailedOperation } from "./failed-operation.ts";
import { explainUnanswered } from "./silence.ts";

/** Explains a request to n1 that times out, after `addMessages` has added what happens meanwhile. */
function explainTimeout(addMessages: (script: Script) => void): string {
  const script = new Script();
  script.operation(10, 3, "n1", "generate", null, { at: 12, type: "info", error: keyword("net-timeout") });
  // Move the completion to the end, after the added messages.
  const completion = script.events.pop();
  if (completion === undefined) throw new Error("the script has an operation");
  addMessages(script);
  if (completion.kind !== "op") throw new Error("an operation ends last");
  const events = [...script.events, { ...completion, at: 5e9, op: { ...completion.op, time: 5e9 } }];
  const run = runOfEvents(events);
  const { facts } = explainFailedOperation(run, run.history.at(-1) as Operation);
  return render(facts);
}

test("reports a call to a peer that was lost", () => {
  const lost = (script: Script) => script.drop(13, script.lost(12, "n1", "n0", { type: "next", msg_id: 1 }));
  expect(explainTimeout(lost)).toBe('n1 had sent "next" to n0, but the request was lost to a partition.');
});

test("reports a call whose reply was lost", () => {
  const addMessages = (script: Script) => {
    script.message(12, "n1", "n0", { type: "next", msg_id: 1 });
    script.drop(15, script.lost(14, "n0", "n1", { type: "next_ok", in_reply_to: 1 }));
  };
  expect(explainTimeout(addMessages)).toBe(
    'n1 had sent "next" to n0, but the reply was lost to a partition.',
  );
});

test("reports a call that the peer did not answer", () => {
  const ask = (script: Script) => void script.message(12, "n1", "n0", { type: "next", msg_id: 1 });
  expect(explainTimeout(ask)).toBe('n1 had sent "next" to n0, which did not reply in time.');
});

test("blames no call that returned, or that may belong to another request", () => {
  const none = "n1 did not reply.";
  expect(explainTimeout(() => {})).toBe(none);
  const answered = (script: Script) => {
    script.message(12, "n1", "n0", { type: "next", msg_id: 1 });
    script.message(14, "n0", "n1", { type: "next_ok", in_reply_to: 1 });
  };
  expect(explainTimeout(answered)).toBe(none);
  const another = (script: Script) => {
    script.message(12, "n2", "n1", { type: "news" });
    script.drop(16, script.lost(15, "n1", "n0", { type: "news" }));
  };
  expect(explainTimeout(another)).toBe(none);
});

test("does not take a lost heartbeat for a call", () => {
  const beat = (script: Script) => script.drop(301, script.lost(300, "n1", "n0", { type: "heartbeat" }));
  expect(explainTimeout(beat)).toBe("n1 did not reply.");
});

test("reports a node that was down", () => {
  const exits = (script: Script) => {
    script.fault(5, "n1", { fault: "exited", code: 1, signal: null, stdout: [], stderr: [] });
    script.events.push({ kind: "drop", at: 11e6, id: 0, reason: "down" });
  };
  expect(explainTimeout(exits)).toBe("n1 was down.");
});

test.each([
  ["blames no lost call if a request also hung after its call had returned", "gossip", ""],
  ["blames a lost call if another request hung without making a call", null, "lost to a partition"],
  ["blames a lost call if another request hung after another type of call", "store", "lost to a partition"],
])("%s", (_, type, cause) => {
  const builder = new RunBuilder();
  const cutOff = builder.callBroadcast("n0", 1);
  builder.drop(builder.sendInFlight("n0", "n2", { type: "gossip", msg_id: 1 }));
  const other = builder.callBroadcast("n0", 2);
  if (type !== null) {
    builder.send("n0", "n1", { type, msg_id: 2 });
    builder.send("n1", "n0", { type: `${type}_ok`, in_reply_to: 2 });
  }
  builder.timeOut(other, cutOff);
  const run = runOfEvents(builder.events);
  const [request] = run.messages.values();
  const failure = run.history.at(-1);
  if (request === undefined || failure === undefined) throw new Error("the run has a request");
  for (const { facts } of [explainFailedOperation(run, failure), explainUnanswered(run, request)])
    expect(/lost to a partition/.exec(render(facts))?.[0] ?? "").toBe(cause);
});

test.each([
  ["fail", keyword("connection-refused"), "Its error was :connection-refused."],
  ["info", "no leader", 'Its error was "no leader".'],
  ["fail", { type: keyword("conflict") }, "Its error was {:type :conflict}."],
  ["fail", null, "n1 returned an error without a reason."],
] as const)(
  "quotes the error of another tool's %s, without blaming the node: %o",
  (type, error, expected) => {
    const script = new Script();
    script.operation(10, 3, "n1", "generate", null, { at: 12, type, error });
    const run = runOfEvents(script.events);
    expect(render(explainFailedOperation(run, run.history.at(-1) as Operation).facts)).toBe(expected);
  },
);
