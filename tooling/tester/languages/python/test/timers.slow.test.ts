/** A timer's lines form an execution of their own, even if a message arrives at the instant at which it fires. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { typeOf } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { loadJudged } from "./record-python.ts";
import { describeOnPythons } from "./run-python.ts";

/** The timers of all nodes fire together, so one node's "tick" arrives in the turn of the next node's timer. */
function createNode(start: string): string {
  return `
    import asyncio, json, sys, threading, time

    ids = {"self": None, "all": []}
    lock = threading.Lock()

    def send(dest, body):
        sys.stdout.write(json.dumps({"src": ids["self"], "dest": dest, "body": body}) + "\\n")
        sys.stdout.flush()

    def tick():
        with lock:
            for peer in ids["all"]:
                if peer != ids["self"]:
                    send(peer, {"type": "tick"})

    def read():
        for line in sys.stdin:
            message = json.loads(line)
            body = message["body"]
            with lock:
                if body["type"] == "init":
                    ids.update(self=body["node_id"], all=body["node_ids"])
                    send(message["src"], {"type": "init_ok", "in_reply_to": body["msg_id"]})
                if body["type"] == "generate":
                    send(message["src"], {"type": "generate_ok", "in_reply_to": body["msg_id"], "id": message["id"]})

    def repeat(action):
        while True:
            time.sleep(0.1)
            action()

    async def tick_async():
        tick()

    async def repeat_async(wrap):
        while True:
            await asyncio.sleep(0.1)
            await wrap(tick_async())

    threading.Thread(target=read, daemon=True).start()
    ${start}`;
}

describeOnPythons("a recorded timer", (createProgram) => {
  test.each([
    ["a new thread", "repeat(lambda: threading.Thread(target=tick).start())"],
    ["a new task", "asyncio.run(repeat_async(asyncio.create_task))"],
    ...includeIfNightly(
      ["a thread", "repeat(tick)"],
      ["a task", "asyncio.run(repeat_async(lambda coroutine: coroutine))"],
    ),
  ])("that runs in %s is not attributed to a message", async (_, start) => {
    const recorder = new Recorder();
    const runProgram = loadJudged(createProgram(createNode(start)));
    const { run } = await runProgram("--node-count 3 --rate 5 --time-limit 2", 1, recorder);
    const ticks = [...run.messages.values()].filter((message) => typeOf(message) === "tick");
    const messages = new Set(ticks.map(({ id }) => id));
    const senders = recorder
      .select({ messages, visits: [] })
      .filter(({ lines }) => lines.some((line) => line.messages.some((id) => messages.has(id))));
    expect(new Set(senders.map(({ message }) => message))).toEqual(new Set([null]));
  });
});
