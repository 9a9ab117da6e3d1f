/** Explains the stale reads of a set that must be linearizable. */
import { abbreviate, type ElementTimeline, type SetAnalysis, type SetRead } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/trace";
import { buildCase } from "../cases/build-case.ts";
import { buildFindings, type FindingCase } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { listWitnessSteps } from "../steps/witness-steps.ts";
import { phrase } from "../wording/phrase.ts";
import { MAX_ELEMENT_CHARS } from "../wording/phrases/set-full.ts";
import { listSetOperations } from "./missing-value-witness.ts";

export function explainStaleReads(run: Run, { stale, history }: SetAnalysis): readonly Finding[] {
  const cases = stale.map((timeline) => () => explainStaleRead(run, timeline, history.reads));
  return buildFindings(run, "stale-element", "error", cases);
}

function explainStaleRead(run: Run, timeline: ElementTimeline, reads: readonly SetRead[]): FindingCase {
  const { element, known, lastAbsent } = timeline;
  const earlierRead = reads.find(({ completion }) => completion === known) ?? null;
  const isAcknowledged = earlierRead === null;
  const value = abbreviate(element, MAX_ELEMENT_CHARS);
  const shown = { without: lastAbsent, with: earlierRead };
  return buildCase({
    headline: phrase("stale-set-read", { value, isAcknowledged }),
    label: phrase("label-element", { value }),
    steps: listWitnessSteps(run, { operations: listSetOperations(run, timeline, shown) }),
  });
}
