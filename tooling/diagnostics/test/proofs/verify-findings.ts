/** Holds all that is claimed of a run against its raw trace. */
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
  /** The claims that are false, and the texts that are longer than a reader has patience for. */
  readonly problems: readonly string[];
}

export function verifyFindings(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
  valuesIn: ValueDecoder,
): Verification {
  const claims = claimsOf(findings);
  const raw = readRawTrace(events, valuesIn);
  return {
    claims,
    raw,
    problems: [...verifyClaims(claims, raw), ...verifySteps(findings, raw), ...findOverlongStories(findings)],
  };
}

const claimsOf = (findings: readonly Finding[]): readonly Claim[] =>
  findings.flatMap((finding) => finding.claims?.() ?? []);

/** The same of findings alone, where nodes tell each other no values. */
export function verifyClaimsOf(
  findings: readonly Finding[],
  events: readonly TraceEvent[],
): readonly string[] {
  return verifyClaims(
    claimsOf(findings),
    readRawTrace(events, () => []),
  );
}
