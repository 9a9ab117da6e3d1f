/** Tests the mechanism that keeps proofs honest. */
import { expect, test } from "vitest";
import type { Claim } from "../../src/wording/claim.ts";
import { runFromMessages } from "../message-run.ts";
import { falsify } from "./falsify.ts";
import { verifyClaims } from "./proofs.ts";
import { isQuotationOf, readRawTrace } from "./raw-trace.ts";

test("falsifies every param of any type, but not the kind or the cited messages", () => {
  const request = { type: "sync", fields: [{ name: "since", json: "3" }] };
  const params = { from: "n0", to: "n1", value: 5, request, messages: [0, 1] };
  const claim: Claim = { kind: "value-not-sent-to-peer", ...params };
  const mutations = falsify(claim);
  expect(mutations.map(({ path }) => path)).toEqual([
    "from",
    "to",
    "value",
    "request.type",
    "request.fields[].name",
    "request.fields[].json",
  ]);
  for (const { variants } of mutations) expect(variants).not.toContainEqual(claim);
});

test("reports a false claim, and a param that its proof ignores", () => {
  const { events } = runFromMessages(["n0", "n1", { type: "gossip" }]);
  const raw = readRawTrace(events, () => []);
  const claim = { kind: "all-reads-empty", count: 0 } as const;
  const withExtraParam = { ...claim, extra: "n0" };
  expect(verifyClaims([claim], raw)).toEqual([]);
  expect(verifyClaims([{ ...claim, count: 1 }], raw)).toEqual([expect.stringMatching(/^False: /)]);
  expect(verifyClaims([withExtraParam], raw)).toEqual([expect.stringMatching(/^The proof ignores extra: /)]);
});

test.each([
  ["no such file", true],
  ['"no such file"', true],
  ["no such…", true],
  ["… such file", true],
  ["no such", false],
  ['"no such"', false],
  ["such…", false],
  ["", false],
])("%j is a quotation of 'no such file': %s", (quotation, expected) => {
  expect(isQuotationOf(quotation, " no  such file ")).toBe(expected);
});
