/**
 * Finds the final reads, which must show that the set has converged. Only broadcast histories mark these
 * reads as final. Histories from g-set and Jepsen do not.
 */
import { type Call, isMarkedFinal, type Nanoseconds, type Operation } from "@gossip-glomers/trace";

/** The shortest pause in a history that counts as the recovery period. */
const MIN_RECOVERY_NS: Nanoseconds = 1e9;

/**
 * Returns the reads marked as final. If none are marked, returns the reads after the recovery period. Both
 * lists include unsuccessful reads. If neither list is available, falls back to the last successful read,
 * like Jepsen.
 */
export function findFinalReads(history: readonly Operation[], calls: readonly Call[]): readonly Call[] {
  const reads = calls.filter(isRead);
  const marked = reads.filter(isMarkedFinal);
  if (marked.length > 0) return marked;

  const resumedAt = findEndOfLastPause(history);
  const closing = calls.filter(({ invocation }) => invocation.index >= resumedAt);
  const processes = new Set(closing.map(({ invocation }) => invocation.process));
  const isOneReadEach = closing.every(isRead) && processes.size === closing.length;
  if (closing.length > 0 && isOneReadEach) return closing;

  return reads.filter(({ completion }) => completion?.type === "ok").slice(-1);
}

function isRead({ invocation }: Call): boolean {
  return invocation.f === "read";
}

/**
 * Returns the index of the first invocation after the history's last pause. Returns Infinity if the nemesis
 * acts after that pause.
 */
function findEndOfLastPause(history: readonly Operation[]): number {
  let end = Number.POSITIVE_INFINITY;
  let previousTime = Number.POSITIVE_INFINITY;
  for (const { type, process, time, index } of history) {
    if (process === "nemesis") end = Number.POSITIVE_INFINITY;
    else if (type === "invoke" && time - previousTime >= MIN_RECOVERY_NS) end = index;
    previousTime = time;
  }
  return end;
}
