/** Maelstrom records less than our simulator, so an event missing from its runs may still have happened. */
import { type Run, runOfEvents } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";
import { areNodesIsolated } from "../causes/isolated-nodes.ts";
import { findTopic } from "../finding/topic.ts";
import { explainLocalAnswer } from "../linearizability/local-answer.ts";
import { listRegisterCalls } from "../linearizability/operations.ts";
import { completeStory } from "../steps/complete-story.ts";
import { messageStep, replyStep } from "../steps/steps.ts";
import { explainMissingReplies } from "../triage/no-reply.ts";
import { phrase } from "../wording/phrase.ts";
import { render } from "../wording/render.ts";
import { explainMaelstromCrash } from "./maelstrom-crash.ts";

function reconstruct({ events }: RunBuilder): Run {
  return { ...runOfEvents(events), isReconstructed: true };
}

test("only a log with timestamps shows that a node wrote nothing", () => {
  const builder = new RunBuilder();
  const skipped = builder.callAdd("n0", 1);
  builder.reply(builder.callAdd("n0", 2), { type: "add_ok" });
  builder.timeOut(skipped);
  const explain = (run: Run) => explainMissingReplies(run)[0]?.story.because;
  expect(explain(runOfEvents(builder.events))).toBe("n0 wrote nothing to stderr at that time.");
  expect(explain(reconstruct(builder))).toBe("");
  builder.wait(1).log("n0", "the tail of a trimmed log");
  expect(explain(runOfEvents(builder.events))).toBe("");
});

test.each([
  { inputs: ["client"], line: "panic: no", drawnCount: 0 },
  { inputs: ["peer", "client"], line: "panic: no", drawnCount: 0 },
  { inputs: ["peer"], line: "panic: no", drawnCount: 0 },
  { inputs: ["client"], line: 'handling "broadcast"', drawnCount: 0 },
  { inputs: ["client"], line: `panic: can't decode "broadcast"`, drawnCount: 1 },
])(
  "an exit with $line after messages from $inputs draws $drawnCount of them",
  ({ inputs, line, drawnCount }) => {
    const builder = new RunBuilder();
    builder.reply(builder.callBroadcast("n0", 1), { type: "broadcast_ok" });
    if (inputs.includes("peer")) builder.wait(500).send("n1", "n0", { type: "gossip" });
    if (inputs.includes("client")) builder.wait(500).callBroadcast("n0", 2);
    const crash = { kind: "node-exited", node: "n0", status: 1, stdout: [], stderr: [line] } as const;
    const [finding] = explainMaelstromCrash(crash, { run: reconstruct(builder), nodeLogs: new Map() });
    expect(finding?.story.steps).toHaveLength(drawnCount);
    expect(finding?.summary.includes("never replied")).toBe(drawnCount > 0);
    expect(finding?.summary).not.toContain("It had");
    expect(finding?.story.phrases.because.map(({ id }) => id)).not.toContain("advice-run-until-killed");
  },
);

test.each([true, false])(
  "a node answered alone only if no peer knew the client (forwarded: %s)",
  (isForwarded) => {
    const builder = new RunBuilder();
    builder.reply(builder.callRegister("n0", { type: "write", key: 0, value: 1 }), { type: "write_ok" });
    const call = builder.callRegister("n1", { type: "read", key: 0 });
    if (isForwarded) builder.send("n1", "n0", { type: "forward", client: call.client, key: 0 });
    builder.reply(call, { type: "read_ok", value: 2 }, { type: "ok", value: [0, 2] });
    const run = reconstruct(builder);
    const [write, read] = listRegisterCalls(run);
    expect((write && read && explainLocalAnswer(run, read, write)) === undefined).toBe(isForwarded);
  },
);

test("nodes that forward requests in a client's name are not isolated", () => {
  const builder = new RunBuilder();
  const { client, msgId } = builder.callAdd("n1", 1);
  expect(areNodesIsolated(reconstruct(builder))).toBe(true);
  builder.send(client, "n0", { type: "add", delta: 1, msg_id: msgId });
  expect(areNodesIsolated(reconstruct(builder))).toBe(false);
});

test.each([
  { isForwarded: true, isFromMaelstrom: true, replier: "a node" },
  { isForwarded: true, isFromMaelstrom: false, replier: "n1" },
  { isForwarded: false, isFromMaelstrom: true, replier: "n1" },
])("a step names the replier only if the run proves it: %o", ({ isForwarded, isFromMaelstrom, replier }) => {
  const builder = new RunBuilder();
  const call = builder.callRegister("n1", { type: "read", key: 0 });
  if (isForwarded) builder.send("n1", "n0", { type: "forward", client: call.client, key: 0 });
  builder.reply(call, { type: "read_ok", value: 2 }, { type: "ok", value: [0, 2] });
  const run = isFromMaelstrom ? reconstruct(builder) : runOfEvents(builder.events);
  const steps = listRegisterCalls(run).map(({ end }) => replyStep(run, end, { isWrong: true }));
  expect(steps.map((step) => render(step.phrase))).toEqual([`${replier} returns 2`]);
  const { quotes } = completeStory(run, steps, findTopic(run, phrase("case-unexplained"), steps), false);
  expect(quotes.some(({ id }) => id === "detail-unproven-replier")).toBe(replier !== "n1");
});

function listDrawnMessages(builder: RunBuilder, line: string): readonly unknown[] {
  const crash = { kind: "node-exited", node: "n0", status: 1, stdout: [], stderr: [line] } as const;
  const [finding] = explainMaelstromCrash(crash, { run: reconstruct(builder), nodeLogs: new Map() });
  return finding?.story.steps.map(({ message }) => message) ?? [];
}

test.each([
  ["panic: unknown message type: read", true],
  ["Error: No handler for read", true],
  ['Error: Unsupported("type \\"read\\"")', true],
  ["Unhandled TypeError: Cannot read properties of undefined", false],
  ["panic: failed to read", false],
])("an exit with %s names the open read: %s", (line, isNamed) => {
  const builder = new RunBuilder();
  builder.reply(builder.callBroadcast("n0", 1), { type: "broadcast_ok" });
  const { request } = builder.call("n0", { type: "read" });
  expect(listDrawnMessages(builder, line)).toEqual(isNamed ? [request] : []);
});

test.each([
  ['{:id=>3, :src=>"n2", :body=>{:type=>"sync"}}', 3],
  ["{ id: 3, src: 'n2', body: { type: 'sync' } }", 3],
  ['{:id 3, :src "n2", :body {:type "sync"}}', 3],
  ['"sync"', 2],
])("of several messages without a handler, %s identifies message %d", (quoted, id) => {
  const builder = new RunBuilder();
  builder.reply(builder.callBroadcast("n0", 1), { type: "broadcast_ok" });
  for (const peer of ["n1", "n2", "n3"]) builder.wait(1).send(peer, "n0", { type: "sync" });
  expect(listDrawnMessages(builder, `No handler for ${quoted}`)).toEqual([id]);
});

test.each([true, false])("a cut says when it began if it is drawn after its drop (%s)", (isEarly) => {
  const builder = new RunBuilder();
  const gossip = () => builder.wait(1).sendInFlight("n1", "n0", { type: "gossip" });
  builder.nemesis("start-partition", null);
  const early = gossip();
  builder.nemesis("start-partition", ["isolated", new Map([["n0", new Set(["n1"])]])]);
  const lost = isEarly ? early : gossip();
  builder.drop(lost);
  const run = reconstruct(builder);
  const own = [messageStep(run, lost)];
  const { steps } = completeStory(run, own, findTopic(run, phrase("case-unexplained"), own), false);
  const cut = steps.find(({ role }) => role === "cut");
  expect(cut?.phrase.id === "step-starting-after").toBe(isEarly);
});
