import { parseTestArguments, workloadFor } from "@gossip-glomers/engine";
import type { ExactRecord, TraceEvent } from "@gossip-glomers/history";
import { keyword } from "@gossip-glomers/history";
import type { Workload } from "@gossip-glomers/simulator";
import { expect, test } from "vitest";
import { readAgain, splice } from "./judge-again.ts";
import { MockPeers } from "./mock-peers.ts";
import { type Line, transcriptOf } from "./transcript.ts";

const POLL = { f: "poll", value: null };
const GENERATE = { f: "generate", value: null };

/** `c1` asks `n0` for these things, one after the other; each answer is what it asked for, or null if none came. */
function run(
  ...talk: readonly { f: string; value: null; request: ExactRecord; answer: ExactRecord | null }[]
): readonly TraceEvent[] {
  return talk.flatMap(({ f, value, request, answer }, place): readonly TraceEvent[] => {
    const [at, id, index, number] = [place * 10, place * 2, place * 2, place + 1];
    const op = { process: 0, f, value } as const;
    const carrier = { client: "c1", node: "n0", request: id };
    const sent: readonly TraceEvent[] = [
      { kind: "op", at, op: { ...op, index, time: at, type: "invoke" } },
      { kind: "send", at, id, src: "c1", dest: "n0", body: { ...request, msg_id: number } },
      { kind: "recv", at, id },
    ];
    if (answer === null)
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
        body: { ...answer, in_reply_to: number },
      },
      { kind: "recv", at: at + 1, id: id + 1 },
      {
        ...{ kind: "op", at: at + 2, ...carrier, reply: id + 1 },
        op: { ...op, index: index + 1, time: at + 2, type: "ok", value: "as it was" },
      },
    ];
  });
}

function workloadOf(name: string): Workload {
  return workloadFor(parseTestArguments(["-w", name, "--bin", "node"]));
}

/** How the operations ended, had the node written what it writes in `now`. */
async function endings(old: readonly TraceEvent[], now: readonly TraceEvent[], workload: Workload) {
  const transcript: readonly Line[] = transcriptOf(old, "n0");
  const peers = new MockPeers(transcript);
  for (const line of transcriptOf(now, "n0")) if (line.kind === "output") peers.hear(line);
  const requests = transcript.flatMap((line) => (line.kind === "input" ? [line.message] : []));
  const events = await readAgain(splice(old, "n0", peers.pairs), old, { node: "n0", requests, workload });
  return events.flatMap((event) =>
    event.kind === "op" && event.op.type !== "invoke" ? [[event.op.type, event.op.value]] : [],
  );
}

const generate = (id: number | null) => ({
  ...GENERATE,
  request: { type: "generate" },
  answer: id === null ? null : { type: "generate_ok", id },
});

test("other ids are read, and the same ones stay as they were read", async () => {
  const old = run(generate(1), generate(1), generate(5));
  const now = run(generate(8), generate(8), generate(5));
  expect(await endings(old, now, workloadOf("unique-ids"))).toEqual([
    ["ok", 8],
    ["ok", 8],
    ["ok", "as it was"],
  ]);
});

test("a request may be answered now that was not, and the other way round", async () => {
  const old = run(generate(1), generate(null));
  const now = run(generate(null), generate(2));
  expect(await endings(old, now, workloadOf("unique-ids"))).toEqual([
    ["info", null],
    ["ok", 2],
  ]);
});

test("a poll that finds something only now is whole, though nobody committed it", async () => {
  const poll = (msgs: ExactRecord) => ({
    ...POLL,
    request: { type: "poll" },
    answer: { type: "poll_ok", msgs },
  });
  const workload = workloadOf("kafka");
  expect(await endings(run(poll({})), run(poll({ k: [[0, 7]] })), workload)).toEqual([
    ["ok", [[keyword("poll"), new Map([["k", [[0, 7]]]])]]],
  ]);
});

test("what the node tells others now is in the new run, at its time", () => {
  const tell = (dest: string, id: number): readonly TraceEvent[] => [
    { kind: "send", at: id, id, src: "n0", dest, body: { type: "tell" } },
    { kind: "recv", at: id, id },
  ];
  const later: TraceEvent = { kind: "log", at: 9, node: "n1", line: "later" };
  const peers = new MockPeers(transcriptOf(tell("n1", 1), "n0"));
  for (const line of transcriptOf([...tell("n1", 1), ...tell("n2", 2)], "n0"))
    if (line.kind === "output") peers.hear(line);
  const events = splice([...tell("n1", 1), later], "n0", peers.pairs);
  expect(events.map((event) => ("dest" in event ? event.dest : event.kind))).toEqual([
    "n1",
    "recv",
    "n2",
    "recv",
    "log",
  ]);
});
