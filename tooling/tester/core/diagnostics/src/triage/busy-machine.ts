/**
 * Detects timeouts that an overloaded machine may have caused.
 *
 *     c1 → n0   read
 *     (the workbench's own timers fire 4 s late)
 *     (c1 times out after 5 s)
 *
 * A node's behaviour cannot prove overload, so we measure the workbench's own timers. `lateness` is their
 * longest delay in the run. If it is a large fraction of a client's timeout, the node may have been starved
 * of CPU too. Or the node replied in time, but we read the reply too late.
 */

import { findLateRequest } from "@gossip-glomers/checkers";
import {
  findLastExchange,
  findOutcome,
  listCrashes,
  type Nanoseconds,
  type NodeFaultEvent,
  type Operation,
  type Run,
} from "@gossip-glomers/trace";
import { buildFindings } from "../cases/build-findings.ts";
import { findInvocation } from "../evidence/operations.ts";
import { isTimeout } from "../exceptions/client-failure.ts";
import type { Finding } from "../finding/finding.ts";
import { phrase } from "../wording/phrase.ts";
import { findDuplicateReplies } from "./duplicate-reply.ts";
import { isTypeNeverAnswered } from "./unanswered-types.ts";

/**
 * We blame a stall only if it lasted at least this fraction of the client's wait. A shorter stall leaves the
 * node ample time to reply.
 */
const MIN_STALL_FRACTION = 0.5;

/** Whether a stall of the machine can explain why a client waited for so long. */
export function mayBeDueToStall(wait: Nanoseconds, lateness: Nanoseconds): boolean {
  return lateness > 0 && lateness >= wait * MIN_STALL_FRACTION;
}

/**
 * @param excused the late replies that do not count as node errors
 * @param lateness the longest delay of the workbench's own timers
 */
export function explainBusyMachine(
  run: Run,
  excused: ReadonlySet<NodeFaultEvent>,
  lateness: Nanoseconds,
): readonly Finding[] {
  // Skip duplicate replies. A second reply counts as late even on an idle machine.
  const lateReplies = [...excused].filter((fault) =>
    findDuplicateReplies(run).every(({ second }) => second !== fault),
  );
  const timeouts = lateness === 0 ? [] : run.history.filter((op) => timedOutInStall(run, op, lateness));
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

function timedOutInStall(run: Run, op: Operation, lateness: Nanoseconds): boolean {
  if (!isTimeout(run, op)) return false;
  const wait = op.time - findInvocation(run, op).time;
  if (!mayBeDueToStall(wait, lateness)) return false;

  // Exclude timeouts that would also happen on an idle machine: the request was lost, the reply was unusable,
  // the request type has no working handler, or the node had exited.
  const { request } = findLastExchange(run, op);
  if (request === undefined) return true;
  const { kind } = findOutcome(run, request);
  if (kind === "request-lost" || kind === "unmatched" || isTypeNeverAnswered(run, request)) return false;
  return listCrashes(run, request.dest).every(({ kind, from }) => kind !== "exit" || from > op.time);
}
