import { expect, it } from "vitest";
import { Threads } from "./threads.ts";

const READER = 1;

/** Plays a turn in which the reader reads the messages, and the other threads then run. */
function deliver(threads: Threads, messages: number[], others: number[], text = ""): void {
  threads.beginTurn(messages[0] ?? 0, { messages, text });
  threads.noteRun(READER);
  threads.noteRead();
  for (const id of others) threads.noteRun(id);
}

function wake(threads: Threads, at: number, ...ids: number[]): void {
  threads.beginTurn(at, { messages: [], text: "" });
  for (const id of ids) threads.noteRun(id);
}

it("keeps the message of a handler that gets the reply to its own request", () => {
  const threads = new Threads();
  deliver(threads, [10], [2]);
  deliver(threads, [11], [2], '{"in_reply_to":1}');
  threads.noteSend();
  expect(threads.summarize(2)).toEqual({
    message: 10,
    since: 11,
    isInCall: true,
    isReader: false,
    queued: [],
  });
});

it("gives a worker its latest message, and none after a timer or for several at once", () => {
  const threads = new Threads();
  deliver(threads, [10], [2, 3, 4]);
  deliver(threads, [11], [2]);
  wake(threads, 12, 3);
  deliver(threads, [13, 14], [4]);
  expect([2, 3, 4].map((id) => threads.summarize(id).message)).toEqual([11, null, null]);
});

it("queues later messages behind the main loop, and not behind a background thread", () => {
  const threads = new Threads();
  wake(threads, 0, 2, 3);
  for (const message of [10, 11]) deliver(threads, [message], [2]);
  deliver(threads, [12], [2, 3]);
  for (const message of [13, 14]) deliver(threads, [message], []);
  expect([2, 3].map((id) => threads.summarize(id).queued)).toEqual([[13, 14], []]);
});

it("keeps the messages of a paused handler and of one that has waited for its lock", () => {
  const threads = new Threads();
  deliver(threads, [10], [2]);
  threads.beginPause();
  deliver(threads, [11], [3]);
  wake(threads, 12, 2);
  expect(threads.endPause()).toEqual({ message: 10, overtakenBy: [11] });
  threads.noteRun(3);
  expect(threads.summarize(3).message).toBe(11);
});

it("lets no message overtake a paused main loop that only the reader has seen", () => {
  const threads = new Threads();
  wake(threads, 0, 2);
  deliver(threads, [10], [2]);
  threads.beginPause();
  deliver(threads, [11], []);
  deliver(threads, [12], [3]);
  wake(threads, 13, 2);
  expect(threads.endPause()).toEqual({ message: 10, overtakenBy: [12] });
});
