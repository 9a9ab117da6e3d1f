/** Nodes with one mistake each: it is found, and whatever is claimed of their runs is so. Nodes without one are accused of nothing. */

import type { Run } from "@gossip-glomers/checkers";
import { describe, expect, test } from "vitest";
import type { Claim } from "../../src/wording/claim.ts";
import { checkSetFull } from "../checkers-with-findings.ts";
import { verifyClaims } from "../proofs/proofs.ts";
import { readRawTrace } from "../proofs/raw-trace.ts";
import { verifySteps } from "../proofs/steps.ts";
import { decodeSetValues } from "../proofs/value-decoders.ts";
import { findOverlongStories } from "../story-limits.ts";
import { asking } from "./asking.ts";
import { numberingWith } from "./numbering.ts";
import { gossiping } from "./replacing.ts";
import { retryingWith } from "./retrying.ts";
import { leavingOut } from "./unsent.ts";

type Make = (seed: number) => Run;

const SEEDS = [1, 2, 3, 4, 5];

test.each<readonly [string, Make]>([
  ["remember all numbers of each sender", (seed) => numberingWith("all-by-sender", seed)],
  ["take the union of all sets", (seed) => gossiping("union", seed)],
  ["leave nothing out", (seed) => leavingOut("none", seed)],
])("nodes that %s lack nothing", (_, make) => {
  for (const seed of SEEDS) expect(checkSetFull(make(seed)).findings).toEqual([]);
});

/** What names the mistake: a rule, the kind of a claim, or what a number means. */
const nameOf = (claim: Claim): string =>
  claim.kind === "value-dropped-by-rule"
    ? claim.rule
    : claim.kind === "asked-by-number"
      ? `asked by ${claim.meaning}`
      : claim.kind;

describe.each<readonly [string, Make, name: string]>([
  [
    "takes older messages for repeated ones",
    (seed) => numberingWith("greatest-by-sender", seed),
    "value-not-in-next-read",
  ],
  ["replaces its set by what it hears", (seed) => gossiping("replaces", seed), "value-replaced-by-list"],
  ["adds a list as one value", (seed) => gossiping("adds-the-list", seed), "shows-as-one"],
  ["takes longer lists", (seed) => gossiping("keeps-the-longer", seed), "value-replaced-by-list"],
  ["asks for what is greater", (seed) => asking("greatest", seed), "asked by greatest"],
  ["tells news, and asks for what is greater", (seed) => asking("greatest", seed, true), "asked by greatest"],
  ["asks for what comes after so many", (seed) => asking("count", seed), "asked by count"],
  ["asks for what comes after its newest", (seed) => asking("newest", seed), "value-not-in-peer-reply"],
  [
    "takes one answer for all values",
    (seed) => retryingWith("one-for-all-values", seed),
    "value-messages-lost",
  ],
  [
    "takes one answer for all nodes",
    (seed) => retryingWith("one-for-all-nodes", seed),
    "stopped-sending-after-ack",
  ],
  ["gives up after three tries", (seed) => retryingWith("three-tries", seed), "value-messages-lost"],
  ["repeats only the newest", (seed) => retryingWith("only-the-newest", seed), "value-messages-lost"],
  ["clears what came in meanwhile", (seed) => leavingOut("clears-all", seed), "cleared by an answer"],
  ["skips the first", (seed) => leavingOut("skips-the-first", seed), "value-not-sent-to-peer"],
])("a node that %s", (_, make, name) => {
  const runs = SEEDS.map((seed) => {
    const run = make(seed);
    const { findings } = checkSetFull(run);
    return { run, findings, claims: findings.flatMap((finding) => finding.claims?.() ?? []) };
  });

  test("is told, and nothing that is false", () => {
    for (const { run, findings, claims } of runs) {
      expect(verifyClaims(claims, readRawTrace(run.events, decodeSetValues))).toEqual([]);
      expect(findOverlongStories(findings)).toEqual([]);
    }
  });

  test("is drawn as told of the value from when it was", () => {
    for (const { run, findings } of runs) {
      const raw = readRawTrace(run.events, decodeSetValues);
      const stories = findings.flatMap(({ story }) => [story, ...story.others]);
      expect(stories.flatMap(({ steps }) => verifySteps(steps, raw))).toEqual([]);
    }
  });

  test("is recognised", () => {
    const claims = runs.flatMap((run) => run.claims);
    const stories = claims.filter(({ kind }) => kind === "value-missing");
    const named = claims.filter((claim) => nameOf(claim) === name);
    expect(named.length / stories.length).toBeGreaterThan(0.5);
  });
});
