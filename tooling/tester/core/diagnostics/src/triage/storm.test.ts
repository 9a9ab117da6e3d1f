import { type Checker, checkCounter, checkSetFull, hasResendingStorm } from "@gossip-glomers/checkers";
import { type ExactRecord, runOfEvents, typeOf } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

const GOSSIP = { type: "gossip", message: 7 };

/** Ten operations keep the storms below the limit on messages per operation. */
function startBroadcast(): RunBuilder {
  const run = new RunBuilder();
  for (let message = 0; message < 10; message++) {
    run.reply(run.callBroadcast("n0", message), { type: "broadcast_ok" });
  }
  return run;
}

function explainStorm(run: RunBuilder, checker: Checker = checkSetFull): string | undefined {
  return run.diagnose(checker).find(({ kind }) => kind === "flood")?.story.because;
}

/** n0 sends n1 the gossip, and n1 sends it back as soon as it has arrived. */
function sendThereAndBack(run: RunBuilder, { latencyMs }: { readonly latencyMs: number }): void {
  const there = run.sendInFlight("n0", "n1", GOSSIP);
  run.wait(latencyMs).deliver(there);
  const back = run.sendInFlight("n1", "n0", GOSSIP);
  run.wait(latencyMs).deliver(back);
}

function bounce(run: RunBuilder, { rounds }: { readonly rounds: number }): RunBuilder {
  for (let round = 0; round < rounds; round++) {
    sendThereAndBack(run, { latencyMs: 50 });
  }
  return run;
}

test("a value that bounces at the pace of the latency is a storm", () => {
  expect(explainStorm(bounce(startBroadcast(), { rounds: 30 }))).toBe(
    "n0 sent n1 the same message 30 times in 2.9 s. The message is forwarded in a loop: 30 copies from other nodes reached n0.",
  );
});

test("a storm does not hide that no final read succeeded, which is why the run has no verdict", () => {
  const run = startBroadcast();
  const messages = Array.from({ length: 10 }, (_, value) => value);
  run.reply(run.call("n0", { type: "read" }), { type: "read_ok", messages }, { type: "ok", value: messages });
  bounce(run, { rounds: 20 });
  const read = run.call("n0", { type: "read" });
  bounce(run, { rounds: 60 }).timeOut(read);
  const findings = run.diagnose(checkSetFull);
  expect(findings[0]?.kind).toBe("flood");
  expect(findings.map(({ kind }) => kind)).toContain("no-final-read");
});

test("a circulating value is a storm although it passes some links only rarely", () => {
  const run = bounce(startBroadcast(), { rounds: 20 }).wait(10);
  run.send("n2", "n0", GOSSIP);
  run.send("n0", "n2", GOSSIP);
  // These rounds take just under a second, so the run's last second starts with the messages between n0 and
  // n2.
  for (let round = 0; round < 10; round++) sendThereAndBack(run, { latencyMs: 49.9 });
  expect(explainStorm(run)).toContain("the same message 30 times");
});

test("a circulating value is a storm although a younger one is more frequent at the end", () => {
  const run = bounce(startBroadcast(), { rounds: 30 });
  for (let round = 0; round < 15; round++) {
    run.send("n2", "n3", { ...GOSSIP, message: 9 });
    run.send("n3", "n2", { ...GOSSIP, message: 9 });
  }
  expect(explainStorm(run)).toContain("n0 sent n1 the same message 30 times");
});

test("a value that stops bouncing by itself is not a storm", () => {
  const run = bounce(startBroadcast(), { rounds: 30 }).wait(2_000);
  run.log("n0", "idle");
  expect(explainStorm(run)).toBeUndefined();
});

test("timers that resend a value are not a storm", () => {
  const run = startBroadcast();
  for (let round = 0; round < 60; round++) {
    sendThereAndBack(run, { latencyMs: 1 });
    run.wait(98);
  }
  expect(explainStorm(run)).toBeUndefined();
});

test("timers whose period is just above the latency are not a storm", () => {
  // The client's value waits for n0's next tick.
  const run = startBroadcast().wait(100);
  for (let tick = 0; tick < 30; tick++) {
    const copies = [run.sendInFlight("n0", "n1", GOSSIP), run.sendInFlight("n1", "n0", GOSSIP)];
    run.wait(170);
    for (const copy of copies) run.deliver(copy);
    run.wait(30);
  }
  expect(explainStorm(run)).toBeUndefined();
});

/** n1 and n0 take turns to reply to the previous message, 40 times. */
function replyInTurns(run: RunBuilder, readFields: (hop: number) => { [name: string]: number }): RunBuilder {
  run.send("n0", "n1", { type: "gossip", msg_id: 0 });
  for (let hop = 1; hop <= 40; hop++) {
    const body = { type: "ack", msg_id: hop, in_reply_to: hop - 1, ...readFields(hop) };
    if (hop % 2 === 1) run.wait(50).send("n1", "n0", body);
    else run.wait(50).send("n0", "n1", body);
  }
  return run;
}

test("equal replies to replies are a storm", () => {
  expect(explainStorm(replyInTurns(startBroadcast(), () => ({})))).toBe(
    "n1 and n0 reply to each other's replies, 40 times in a row. Do not reply to a message that has in_reply_to.",
  );
});

test("a dialogue of replies that makes progress is not a storm", () => {
  expect(explainStorm(replyInTurns(startBroadcast(), (hop) => ({ next: hop })))).toBeUndefined();
});

test("an add that a node forwards to itself is not said to come back from others", () => {
  const run = new RunBuilder();
  run.reply(run.callAdd("n0", 2), { type: "add_ok" });
  for (let copy = 0; copy < 200; copy++) run.wait(1).send("n0", "n0", { type: "add", delta: 2 });
  expect(explainStorm(run, checkCounter)).toBe("n0 sent itself the same message 200 times in 199 ms.");
});

test("retries that ignore their acknowledgements name the reply", () => {
  const run = startBroadcast();
  for (let copy = 0; copy < 600; copy++) {
    run.wait(5).send("n0", "n1", { ...GOSSIP, msg_id: copy });
    run.send("n1", "n0", { type: "gossip_ok", in_reply_to: copy });
  }
  // The count is 599 because the node resent nothing after the last reply.
  expect(explainStorm(run)).toContain('It kept resending after it had received "gossip_ok" for 599 of them.');
});

/** n0 and n1 each resend `gossip` on a timer, although the other acknowledges it. n1's timer follows n0's. */
function resendOnTimers(gossip: ExactRecord): RunBuilder {
  const run = startBroadcast();
  for (let tick = 0; tick < 300; tick++) {
    run.wait(10).send("n0", "n1", { ...gossip, msg_id: tick });
    run.send("n1", "n0", { type: "gossip_ok", in_reply_to: tick });
    run.send("n1", "n0", { ...gossip, msg_id: tick });
    run.send("n0", "n1", { type: "gossip_ok", in_reply_to: tick });
  }
  return run;
}

test("two retry timers are not called a loop, although each node keeps receiving the message", () => {
  expect(explainStorm(resendOnTimers(GOSSIP))).toBe(
    'n0 sent n1 the same message 300 times in 3.0 s. It kept resending after it had received "gossip_ok" for 299 of them.',
  );
});

test("nodes that poll each other with a constant field are not said to forward", () => {
  const run = startBroadcast();
  const pull = { type: "pull", version: 2 };
  for (let round = 0; round < 600; round++) {
    run.wait(1).send("n0", "n1", { type: "pull_ok", in_reply_to: round - 1 });
    run.send("n0", "n1", { ...pull, msg_id: round });
    run.wait(1).send("n1", "n0", { type: "pull_ok", in_reply_to: round });
    run.send("n1", "n0", { ...pull, msg_id: round });
  }
  expect(explainStorm(run)).toMatch(/the same message 600 times(?!.*forwarded)/);
});

test("a loop keeps its sentence although each copy waits in a busy node's input", () => {
  const run = startBroadcast();
  for (let hop = 0; hop < 600; hop++) {
    const sender = hop % 2 === 0 ? "n0" : "n1";
    const receiver = hop % 2 === 0 ? "n1" : "n0";
    run.send(sender, receiver, { ...GOSSIP, msg_id: hop });
    run.wait(5).send(receiver, sender, { type: "gossip_ok", in_reply_to: hop });
  }
  expect(explainStorm(run)).toContain("forwarded in a loop");
});

test("resending a client's value is a reason to stop a run, but gossiping the whole state is not", () => {
  const isStopped = (gossip: ExactRecord) => hasResendingStorm(runOfEvents(resendOnTimers(gossip).events));
  expect(isStopped(GOSSIP)).toBe(true);
  expect(isStopped({ type: "gossip", messages: [0, 1, 2] })).toBe(false);
});

test("a storm of retries shows the earliest message with the mistake, and not the most repeated", () => {
  const run = startBroadcast();
  for (let message = 0; message < 50; message++) {
    for (let copy = 0; copy < message; copy++) run.send("n0", "n1", { ...GOSSIP, message, msg_id: message });
    run.wait(10);
  }
  expect(listStormSteps(run)).toEqual([
    'n0 sends n1 "gossip": message 21',
    'n0 sends n1 "gossip": message 21 !',
  ]);
});

test("retries that never wait for a reply are counted", () => {
  const run = startBroadcast();
  for (let copy = 0; copy < 1_100; copy++) run.wait(1).send("n0", "n1", { ...GOSSIP, msg_id: copy });
  run.send("n1", "n0", { type: "gossip_ok", in_reply_to: 0 });
  expect(explainStorm(run)).toContain("1100 copies were sent before any reply had arrived.");
});

function listStormSteps(run: RunBuilder): readonly string[] {
  const storm = run.diagnose(checkSetFull).find(({ kind }) => kind === "flood");
  return (storm?.story.steps ?? []).map(({ sentence, isRootCause }) =>
    isRootCause ? `${sentence} !` : sentence,
  );
}

test("a loop whose cas is refused shows what is stored, the cas and its refusal", () => {
  const run = startBroadcast();
  for (let turn = 0; turn < 300; turn++) {
    run.wait(1).send("n0", "lin-kv", { type: "read", key: "log", msg_id: 2 * turn });
    run.send("lin-kv", "n0", { type: "read_ok", value: [7], in_reply_to: 2 * turn });
    run.send("n0", "lin-kv", { type: "cas", key: "log", from: null, to: [8], msg_id: 2 * turn + 1 });
    run.send("lin-kv", "n0", { type: "error", code: 22, in_reply_to: 2 * turn + 1 });
  }
  expect(listStormSteps(run)).toMatchInlineSnapshot(`
    [
      "lin-kv replies to n0 that "log" is [7]",
      "n0 asks lin-kv to set "log" from nothing to [8] !",
      "lin-kv rejects n0's request to set "log" from nothing to [8]",
      "n0 asks lin-kv for "log"",
    ]
  `);
});

test("a loop that ignores its acknowledgements shows one of them between two copies", () => {
  const run = startBroadcast();
  for (let copy = 0; copy < 600; copy++) {
    run.wait(5).send("n0", "n1", { ...GOSSIP, msg_id: copy });
    run.send("n1", "n0", { type: "gossip_ok", in_reply_to: copy });
  }
  expect(listStormSteps(run)).toEqual([
    'n0 sends n1 "gossip": message 7',
    'n1 sends n0 "gossip_ok"',
    'n0 sends n1 "gossip": message 7 !',
  ]);
});

test("a loop whose acknowledgements are lost shows one of them", () => {
  const run = startBroadcast();
  for (let copy = 0; copy < 600; copy++) {
    run.wait(5).send("n0", "n1", { ...GOSSIP, msg_id: copy });
    run.drop(run.sendInFlight("n1", "n0", { type: "gossip_ok", in_reply_to: copy }));
  }
  expect(listStormSteps(run)).toMatchInlineSnapshot(`
    [
      "n0 sends n1 "gossip": message 7",
      "n1 sends n0 "gossip_ok", but the message is lost !",
      "n0 sends n1 "gossip": message 7",
    ]
  `);
});

test("a message that is repeated while virtual time stands still is a storm, even before any operation", () => {
  const run = new RunBuilder();
  for (let id = 0; id < 2_000; id++) {
    run.events.push({
      kind: "send",
      at: 0,
      id,
      src: "n0",
      dest: "lin-kv",
      body: { type: "read", key: "lock" },
    });
  }
  const storm = run.diagnose(checkSetFull).find(({ kind }) => kind === "flood");
  expect(storm?.story.headline).toBe("Message storm: the nodes sent 2000 messages without a pause.");
  expect(storm?.story.because).toContain("n0 sent lin-kv the same message 2000 times");
});

test("a storm leads a reply that the library has refused, as it would lead one that was sent", () => {
  const run = bounce(startBroadcast(), { rounds: 30 });
  const read = run.call("n0", { type: "read" });
  const body = { type: "read_ok", in_reply_to: read.msgId, messages: "none" };
  const thrown = {
    origin: "handler",
    message: "TypeError: the handler returned an invalid read_ok",
    frames: [],
    lineCount: 1,
    request: read.request,
    invalidReply: { body, note: null },
  } as const;
  run.events.push({ kind: "log", at: run.events.at(-1)?.at ?? 0, node: "n0", line: "ERROR", thrown });
  run.reply(read, { type: "error", code: 13 }, { type: "info" });
  const lateRead = run.call("n0", { type: "read" });
  bounce(run, { rounds: 60 }).timeOut(lateRead);
  const [first, second] = run.diagnose(checkSetFull);
  expect([first?.kind, second?.kind]).toEqual(["flood", "uncaught-error"]);
});

function summarizeStorm(run: RunBuilder) {
  const { story } = run.diagnose(checkSetFull).find(({ kind }) => kind === "flood") ?? expect.unreachable();
  const marked = runOfEvents(run.events).messages.get(
    story.steps.find(({ isRootCause }) => isRootCause)?.message ?? -1,
  );
  return { facts: story.phrases.because.map(({ id }) => id), marked: marked && typeOf(marked) };
}

test("a repeated request without fields is not mistaken for an acknowledgement", () => {
  const run = startBroadcast();
  for (let round = 0; round < 600; round++) {
    run.wait(1).send("n0", "n1", { type: "pull" });
    run.send("n1", "n0", { type: "state", round });
  }
  expect(summarizeStorm(run).marked).toBe("pull");
});
