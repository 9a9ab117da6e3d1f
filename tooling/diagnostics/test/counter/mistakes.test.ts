/** Counters of nodes with one mistake each: whatever is claimed of their runs is so, and most mistakes are recognised. */

import type { Run } from "@gossip-glomers/checkers";
import { describe, expect, test } from "vitest";
import { checkCounter } from "../checkers-with-findings.ts";
import { verifyClaims } from "../proofs/proofs.ts";
import { readRawTrace } from "../proofs/raw-trace.ts";
import { findOverlongStories } from "../story-limits.ts";
import { gatheringOf } from "./gathering-nodes.ts";
import { gossipOf } from "./gossiping-nodes.ts";
import { raceOf } from "./racing-nodes.ts";

const SEEDS = Array.from({ length: 40 }, (_, seed) => seed);

describe.each<readonly [string, (seed: number) => Run, kinds: RegExp]>([
  ["tells each add once", gossipOf, /number-lost/],
  ["writes what it has read and added", (seed) => raceOf("write", seed).run, /overwrote-newer-value/],
  ["ignores that a cas was refused", (seed) => raceOf("cas", seed).run, /acknowledged-failed-update/],
  ["sets to 0 what waits", (seed) => gatheringOf("clears", seed).run, /forgot-meanwhile/],
])("a node that %s", (_, make, kinds) => {
  test("is accused of nothing false, and recognised", () => {
    let [wrong, named] = [0, 0];
    for (const seed of SEEDS) {
      const run = make(seed);
      const { findings } = checkCounter(run);
      const claims = findings.flatMap((finding) => finding.claims?.() ?? []);
      expect({
        seed,
        isFalse: verifyClaims(
          claims,
          readRawTrace(run.events, () => []),
        ),
      }).toEqual({ seed, isFalse: [] });
      expect(findOverlongStories(findings)).toEqual([]);
      if (findings.length > 0) wrong++;
      if (claims.some(({ kind }) => kinds.test(kind))) named++;
    }
    expect(wrong).toBeGreaterThan(0);
    expect(named / wrong).toBeGreaterThan(0.5);
  });
});
