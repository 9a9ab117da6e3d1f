/**
 * Decides whether an extra test proves a bug. Validity alone is not enough: a correct node can get an unknown
 * or even invalid result if the run is too short, or its messages are slower than in the official test.
 */
import { isAskedAgain, isWrongAnswer, mayFollowTimeout } from "@gossip-glomers/checkers";
import type { TestOptions, UnexplainedOutcome, UnexplainedResult } from "@gossip-glomers/engine/data";
import { hasFailed, isNodesFault, isServedOnlyAtEnd } from "@gossip-glomers/engine/data";
import {
  bodyField,
  clientRequests,
  isClient,
  type Run,
  runOfEvents,
  type TraceEvent,
} from "@gossip-glomers/trace";
import { isOnlyLateAcrossPartitions } from "./consecutive-partitions.ts";
import { lookup } from "./metrics.ts";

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

type Conditions = Pick<TestOptions, "seqKv" | "slowMs">;

/** The error codes `not-supported` and `malformed-request`, which a longer run would not cure. */
const REJECTION_CODES: readonly unknown[] = [10, 12];

export function judgeExtraTest(outcome: UnexplainedOutcome, options: Conditions): ExtraTestVerdict {
  const isStale = options.seqKv === "oldest";
  if (outcome.kind === "crashed") {
    return isStale && pollsSeqKvInSetup(outcome.events) ? "waits for seq-kv" : "failed";
  }
  const { judged } = outcome;
  if (judged.fatalMistake !== undefined) return "failed";
  if (options.slowMs.size > 0 && mayFailFromTimeouts(judged)) return "too slow";
  if (judged.status === "crashed") return "failed";
  // If the run ended early, assume that a message storm stopped it. The only other possible cause is a user
  // interrupt.
  const hasStorm = judged.interrupted !== null;
  if (judged.valid !== false && !hasStorm) return isServedOnlyAtEnd(judged) ? "too short" : "passed";
  if (!hasStorm && isOnlyLateAcrossPartitions(judged)) return "passed";
  if (
    isStale &&
    !judged.listAnomalies().some(isWrongAnswer) &&
    (hasStorm || pollsSeqKv(judged) || pollsSeqKvUntilTimeout(judged) || waitsForSeqKvAtEnd(judged))
  ) {
    return "waits for seq-kv";
  }
  return !hasStorm && lacksOnlySuccess(judged) && hasAnsweredRequest(judged.run) ? "too short" : "failed";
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
  return failsOnly("stats", { results, run }) && !rejectsRequests(run);
}

function failsOnly(checker: string, { results, run }: Pick<UnexplainedResult, "results" | "run">): boolean {
  const isInvalid = (name: string): boolean => lookup(results, [name, "valid?"]) === false;
  const isOnlyOne = Object.keys(results).every((name) => isInvalid(name) === (name === checker));
  return isOnlyOne && !run.nodeFaults.some(isNodesFault);
}

/**
 * Whether the run failed only because an `add` request hung while some node was calling seq-kv. Considers
 * only the `add` requests that the final phase retries.
 */
function waitsForSeqKvAtEnd(judged: UnexplainedResult): boolean {
  const { history, messages } = judged.run;
  const askedAgain = history.find(isAskedAgain);
  if (askedAgain === undefined || !failsOnly("final-phase", judged)) return false;
  return [...messages.values()].some(({ dest, at }) => dest === "seq-kv" && at >= askedAgain.time);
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

/** Whether a node asked seq-kv between the end of the main phase and the final reads. */
function pollsSeqKv({ run }: UnexplainedResult): boolean {
  const clientOps = run.history.filter(({ process }) => process !== "nemesis");
  const firstFinalIndex = clientOps.findIndex(({ final }) => final === true);
  const quietFrom = clientOps[firstFinalIndex - 1]?.time ?? 0;
  const quietUntil = clientOps[firstFinalIndex]?.time ?? 0;
  // The first half is left out, because nodes may still be finishing their writes.
  const midpoint = (quietFrom + quietUntil) / 2;
  for (const { dest, at } of run.messages.values()) {
    if (dest === "seq-kv" && at > midpoint && at < quietUntil) return true;
  }
  return false;
}

/** Whether a client timed out while its node was still asking seq-kv. The node's reply may then come late. */
function pollsSeqKvUntilTimeout({ run }: UnexplainedResult): boolean {
  const calls = [...run.messages.values()].filter(({ dest }) => dest === "seq-kv");
  return clientRequests(run).some(({ node, at, until, hasTimedOut, isInterrupted }) => {
    // Count only calls in the second half of the wait. Earlier calls may come from a handler that simply
    // forgot to reply.
    const midpoint = (at + until) / 2;
    if (!hasTimedOut && !isInterrupted) return false;
    return calls.some((call) => call.src === node && call.at > midpoint && call.at < until);
  });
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
