/**
 * Chooses the headline of a conflict. Scripts match on the headline's id. The id depends on the *partners*,
 * the operations that contradict the unlinearizable operation:
 *
 *     partners                    example                                id
 *     none                        read 7, which nobody wrote             register-value-never-written
 *     none found                  the conflict is too large              register-result-fits-no-order
 *     one, and both are cas       cas 2 to 3, and cas 2 to 4             register-double-cas
 *     one that completed before   write 5, and then read 3               register-stale-result
 *     any others                  read 5, read 3, read 5                 register-results-conflict
 *
 * An *observation* is error 20, error 22, or a read of null. These replies reveal the register's state, but
 * Maelstrom ignores them. If a conflict includes an observation, these ids apply instead:
 *
 *     write 3, and then a read gets error 20                             register-key-reported-missing
 *     write 3, and then cas 3 to 4 gets error 22                         register-matching-cas-rejected
 *     anything else                                                      register-reply-fits-no-order
 */

import { type DescribedOutcome, formatValue, isSameDatum, readErrorName } from "@gossip-glomers/checkers";
import { type Run, senderOf } from "@gossip-glomers/trace";
import { nameHandler } from "../evidence/handling.ts";
import { findHistoryParams } from "../steps/history-params.ts";
import type { HeadlinePhrase } from "../wording/headline.ts";
import { phrase } from "../wording/phrase.ts";
import type { RegisterResult } from "../wording/phrases/linearizability.ts";
import { type Conflict, type RegisterCall, summarizeCall } from "./operations.ts";

export function chooseHeadline(run: Run, conflict: Conflict): HeadlinePhrase {
  const { partners, unlinearizable } = conflict;
  const result = describeResult(run, unlinearizable);
  if ([...partners, unlinearizable].some(isObservation)) return chooseObservationHeadline(conflict, result);

  const operation = summarizeCall(run, unlinearizable);
  const [partner] = partners;
  if (partner === undefined) {
    const attempts = listAttemptedWrites(conflict);
    return attempts.every(({ outcome }) => outcome === "fail")
      ? phrase("register-value-never-written", {
          ...result,
          operation,
          hasFailedUpdate: attempts.length > 0,
        })
      : phrase("register-result-fits-no-order", { ...result, operation });
  }
  if (partners.length === 1 && isDoubleCas(partner, unlinearizable)) {
    const firstTo = formatValue(partner.newValue);
    const secondTo = formatValue(unlinearizable.newValue);
    return phrase("register-double-cas", { ...result, firstTo, secondTo });
  }
  if (findSoleEarlierPartner(conflict) !== undefined) {
    const { node: _, ...earlier } = summarizeCall(run, partner);
    return phrase("register-stale-result", { ...result, operation, earlier });
  }
  return phrase("register-results-conflict", { ...result, count: partners.length + 1 });
}

function chooseObservationHeadline(conflict: Conflict, result: RegisterResult): HeadlinePhrase {
  const { end, expected, outcome } = conflict.unlinearizable;
  const earlier = findSoleEarlierPartner(conflict);
  if (earlier === undefined || isObservation(earlier)) return phrase("register-reply-fits-no-order", result);

  const held = (earlier.f === "read" ? earlier.expected : earlier.newValue) ?? null;
  const value = formatValue(held);
  if (readErrorName(end) !== "precondition-failed") {
    return phrase("register-key-reported-missing", { ...result, value, isNull: outcome === "ok" });
  }
  return isSameDatum(held, expected)
    ? phrase("register-matching-cas-rejected", { ...result, value })
    : phrase("register-reply-fits-no-order", result);
}

/**
 * Whether the call read null, or failed with error 20 or 22. Testing for `fail` is enough, because the
 * checker has dropped all other failures.
 */
function isObservation({ f, outcome, expected }: RegisterCall): boolean {
  return outcome === "fail" || (f === "read" && expected === undefined);
}

function isDoubleCas(a: RegisterCall, b: RegisterCall): boolean {
  return a.f === "cas" && b.f === "cas" && isSameDatum(a.expected, b.expected);
}

function findSoleEarlierPartner({ partners, unlinearizable }: Conflict): RegisterCall | undefined {
  if (partners.length !== 1) return undefined;
  return partners.find(({ completedAt }) => completedAt < unlinearizable.invokedAt);
}

/** Lists the updates that tried to write the value seen by `unlinearizable`. Includes failed updates. */
function listAttemptedWrites({ history, unlinearizable }: Conflict): readonly RegisterCall[] {
  return history
    .filter((call) => call !== unlinearizable && call.invokedAt < unlinearizable.completedAt)
    .filter(({ f, newValue }) => f !== "read" && isSameDatum(newValue, unlinearizable.expected));
}

function describeResult(run: Run, call: RegisterCall): RegisterResult {
  // Name the node that replied to the client rather than the one that executed the request, because a
  // forwarder may have changed the reply.
  const node = senderOf(call.reply) ?? nameHandler(run, call.end);
  const outcome = describeOutcome(call);
  const key = formatValue(call.key);
  const from = call.f === "cas" ? summarizeCall(run, call).found : null;
  return { node, f: call.f, key, from, outcome, ...findHistoryParams(run, call.end) };
}

function describeOutcome({ f, outcome, expected, end }: RegisterCall): DescribedOutcome {
  if (outcome !== "ok") return { type: "fail", error: readErrorName(end) ?? null };
  if (f !== "read") return { type: "ok", output: null };
  return { type: "ok", output: expected === undefined ? "null" : formatValue(expected) };
}
