/**
 * Detects an extra test that is invalid only because its partitions follow each other too closely.
 *
 * Maelstrom heals the network for 10 s on average between two partitions. Extra tests shorten or skip that
 * pause, so a request can wait for one peer during the first partition, and for another peer during the
 * second. Two acceptable waits may then add up to more than the client's timeout, which is not the node's
 * fault.
 */
import { checkNodeFaults, findLateRequest } from "@gossip-glomers/checkers";
import type { UnexplainedResult } from "@gossip-glomers/engine/data";
import { type ClientRequest, clientRequests, listFaults, type Run } from "@gossip-glomers/trace";
import { lookup } from "./metrics.ts";

export function isOnlyLateAcrossPartitions({ run, results }: UnexplainedResult): boolean {
  const timedOut = clientRequests(run).filter(
    ({ hasTimedOut, isInterrupted }) => hasTimedOut || isInterrupted,
  );
  if (timedOut.length === 0 || !timedOut.every((request) => spansPartitions(run, request))) return false;

  const { errors } = checkNodeFaults(run, { maelstromCompat: false }).analysis;
  if (![...errors].every((fault) => findLateRequest(run, fault)?.hasTimedOut)) return false;

  // The timeouts may also fail the availability checker. Excuse that failure, provided that no other request
  // got an error.
  const failedOps = run.history.filter(
    ({ type, process }) => process !== "nemesis" && (type === "fail" || type === "info"),
  );
  const failedCheckers = Object.keys(results).filter((name) => lookup(results, [name, "valid?"]) === false);
  return failedCheckers.every((name) => name === "availability" && failedOps.length === timedOut.length);
}

function spansPartitions(run: Run, { at, until }: ClientRequest): boolean {
  // Every fault here is a partition, because extra tests inject nothing else.
  return listFaults(run).filter(({ from, to }) => from < until && at < to).length > 1;
}
