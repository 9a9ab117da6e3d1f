/** Tests the source lines and values recorded for a Python program and its messages. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { Recorder } from "@gossip-glomers/host/record/recorder";
import { listMisplacedReplies } from "@gossip-glomers/host/testing/misplaced-replies";
import { type ExecutedLine, typeOf } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { loadJudged, readFixture } from "./record-python.ts";
import { describeOnPythons } from "./run-python.ts";

const FLAGS = "--node-count 1 --rate 5 --time-limit 1";

/** A library of the kind that sends what a handler returns. */
const LIBRARY = readFixture("library.py");

/** A node whose functions and whose writer have none of the usual names. */
function createNode(writer: string): string {
  return `
    import asyncio, json, queue, sys, threading

    outbox = queue.Queue()

    def drain():
        while True:
            print(outbox.get(), flush=True)

    async def ship(request, body):
        text = json.dumps({"src": "n0", "dest": request["src"], "body": {**body, "in_reply_to": request["body"]["msg_id"]}})
        ${writer}

    async def on_request(request):
        kind = request["body"]["type"]
        if kind == "init":
            await ship(request, {"type": kind + "_ok"})
        else:
            await ship(request, {"type": kind + "_ok", "id": request["id"]})

    async def main():
        while line := await asyncio.to_thread(sys.stdin.readline):
            await asyncio.create_task(on_request(json.loads(line)))

    threading.Thread(target=drain, daemon=True).start()
    asyncio.run(main())`;
}

/** A node that hands its messages to a thread pool. `ending` is the rest of its handler. */
function createPoolNode(ending: string, submission = "pool.submit(handle, request)"): string {
  return `
    import json, sys
    from concurrent.futures import ThreadPoolExecutor

    seen = {}

    def reply(request, **body):
        body["in_reply_to"] = request["body"]["msg_id"]
        print(json.dumps({"src": request["dest"], "dest": request["src"], "body": body}), flush=True)

    def handle(request):
        kind = request["body"]["type"]
        ${ending}

    pool = ThreadPoolExecutor(max_workers=1)
    for line in sys.stdin:
        request = json.loads(line)
        ${submission}`;
}

const ANSWER_INIT_INLINE = `if request["body"]["type"] == "init":
            reply(request, type="init_ok")
        else:
            pool.submit(handle, request)`;

describeOnPythons("a recorded program", (createProgram) => {
  /** Returns the first reply to "generate", and the lines of its handler that a listing may show. */
  async function record(files: Parameters<typeof createProgram>[0]) {
    const program = createProgram(files);
    const recorder = new Recorder();
    const { events } = await loadJudged(program)(FLAGS, 1, recorder);
    const replies = events
      .filter((event) => event.kind === "send")
      .filter((sent) => typeOf(sent) === "generate_ok");
    const reply = replies[0] ?? expect.unreachable();
    const [execution] = recorder.select({ messages: new Set([reply.id]), visits: [] });
    const lines = (execution?.lines ?? []).filter(
      ({ role, messages }) => role !== "plumbing" || messages.length > 0,
    );
    const quote = ({ file, line }: { file: string; line: number }): string =>
      readFileSync(join(program.root, file), "utf8").split("\n")[line - 1]?.trim() ?? "";
    const print = (line: ExecutedLine): string => {
      const values = line.values.map(
        ({ name, text, before }) => `${name} = ${text}${before ? ` (was ${before})` : ""}`,
      );
      const notes = [...(line.isFalse ? ["false"] : []), ...values, ...line.messages.map(() => "sends")];
      return [quote(line), ...notes].join(" | ");
    };
    return { source: reply.source && quote(reply.source), listing: lines.map(print), lines };
  }

  test.each(["wire", ...includeIfNightly("maelstrom")])(
    "lists a handler's values, and no line of its library (%s.py)",
    async (name) => {
      const node = `
      import dataclasses, enum, threading
      from ${name} import serve

      class Kind(enum.Enum):
          NEW = 1

      @dataclasses.dataclass
      class Entry:
          kind: Kind
          tags: set

      class Counter:
          __slots__ = ("count", "entries", "lock")

          def __init__(self):
              self.count, self.entries, self.lock = 0, {}, threading.Lock()

          def advance(self):
              self.count += 1
              return self.count * 10

      counter = Counter()

      def handle(body):
          number = counter.advance()
          try:
              entry = counter.entries[number]
          except KeyError as error:
              counter.entries[number] = Entry(Kind.NEW, {"a"})
          if number < counter.count:
              return None
          lock = counter.lock
          return {"type": "generate_ok", "id": number}

      serve(handle)`;
      const { source, listing, lines } = await record({ "node.py": node, [`${name}.py`]: LIBRARY });
      expect(listing).toEqual([
        "number = counter.advance() | number = 10",
        "self.count += 1 | self.count = 1 (was 0)",
        "return self.count * 10 | result = 10",
        "entry = counter.entries[number]",
        "except KeyError as error: | error = KeyError(10)",
        'counter.entries[number] = Entry(Kind.NEW, {"a"}) | counter.entries[number] = Entry(kind=Kind.NEW, tags={"a"})',
        "if number < counter.count: | false | number = 10 | counter.count = 1",
        "lock = counter.lock",
        'return {"type": "generate_ok", "id": number} | sends',
      ]);
      expect(lines.at(-1)?.returnsReply).toBe(true);
      // The handler has left the stack, so the trace has no line.
      expect(source).toBeUndefined();
    },
  );

  test.each([
    ...includeIfNightly(["itself", "print(text, flush=True)"]),
    ["through an executor", "await asyncio.to_thread(lambda: print(text, flush=True))"],
    ["through a queue", "outbox.put(text)"],
  ])("names the line that called a helper, which writes %s", async (_, writer) => {
    const { source, listing } = await record(createNode(writer));
    expect(source).toBe('await ship(request, {"type": kind + "_ok", "id": request["id"]})');
    expect(listing).toEqual([`${source} | sends`]);
  });

  /** Returns the messages of a run, and every execution that sent or handled one. */
  async function recordAll(source: string, flags: readonly string[]) {
    const program = createProgram(source);
    const recorder = new Recorder();
    const { events } = await loadJudged(program)(flags, 1, recorder);
    const sent = events.filter((event) => event.kind === "send");
    const executions = recorder.select({ messages: new Set(sent.map(({ id }) => id)), visits: [] });
    const text = readFileSync(join(program.root, "node.py"), "utf8").split("\n");
    return { sent, executions, quote: ({ line }: { line: number }) => text[line - 1]?.trim() };
  }

  const WRITE_THEN_CAS = ["-w", "lin-kv", "--at", "1s n0 write [0 1]", "--at", "2s n0 cas [0 [1 2]]"];
  const SHARED_REPLY = 'reply(request, type=kind + "_ok")';

  test.each([
    [
      "a job",
      `if kind == "init":\n            return reply(request, type="init_ok")\n        ${SHARED_REPLY}`,
      undefined,
    ],
    ...includeIfNightly(["the submitter", SHARED_REPLY, ANSWER_INIT_INLINE]),
    ["the same line", SHARED_REPLY, undefined],
  ])("credits a pool's reply to the job that made it, if %s answers init", async (_, ending, submission) => {
    const flags = [...WRITE_THEN_CAS, "--node-count", "1"];
    const { sent, executions, quote } = await recordAll(createPoolNode(ending, submission), flags);
    const reply = sent.find((message) => typeOf(message) === "cas_ok") ?? expect.unreachable();
    const senders = executions.flatMap(({ lines }) =>
      lines.filter(({ messages }) => messages.includes(reply.id)),
    );
    expect(senders.map(quote)).toEqual([SHARED_REPLY]);
    expect([undefined, SHARED_REPLY]).toContain(reply.source && quote(reply.source));
  });

  test("credits a reply that a writer takes from a queue to the line that returned it", async () => {
    const { source, listing } = await record(`
      import json, queue, sys, threading

      outbox = queue.Queue()

      def drain():
          while True:
              print(json.dumps(outbox.get()), flush=True)

      def initialize(body):
          return {"type": "init_ok"}

      def generate(body):
          return {"type": "generate_ok", "id": body["msg_id"]}

      threading.Thread(target=drain, daemon=True).start()
      for line in sys.stdin:
          request = json.loads(line)
          body = {"init": initialize, "generate": generate}[request["body"]["type"]](request["body"])
          outbox.put({"src": "n0", "dest": request["src"], "body": {**body, "in_reply_to": request["body"]["msg_id"]}})`);
    expect(listing).toContain('return {"type": "generate_ok", "id": body["msg_id"]} | sends');
    expect(source).toBeUndefined();
  });

  test("does not call a pool thread's idle time a wait of its job's last line", async () => {
    const node = createPoolNode(`${SHARED_REPLY}\n        seen[kind] = True`, ANSWER_INIT_INLINE);
    const { executions, quote } = await recordAll(node, [...WRITE_THEN_CAS, "--node-count", "1"]);
    const lines = executions.flatMap(({ lines }) => lines);
    expect(lines.map(quote)).toContain("seen[kind] = True");
    expect(lines.filter(({ waited }) => waited !== undefined).map(quote)).toEqual([]);
  });

  test("records a pool thread that gets only replies under the requests that they answer", async () => {
    const node = `
      import json, sys
      from concurrent.futures import ThreadPoolExecutor

      requests = {}

      def send(src, dest, **body):
          print(json.dumps({"src": src, "dest": dest, "body": body}), flush=True)

      def answer(request, **body):
          send(request["dest"], request["src"], in_reply_to=request["body"]["msg_id"], **body)

      def finish(message):
          answer(requests.pop(message["body"]["in_reply_to"]), type="generate_ok", id=message["id"])

      pool = ThreadPoolExecutor(max_workers=1)
      for line in sys.stdin:
          message = json.loads(line)
          kind = message["body"]["type"]
          if kind == "generate":
              requests[message["id"]] = message
              send(message["dest"], "n1", type="ping", msg_id=message["id"])
          elif kind == "ping_ok":
              pool.submit(finish, message)
          else:
              answer(message, type=kind + "_ok")`;
    const flags = ["--node-count", "2", "--at", "1s n0 generate", "--at", "2s n0 generate"];
    const { sent, executions } = await recordAll(node, flags);
    const listIds = (type: string): number[] =>
      sent.filter((message) => typeOf(message) === type).map(({ id }) => id);
    const handled = listIds("generate_ok").map(
      (id) => executions.find(({ lines }) => lines.some(({ messages }) => messages.includes(id)))?.message,
    );
    expect(handled.slice(0, 2)).toEqual(listIds("generate").slice(0, 2));
  });

  test.each([
    ["time.sleep(3)", ["time.sleep(3)"]],
    ["await asyncio.sleep(3)", []],
    ["time.sleep(0.01)", []],
  ])("tells whether %s has stalled the event loop for most of a wait", async (pause, expected) => {
    const writer = `print(text, flush=True)\n        if "id" in body:\n            ${pause}`;
    const program = createProgram(createNode(writer).replace("sys, threading", "$&, time"));
    const recorder = new Recorder();
    await loadJudged(program)(FLAGS, 1, recorder);
    const wait = { node: "n0", from: 1e9, to: 2e9 };
    const lines = recorder.select({ messages: new Set(), visits: [], wait }).flatMap(({ lines }) => lines);
    const source = readFileSync(join(program.root, "node.py"), "utf8").split("\n");
    const stalled = lines.filter(({ facts }) => facts.some(({ kind }) => kind === "stalled"));
    expect(stalled.map(({ line }) => source[line - 1]?.trim())).toEqual(expected);
  });

  test("lists a decorator that a handler has called", async () => {
    const { listing } = await record({
      "wire.py": LIBRARY,
      "node.py": `
        import functools
        from wire import serve

        def handle(body):
            @functools.cache
            def unused():
                pass
            return {"type": "generate_ok", "id": body["msg_id"]}

        serve(handle)`,
    });
    expect(listing[0]).toBe("@functools.cache");
  });

  test("gives the time of a wait to the line that takes a lock", async () => {
    const { listing, lines } = await record({
      "wire.py": LIBRARY,
      "node.py": `
        import threading
        from wire import serve

        lock = threading.Lock()

        def handle(body):
            lock.acquire()
            threading.Timer(0.05, lock.release).start()
            with lock:
                return {"type": "generate_ok", "id": body["msg_id"]}

        serve(handle)`,
    });
    expect(listing.filter((_, index) => lines[index]?.waited !== undefined)).toEqual(["with lock:"]);
  });

  test("lists a loop at the top of a module, whose state is in its variables", async () => {
    const { source, listing, lines } = await record(`
      import json, sys
      count = 0
      for line in sys.stdin:
          request = json.loads(line)
          body = {"type": "init_ok", "in_reply_to": request["body"]["msg_id"]}
          if request["body"]["type"] == "generate":
              count = count + 1
              body.update(type="generate_ok", id=count)
          print(json.dumps({"src": "n0", "dest": request["src"], "body": body}), flush=True)`);
    expect(listing[0]).toBe("count = count + 1 | count = 1 (was 0)");
    expect(lines.filter(({ role }) => role === "major")).toHaveLength(1);
    expect(source).toMatch(/^print/);
  });

  test("records each turn of a preempted worker apart from other messages", async () => {
    const program = createProgram(`
      import json, sys, threading

      requests, arrived = [], threading.Event()
      count = 0

      def answer(request):
          global count
          count += 1
          body = {"type": request["body"]["type"] + "_ok", "in_reply_to": request["body"]["msg_id"], "id": count}
          print(json.dumps({"src": "n0", "dest": request["src"], "body": body}), flush=True)

      def own():
          while True:
              while not requests:
                  arrived.wait()
                  arrived.clear()
              answer(requests.pop(0))

      threading.Thread(target=own, daemon=True).start()
      for line in sys.stdin:
          requests.append(json.loads(line))
          arrived.set()`);
    const recorder = new Recorder();
    const flags = "--node-count 1 --concurrency 4 --rate 300 --time-limit 2 --preempt 10";
    const { events } = await loadJudged(program)(flags, 1, recorder);
    expect(listMisplacedReplies(recorder, events)).toEqual([]);
  });

  test.each([
    ["is duplicated", "repeat n1->n0 0.1s"],
    ...includeIfNightly(["answers a duplicated request", "repeat n0->n1 0.1s"]),
    ["follows the timeout", "delay n1->n0 700ms"],
  ])("does not record a reply that %s under the request that made the call", async (_, fault) => {
    const program = createProgram(`
      import asyncio, json, sys

      pending = {}

      def send(request, dest, body):
          print(json.dumps({"src": request["dest"], "dest": dest, "body": body}), flush=True)

      async def rpc(request, dest, body):
          pending[1] = asyncio.Future()
          send(request, dest, body)
          await asyncio.wait([pending[1]], timeout=0.5)
          pending.clear()

      async def handle(request):
          body = request["body"]
          if body["type"] == "ping_ok":
              unexpected = body["type"]
              return
          if body["type"] == "generate":
              await rpc(request, "n1", {"type": "ping", "msg_id": 1})
          send(request, request["src"], {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], "id": 1})

      async def main():
          while line := await asyncio.to_thread(sys.stdin.readline):
              request = json.loads(line)
              if request["body"].get("in_reply_to") in pending:
                  pending.pop(1).set_result(None)
              else:
                  asyncio.create_task(handle(request))

      asyncio.run(main())`);
    const recorder = new Recorder();
    const flags = ["--node-count", "2", "--at", `0-2s ${fault}`, "--at", "1s n0 generate"];
    const { events } = await loadJudged(program)(flags, 1, recorder);
    const sent = events.filter((event) => event.kind === "send");
    const unexpected = recorder
      .select({ messages: new Set(sent.map(({ id }) => id)), visits: [] })
      .filter(({ lines }) => lines.some(({ values }) => values.some(({ name }) => name === "unexpected")))
      .map(({ message }) => sent.filter(({ id }) => id === message).map(typeOf));
    expect(unexpected).toEqual([["ping_ok"]]);
  });
});
