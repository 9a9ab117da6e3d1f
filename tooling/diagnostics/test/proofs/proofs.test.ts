/** Tests the mechanism that keeps proofs honest. */
import { expect, test } from "vitest";
import { phrase } from "../../src/wording/phrase.ts";
import { RunBuilder } from "../run-builder.ts";
import { falsify } from "./falsify.ts";
import { verifyFact } from "./proofs.ts";
import { readRawTrace } from "./raw-trace.ts";

test("falsifies every param of any type", () => {
  const request = { type: "sync", fields: [{ name: "since", json: "3" }] };
  const params = { node: "n0", isFinal: true, value: 5, request };
  const mutations = falsify(params);
  expect(mutations.map(({ path }) => path)).toEqual([
    "node",
    "isFinal",
    "value",
    "request.type",
    "request.fields[].name",
    "request.fields[].json",
  ]);
  for (const { variants } of mutations) expect(variants).not.toContainEqual(params);
});

test("reports a false fact, and a param that its proof ignores", () => {
  const run = new RunBuilder();
  run.call("n0", { type: "read" });
  const raw = readRawTrace(run.events, () => []);
  const verify = (params: { node: string }) => verifyFact(phrase("no-messages-between-nodes", params), raw);
  const withExtraParam = { node: "n0", extra: "n0" };
  expect(verify({ node: "n0" })).toEqual([]);
  expect(verify({ node: "n7" })).toEqual([expect.stringMatching(/^False: /)]);
  expect(verify(withExtraParam)).toEqual([expect.stringMatching(/^The proof ignores extra: /)]);
});

test("demands a proof of a fact that speaks of all events, but not of one that quotes such words", () => {
  const raw = readRawTrace([], () => []);
  expect(verifyFact(phrase("node-logged", { node: "n0", text: "it never failed" }), raw)).toEqual([]);
  const step = phrase("step-no-reply", { node: "n0" });
  expect(verifyFact(step, raw)).toEqual([expect.stringMatching(/^No proof: /)]);
});
