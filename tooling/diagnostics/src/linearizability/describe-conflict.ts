/** Describes a conflict from the history alone: its headline, and what to say if no cause is found. */
import { formatValue, isSameDatum, type Run } from "@gossip-glomers/checkers";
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
  return history.filter(
    (call) =>
      call !== unlinearizable &&
      call.f !== "read" &&
      call.invokedAt < unlinearizable.completedAt &&
      isSameDatum(call.newValue, unlinearizable.expected),
  );
}

export function isNeverWritten(conflict: Conflict): boolean {
  return conflict.partners.length === 0 && listSuppliers(conflict).every(({ outcome }) => outcome === "fail");
}

export function describeConflict(run: Run, conflict: Conflict): Claim {
  const { partners, unlinearizable } = conflict;
  const key = formatValue(unlinearizable.key);
  const messages = citeRequests(...partners, unlinearizable);
  const operation = summarizeCall(run, unlinearizable);
  const [partner] = partners;
  if (isNeverWritten(conflict)) {
    const hasFailedUpdate = listSuppliers(conflict).length > 0;
    return { kind: "register-value-never-written", key, operation, hasFailedUpdate, messages };
  }
  if (partner === undefined) return { kind: "register-result-fits-no-order", key, operation, messages };

  if (partners.length === 1 && isDoubleCas(partner, unlinearizable)) {
    const from = formatValue(unlinearizable.expected ?? null);
    const targets = {
      firstTo: formatValue(partner.newValue),
      secondTo: formatValue(unlinearizable.newValue),
    };
    return { kind: "register-double-cas", key, from, ...targets, messages };
  }
  if (partners.length === 1 && partner.completedAt < unlinearizable.invokedAt) {
    const { node: _, ...earlier } = summarizeCall(run, partner);
    return { kind: "register-stale-result", key, operation, earlier, messages };
  }
  return { kind: "register-results-conflict", key, count: partners.length + 1, messages };
}

function isDoubleCas(a: RegisterCall, b: RegisterCall): boolean {
  return a.f === "cas" && b.f === "cas" && isSameDatum(a.expected, b.expected);
}

/** Answers the reader's first objection to a stale result: that somebody wrote the old value again. */
export function stateNoRewrite(conflict: Conflict): readonly Claim[] {
  const { partners, unlinearizable } = conflict;
  const [partner] = partners;
  if (partner === undefined || partners.length > 1 || partner.completedAt > unlinearizable.invokedAt)
    return [];
  const isRewritten = listSuppliers(conflict).some(
    ({ outcome, completedAt }) => outcome === "ok" && completedAt > partner.invokedAt,
  );
  if (isRewritten || isDoubleCas(partner, unlinearizable)) return [];
  const value = formatValue(unlinearizable.expected ?? null);
  return [{ kind: "register-value-not-rewritten", value, messages: citeRequests(partner, unlinearizable) }];
}

/** Without a cause, the advice only restates the rule that was broken. */
export function citeBrokenRule(conflict: Conflict): Phrase | undefined {
  const { history, partners, unlinearizable } = conflict;
  if (isNeverWritten(conflict)) {
    const mayExist = history.some(
      (call) => call !== unlinearizable && call.f === "write" && call.invokedAt < unlinearizable.completedAt,
    );
    if (unlinearizable.expected === 0 && !mayExist) return phrase("advice-missing-key-counts-as-zero");
    if (unlinearizable.f === "read" && listSuppliers(conflict).length > 0)
      return phrase("advice-failure-changes-nothing");
  }
  if (partners.length > 1) return phrase("no-order-fits-results-and-times");
  return unlinearizable.f === "cas" ? phrase("advice-compare-and-set-atomically") : undefined;
}
