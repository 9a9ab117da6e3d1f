/** Tests that the verification of steps rejects false ones. */

import type { ExactRecord } from "@gossip-glomers/trace";
import { expect, test } from "vitest";
import type { Step } from "../../src/finding/story.ts";
import { phrase } from "../../src/wording/phrase.ts";
import { render } from "../../src/wording/render.ts";
import { runFromMessages } from "../message-run.ts";
import { readRawTrace } from "./raw-trace.ts";
import { verifySteps } from "./steps.ts";
import { decodeSetValues } from "./value-decoders.ts";

/** Whether a step passes verification. The run has a single message, from n0 to n1. */
function isAccepted(step: Pick<Step, "role" | "phrase">, body: ExactRecord): boolean {
  const raw = readRawTrace(runFromMessages(["n0", "n1", body]).events, () => []);
  return verifySteps([{ ...step, sentence: render(step.phrase), at: 0, message: 0 }], raw).length === 0;
}

test("a step that is drawn as a silence must not describe a reply", () => {
  expect(isAccepted({ role: "silence", phrase: phrase("step-no-reply", { node: "n0" }) }, {})).toBe(true);
  expect(isAccepted({ role: "silence", phrase: phrase("step-confirms", { node: "n0" }) }, {})).toBe(false);
});

test("a node is said to throw only if its log has an exception at that time", () => {
  const thrown = { origin: "timer", message: "Error: oops", frames: [], lineCount: 1 } as const;
  const raw = readRawTrace([{ kind: "log", at: 5, node: "n0", line: "Error: oops", thrown }], () => []);
  function verifyThrow(node: string, at: number): readonly string[] {
    const throws = phrase("step-throws", { node });
    return verifySteps([{ role: "silence", phrase: throws, sentence: render(throws), at }], raw);
  }
  expect(verifyThrow("n0", 5)).toEqual([]);
  expect(verifyThrow("n0", 6)).toHaveLength(1);
  expect(verifyThrow("n1", 5)).toHaveLength(1);
});

test("a step must give the value that its message has", () => {
  const describeRead = (result: string | null) =>
    phrase("step-txn-returns", { node: "n0", client: "c1", hasWrites: false, reads: [{ key: "0", result }] });
  const reply = { txn: [["r", 0, 1]] };
  expect(isAccepted({ role: "answer", phrase: describeRead("1") }, reply)).toBe(true);
  expect(isAccepted({ role: "answer", phrase: describeRead(null) }, reply)).toBe(false);
});

test("a message that is for one other value is not without the lost one", () => {
  function verifyOmission(values: readonly number[]): readonly string[] {
    const run = runFromMessages(
      ["n2", "n0", { type: "gossip", values: [5] }],
      ["n0", "n1", { type: "gossip", values }],
    );
    const omits = phrase("step-sends-without", { from: "n0", to: "n1", type: "gossip", value: 5 });
    const step = { role: "told", phrase: omits, sentence: render(omits), at: 0, message: 1 } as const;
    return verifySteps([step], readRawTrace(run.events, decodeSetValues));
  }
  expect(verifyOmission([1, 2])).toEqual([]);
  expect(verifyOmission([1])).toHaveLength(1);
});

test("steps of one instant must be in the order of the trace", () => {
  const run = runFromMessages(["n0", "n1", {}], ["n0", "n1", {}]);
  const sends = phrase("step-sends", { from: "n0", to: "n1", type: null });
  const steps = [0, 1].map(
    (message) => ({ role: "told", phrase: sends, sentence: "", at: 0, message }) as const,
  );
  const raw = readRawTrace(run.events, () => []);
  expect(verifySteps(steps, raw)).toEqual([]);
  expect(verifySteps(steps.toReversed(), raw)).toHaveLength(1);
});
