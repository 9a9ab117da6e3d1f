/**
 * Infers the final reads of a counter in a history that does not mark them.
 *
 * At the end of a run, each thread reads once (MAELSTROM.md 10.5). So with c threads, the last c invocations
 * are reads, one per thread. The thread count follows from the process ids: thread t runs the processes t,
 * t + c, t + 2c, …, and moves to the next one when an operation ends in `info` (MAELSTROM.md 7.4).
 */
import type { Operation } from "../operation.ts";

/**
 * Sets `final` on a counter's final reads. Returns the history unchanged if it is not a counter's, or if it
 * ends before the final reads.
 */
export function markFinalReads(history: readonly Operation[]): readonly Operation[] {
  // A g-set also has adds and reads, but its reads return lists.
  const isCounter = history.some(
    ({ type, f, value }) => type === "ok" && f === "read" && typeof value === "number",
  );
  if (!isCounter) return history;

  const threadCount = inferThreadCount(history);
  const lastInvocations = history
    .filter(({ type, process }) => type === "invoke" && process !== "nemesis")
    .slice(-threadCount);
  const threads = new Set(lastInvocations.map(({ process }) => Number(process) % threadCount));
  if (threads.size < threadCount || lastInvocations.some(({ f }) => f !== "read")) return history;

  const finalReadIndex = new Map(lastInvocations.map(({ process, index }) => [process, index]));
  return history.map((op) => {
    const isFinal = op.index >= (finalReadIndex.get(op.process) ?? Number.POSITIVE_INFINITY);
    return isFinal ? { ...op, final: true } : op;
  });
}

/**
 * Returns the smallest thread count that fits the history. With c threads, process p + c can start only after
 * process p has crashed.
 */
function inferThreadCount(history: readonly Operation[]): number {
  const firstInvocationIndex = new Map<number, number>();
  const crashIndex = new Map<number, number>();
  for (const { process, type, index } of history) {
    if (process === "nemesis") continue;
    if (type === "invoke" && !firstInvocationIndex.has(process)) firstInvocationIndex.set(process, index);
    if (type === "info") crashIndex.set(process, index);
  }

  const starts = [...firstInvocationIndex];
  for (let threadCount = 1; threadCount < starts.length; threadCount++) {
    const isConsistent = starts.every(([process, startIndex]) => {
      if (process < threadCount) return true;
      const predecessorCrashIndex = crashIndex.get(process - threadCount);
      return predecessorCrashIndex !== undefined && predecessorCrashIndex < startIndex;
    });
    if (isConsistent) return threadCount;
  }
  return starts.length;
}
