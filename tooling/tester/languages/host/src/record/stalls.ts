/** Finds the line at which a node was blocked while a request or a value waited. */
import type { Nanoseconds } from "@gossip-glomers/trace";
import type { BlockedLine } from "./drafts.ts";

/** The time for which a client waited for a node, or a value waited inside one. */
export interface Wait {
  readonly node: string;
  readonly from: Nanoseconds;
  readonly to: Nanoseconds;
}

interface LongStall<Period> {
  /** The statement's last stall. */
  readonly last: Period;
  /** How much of the wait its stalls cover. */
  readonly duration: Nanoseconds;
  readonly count: number;
}

/**
 * Finds a statement whose stalls cover more than half of the wait. Shorter totals are ignored, because the node
 * then had time to send.
 */
export function findLongStall<Period extends BlockedLine>(
  stalls: readonly Period[],
  wait: Wait,
): LongStall<Period> | undefined {
  const { node, from, to } = wait;
  const overlapping = stalls.filter(
    (stall) => stall.line.draft.node === node && Math.min(stall.to, to) > Math.max(stall.from, from),
  );
  for (const group of Map.groupBy(overlapping, ({ line }) => line.statement).values()) {
    // Pick the last stall whose line is still in the recording. The recorder drops some iterations of long
    // loops.
    const last = group.findLast(({ line }) => line.draft.lines.includes(line));
    const coverage = measureCoverage(group, wait);
    if (last !== undefined && coverage.duration > (to - from) / 2) return { last, ...coverage };
  }
  return undefined;
}

/** Concurrent stalls count once, as do those of a line and of the helper that it awaits. */
function measureCoverage(stalls: readonly BlockedLine[], wait: Wait): Omit<LongStall<never>, "last"> {
  let duration = 0;
  let count = 0;
  let coveredUntil = wait.from;
  for (const { from, to } of stalls.toSorted((a, b) => a.from - b.from)) {
    const end = Math.min(to, wait.to);
    if (end <= coveredUntil) continue;
    duration += end - Math.max(from, coveredUntil);
    count += 1;
    coveredUntil = end;
  }
  return { duration, count };
}
