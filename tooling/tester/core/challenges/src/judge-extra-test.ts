/**
 * Decides whether an extra test proves a bug. Validity alone is not enough: a correct node can get an unknown
 * or even invalid result if the run is too short, or its messages are slower than in the official test.
 */
import { isWrongAnswer, mayFollowTimeout } from "@gossip-glomers/checkers";
import type { TestOptions, UnexplainedOutcome, UnexplainedResult } from "@gossip-glomers/engine/data";
import { hasFailed, isNodesFault, isServedOnlyAtEnd } from "@gossip-glomers/engine/data";
import {
  bodyField,
  clientRequests,
  isClient,
  type Nanoseconds,
  type Run,
  runOfEvents,
  type SendEvent,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { isOnlyLateAcrossPartitions } from "./consecutive-partitions.ts";
import { lookup } from "./metrics.ts";
import { findRecovery } from "./recovery.ts";

/**
 * - `failed`: the program is wrong for the challenge.
 * - `passed`: the run found no bug.
 * - `too short`: one kind of operation never succeeded, perhaps because the nodes were still electing a
 *   leader.
 * - `waits for seq-kv`: the nodes kept polling a stale seq-kv. Maelstrom's seq-kv would eventually have
 *   returned a fresh value by chance.
 * - `too slow`: no result was wrong, but requests failed at a node that we slowed down.
 */
export type ExtraTestVerdict = "failed" | "passed" | "too short" | "waits for seq-kv" | "too slow";

type StressOptions = Pick<TestOptions, "seqKv" | "slowMs">;

/** The error codes `not-supported` and `malformed-request`, which a longer run would not cure. */
const REJECTION_CODES: readonly unknown[] = [10, 12];

export function judgeExtraTest(outcome: UnexplainedOutcome, options: StressOptions): ExtraTestVerdict {
  const isSeqKvStale = options.seqKv === "oldest";
  if (outcome.kind === "crashed") {
    return isSeqKvStale && pollsSeqKvInSetup(outcome.events) ? "waits for seq-kv" : "failed";
  }
  const { judged } = outcome;
  if (judged.fatalMistake !== undefined) return "failed";
  if (options.slowMs.size > 0 && mayFailFromTimeouts(judged)) return "too slow";
  if (judged.status === "crashed") return "failed";

  // If the run ended early, assume that a message storm stopped it. The only other possible cause is a user
  // interrupt.
  const hasStorm = judged.interrupted !== null;
  if (hasStorm) return mayWaitForSeqKv(judged, isSeqKvStale) ? "waits for seq-kv" : "failed";

  if (judged.valid !== false) return isServedOnlyAtEnd(judged) ? "too short" : "passed";
  if (isOnlyLateAcrossPartitions(judged)) return "passed";
  if (mayWaitForSeqKv(judged, isSeqKvStale) && keepsPollingSeqKv(judged.run)) return "waits for seq-kv";
  return lacksOnlySuccess(judged) && hasAnsweredRequest(judged.run) ? "too short" : "failed";
}

/** Whether waiting for a stale seq-kv could explain the failure. Waiting never explains a wrong answer. */
function mayWaitForSeqKv(judged: UnexplainedResult, isSeqKvStale: boolean): boolean {
  return isSeqKvStale && !judged.listAnomalies().some(isWrongAnswer);
}

/**
 * Whether the run may have failed because we slowed one node down.
 *
 * We add the delay only to force an order of events. The official test has no such delay, so even a correct
 * node may time out. If any request failed, we therefore accept only a wrong result as proof of a bug.
 */
function mayFailFromTimeouts({ status, interrupted, run, listAnomalies }: UnexplainedResult): boolean {
  const hasFailedRequest = [...run.operationEvents.values()].some(
    ({ op, request }) => request !== undefined && (op.type === "fail" || op.type === "info"),
  );
  if (!hasFailed(status) || interrupted !== null || !hasFailedRequest) return false;
  return listAnomalies().every(mayFollowTimeout);
}

/** Whether the run's only problem is that one kind of operation never succeeded. */
function lacksOnlySuccess({ results, run }: UnexplainedResult): boolean {
  const isInvalid = (name: string): boolean => lookup(results, [name, "valid?"]) === false;
  const failsOnlyStats = Object.keys(results).every((name) => isInvalid(name) === (name === "stats"));
  return failsOnlyStats && !run.nodeFaults.some(isNodesFault) && !rejectsRequests(run);
}

/**
 * Whether any request succeeded. The final phase retries for ten seconds, so even nodes that must first elect
 * a leader have time to answer.
 */
export function hasAnsweredRequest({ operationEvents }: Run): boolean {
  return [...operationEvents.values()].some(({ op, reply }) => op.type === "ok" && reply !== undefined);
}

function rejectsRequests({ messages }: Run): boolean {
  for (const message of messages.values()) {
    if (isClient(message.dest) && REJECTION_CODES.includes(bodyField(message, "code"))) return true;
  }
  return false;
}

/**
 * Whether a node was still calling seq-kv late in the recovery period, or late in a request that got no reply.
 *
 * A repeat with Maelstrom's seq-kv cannot answer this. That store catches up so soon that a node usually passes
 * even if it gives up after a few reads.
 */
function keepsPollingSeqKv(run: Run): boolean {
  const calls = [...run.messages.values()].filter(({ dest }) => dest === "seq-kv");
  const recovery = findRecovery(run);
  if (calls.some((call) => isInSecondHalf(call, recovery.from, recovery.until))) return true;
  return clientRequests(run)
    .filter(({ hasTimedOut, isInterrupted }) => hasTimedOut || isInterrupted)
    .some(({ node, at, until }) =>
      calls.some((call) => call.src === node && isInSecondHalf(call, at, until)),
    );
}

/** Earlier calls may come from a node that is finishing its writes, or that then forgets to reply. */
function isInSecondHalf({ at }: SendEvent, from: Nanoseconds, until: Nanoseconds): boolean {
  return (from + until) / 2 < at && at < until;
}

/** Whether the run ended because a node kept asking seq-kv, instead of replying to `init`. */
function pollsSeqKvInSetup(events: readonly TraceEvent[]): boolean {
  const { messages, nodeFaults } = runOfEvents(events);
  const requestCounts = new Map<string, number>();
  const readyNodes = new Set<string>();
  for (const message of messages.values()) {
    const { src, dest } = message;
    if (dest === "seq-kv") requestCounts.set(src, (requestCounts.get(src) ?? 0) + 1);
    if (bodyField(message, "type") === "init_ok") readyNodes.add(src);
  }
  const isPolling = [...requestCounts].some(([node, count]) => count > 1 && !readyNodes.has(node));
  return isPolling && !nodeFaults.some(isNodesFault);
}
