/**
 * A naive check for each kind of claim. It shares no code with what makes the claims, looks only at the raw trace, and may be slow.
 * A kind without a check does not compile.
 */
import { type Claim, type ClaimKind, type ClaimOf, claimToPhrase } from "../../src/wording/claim.ts";
import { render } from "../../src/wording/render.ts";
import { ANSWER_PROOFS } from "./answers.ts";
import { COUNTER_PROOFS } from "./counter.ts";
import { ECHO_PROOFS } from "./echo.ts";
import { falsify } from "./falsify.ts";
import { KAFKA_PROOFS } from "./kafka.ts";
import { REGISTER_PROOFS } from "./linearizability.ts";
import { MISSING_VALUE_PROOFS } from "./missing-value.ts";
import { FAULT_PROOFS } from "./node-faults.ts";
import type { RawTrace } from "./raw-trace.ts";
import { SERVICE_PROOFS } from "./service.ts";
import { SET_PROOFS } from "./set-full.ts";
import { TRANSACTION_PROOFS } from "./transactions.ts";
import { TRIAGE_PROOFS } from "./triage.ts";
import { ID_PROOFS } from "./unique-ids.ts";

/** A check for each claim in a table of words. */
export type ProofsOf<Words> = {
  readonly [K in keyof Words & ClaimKind]: (claim: ClaimOf<K>, raw: RawTrace) => boolean;
};

const PROOFS: { readonly [K in ClaimKind]: (claim: ClaimOf<K>, raw: RawTrace) => boolean } = {
  ...MISSING_VALUE_PROOFS,
  ...SERVICE_PROOFS,
  ...ANSWER_PROOFS,
  ...FAULT_PROOFS,
  ...TRIAGE_PROOFS,
  ...SET_PROOFS,
  ...COUNTER_PROOFS,
  ...ID_PROOFS,
  ...ECHO_PROOFS,
  ...KAFKA_PROOFS,
  ...REGISTER_PROOFS,
  ...TRANSACTION_PROOFS,
};

export function isProven<K extends ClaimKind>(claim: ClaimOf<K>, raw: RawTrace): boolean {
  const proofs: { readonly [One in ClaimKind]: (claim: ClaimOf<One>, raw: RawTrace) => boolean } = PROOFS;
  const kind: K = claim.kind;
  return proofs[kind](claim, raw);
}

/** The kinds whose check has rejected a falsified claim. */
const tried = new Set<ClaimKind>();

/** Whether the check of a claim's kind can fail: it rejects this claim, or an earlier one, with one thing changed. */
function canFail(claim: Claim, raw: RawTrace): boolean {
  if (!tried.has(claim.kind) && falsify(claim).some((one) => !isProven(one, raw))) tried.add(claim.kind);
  return tried.has(claim.kind);
}

/** The sentences that are false or whose check cannot fail, with the data behind them. */
export function verifyClaims(claims: readonly Claim[], raw: RawTrace): readonly string[] {
  return claims.flatMap((claim) => {
    const flaw = !isProven(claim, raw) ? "" : canFail(claim, raw) ? null : "Its check cannot fail: ";
    return flaw === null ? [] : `${flaw}${render(claimToPhrase(claim))} ${JSON.stringify(claim)}`;
  });
}
