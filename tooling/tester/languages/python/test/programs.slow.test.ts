/** Tests the environment that an unchanged Python program sees in virtual time. */

import { includeIfNightly } from "@gossip-glomers/config/nightly-rows";
import { describeEnd, readReports } from "@gossip-glomers/host/testing/outcomes";
import { traceLine } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import { describeOnPythons, load } from "./run-python.ts";

const STYLES = {
  "a plain loop": "import serving; serving.serve()",
  "workers that share stdin, and outlive the main thread": `
    import queue, sys, threading, serving
    lines = queue.Queue()
    def read():
        for line in sys.stdin:
            lines.put(line)
    def write():
        while True:
            serving.reply(lines.get())
    for work in (read, read, write):
        threading.Thread(target=work).start()`,
  "asyncio's pipes": `
    import asyncio, sys, serving
    async def main():
        loop = asyncio.get_running_loop()
        reader = asyncio.StreamReader()
        await loop.connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
        transport, _ = await loop.connect_write_pipe(asyncio.Protocol, sys.stdout)
        while True:
            line = await reader.readline()
            await asyncio.sleep(0.01)
            transport.write(serving.answer(line).encode())
    asyncio.run(main())`,
  "select that polls": `
    import os, select, serving
    while True:
        if select.select([0], [], [], 0)[0]:
            for line in os.read(0, 1 << 16).splitlines():
                serving.reply(line)`,
  "a loop that spins on a queue": `
    import collections, sys, threading, serving
    lines = collections.deque()
    def read():
        for line in sys.stdin: lines.append(line)
    threading.Thread(target=read, daemon=True).start()
    while True:
        if lines: serving.reply(lines.popleft())`,
  "poll on a stdin that does not block": `
    import os, select, sys, serving
    os.set_blocking(0, False)
    poller = select.poll()
    poller.register(sys.stdin, select.POLLIN)
    while poller.poll():
        while line := sys.stdin.buffer.readline():
            serving.reply(line)`,
  "a duplicate of stdout": `
    import os, sys, serving
    fd = os.dup(1)
    for line in open("/dev/stdin"):
        os.writev(fd, [serving.answer(line).encode()])`,
};

/** The programs in `races.slow.test.ts` and `lines.slow.test.ts` use these styles too. */
const FURTHER_STYLES = {
  "a thread for each request": `
    import sys, threading, time, serving
    lock = threading.Lock()
    def handle(line):
        time.sleep(0.01)
        with lock:
            serving.reply(line)
    while True:
        threading.Thread(target=handle, args=(input(),)).start()`,
  "asyncio with an executor": `
    import asyncio, sys, serving
    async def main():
        while True:
            serving.reply(await asyncio.to_thread(sys.stdin.readline))
    asyncio.run(main())`,
};

const CHANCE = `
  import asyncio, datetime, os, random, secrets, threading, time, uuid
  from concurrent import futures
  from serving import report, serve
  class Peer: pass
  async def order_futures():
      numbers = {asyncio.get_running_loop().create_future(): number for number in range(50)}
      return [numbers[future] for future in set(numbers)]
  peers = {Peer(): number for number in range(50)}
  report("objects", [peers[peer] for peer in set(peers)] + asyncio.run(order_futures()))
  report("random", random.random())
  report("Random", random.Random().random())
  report("secrets", secrets.token_hex())
  report("uuid", (uuid.uuid1(), uuid.uuid4()))
  report("pid", os.getpid())
  report("time", time.time())
  report("datetime", datetime.datetime.now())
  order = []
  def work(number):
      time.sleep(0)
      order.append(number)
  with futures.ThreadPoolExecutor(12) as pool:
      pool.map(work, range(12))
  report("threads", order)
  serve()`;

const WAITS = `
  import asyncio, queue, select, threading, time
  from concurrent import futures
  from serving import report, serve
  def timer():
      event = threading.Event()
      threading.Timer(0.5, event.set).start()
      event.wait(2)
  def simple_queue():
      try: queue.SimpleQueue().get(timeout=0.5)
      except queue.Empty: pass
  def lock():
      held = threading.Lock()
      held.acquire()
      held.acquire(timeout=0.5)
  def condition():
      with (changed := threading.Condition())._lock:
          changed.wait(0.5)
  def join():
      thread = threading.Thread(target=time.sleep, args=(0.5,))
      thread.start()
      thread.join()
  def executor():
      futures.ThreadPoolExecutor().submit(time.sleep, 0.5).result()
  def event_loop():
      asyncio.run(asyncio.sleep(0.5))
  def selection():
      select.select([], [], [], 0.5)
  for wait in (timer, simple_queue, lock, condition, join, executor, event_loop, selection):
      start = time.monotonic()
      wait()
      report(wait.__name__, round(time.monotonic() - start, 2))
  serve()`;

describeOnPythons("a program", (createProgram) => {
  test.each([...Object.entries(STYLES), ...includeIfNightly(...Object.entries(FURTHER_STYLES))])(
    "passes with %s, and repeats its trace",
    async (_style, text) => {
      const run = load(createProgram(text));
      const flags = ["--node-count", "2", "--rate", "50", "--preempt", "5"];
      const first = await run(flags);
      expect(describeEnd(first)).toBe("valid");
      expect((await run(flags)).events.map(traceLine)).toEqual(first.events.map(traceLine));
    },
  );

  test("receives the keys of a large object in Maelstrom's order", async () => {
    const text = `
      import json, sys
      from serving import reply, report
      reply(sys.stdin.readline())
      body = {"type": "log", "log": {offset: 0 for offset in range(9)}}
      print(json.dumps({"src": "n0", "dest": "n0", "body": body}), flush=True)
      for line in sys.stdin:
          body = json.loads(line)["body"]
          if "log" in body:
              report("keys", "".join(body["log"]))
          else:
              reply(line)`;
    expect(readReports(await load(createProgram(text))()).keys).toBe("348756102");
  });

  test("repeats its chance in other processes, and changes it with the seed", async () => {
    const program = createProgram(CHANCE);
    const run = load(program);
    const { objects, ...others } = readReports(await run([], 2));
    const reports = readReports(await run());
    expect(readReports(await load(program)())).toEqual(reports);
    expect(Object.keys(others)).toHaveLength(8);
    for (const [name, value] of Object.entries(others)) expect(reports[name], name).not.toBe(value);
  });

  test.each([
    ["time.time()", "2031-06-26"],
    ["asyncio.run(asyncio.sleep(0.1))", undefined],
  ])("tells whether %s has read the wall clock", async (call, wallClockDay) => {
    const run = load(createProgram(`import asyncio, time, serving; ${call}; serving.serve()`));
    expect(await run()).toMatchObject({ judged: { wallClockDay } });
  });

  test("differs between nodes in its process id, its time and its hash of strings", async () => {
    const text = `
      import os, threading, time
      from serving import report, serve
      report("pid", os.getpid())
      report("thread", threading.current_thread().native_id)
      report("time", int(time.time() * 1e6))
      report("hash", hash("key"))
      serve()`;
    const run = load(createProgram(text));
    const outcome = await run(["--node-count", "2"]);
    const first = readReports(outcome, "n0");
    const second = readReports(outcome, "n1");
    for (const name of ["pid", "thread", "time", "hash"]) expect(first[name], name).not.toBe(second[name]);

    const hashes = new Set([first.hash]);
    for (const seed of [2, 3, 4]) hashes.add(readReports(await run([], seed)).hash);
    expect(hashes.size).toBeGreaterThan(1);

    const fixed = await load(createProgram(text, { env: { PYTHONHASHSEED: "0" } }))(["--node-count", "2"]);
    expect(readReports(fixed, "n0").hash).toBe(readReports(fixed, "n1").hash);
  });

  test("waits in virtual time, in every way", async () => {
    const reports = readReports(await load(createProgram(WAITS))());
    expect(Object.values(reports)).toEqual(Array(8).fill("0.5"));
  });

  test("gets from a selector only the registered files that are ready", async () => {
    const text = `
      import selectors, socket, threading
      from serving import report, serve
      left, right = socket.socketpair()
      selector = selectors.DefaultSelector()
      def select(name, timeout):
          report(name, sorted((key.data, events) for key, events in selector.select(timeout)))
      selector.register(left, selectors.EVENT_READ, "left")
      select("overdue", -1)
      threading.Timer(0.1, right.send, [b"x"]).start()
      select("readable", None)
      selector.modify(left, selectors.EVENT_READ | selectors.EVENT_WRITE, "left")
      selector.register(right, selectors.EVENT_READ | selectors.EVENT_WRITE, "right")
      select("writable", None)
      selector.unregister(left)
      selector.modify(right, selectors.EVENT_READ, "right")
      threading.Timer(0.1, lambda: (selector.unregister(right), left.send(b"x"))).start()
      select("unregistered", 0.2)
      serve()`;
    expect(readReports(await load(createProgram(text))())).toEqual({
      overdue: "[]",
      readable: "[('left', 1)]",
      writable: "[('left', 3), ('right', 2)]",
      unregistered: "[]",
    });
  });

  test("lets other threads run while it reads the clock in a loop", async () => {
    const text = `
      import threading, time
      from serving import report, serve
      fired = []
      threading.Timer(0.005, fired.append, [True]).start()
      deadline = time.time() + 0.01
      while time.time() < deadline: pass
      report("fired", fired)
      serve()`;
    expect(readReports(await load(createProgram(text))())).toEqual({ fired: "[True]" });
  });

  test("keeps the hash that a class inherits from beside a mixin", async () => {
    const text = `
      from serving import report, serve
      class Mixin: pass
      class Key(Mixin, str): pass
      report("found", Key("a") in {"a"})
      serve()`;
    expect(readReports(await load(createProgram(text))())).toEqual({ found: "True" });
  });

  test("gets its arguments, its environment, its data files, and its own module of a standard name", async () => {
    const node = `
      import os, pathlib, sys, uuid
      from serving import report, serve
      report("arguments", sys.argv[1:])
      report("variable", os.environ["INTERVAL"])
      report("file", (pathlib.Path(__file__).parent / "data.txt").read_text())
      report("module", uuid.OWN)
      serve()`;
    const files = { "node.py": node, "uuid.py": "OWN = True", "data.txt": "contents" };
    const program = createProgram(files, { args: ["two words", "ü"], env: { INTERVAL: "5" } });
    expect(readReports(await load(program)())).toEqual({
      arguments: "['two words', 'ü']",
      variable: "5",
      file: "contents",
      module: "True",
    });
  });

  test("starts as a module of a package", async () => {
    const files = {
      "app/__init__.py": "",
      "app/__main__.py": "from . import node",
      "app/node.py": STYLES["a plain loop"],
    };
    const program = createProgram(files, { entry: { kind: "module", name: "app" } });
    expect(describeEnd(await load(program)())).toBe("valid");
  });

  test("is blamed for a missing flush, unless Python does not buffer", async () => {
    const text = `
      import sys, serving
      for line in sys.stdin:
          print(serving.answer(line), end="")`;
    const buffered = await load(createProgram(text))();
    expect(buffered).toMatchObject({ kind: "crashed", hasSetupFailed: true, realTimeNeed: undefined });
    expect(describeEnd(await load(createProgram(text, { env: { PYTHONUNBUFFERED: "1" } }))())).toBe("valid");
  });

  test.each([
    ["tear them if Python does not buffer", "contextlib.nullcontext()", "1", /not-json/],
    ...includeIfNightly(["keep them whole under a lock", "threading.Lock()", "1", /^valid$/]),
    ["keep them whole if Python buffers", "contextlib.nullcontext()", "", /^valid$/],
  ])("has timers that print lines at the same time, and %s", async (_, guard, unbuffered, end) => {
    const text = `
      import contextlib, json, sys, threading, time, serving
      guard = ${guard}
      def gossip(name):
          with guard:
              print(json.dumps({"src": name, "dest": name, "body": {"type": "gossip"}}), flush=True)
      for line in sys.stdin:
          message = json.loads(line)
          if message["body"]["type"] == "gossip":
              continue
          with guard:
              serving.reply(line)
          for _ in range(2):
              time.time()
              threading.Timer(0.01, gossip, [message["dest"]]).start()`;
    const program = createProgram(text, { env: { PYTHONUNBUFFERED: unbuffered } });
    expect(describeEnd(await load(program)())).toMatch(end);
  });

  test.each([
    ...includeIfNightly(["an exception", "raise KeyError('key')", 1]),
    ["sys.exit", "sys.exit(259)", 3],
    ["os._exit", "print('bye', file=sys.stderr); os._exit(4)", 4],
  ])("exits for %s with Python's code", async (_cause, statement, code) => {
    const text = `import atexit, os, sys\natexit.register(print, "bye", file=sys.stderr)\n${statement}`;
    const { events } = await load(createProgram(text))();
    const stderr = expect.arrayContaining(["bye"]);
    expect(events.find((event) => event.kind === "fault")).toMatchObject({ fault: { code, stderr } });
  });

  test("is stopped if it prints for ever", async () => {
    const text = "for _ in iter(int, 1):\n    print('x' * 100_000)";
    expect(describeEnd(await load(createProgram(text))())).toContain("n0 exceeded the limit on stdout");
  });

  test("starts afresh after a kill, stands still in a pause, and sees a skewed clock", async () => {
    const text = `
      import threading, time
      from serving import report, serve
      def watch():
          while True:
              wall, monotonic = time.time(), time.monotonic()
              time.sleep(0.1)
              elapsed = time.monotonic() - monotonic
              if elapsed > 0.5: report("paused", True)
              if abs(time.time() - wall - elapsed) > 0.01: report("skewed", True)
      report(f"start {time.time()}", True)
      threading.Thread(target=watch).start()
      serve()`;
    const run = load(createProgram(text));
    const reportUnder = async (fault: string): Promise<string[]> => {
      const flags = ["--faults", fault, "--nemesis-interval", "2", "--time-limit", "10"];
      return Object.keys(readReports(await run(flags)));
    };
    expect((await reportUnder("kill")).filter((name) => name.startsWith("start")).length).toBeGreaterThan(1);
    expect(await reportUnder("pause")).toContain("paused");
    expect(await reportUnder("clock")).toContain("skewed");
  });
});
