/** A Python node is never blamed for a feature that virtual time lacks. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { describeEnd } from "@gossip-glomers/host/testing/outcomes";
import { expect, test } from "vitest";
import { describeOnPythons, load } from "./run-python.ts";

/**
 * Pairs each unsupported statement with its description in the report. The statement is stopped before it
 * takes effect.
 */
const UNSUPPORTED_CALLS: readonly (readonly [statement: string, action: string])[] = [
  ["open('log.txt', 'a')", "writes the file log.txt"],
  ["import logging; logging.FileHandler('log.txt')", "writes the file log.txt"],
  ["os.makedirs(os.environ['GLOMERS_DATA_DIR'], exist_ok=True)", "creates a folder"],
  ["os.listdir(os.environ['GLOMERS_DATA_DIR'])", "uses its data directory"],
  ["import sqlite3; sqlite3.connect('log.txt')", "opens a database"],
  ["import subprocess; subprocess.run(['true'])", "starts a process"],
  ["import multiprocessing; multiprocessing.Queue()", "imports _multiprocessing"],
  ["import socket; socket.socket(socket.AF_UNIX).bind('log.txt')", "opens a socket"],
  ["import select; select.select([os.pipe()[0]], [], [])", "waits for a socket or a pipe"],
  ["import signal; signal.alarm(1)", "waits for a signal"],
  ["import io; io.FileIO(0)", "reads stdin through a raw file"],
  ["os.dup2(2, 1)", "redirects a standard stream"],
  ["open('/dev/urandom', 'rb')", "reads /dev/urandom"],
  ["import ctypes; ctypes.CDLL(None).time(0)", "calls native code through ctypes"],
  ["os.read(os.pipe()[0], 1)", "waits in native code"],
];

describeOnPythons("a node", (createProgram) => {
  test("needs real time for each unsupported call, with its line, even in a thread that catches errors", async () => {
    const cases = UNSUPPORTED_CALLS.map(
      ([statement], index) => `        if case == "${index}": ${statement}`,
    );
    const text = [
      "import json, os, threading",
      "def act(case):",
      "    try:",
      ...cases,
      "    except BaseException: pass",
      "threading.Thread(target=act, args=[str(len(json.loads(input())['body']['node_ids']) - 1)]).start()",
    ].join("\n");
    const program = createProgram(text);
    const run = load(program);
    for (const [index, [, action]] of UNSUPPORTED_CALLS.entries()) {
      const outcome = await run(["--node-count", String(index + 1)]);
      const reason = `${action} at node.py:${index + 4}, which cannot work in virtual time.`;
      expect(describeEnd(outcome)).toContain(reason);
      expect(outcome).toMatchObject({ realTimeNeed: { cause: "lack" } });
    }
    expect(existsSync(join(program.directory, "log.txt"))).toBe(false);
  });

  test("is told that real time has no power losses, if it writes a file in such a test", async () => {
    const run = load(createProgram("open('log.txt', 'a')"));
    const caveat = "power-loss works only in virtual time";
    expect(describeEnd(await run(["--faults", "power-loss"]))).toContain(caveat);
    expect(describeEnd(await run(["--faults", "kill"]))).not.toContain("only in virtual time");
  });

  test("needs real time if its process dies, and the next run starts anew", async () => {
    const text = `
      import posix, sys, serving
      line = input()
      if "n1" in line: posix._exit(1)
      serving.reply(line)
      serving.serve()`;
    const run = load(createProgram(text));
    expect(await run(["--node-count", "2"])).toMatchObject({
      realTimeNeed: { cause: "lack", reason: expect.stringContaining("crashed in native code") },
    });
    expect(describeEnd(await run())).toBe("valid");
  });

  test("is not blamed for a timeout while its polls are slowed", async () => {
    const text = `
      import asyncio, serving
      async def work():
          for _ in range(5000): await asyncio.sleep(0)
      asyncio.run(work())
      serving.serve()`;
    expect(await load(createProgram(text))()).toMatchObject({
      realTimeNeed: { cause: "lack", reason: expect.stringContaining("polls at full speed") },
    });
  });

  test("is not blamed for a timeout while its loops count as polls, after it has spun", async () => {
    const text = `
      import time, serving
      count = 0
      while count < 200_000: count += 1
      time.sleep(0.001)
      while count < 400_000: count += 1
      serving.serve()`;
    expect(await load(createProgram(text))()).toMatchObject({
      realTimeNeed: { cause: "lack", reason: expect.stringContaining("polls at full speed at node.py:5") },
    });
  });

  test.each([
    ["is missing", { interpreter: "/no/such/python" }, "its executable does not start"],
    ["fails as it starts", { env: { PYTHONIOENCODING: "no-such-codec" } }, "cannot run in virtual time"],
  ])("needs real time if its interpreter %s", async (_problem, changes, reason) => {
    expect(await load(createProgram("", changes))()).toMatchObject({
      realTimeNeed: { cause: "lack", reason: expect.stringContaining(reason) },
    });
  });
});
