import { checkSetFull } from "@gossip-glomers/checkers";
import type { ExactRecord } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { RunBuilder } from "../../test/run-builder.ts";

const STEP_MS = 100;
const DURATION_MS = 15_000;

/** The times at which clients broadcast the values 0, 1, 2, … to n0. */
const BROADCAST_TIMES_MS = [0, 300, 700, 1100, 1500, 1800, 2200, 2600];

interface Moment {
  readonly nowMs: number;
  /** For each value at n0, the time since its broadcast. */
  readonly agesMs: readonly number[];
}

interface Protocol {
  /** Returns the payloads that n0 sends n1. */
  listPayloads(moment: Moment): readonly ExactRecord[];
  readonly lacksMsgId?: true;
  readonly answeredMsgId?: number;
}

function explain({ listPayloads, lacksMsgId, answeredMsgId }: Protocol): string | undefined {
  const run = new RunBuilder();
  let msgId = 0;
  for (let nowMs = 0; nowMs <= DURATION_MS; nowMs += STEP_MS) {
    const value = BROADCAST_TIMES_MS.indexOf(nowMs);
    if (value >= 0) run.reply(run.callBroadcast("n0", value), { type: "broadcast_ok" });
    const agesMs = BROADCAST_TIMES_MS.map((atMs) => nowMs - atMs).filter((ageMs) => ageMs >= 0);
    for (const payload of listPayloads({ nowMs, agesMs })) {
      msgId += 1;
      run.send("n0", "n1", { type: "gossip", ...payload, ...(lacksMsgId ? {} : { msg_id: msgId }) });
      if (msgId === answeredMsgId) run.send("n1", "n0", { type: "gossip_ok", in_reply_to: msgId });
    }
    run.wait(STEP_MS);
  }
  return run.diagnose(checkSetFull).find(({ kind }) => kind === "endless-retries")?.story.because;
}

/** Sends each value in a message of its own whenever `isDue` says so. */
function sendEachValue(isDue: (ageMs: number, nowMs: number, value: number) => boolean): Protocol {
  return {
    listPayloads: ({ nowMs, agesMs }) =>
      agesMs.flatMap((ageMs, message) => (isDue(ageMs, nowMs, message) ? [{ message }] : [])),
  };
}

const retryEverySecond = sendEachValue((ageMs) => ageMs % 1000 === 0);

test.each<[string, Protocol]>([
  ["every second", retryEverySecond],
  ["with backoff", sendEachValue((ageMs) => [0, 200, 600].includes(ageMs) || ageMs % 1400 === 0)],
])("warns of requests that are never answered, and are retried %s until the end", (_, protocol) => {
  expect(explain(protocol)).toBe(
    "No gossip request between nodes ever got a reply. At the end, n0 was still resending 8 of them to n1.",
  );
});

test.each<[string, Protocol]>([
  ["heartbeats", { listPayloads: () => [{}] }],
  ["the whole state on a timer", { listPayloads: ({ agesMs }) => [{ messages: [...agesMs.keys()] }] }],
  ["each value on one timer", sendEachValue((_, nowMs) => nowMs % 1000 === 0)],
  ["each value at once, and then on one timer", sendEachValue((age, now) => age === 0 || now % 1000 === 0)],
  [
    "one value after another on a timer",
    { listPayloads: ({ nowMs, agesMs }) => [{ message: (nowMs / STEP_MS) % agesMs.length }] },
  ],
  ["retries that give up", sendEachValue((ageMs) => ageMs % 1000 === 0 && ageMs < 8000)],
  ["messages that ask for no reply", { ...retryEverySecond, lacksMsgId: true }],
  ["requests of which one was answered", { ...retryEverySecond, answeredMsgId: 3 }],
])("does not warn of a node that sends %s", (_, protocol) => {
  expect(explain(protocol)).toBeUndefined();
});
