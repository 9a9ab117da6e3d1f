import { PassThrough } from "node:stream";
import { setImmediate as nextTurn } from "node:timers/promises";
import { describe, expect, test } from "vitest";
import { VirtualClock } from "../../clock/virtual-clock.ts";
import { type OutputListener, readLines } from "./read-lines.ts";

/** Reads a stream with a limit of ten lines per second, and records the callbacks. */
function setUp() {
  const clock = new VirtualClock();
  const stream = new PassThrough();
  const lines: string[] = [];
  const floods: string[] = [];
  const overlong: string[] = [];
  const state = { shouldStop: false, isWriterDead: false };
  const listener: OutputListener = {
    onLine: (line) => lines.push(line),
    onOverlongLine: (prefix) => overlong.push(prefix),
    onFlood: (line, reason) => floods.push(`${line}: ${reason}`),
    shouldStop: () => state.shouldStop,
    isWriterDead: () => state.isWriterDead,
  };
  const limits = { rateLimit: { linesPerSecond: 10, bytesPerSecond: 1000 }, maxLineLength: 50 };
  const reader = readLines(stream, listener, clock, limits);
  const { ended } = reader;
  const write = async (text: string): Promise<void> => {
    stream.write(text);
    await nextTurn();
  };
  const runUntil = (seconds: number) =>
    clock.run(new Promise<void>((resolve) => clock.schedule(seconds * 1e9, resolve)));
  return { stream, lines, overlong, floods, state, reader, ended, write, runUntil };
}

describe("readLines", () => {
  test("exposes the text of an unfinished line", async () => {
    const { reader, write } = setUp();
    await write("a\nhalf a ");
    await write("line");
    expect(reader.unfinished).toBe("half a line");
    await write("\n");
    expect(reader.unfinished).toBe("");
  });

  test("emits a last line without a line ending when the stream closes", async () => {
    const { stream, lines, floods, ended, write } = setUp();
    await write("a\nb");
    stream.end();
    await ended;
    expect(lines).toEqual(["a", "b"]);
    expect(floods).toEqual([]);
  });

  test("reports a flood once, pauses until the end of the window, and loses no line", async () => {
    const { stream, lines, floods, write, runUntil } = setUp();
    await write("x\n".repeat(11));
    expect(floods).toEqual(["x: more than 10 lines in a second"]);
    await write("y\n".repeat(20));
    expect(lines).toHaveLength(11);
    expect(stream.isPaused()).toBe(true);
    await runUntil(1);
    expect(lines).toHaveLength(31);
    expect(floods).toHaveLength(1);
  });

  test("reports an overlong line with its prefix, and not as a flood", async () => {
    const { overlong, floods, lines, write } = setUp();
    await write("z".repeat(51));
    await write("zzz\nnext\n");
    expect(overlong).toEqual(["z".repeat(51)]);
    expect(floods).toEqual([]);
    expect(lines).toEqual(["next"]);
  });

  test("does not throttle the discarded part of an overlong line", async () => {
    const { overlong, floods, lines, write } = setUp();
    for (let chunk = 0; chunk < 30; chunk++) await write("z".repeat(100));
    await write("\nnext\n");
    expect(overlong).toHaveLength(1);
    expect(floods).toEqual([]);
    expect(lines).toEqual(["next"]);
  });

  test("stops reading for good once shouldStop is true", async () => {
    const { stream, lines, state, write, runUntil } = setUp();
    state.shouldStop = true;
    await write("read\n");
    await write("unread\n");
    await runUntil(10);
    expect(lines).toEqual(["read"]);
    expect(stream.isPaused()).toBe(true);
  });

  test("does not throttle the output that a dead writer left behind", async () => {
    const { lines, floods, state, write } = setUp();
    state.isWriterDead = true;
    await write("x\n".repeat(100));
    await write("x\n".repeat(100));
    expect(lines).toHaveLength(200);
    expect(floods).toEqual([]);
  });

  test("ends when the stream breaks", async () => {
    const { stream, ended, lines, write } = setUp();
    await write("a\n");
    stream.destroy(new Error("EIO"));
    await ended;
    expect(lines).toEqual(["a"]);
  });
});
