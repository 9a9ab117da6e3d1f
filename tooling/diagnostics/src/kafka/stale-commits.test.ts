import { runOfEvents } from "@gossip-glomers/checkers";
import { expect, test } from "vitest";
import { verifyClaimsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainStaleCommits } from "./stale-commits.ts";

/** Makes the commits in turn, waits, and lets n0 list an offset. */
function explain(
  commits: readonly (readonly [node: string, offset: number])[],
  waitMs: number,
  listed?: number,
) {
  const run = new RunBuilder();
  for (const [node, offset] of commits) {
    run.reply(run.call(node, { type: "commit_offsets", offsets: { 7: offset } }), {
      type: "commit_offsets_ok",
    });
  }
  const listing = run.wait(waitMs).call("n0", { type: "list_committed_offsets", keys: ["7"] });
  run.reply(listing, {
    type: "list_committed_offsets_ok",
    offsets: listed === undefined ? {} : { 7: listed },
  });
  const findings = explainStaleCommits(runOfEvents(run.events));
  expect(verifyClaimsOf(findings, run.events)).toEqual([]);
  return findings[0]?.summary;
}

const FIVE = ["n0", 5] as const;
const NINE = ["n0", 9] as const;
const NINE_ELSEWHERE = ["n1", 9] as const;

test("warns of a node that keeps only the first commit", () => {
  expect(explain([FIVE, NINE], 4_000, 5)).toBe(
    "n0 listed offset 5 for key 7, though 9 was committed 4.0 s before. n0 had acknowledged that commit. " +
      "Does a later commit replace an earlier one? Maelstrom does not notice.",
  );
});

test("warns of a node that never learns of another node's commit", () => {
  expect(explain([NINE_ELSEWHERE], 4_000)).toMatch(/^n0 listed no offset .* Do nodes share their commits\?/);
});

test("allows time for replication", () => {
  expect(explain([NINE_ELSEWHERE], 1_000)).toBeUndefined();
});

test("accepts a lower offset that was committed later, or at about the same time elsewhere", () => {
  expect(explain([NINE, FIVE], 4_000, 5)).toBeUndefined();
  expect(explain([FIVE, NINE_ELSEWHERE], 4_000, 5)).toBeUndefined();
});
