/** Measures the design costs that Maelstrom does not report. */
import type { SimulatedMessage, SimulatedOperation, SimulatedRun } from "@gossip-glomers/cli/simulate";
import { listServerMessages, readPath } from "./run.ts";

function countBytes({ src, dest, body }: SimulatedMessage): number {
  return Buffer.byteLength(`${JSON.stringify({ src, dest, body })}\n`);
}

export function countServerBytes(run: SimulatedRun): number {
  return listServerMessages(run).reduce((sum, message) => sum + countBytes(message), 0);
}

function listSuccesses({ operations }: SimulatedRun, name: string): SimulatedOperation[] {
  return operations.filter(({ f, outcome }) => f === name && outcome === "ok");
}

/**
 * Returns the share of backward sends. A send is backward if another send to its key ended before it began,
 * yet got a higher offset.
 */
export function findBackwardShare(run: SimulatedRun): number {
  const sends = listSuccesses(run, "send");
  const sendsByKey = new Map<unknown, { offset: number; endedAt: number }[]>();
  let backwardCount = 0;
  for (const { response, startedAt, endedAt } of sends) {
    // A response is `[["send", key, [offset, msg]]]`.
    const key = readPath(response, 0, 1);
    const offset = Number(readPath(response, 0, 2, 0));
    const earlier = sendsByKey.get(key) ?? [];
    if (earlier.some((send) => send.endedAt <= startedAt && send.offset > offset)) backwardCount += 1;
    sendsByKey.set(key, [...earlier, { offset, endedAt }]);
  }
  return backwardCount / sends.length;
}

/**
 * Returns the longest lag of any read. The lag starts when the acknowledged total exceeds the read's value,
 * and ends when the read begins.
 */
export function findCounterLagMs(run: SimulatedRun): number {
  const adds = listSuccesses(run, "add").sort((a, b) => a.endedAt - b.endedAt);
  const totals: { sum: number; reachedAt: number }[] = [];
  for (const { request, endedAt } of adds) {
    totals.push({ sum: (totals.at(-1)?.sum ?? 0) + Number(request), reachedAt: endedAt });
  }
  let lagMs = 0;
  for (const { response, startedAt } of listSuccesses(run, "read")) {
    const missed = totals.find(({ sum }) => sum > Number(response));
    if (missed !== undefined) lagMs = Math.max(lagMs, startedAt - missed.reachedAt);
  }
  return lagMs;
}

/**
 * Returns the longest lag of any transaction that found a register empty. The lag runs from the register's
 * first write to the transaction's start.
 */
export function findRegisterLagMs(run: SimulatedRun): number {
  const writtenAt = new Map<unknown, number>();
  let lagMs = 0;
  for (const { response, startedAt, endedAt } of listSuccesses(run, "txn")) {
    for (const [operation, key, value] of Array.isArray(response) ? response : []) {
      if (operation === "w" && !writtenAt.has(key)) writtenAt.set(key, endedAt);
      if (value === null) lagMs = Math.max(lagMs, startedAt - (writtenAt.get(key) ?? startedAt));
    }
  }
  return lagMs;
}

/** Returns the median time for which a client waited for the reply to a kafka send. */
export function findMedianSendMs({ operations }: SimulatedRun): number {
  const sends = operations.filter(({ f }) => f === "send");
  const durationsMs = sends.map(({ startedAt, endedAt }) => endedAt - startedAt).toSorted((a, b) => a - b);
  return durationsMs[Math.floor(durationsMs.length / 2)] ?? Number.NaN;
}
