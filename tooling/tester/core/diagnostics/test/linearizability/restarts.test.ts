/** Minimal runs in which a single node acknowledges a change before saving it. */
import { checkLinearizableByKey } from "@gossip-glomers/checkers";
import { keyword } from "@gossip-glomers/trace";
import { describe, expect, test } from "vitest";
import type { Finding } from "../../src/finding/finding.ts";
import { type Call, RunBuilder } from "../run-builder.ts";

const ERROR_NAMES = { 11: "temporarily-unavailable", 20: "key-does-not-exist", 22: "precondition-failed" };

/** All operations are on key 0 at n0. */
class RegisterRun extends RunBuilder {
  write(value: number): void {
    this.reply(this.callRegister("n0", { type: "write", key: 0, value }), { type: "write_ok" });
  }

  read(value: number): void {
    this.reply(this.beginRead(), { type: "read_ok", value }, { type: "ok", value: [0, value] });
  }

  cas(from: number, to: number): void {
    this.reply(this.beginCas(from, to), { type: "cas_ok" });
  }

  beginRead(): Call {
    return this.callRegister("n0", { type: "read", key: 0 });
  }

  beginCas(from: number, to: number): Call {
    return this.callRegister("n0", { type: "cas", key: 0, from, to });
  }

  refuse(call: Call, code: keyof typeof ERROR_NAMES): void {
    this.reply(call, { type: "error", code }, { type: "fail", error: [keyword(ERROR_NAMES[code]), null] });
  }

  /** Kills n0 and restarts it. Meanwhile, a cas times out for each pair of values. */
  crash(...attempts: readonly (readonly [from: number, to: number])[]): void {
    this.kill("n0");
    this.timeOut(...attempts.map(([from, to]) => this.beginCas(from, to)));
    this.start("n0");
  }

  listFindings(): readonly Finding[] {
    return this.diagnose((run) => checkLinearizableByKey(run));
  }
}

function expectLostChange([lead]: readonly Finding[], headline: string): void {
  expect(lead?.story.headline).toBe(headline);
  expect(lead?.story.phrases.because.map(({ id }) => id)).toContain("killed-in-between");
  expect(lead?.story.steps.map(({ role }) => role).slice(-6)).toEqual([
    "request",
    "answer",
    "killed",
    "restarted",
    "request",
    "answer",
  ]);
}

describe("the change, the kill and the wrong reply are shown", () => {
  test("although a timed-out cas asked for the old value", () => {
    const run = new RegisterRun();
    run.write(2);
    run.write(3);
    run.cas(3, 1);
    run.crash([4, 3]);
    run.read(3);
    expectLostChange(
      run.listFindings(),
      "n0's read of key 0 returned 3, which no valid order of the operations explains.",
    );
  });

  test("although timed-out cas operations form a chain to the old value", () => {
    const run = new RegisterRun();
    run.write(1);
    run.cas(1, 3);
    run.crash([1, 2], [2, 0], [0, 1]);
    run.read(1);
    expectLostChange(
      run.listFindings(),
      "n0's read of key 0 returned 1, which no valid order of the operations explains.",
    );
  });

  test("although a timed-out cas would explain it if it could take effect twice", () => {
    const run = new RegisterRun();
    // The timed-out cas from 3 to 2 is needed twice: once before each read.
    run.crash([3, 2], [2, 1], [2, 1]);
    run.write(3);
    run.read(1);
    run.cas(1, 3);
    run.crash();
    run.read(1);
    expectLostChange(
      run.listFindings(),
      "n0's read of key 0 returned 1, which no valid order of the operations explains.",
    );
  });

  test("if the wrong reply rejects a cas", () => {
    const run = new RegisterRun();
    run.write(1);
    run.cas(1, 2);
    run.crash();
    run.refuse(run.beginCas(2, 3), 22);
    expectLostChange(
      run.listFindings(),
      "n0's cas of key 0 from value 2 failed with precondition-failed, which no valid order of the operations explains.",
    );
  });
});

describe("a type of operation that never succeeded", () => {
  function loseWrite(run: RegisterRun): readonly string[] {
    run.write(1);
    run.write(2);
    run.crash();
    run.read(1);
    return run.listFindings().map(({ kind }) => kind);
  }

  test("comes after a wrong answer if kills and regular errors explain it", () => {
    const run = new RegisterRun();
    run.crash([4, 4]);
    run.refuse(run.beginCas(4, 0), 20);
    expect(loseWrite(run)).toEqual(["not-linearizable", "never-ok"]);
  });

  test("comes after the wrong answer that was its only attempt", () => {
    const run = new RegisterRun();
    run.write(5);
    run.crash();
    run.refuse(run.beginRead(), 20);
    expectLostChange(
      run.listFindings(),
      "n0 replied that key 0 does not exist, although the key had held value 5.",
    );
  });

  test("comes after a wrong answer even if the node refused it for another reason while it was up", () => {
    const run = new RegisterRun();
    run.refuse(run.beginCas(4, 0), 11);
    expect(loseWrite(run)).toEqual(["not-linearizable", "never-ok"]);
  });

  test.each([
    [1, true],
    [2, false],
  ])(
    "with 2 attempts at a dead node and %i at a live one, advises a shorter interval: %s",
    (count, expected) => {
      const run = new RegisterRun();
      run.crash([1, 2], [1, 2]);
      for (let attempt = 0; attempt < count; attempt++) run.refuse(run.beginCas(1, 2), 20);
      const because = run.listFindings()[0]?.story.because ?? "";
      expect(because).toContain("2 of the cas requests went to a node that was down.");
      expect(because.includes("--nemesis-interval")).toBe(expected);
    },
  );
});
