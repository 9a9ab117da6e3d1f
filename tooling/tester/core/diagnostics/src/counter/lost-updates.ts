/**
 * Recognises a lost update of a counter that is stored in a service. A cas fails if its key has changed, but
 * a plain write overwrites the change. We look for three patterns, in this order:
 *
 * 1. Two nodes race: n0 reads 3, n2 writes 6, and n0 writes 4.
 * 2. Writes are reordered: n0 sends 22 and then 25, and the service executes 22 last.
 * 3. Two handlers in one node race, as in the first pattern.
 *
 * This file picks the harmful write, and ../causes/service-updates.ts describes it.
 */

import { MessageIndex, type Run } from "@gossip-glomers/trace";
import { explainRestart } from "../causes/restart.ts";
import { explainOverwrite } from "../causes/service-updates.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { identifyServiceKey } from "../evidence/service-calls.ts";
import { type Cause, joinCauses } from "../finding/cause.ts";
import { hasDecrements, isHandlingAdd, listAdds } from "./adds.ts";
import { getStoredNumber, listCounterUpdates } from "./stored-numbers.ts";

export function explainLostCounterUpdate(run: Run): Cause | undefined {
  const updates = listCounterUpdates(run).filter(({ isOk }) => isOk);
  const uninformedWrites = updates.filter(isUninformedWrite);
  const writesOverOtherNode = uninformedWrites.filter(
    ({ node, previousUpdate }) => previousUpdate?.node !== node,
  );
  // The last update of each key matters most. If a node keeps its sum in memory, its next write repairs any
  // earlier loss.
  const updatesByKey = [...Map.groupBy(updates, identifyServiceKey).values()];
  const lastUpdates = new Set(updatesByKey.map((keyUpdates) => keyUpdates.at(-1)));
  // In a run without negative adds, a decrease proves that an add was lost.
  const onlyGrows = !hasDecrements(listAdds(run));
  const lowersSum = (write: ServiceCall) => onlyGrows && lowersNumber(write);
  const harmful =
    writesOverOtherNode.find(lowersSum) ??
    writesOverOtherNode.find((write) => changesNumber(write) || addsToOutdatedRead(run, write));
  if (harmful !== undefined) return explainOverwrite(harmful);

  const overtaken = explainOvertakenWrite(updatesByKey);
  if (overtaken !== undefined) return overtaken;

  // An overwrite alone does not prove that a node lost its own update, because the node may keep its sum in
  // memory and never read the stored number.
  const lossyWrites = uninformedWrites.filter(
    (write) => !wasOvertaken(write) && (addsToOutdatedRead(run, write) || lowersSum(write)),
  );
  const write = lossyWrites.find((lossy) => lastUpdates.has(lossy)) ?? lossyWrites.at(-1);
  return write && explainOwnOverwrite(run, write);
}

/**
 * Explains how a node overwrote its own update. Mentions any restart between the two writes, because a
 * restart means that the writes did not race.
 */
function explainOwnOverwrite(run: Run, write: ServiceCall): Cause | undefined {
  const overwrite = explainOverwrite(write);
  const restart = explainRestart(run, write.node, write.previousUpdate?.request.at ?? 0, write.request.at);
  return overwrite && restart ? joinCauses(overwrite, restart) : overwrite;
}

/** Whether a plain write replaced a number different from the one that the node last read. */
function isUninformedWrite({ type, previousUpdate, lastRead }: ServiceCall): boolean {
  if (type !== "write" || previousUpdate === undefined) return false;
  return getStoredNumber(previousUpdate) !== getStoredNumber(lastRead);
}

/**
 * Whether the write changes the stored number. Rewriting the same number is harmless, unless the write was
 * meant to record an add.
 */
function changesNumber(write: ServiceCall): boolean {
  return getStoredNumber(write) !== getStoredNumber(write.previousUpdate);
}

/** @param updatesByKey for each key, the updates in the order that the service executed them */
function explainOvertakenWrite(updatesByKey: readonly (readonly ServiceCall[])[]): Cause | undefined {
  for (const updates of updatesByKey) {
    const last = updates.at(-1);
    if (last?.type !== "write") continue;
    const newer = updates.findLast((update) => wasMeantToReplace(update, last));
    // The node sent `newer` after `last`, but the service executed `newer` first. Other updates may have run
    // between the two. Report `newer` as overwritten anyway, because clients notice its loss.
    if (newer !== undefined) return explainOverwrite({ ...last, previousUpdate: newer });
  }
  return undefined;
}

/** Whether one node sent `older` and then `update`, to store different numbers. Expects updates of one key. */
function wasMeantToReplace(update: ServiceCall, older: ServiceCall): boolean {
  return update.node === older.node && update.value !== older.value && update.request.id > older.request.id;
}

function wasOvertaken({ previousUpdate, request }: ServiceCall): boolean {
  return (previousUpdate?.request.id ?? 0) > request.id;
}

/**
 * Whether the write is based on an outdated read. For example, a node reads 3, adds a client's delta of 1 and
 * writes 4, but the key has changed since the read.
 */
function addsToOutdatedRead(run: Run, write: ServiceCall): boolean {
  const { previousUpdate, lastRead } = write;
  return lastRead !== undefined && lastRead.previousUpdate !== previousUpdate && addsToLastRead(run, write);
}

function addsToLastRead(run: Run, write: ServiceCall): boolean {
  const { node, lastRead, request } = write;
  const delta = getStoredNumber(write) - getStoredNumber(lastRead);
  return isHandlingAdd(run, node, delta, MessageIndex.of(run).sendPosition(request));
}

function lowersNumber(update: ServiceCall): boolean {
  return getStoredNumber(update) < getStoredNumber(update.previousUpdate);
}
