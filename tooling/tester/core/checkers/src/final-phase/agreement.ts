/**
 * Checks that counters converge. An indeterminate add allows several totals, but in the end, all nodes must
 * agree on one.
 */
import type { Nanoseconds, Operation } from "@gossip-glomers/trace";
import { isSameDatum } from "../datum/identity.ts";
import type { NodeCall } from "./refusals.ts";

/** Compares each node's latest successful read. Returns two that differ, or null if all agree. */
export function findDisagreement<Read extends { readonly completion: Operation }>(
  calls: readonly Read[],
  getNode: (call: Read) => unknown,
): readonly [Read, Read] | null {
  const reads = calls.filter(({ completion }) => completion.f === "read" && completion.type === "ok");
  const latestReadByNode = new Map(reads.map((read) => [getNode(read), read]));
  const [first, ...others] = latestReadByNode.values();
  if (first === undefined) return null;
  const other = others.find(({ completion }) => !isSameDatum(completion.value, first.completion.value));
  return other === undefined ? null : [first, other];
}

/**
 * Like `findDisagreement`, but reports two reads only if each began at least `patience` after its node first
 * answered.
 */
export function findLastingDisagreement(
  finalCalls: readonly NodeCall[],
  patience: Nanoseconds,
): readonly [NodeCall, NodeCall] | null {
  const reads = findDisagreement(finalCalls, ({ node }) => node);
  const hasHadTime = ({ node, invocation }: NodeCall): boolean =>
    finalCalls.some(
      (call) =>
        call.node === node &&
        call.completion.type === "ok" &&
        call.completion.time + patience <= invocation.time,
    );
  return reads?.every(hasHadTime) === true ? reads : null;
}
