import { expect, test } from "vitest";
import { claimToPhrase } from "../wording/claim.ts";
import { render } from "../wording/render.ts";

test("does not count lost messages that only may have carried the value", () => {
  const lost = {
    kind: "value-messages-lost",
    from: "n1",
    to: "n0",
    value: 9,
    attemptCount: 2,
    isFinal: false,
  } as const;
  expect(render(claimToPhrase({ ...lost, isCertain: true, reason: "loss" }))).toBe(
    "n1 tried twice to tell n0 of 9, but no such message arrived.",
  );
  expect(render(claimToPhrase({ ...lost, isCertain: false, reason: "loss" }))).toBe(
    "n1 sent n0 a message with 9 in it, but the network lost it.",
  );
});
