/**
 * Warns of a cluster that stopped serving for good, although no fault was injected.
 *
 *     1 s    n0 → c1   write_ok
 *     2 s    n0 → c1   error   "Not a leader"
 *     15 s   n1 → c2   error   "Not a leader"     (as was every reply in between)
 *
 * Errors are always consistent, so no checker objects as long as each type of operation succeeded once. Under
 * faults a correct cluster may reject requests too, so any fault rules the warning out.
 */

import {
  bodyField,
  clientRequests,
  hasNemesisActed,
  involvesClient,
  type Nanoseconds,
  type Run,
  type SendEvent,
  typeOf,
} from "@gossip-glomers/history";
import { buildCase } from "../finding/build-case.ts";
import { buildFindings } from "../finding/build-findings.ts";
import type { Finding } from "../finding.ts";
import { messageStep } from "../steps/steps.ts";
import type { Claim } from "../wording/claim.ts";
import { quoteExcerpt } from "../wording/excerpts.ts";
import { phrase } from "../wording/phrase.ts";
import { hasResultCode } from "./expected-failures.ts";

/** An election takes a few seconds at most, and a handful of errors in a row can be chance. */
const MIN_OUTAGE_NS: Nanoseconds = 5e9;
const MIN_REJECTIONS = 20;

/** The start of an error's text is enough to find it in the code. */
const MAX_ERROR_WORDS = 7;

export function explainOutage(run: Run): readonly Finding[] {
  if (hasAnyFault(run)) return [];
  // Most runs have too few failures, and need no index of their requests.
  const failures = run.history.filter(({ type }) => type === "fail" || type === "info");
  if (failures.length < MIN_REJECTIONS) return [];
  const replies = clientRequests(run)
    .flatMap(({ reply }) => reply ?? [])
    .sort((a, b) => a.id - b.id);
  const lastServed = replies.findLastIndex((reply) => !isRejection(reply));
  const served = replies[lastServed];
  const rejections = replies.slice(lastServed + 1);
  const [first] = rejections;
  const last = rejections.at(-1);
  // A cluster that never served anything has a finding of its own.
  if (served === undefined || first === undefined || last === undefined) return [];
  const duration = last.at - first.at;
  if (rejections.length < MIN_REJECTIONS || duration < MIN_OUTAGE_NS) return [];

  const traffic = [...run.messages.values()].filter((message) => !involvesClient(message));
  // Nodes that once talked and no longer do have stopped trying to elect a leader.
  const fellSilent = traffic.length > 0 && traffic.every(({ id }) => id < first.id);
  const claims: Claim[] = [{ kind: "last-rejection", text: quoteError(last), messages: [last.id] }];
  if (fellSilent) claims.push({ kind: "no-traffic-during-outage", messages: [first.id] });
  return buildFindings(run, "outage", "warning", [
    buildCase({
      headline: { kind: "outage", count: rejections.length, duration, messages: [first.id, last.id] },
      claims,
      advice: fellSilent ? phrase("advice-timers-still-run") : undefined,
      steps: [messageStep(run, served), messageStep(run, first, { isGuilty: true }), messageStep(run, last)],
      at: first.at,
      node: null,
    }),
  ]);
}

export function hasAnyFault(run: Run): boolean {
  return run.drops.size > 0 || run.nodeFaults.length > 0 || hasNemesisActed(run);
}

/** An error such as "the key does not exist" is a result, which only a working cluster can give. */
function isRejection(reply: SendEvent): boolean {
  return typeOf(reply) === "error" && !hasResultCode(reply);
}

export function quoteError(reply: SendEvent): string {
  const text = bodyField(reply, "text");
  const hasText = typeof text === "string" && text.trim() !== "";
  return hasText ? quoteExcerpt(text, MAX_ERROR_WORDS) : `error ${bodyField(reply, "code")}`;
}
