/**
 * Recognises a write that was lost in a restart. The node kept the write only in memory, and was then killed.
 *
 *     n0 → c1   write_ok
 *     (n0 is killed, and restarts)
 *     n0 → c2   read_ok   with the older value
 */

import { findNodes, isInForce, listCrashes, type Nanoseconds, type Run } from "@gossip-glomers/trace";
import type { CauseWithFaults } from "../finding/cause.ts";
import { listFaultSteps } from "../steps/fault-steps.ts";
import { phrase } from "../wording/phrase.ts";

type Crash = ReturnType<typeof listCrashes>[number];

/**
 * Blames a lost write on a kill of `node` between `confirmedAt` and `repliedAt`. Returns undefined if there
 * was no kill.
 *
 * With several kills, the culprit is unclear, because a restarted node may recover the write from its peers.
 * We then blame a specific kill only if the whole cluster was down.
 */
export function explainRestart(
  run: Run,
  node: string,
  confirmedAt: Nanoseconds,
  repliedAt: Nanoseconds,
): CauseWithFaults | undefined {
  const crashes = listCrashes(run, node).filter(({ from }) => confirmedAt <= from && from <= repliedAt);
  if (crashes.length === 0) return undefined;
  const crash = crashes.length === 1 ? crashes[0] : crashes.find((each) => isTotalOutage(run, each));
  if (crash === undefined) {
    const times = crashes.map(({ from }) => from);
    // Use the same signature as for a single kill, so that the shrinker treats both as one cause.
    return { facts: [phrase("killed-repeatedly", { node, times })], signature: "killed-in-between" };
  }
  const others = listOtherCrashesInOutage(run, crash);
  return {
    facts: [phrase("killed-in-between", { node, at: crash.from, others: others.map((other) => other.node) })],
    faultSteps: listFaultSteps(run, confirmedAt, repliedAt, [crash, ...others]),
  };
}

function isTotalOutage(run: Run, crash: Crash): boolean {
  return findNodes(run.messages.values()).length === 1 || listOtherCrashesInOutage(run, crash).length > 0;
}

/**
 * Returns the other nodes' crashes if the whole cluster was down at some point during `crash`, or else an
 * empty list. A total outage loses all in-memory copies of a write.
 */
function listOtherCrashesInOutage(run: Run, crash: Crash): readonly Crash[] {
  const crashes = listCrashes(run);
  const nodeCount = findNodes(run.messages.values()).length;
  for (const { from } of crashes.filter((other) => isInForce(crash, other.from))) {
    const inForce = crashes.filter((other) => isInForce(other, from));
    if (inForce.length === nodeCount) return inForce.filter((other) => other !== crash);
  }
  return [];
}
