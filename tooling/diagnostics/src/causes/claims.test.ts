/** Words of claims that must not say more than is known. */
import { expect, test } from "vitest";
import { claimToPhrase } from "../wording/claim.ts";
import { render } from "../wording/render.ts";

test("of a number that may mean something else, it isn't said how often it was sent", () => {
  const vain = {
    kind: "value-messages-lost",
    from: "n1",
    to: "n0",
    value: 9,
    times: 2,
    isOver: false,
  } as const;
  expect(render(claimToPhrase({ ...vain, isSure: true, reason: "loss" }))).toBe(
    "n1 tried twice to tell n0 of 9, but no such message arrived.",
  );
  expect(render(claimToPhrase({ ...vain, isSure: false, reason: "loss" }))).toBe(
    "n1 sent n0 a message with 9 in it, but the network lost it.",
  );
});
