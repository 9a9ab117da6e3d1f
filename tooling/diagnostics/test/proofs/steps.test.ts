/** Tests that the verification of steps rejects false ones. */
import type { ExactRecord } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import type { Step } from "../../src/finding/story.ts";
import { phrase } from "../../src/wording/phrase.ts";
import { render } from "../../src/wording/render.ts";
import { runFromMessages } from "../message-run.ts";
import { readRawTrace } from "./raw-trace.ts";
import { verifySteps } from "./steps.ts";

/** Verifies a step about the only message of a run, which n0 sends to n1. */
function isAccepted(step: Pick<Step, "role" | "phrase">, body: ExactRecord): boolean {
  const raw = readRawTrace(runFromMessages(["n0", "n1", body]).events, () => []);
  return verifySteps([{ ...step, sentence: render(step.phrase), at: 0, message: 0 }], raw).length === 0;
}

test("a step that is drawn as a silence must not describe a reply", () => {
  expect(isAccepted({ role: "silence", phrase: phrase("step-no-reply", { node: "n0" }) }, {})).toBe(true);
  expect(isAccepted({ role: "silence", phrase: phrase("step-confirms", { node: "n0" }) }, {})).toBe(false);
});
