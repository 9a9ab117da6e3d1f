/**
 * Explains a cluster that lost a message and then fell silent, as when an election is never repeated.
 *
 *     n0 → n1   request_vote   (marked: lost in a partition)
 *               the partition heals, but no node sends another a message
 *     c1 → n0   read           "not a leader"
 */
import {
  isBetweenNodes,
  listFaultsOnMessage,
  type Operation,
  type Run,
  senderOf,
  typeOf,
} from "@gossip-glomers/trace";
import type { Cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";

export function explainStall(run: Run, failure: Operation): Cause | undefined {
  const messages = [...run.messages.values()].filter(isBetweenNodes);
  const last = messages.at(-1);
  const lost = messages.findLast(({ id }) => run.drops.has(id));
  if (last === undefined || lost === undefined) return undefined;
  // The cluster has not stalled if a node sent a message after the fault ended, or if the operation failed
  // before then.
  const healedAt = Math.max(...listFaultsOnMessage(run, lost).map(({ to }) => to));
  if (healedAt <= last.at || healedAt >= failure.time) return undefined;
  const reason = run.drops.get(lost.id)?.reason ?? null;
  const params = { node: senderOf(lost), callee: lost.dest, type: typeOf(lost), reason, healedAt };
  return { facts: [phrase("silent-after-loss", params)], cited: [lost] };
}
