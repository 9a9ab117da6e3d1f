/**
 * Explains a type of operation that never succeeded, which makes a run invalid on Maelstrom. All its attempts
 * usually fail alike, so the story shows the first.
 */
import type { Run, StatsAnalysis, Tally } from "@gossip-glomers/checkers";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { explainFirstFailure } from "../replies/failed-operation.ts";
import { phrase } from "../wording/phrase.ts";
import { foundNodeDown, isKillByTest, listFailures } from "./expected-failures.ts";

export function explainStats(
  run: Run,
  { neverOk }: StatsAnalysis,
  severity: Finding["severity"],
): readonly Finding[] {
  return [...neverOk].flatMap(([name, tally]) => explainNeverOk(run, name, tally, severity));
}

/** At the usual interval, one kill of all nodes at the start may last for the whole of a short run. */
const RESTART_SOONER = phrase("advice-shorter-nemesis-interval");

function explainNeverOk(
  run: Run,
  name: string,
  { fail, info, first }: Tally,
  severity: Finding["severity"],
): readonly Finding[] {
  if (first === undefined) return [];
  const failure = explainFirstFailure(run, first);
  const wasKilled = failure.steps.some(isKillByTest);
  const attempts = listFailures(run).filter(({ f }) => f === name);
  const downCount = attempts.filter((attempt) => foundNodeDown(run, attempt)).length;
  const claims = [...(failure.claims ?? [])];
  // "n0 was down" is about the first attempt, and would otherwise pass for the reason of all.
  if (wasKilled && attempts.length > 1)
    claims.push({ kind: "attempts-found-node-down", name, count: downCount });
  const wasMostlyDown = wasKilled && downCount > attempts.length / 2;
  return buildFindings(run, "never-ok", severity, [
    buildCase({
      headline: { kind: "never-succeeded", type: name, attemptCount: fail + info },
      ...failure,
      claims,
      ...(wasMostlyDown ? { advice: RESTART_SOONER } : {}),
    }),
  ]);
}
