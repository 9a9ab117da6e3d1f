/**
 * Describes a conflict from the history alone: its headline, and what to say if no cause is found.
 *
 * A conflict is the first operation that cannot be linearized, and its *partners*: the fewest other
 * operations that contradict it (the checker's witness). Their number and shape select the headline:
 *
 *     partners                    example                                headline
 *     none                        read 7, which nobody wrote             register-value-never-written
 *     none found                  the conflict is too large              register-result-fits-no-order
 *     one, and both are cas       cas 2 to 3, and cas 2 to 4             register-double-cas
 *     one that completed before   write 5, and then read 3               register-stale-result
 *     any others                  read 5, read 3, read 5                 register-results-conflict
 */
import { formatValue, isSameDatum } from "@gossip-glomers/checkers";
import type { Run } from "@gossip-glomers/history";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { citeRequests, type RegisterCall, summarizeCall } from "./operations.ts";

export interface Conflict {
  /** All operations on the key, failed ones included. */
  readonly history: readonly RegisterCall[];
  /** The operations that contradict `unlinearizable`, in the order of completion. */
  readonly partners: readonly RegisterCall[];
  /** The first operation that the checker could not linearize. */
  readonly unlinearizable: RegisterCall;
}

/** The updates, failed ones included, that asked for the value which the unlinearizable operation found. */
export function listSuppliers({ history, unlinearizable }: Conflict): readonly RegisterCall[] {
  return history
    .filter((call) => call !== unlinearizable && call.invokedAt < unlinearizable.completedAt)
    .filter(({ f, newValue }) => f !== "read" && isSameDatum(newValue, unlinearizable.expected));
}

/** Whether the operation found a value that no update can have written, so that it needs no partner. */
export function isNeverWritten(conflict: Conflict): boolean {
  return conflict.partners.length === 0 && listSuppliers(conflict).every(({ outcome }) => outcome === "fail");
}

export function describeConflict(run: Run, conflict: Conflict): Claim {
  const { partners, unlinearizable } = conflict;
  const key = formatValue(unlinearizable.key);
  const messages = citeRequests(...partners, unlinearizable);
  const operation = summarizeCall(run, unlinearizable);
  if (isNeverWritten(conflict)) {
    const hasFailedUpdate = listSuppliers(conflict).length > 0;
    return { kind: "register-value-never-written", key, operation, hasFailedUpdate, messages };
  }
  if (partners.length === 0) return { kind: "register-result-fits-no-order", key, operation, messages };

  const partner = getSolePartner(conflict);
  if (partner !== undefined && isDoubleCas(partner, unlinearizable)) {
    return {
      kind: "register-double-cas",
      key,
      from: formatValue(unlinearizable.expected ?? null),
      firstTo: formatValue(partner.newValue),
      secondTo: formatValue(unlinearizable.newValue),
      messages,
    };
  }
  if (partner !== undefined && partner.completedAt < unlinearizable.invokedAt) {
    const { node: _, ...earlier } = summarizeCall(run, partner);
    return { kind: "register-stale-result", key, operation, earlier, messages };
  }
  return { kind: "register-results-conflict", key, count: partners.length + 1, messages };
}

function getSolePartner({ partners }: Conflict): RegisterCall | undefined {
  return partners.length === 1 ? partners[0] : undefined;
}

function isDoubleCas(a: RegisterCall, b: RegisterCall): boolean {
  return a.f === "cas" && b.f === "cas" && isSameDatum(a.expected, b.expected);
}

/** Answers the reader's first objection to a stale result: that somebody wrote the old value again. */
export function stateNoRewrite(conflict: Conflict): readonly Claim[] {
  const { unlinearizable } = conflict;
  // Only the headline of a stale result invites the objection.
  const partner = getSolePartner(conflict);
  if (partner === undefined || partner.completedAt > unlinearizable.invokedAt) return [];
  if (isDoubleCas(partner, unlinearizable)) return [];

  const isRewritten = listSuppliers(conflict).some(
    ({ outcome, completedAt }) => outcome === "ok" && completedAt > partner.invokedAt,
  );
  if (isRewritten) return [];
  const value = formatValue(unlinearizable.expected ?? null);
  return [{ kind: "register-value-not-rewritten", value, messages: citeRequests(partner, unlinearizable) }];
}

/** Without a cause, the advice only restates the rule that was broken. */
export function citeBrokenRule(conflict: Conflict): Phrase | undefined {
  const { history, partners, unlinearizable } = conflict;
  if (isNeverWritten(conflict)) {
    const mayKeyExist = history.some(
      (call) => call !== unlinearizable && call.f === "write" && call.invokedAt < unlinearizable.completedAt,
    );
    if (unlinearizable.expected === 0 && !mayKeyExist) return phrase("advice-missing-key-counts-as-zero");
    const readsFailedUpdate = unlinearizable.f === "read" && listSuppliers(conflict).length > 0;
    if (readsFailedUpdate) return phrase("advice-failure-changes-nothing");
  }
  if (partners.length > 1) return phrase("no-order-fits-results-and-times");
  return unlinearizable.f === "cas" ? phrase("advice-compare-and-set-atomically") : undefined;
}
