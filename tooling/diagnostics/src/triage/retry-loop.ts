/**
 * Recognises a node that retries a service call which can never succeed. That is one reason for a missing
 * reply.
 *
 *     a cas without a fresh read                      a wait for a key that no node writes
 *     n0 → seq-kv   cas   from 1   (error 22)         n0 → lin-kv   read   (error 20)
 *     n0 → seq-kv   cas   from 1   (error 22)         n0 → lin-kv   read   (error 20)
 *
 * Under contention a cas fails now and then, and a fresh read makes the next one likely to succeed. The loops
 * here have no such way out: the node's last calls on a key are all of one type, and fail with one code.
 * These calls are the *streak*. A call does not name the request that it serves, so each other request that
 * was open may account for one of them. Only the rest count as retries.
 */

import { bodyField, clientRequests, countBefore, groupBy, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { hasFailedPrecondition } from "../causes/service-updates.ts";
import { Journal } from "../evidence/journal.ts";
import { KEY_DOES_NOT_EXIST, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";

/** Fewer failures in a row are ordinary retries. */
const MIN_FAILURES = 10;

export interface RetryLoop extends Cause {
  /** The last attempt, and the service's reply to it. */
  readonly steps: readonly Step[];
}

/** Looks among the calls that the node made between receiving a client's request and `until`. */
export function findRetryLoop(run: Run, request: SendEvent, until: Nanoseconds): RetryLoop | null {
  const journal = Journal.of(run);
  const start = journal.arrivalPosition(request);
  const calls = listServiceCalls(run)
    .filter(({ node }) => node === request.dest)
    .filter((call) => journal.sendPosition(call.request) > start && call.reply.at <= until);
  for (const callsOnKey of groupBy(calls, ({ service, key }) => `${service} ${key}`).values()) {
    const streak = findFinalStreak(callsOnKey);
    const [first] = streak;
    const last = streak.at(-1);
    if (first === undefined || last === undefined || streak.length < MIN_FAILURES) continue;
    if (streak.length - countCallsForOtherRequests(run, request, streak) < MIN_FAILURES) continue;
    const cause = explainStreak(first, last, streak.length);
    if (cause === null) continue;
    return { ...cause, steps: [quotedStep(run, last.request), quotedStep(run, last.reply)] };
  }
  return null;
}

/** Returns the last calls that are of one type and failed with one error code. */
function findFinalStreak(calls: readonly ServiceCall[]): readonly ServiceCall[] {
  const last = calls.at(-1);
  if (last === undefined || last.isOk) return [];
  const code = bodyField(last.reply, "code");
  const lastOther = calls.findLastIndex(
    ({ type, reply }) => type !== last.type || bodyField(reply, "code") !== code,
  );
  return calls.slice(lastOther + 1);
}

/** Assigns to each other request the first unassigned call that the node made before replying to it. */
function countCallsForOtherRequests(run: Run, request: SendEvent, streak: readonly ServiceCall[]): number {
  const journal = Journal.of(run);
  const positions = streak.map((call) => journal.sendPosition(call.request)).sort((a, b) => a - b);
  const others = clientRequests(run).filter(
    (other) => other.node === request.dest && other.request !== request && other.until > request.at,
  );
  let count = 0;
  // Requests and calls are both in order, so the calls before this index are assigned or too early.
  let next = 0;
  for (const other of others) {
    const arrival = journal.arrivalPosition(other.request);
    const firstAfterArrival = countBefore(positions, (position) => position, arrival);
    next = Math.max(next, firstAfterArrival);
    const candidate = positions[next];
    if (candidate === undefined) break;
    if (other.reply !== undefined && journal.sendPosition(other.reply) < candidate) continue;
    count++;
    next++;
  }
  return count;
}

function explainStreak(first: ServiceCall, last: ServiceCall, count: number): Cause | null {
  const { node, service, type, reply } = last;
  const storeKey = bodyValue(bodyField(last.request, "key"));
  const params = { node, service, storeKey, count, messages: [first.reply.id, reply.id] };

  if (type === "read" && bodyField(reply, "code") === KEY_DOES_NOT_EXIST) {
    const loop: Claim = { kind: "read-missing-key-repeatedly", ...params };
    // If the key has been written, the service's reads are stale, and writing it first would not help.
    if (last.previousUpdate !== undefined) return { claims: [loop] };
    const neverWritten: Claim = { kind: "key-never-written", messages: [reply.id] };
    return { claims: [loop, neverWritten], advice: phrase("advice-handle-missing-key") };
  }
  if (!hasFailedPrecondition(last)) return null;
  return {
    claims: [{ kind: "cas-retried-without-read", ...params }, ...describeMismatch(last)],
    advice: phrase("advice-retry-cas-with-current-value"),
  };
}

/** Contrasts the value that a failed cas expected with the one that its key had, if that is known. */
function describeMismatch({ service, request, reply, previousUpdate }: ServiceCall): readonly Claim[] {
  // lww-kv has replicas, so its latest update need not be the value that it compared.
  if (previousUpdate === undefined || service === "lww-kv") return [];
  const update = previousUpdate.request;
  const expected = bodyValue(bodyField(request, "from"));
  const actual = bodyValue(bodyField(update, previousUpdate.type === "cas" ? "to" : "value"));
  return [{ kind: "cas-expected-other-value", expected, actual, messages: [update.id, reply.id] }];
}
