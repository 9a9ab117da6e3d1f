import { parseTestArguments, selectWorkload } from "@gossip-glomers/engine";
import type { Workload } from "@gossip-glomers/simulator";
import type { ExactRecord, TraceEvent } from "@gossip-glomers/trace";
import { keyword } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { MockPeers } from "./mock-peers.ts";
import { recomputeOperations } from "./recompute-operations.ts";
import { spliceReplay } from "./splice.ts";
import { extractTranscript, type TranscriptLine } from "./transcript.ts";

const POLL = { f: "poll", value: null };
const GENERATE = { f: "generate", value: null };

/** Builds a trace in which `c1` sends these requests to `n0` in turn. A null reply is a timeout. */
function run(
  ...exchanges: readonly { f: string; value: null; request: ExactRecord; reply: ExactRecord | null }[]
): readonly TraceEvent[] {
  return exchanges.flatMap(({ f, value, request, reply }, position): readonly TraceEvent[] => {
    const at = position * 10;
    const id = position * 2;
    const index = position * 2;
    const msgId = position + 1;
    const op = { process: 0, f, value } as const;
    const carrier = { client: "c1", node: "n0", request: id };
    const sent: readonly TraceEvent[] = [
      { kind: "op", at, op: { ...op, index, time: at, type: "invoke" } },
      { kind: "send", at, id, src: "c1", dest: "n0", body: { ...request, msg_id: msgId } },
      { kind: "recv", at, id },
    ];
    if (reply === null)
      return [
        ...sent,
        { kind: "op", at: at + 5, ...carrier, op: { ...op, index: index + 1, time: at + 5, type: "info" } },
      ];
    return [
      ...sent,
      {
        kind: "send",
        at: at + 1,
        id: id + 1,
        src: "n0",
        dest: "c1",
        body: { ...reply, in_reply_to: msgId },
      },
      { kind: "recv", at: at + 1, id: id + 1 },
      {
        kind: "op",
        at: at + 2,
        ...carrier,
        reply: id + 1,
        op: { ...op, index: index + 1, time: at + 2, type: "ok", value: "as it was" },
      },
    ];
  });
}

function createWorkloadByName(name: string): Workload {
  return selectWorkload(name).createClients(parseTestArguments(["-w", name, "--bin", "node"]));
}

/** Returns the outcomes of the recorded operations, given the node's outputs in `replayed`. */
async function outcomes(
  recorded: readonly TraceEvent[],
  replayed: readonly TraceEvent[],
  workload: Workload,
) {
  const transcript: readonly TranscriptLine[] = extractTranscript(recorded, "n0");
  const peers = new MockPeers(transcript);
  for (const line of extractTranscript(replayed, "n0")) if (line.kind === "output") peers.observe(line);
  const requests = transcript.flatMap((line) => (line.kind === "input" ? [line.message] : []));
  const events = await recomputeOperations(spliceReplay(recorded, "n0", peers.pairs), recorded, {
    node: "n0",
    requests,
    workload,
  });
  return events.flatMap((event) =>
    event.kind === "op" && event.op.type !== "invoke" ? [[event.op.type, event.op.value]] : [],
  );
}

const generate = (id: number | null) => ({
  ...GENERATE,
  request: { type: "generate" },
  reply: id === null ? null : { type: "generate_ok", id },
});

test("only the operations whose replies changed are recomputed", async () => {
  const recorded = run(generate(1), generate(1), generate(5));
  const replayed = run(generate(8), generate(8), generate(5));
  expect(await outcomes(recorded, replayed, createWorkloadByName("unique-ids"))).toEqual([
    ["ok", 8],
    ["ok", 8],
    ["ok", "as it was"],
  ]);
});

test("a timeout can become a success, and a success a timeout", async () => {
  const recorded = run(generate(1), generate(null));
  const replayed = run(generate(null), generate(2));
  expect(await outcomes(recorded, replayed, createWorkloadByName("unique-ids"))).toEqual([
    ["info", null],
    ["ok", 2],
  ]);
});

test("a poll that newly returns messages succeeds, although no commit was recorded", async () => {
  const poll = (msgs: ExactRecord) => ({
    ...POLL,
    request: { type: "poll" },
    reply: { type: "poll_ok", msgs },
  });
  const workload = createWorkloadByName("kafka");
  expect(await outcomes(run(poll({})), run(poll({ k: [[0, 7]] })), workload)).toEqual([
    ["ok", [[keyword("poll"), new Map([["k", [[0, 7]]]])]]],
  ]);
});

test("a new message is inserted into the trace at its time", () => {
  const gossip = (dest: string, id: number): readonly TraceEvent[] => [
    { kind: "send", at: id, id, src: "n0", dest, body: { type: "tell" } },
    { kind: "recv", at: id, id },
  ];
  const later: TraceEvent = { kind: "log", at: 9, node: "n1", line: "later" };
  const peers = new MockPeers(extractTranscript(gossip("n1", 1), "n0"));
  for (const line of extractTranscript([...gossip("n1", 1), ...gossip("n2", 2)], "n0"))
    if (line.kind === "output") peers.observe(line);
  const events = spliceReplay([...gossip("n1", 1), later], "n0", peers.pairs);
  expect(events.map((event) => ("dest" in event ? event.dest : event.kind))).toEqual([
    "n1",
    "recv",
    "n2",
    "recv",
    "log",
  ]);
});
