import { EventEmitter } from "node:events";
import { StoreError } from "@gossip-glomers/trace";
import { describe, expect, it } from "vitest";
import { exitCode } from "./exit-code.ts";
import { Interruption } from "./interruption.ts";

function setUp() {
  const signals = new EventEmitter();
  const ended: number[] = [];
  const errors: string[] = [];
  const clock = { now: 0 };
  const interruption = new Interruption(
    (code) => ended.push(code),
    () => clock.now,
  );
  interruption.listen(signals, (text) => errors.push(text));
  return { signals, ended, errors, interruption, clock };
}

describe("an interruption", () => {
  it.each([
    ["SIGINT", exitCode.interrupted],
    ["SIGTERM", exitCode.terminated],
    ["SIGHUP", exitCode.hungUp],
  ])("by %s aborts the run and records the cause", (name, code) => {
    const { signals, ended, interruption } = setUp();
    signals.emit(name);
    expect(interruption.signal.aborted).toBe(true);
    expect(interruption.cause).toMatchObject({ code, reason: expect.stringContaining(name) });
    expect(ended).toEqual([]);
  });

  it("leaves signals to their default action while they are released", () => {
    const { signals, interruption } = setUp();
    interruption.releaseSignals();
    expect(signals.eventNames()).toEqual(["uncaughtException"]);
    interruption.reclaimSignals();
    interruption.reclaimSignals();
    expect(["SIGINT", "SIGTERM", "SIGHUP"].map((name) => signals.listenerCount(name))).toEqual([1, 1, 1]);
  });

  it("by a second signal forces an exit with that signal's code", () => {
    const { signals, ended, interruption } = setUp();
    signals.emit("SIGINT");
    signals.emit("SIGTERM");
    expect(ended).toEqual([exitCode.terminated]);
    expect(interruption.cause?.code).toBe(exitCode.interrupted);
  });

  it("ignores a duplicate SIGINT, such as the one that npm forwards", () => {
    const { signals, ended, clock } = setUp();
    signals.emit("SIGINT");
    clock.now = 50;
    signals.emit("SIGINT");
    expect(ended).toEqual([]);
    clock.now = 400;
    signals.emit("SIGINT");
    expect(ended).toEqual([exitCode.interrupted]);
  });

  it("by an uncaught exception prints its stack", () => {
    const { signals, errors, interruption } = setUp();
    signals.emit("uncaughtException", new Error("boom"));
    expect(errors[0]).toMatch(/^glomers crashed: Error: boom\n +at /);
    expect(interruption.cause).toEqual({
      code: exitCode.crashed,
      reason: "cut short by a crash of glomers: Error: boom",
    });
  });

  it("by a StoreError is not reported as a crash of glomers", () => {
    const { signals, ended, errors, interruption } = setUp();
    const full = new StoreError("trace.jsonl", "ENOSPC", "make room");
    for (const error of [full, full]) signals.emit("uncaughtException", error);
    expect(interruption.cause?.reason).toMatch(/^cut short, as trace\.jsonl.*ENOSPC/);
    expect([errors, ended]).toEqual([[], []]);
  });

  it("by a second uncaught exception does not force an exit", () => {
    const { signals, ended, errors, interruption } = setUp();
    for (const text of ["boom", "bang"]) signals.emit("uncaughtException", new Error(text));
    expect(ended).toEqual([]);
    expect(errors).toHaveLength(2);
    expect(interruption.cause?.reason).toContain("boom");
  });
});
