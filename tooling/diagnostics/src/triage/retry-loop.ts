/**
 * A first question: did a node retry a service call that could never succeed?
 *
 * Under contention a cas fails now and then, and a fresh read makes the next one likely to succeed. The loops
 * here have no such way out: nothing changes between one attempt and the next.
 */

import { bodyField, groupBy, type Run } from "@gossip-glomers/checkers";
import type { Nanoseconds, SendEvent } from "@gossip-glomers/history";
import { Journal } from "../evidence/journal.ts";
import { KEY_DOES_NOT_EXIST, listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { Cause } from "../finding/cause.ts";
import { quotedStep } from "../steps/quoted-steps.ts";
import type { Step } from "../story.ts";
import type { Claim } from "../wording/claim.ts";
import { bodyValue, phrase } from "../wording/phrase.ts";

/** Fewer failures in a row are ordinary retries. */
const MIN_FAILURES = 10;

const PRECONDITION_FAILED = 22;

export interface RetryLoop extends Cause {
  /** The last attempt, and the service's reply to it. */
  readonly steps: readonly Step[];
}

/** Looks among the calls that the node made between receiving a client's request and `until`. */
export function findRetryLoop(run: Run, request: SendEvent, until: Nanoseconds): RetryLoop | null {
  const journal = Journal.of(run);
  const start = journal.arrivalPosition(request);
  const calls = listServiceCalls(run).filter(
    (call) =>
      call.node === request.dest && journal.sendPosition(call.request) > start && call.reply.at <= until,
  );
  for (const callsOnKey of groupBy(calls, ({ service, key }) => `${service} ${key}`).values()) {
    const streak = findFinalStreak(callsOnKey);
    const [first] = streak;
    const last = streak.at(-1);
    if (first === undefined || last === undefined || streak.length < MIN_FAILURES) continue;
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

function explainStreak(first: ServiceCall, last: ServiceCall, count: number): Cause | null {
  const { node, service, type, previousUpdate } = last;
  const code = bodyField(last.reply, "code");
  const storeKey = bodyValue(bodyField(last.request, "key"));
  const streak = { node, service, storeKey, count, messages: [first.reply.id, last.reply.id] };

  if (type === "read" && code === KEY_DOES_NOT_EXIST) {
    const claims: Claim[] = [{ kind: "read-missing-key-repeatedly", ...streak }];
    if (previousUpdate !== undefined) return { claims };
    claims.push({ kind: "key-never-written", messages: [last.reply.id] });
    return { claims, advice: phrase("advice-handle-missing-key") };
  }
  if (type !== "cas" || code !== PRECONDITION_FAILED) return null;
  const claims: Claim[] = [{ kind: "cas-retried-without-read", ...streak }];
  // lww-kv has replicas, so its latest update need not be the value that it compared.
  if (previousUpdate !== undefined && service !== "lww-kv") {
    const update = previousUpdate.request;
    claims.push({
      kind: "cas-expected-other-value",
      expected: bodyValue(bodyField(last.request, "from")),
      actual: bodyValue(bodyField(update, previousUpdate.type === "cas" ? "to" : "value")),
      messages: [update.id, last.reply.id],
    });
  }
  return { claims, advice: phrase("advice-retry-cas-with-current-value") };
}
