/** The entry point for tests: verifies everything that findings say against the raw trace. */
import type { TraceEvent } from "@gossip-glomers/history";
import type { Finding } from "../../src/finding.ts";
import type { Claim } from "../../src/wording/claim.ts";
import { findOverlongStories } from "../story-limits.ts";
import { verifyClaims } from "./proofs.ts";
import { type RawTrace, readRawTrace, type ValueDecoder } from "./raw-trace.ts";
import { verifySteps } from "./steps.ts";

export interface Verification {
  readonly claims: readonly Claim[];
  readonly raw: RawTrace;
  /** One line for each false claim, weak proof, false step or overlong story. */
  readonly problems: readonly string[];
}

export function verifyFindings(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
  decodeValues: ValueDecoder,
): Verification {
  const claims = listClaims(findings);
  const raw = readRawTrace(events, decodeValues);
  const stories = findings.flatMap(({ story }) => [story, ...story.others]);
  const problems = [
    ...verifyClaims(claims, raw),
    ...stories.flatMap(({ steps }) => verifySteps(steps, raw)),
    ...findOverlongStories(findings),
  ];
  return { claims, raw, problems };
}

/** Verifies only the claims, in a run whose nodes pass no values to each other. */
export function verifyClaimsOf(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
): readonly string[] {
  const raw = readRawTrace(events, () => []);
  return verifyClaims(listClaims(findings), raw);
}

function listClaims(findings: readonly Finding[]): readonly Claim[] {
  return findings.flatMap((finding) => finding.claims?.() ?? []);
}
