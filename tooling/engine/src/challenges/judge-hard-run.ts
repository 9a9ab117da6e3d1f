/**
 * Decides what a hard run proves. Its verdict alone does not tell: a correct node can get an unknown or even
 * an invalid one from a run that is too short.
 */
import type { Finding } from "@gossip-glomers/diagnostics";
import { bodyField, isClient, type Run } from "@gossip-glomers/history";
import type { RunOutcome, RunResult } from "../run/outcome.ts";
import { lookup } from "./metrics.ts";

/**
 * - `failed`: the program is wrong for the challenge.
 * - `passed`: the run has shown nothing against it.
 * - `too short`: a kind of operation never succeeded, which a node that is still electing a leader may cause.
 * - `waits for seq-kv`: the nodes kept asking a stale seq-kv. Maelstrom's would have caught up by chance.
 */
export type HardRunVerdict = "failed" | "passed" | "too short" | "waits for seq-kv";

/** The error codes `not-supported` and `malformed-request`. No later request would fare better. */
const REJECTION_CODES: readonly unknown[] = [10, 12];

export function judgeHardRun(outcome: RunOutcome): HardRunVerdict {
  if (outcome.kind === "crashed") return "failed";
  const { judged } = outcome;
  if (judged.nodeExited || hasMalformedReply(judged.findings)) return "failed";
  // A run that the user has not interrupted ends early only if it has a storm.
  const hasStorm = judged.interrupted !== null;
  if (judged.valid !== false && !hasStorm) return "passed";
  if (judged.header.options["seq-kv"] === "stalest" && (hasStorm || pollsSeqKv(judged))) {
    return "waits for seq-kv";
  }
  return hasStorm || !lacksOnlySuccess(judged) ? "failed" : "too short";
}

/** Maelstrom only counts such an operation as indeterminate, but the reply breaks the challenge's protocol. */
export function hasMalformedReply(findings: readonly Finding[]): boolean {
  return findings.some(({ kind }) => kind === "malformed-reply");
}

/** Whether the run is invalid for no other reason than that a kind of operation never succeeded. */
function lacksOnlySuccess({ results, run }: RunResult): boolean {
  const isInvalid = (checker: string): boolean => lookup(results, [checker, "valid?"]) === false;
  if (!isInvalid("stats") || isInvalid("workload") || isInvalid("availability")) return false;
  return run.nodeFaults.length === 0 && !rejectsRequests(run);
}

function rejectsRequests({ messages }: Run): boolean {
  for (const message of messages.values()) {
    if (isClient(message.dest) && REJECTION_CODES.includes(bodyField(message, "code"))) return true;
  }
  return false;
}

/** Whether a node asked seq-kv between the end of the main phase and the final reads. */
function pollsSeqKv({ run }: RunResult): boolean {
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
