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
  const step = phrase("step-unusable-reply", { node: "n0" });
  expect(verifyFact(step, raw)).toEqual([expect.stringMatching(/^No proof: /)]);
});

test.each([1, 2])("rejects a slightly wrong repeated-call while %d requests are open", (openCount) => {
  const run = new RunBuilder();
  for (let delta = 0; delta < openCount; delta++) run.callAdd("n0", delta);
  for (const id of [1, 2, 3]) {
    run.wait(10).send("n0", "lin-kv", { type: "cas", key: "sum", msg_id: id });
    run.send("lin-kv", "n0", { type: "error", code: 22, in_reply_to: id });
  }
  const raw = readRawTrace(run.events, () => []);
  const lastAt = run.events.at(-1)?.at ?? 0;
  const fact = { node: "n0", callee: "lin-kv", type: "cas", count: 3, lastAt, isAnswered: true, code: 22 };
  const holds = (change: Partial<typeof fact>) =>
    verifyFact(phrase("repeated-call", { ...fact, ...change }), raw, raw.to("lin-kv").slice(0, 1)).length ===
    0;
  expect(holds({})).toBe(true);
  expect([{ count: 4 }, { lastAt: lastAt + 1 }, { isAnswered: false }, { code: 20 }].filter(holds)).toEqual(
    [],
  );
  // The third call may be for the second request.
  expect(holds({ count: 2 })).toBe(openCount > 1);
});
