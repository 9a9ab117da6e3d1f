/**
 * Recognizes two faults that come from one race on stdout.
 *
 * Two threads each print a message and then a newline. If they interleave, both messages end up on one line
 * (`trailing-text`), and an empty line follows (`not-json`).
 */
import type { Nanoseconds, NodeFaultEvent, Run } from "@gossip-glomers/trace";

/** The maximum time between the two newlines. */
const MAX_GAP_NS: Nanoseconds = 50e6;

/** Finds the `trailing-text` fault that came from the same stdout race as `emptyLine`, if there is one. */
export function findInterleavedLine(
  { nodeFaults }: Run,
  emptyLine: NodeFaultEvent,
): NodeFaultEvent | undefined {
  const { node, at, fault } = emptyLine;
  if (fault.fault !== "not-json" || fault.line.trim() !== "") return undefined;
  return nodeFaults.findLast(
    (earlier) =>
      earlier.node === node &&
      earlier.fault.fault === "trailing-text" &&
      earlier.at <= at &&
      at - earlier.at <= MAX_GAP_NS,
  );
}
