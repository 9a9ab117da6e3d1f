import { runOfEvents } from "@gossip-glomers/history";
import { expect, test } from "vitest";
import { verifyClaimsOf } from "../../test/proofs/verify-findings.ts";
import { RunBuilder } from "../../test/run-builder.ts";
import { explainStaleCommits } from "./stale-commits.ts";

interface Scenario {
  readonly commits: readonly { readonly node: string; readonly offset: number }[];
  readonly waitMs: number;
  /** The offset that n0 lists, if any. */
  readonly listed?: number;
}

/** Makes the commits in turn, waits, and lets n0 list an offset. */
function explain({ commits, waitMs, listed }: Scenario) {
  const run = new RunBuilder();
  for (const { node, offset } of commits) {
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

const FIVE = { node: "n0", offset: 5 };
const NINE = { node: "n0", offset: 9 };
const NINE_ELSEWHERE = { node: "n1", offset: 9 };

test("warns of a node that keeps only the first commit", () => {
  expect(explain({ commits: [FIVE, NINE], waitMs: 6_000, listed: 5 })).toBe(
    "n0 listed offset 5 for key 7, though 9 was committed 6.0 s before. n0 had acknowledged that commit. " +
      "Does a later commit replace an earlier one? Maelstrom does not notice.",
  );
});

test("warns of a node that never learns of another node's commit", () => {
  expect(explain({ commits: [NINE_ELSEWHERE], waitMs: 6_000 })).toMatch(
    /^n0 listed no offset .* Do nodes share their commits\?/,
  );
});

test("allows time for replication", () => {
  expect(explain({ commits: [NINE_ELSEWHERE], waitMs: 1_000 })).toBeUndefined();
});

test("accepts a lower offset that was committed later", () => {
  expect(explain({ commits: [NINE, FIVE], waitMs: 6_000, listed: 5 })).toBeUndefined();
});

test("accepts a lower offset that was committed at about the same time as one elsewhere", () => {
  expect(explain({ commits: [FIVE, NINE_ELSEWHERE], waitMs: 6_000, listed: 5 })).toBeUndefined();
});
