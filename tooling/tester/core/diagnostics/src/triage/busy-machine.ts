/** Explains the late replies and timeouts that an overloaded machine may have caused. */

import { findLateRequest, findStallEffects } from "@gossip-glomers/checkers";
import type { Nanoseconds, NodeFaultEvent, Run } from "@gossip-glomers/trace";
import { buildFindings } from "../cases/build-findings.ts";
import type { Finding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";

/**
 * @param delayedByLoad the late replies that do not count as node errors
 * @param lateness the longest delay of the tester's own timers
 */
export function explainBusyMachine(
  run: Run,
  delayedByLoad: ReadonlySet<NodeFaultEvent>,
  lateness: Nanoseconds,
): readonly Finding[] {
  const { lateReplies, timeouts } = findStallEffects(run, delayedByLoad, lateness);
  const at = lateReplies[0]?.at ?? timeouts[0]?.time;
  if (at === undefined) return [];
  return buildFindings(run, "busy-machine", "warning", [
    {
      headline: phrase("machine-too-busy", { lateness }),
      because: [
        phrase("late-because-of-machine", { count: Math.max(lateReplies.length, timeouts.length) }),
        phrase("advice-close-other-programs"),
      ],
      at,
      node: null,
      operations: timeouts.map(({ index }) => index),
      messages: lateReplies.flatMap((fault) => findLateRequest(run, fault)?.request.id ?? []),
    },
  ]);
}
