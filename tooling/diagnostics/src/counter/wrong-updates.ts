/**
 * Explains why a service holds a wrong total.
 *
 * A plain write can lose an update, so writes are examined first. Then the books of each node are balanced:
 * its successful updates must add as much as its clients did.
 */
import type { Run } from "@gossip-glomers/checkers";
import {
  describeRefusedCas,
  explainIgnoredFailure,
  explainOverwrite,
  explainOverwriteAfterRestart,
} from "../causes/service-updates.ts";
import { Journal } from "../evidence/journal.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { type Add, isAcknowledged, listAdds, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import { getStorageKey, getStoredNumber, listCounterUpdates } from "./stored-numbers.ts";

export function explainWrongUpdates(run: Run): Cause | undefined {
  const lostUpdate = explainLostUpdate(run);
  if (lostUpdate !== undefined) return lostUpdate;
  for (const node of listCounterNodes(run)) {
    const imbalance = explainImbalance(run, node);
    if (imbalance !== undefined) return imbalance;
  }
  return undefined;
}

function explainLostUpdate(run: Run): Cause | undefined {
  const updates = listCounterUpdates(run).filter(({ isOk }) => isOk);
  const lossyWrites = updates.filter((update) => update.type === "write" && losesUpdate(run, update));
  const overOtherNode = lossyWrites.find(({ node, previousUpdate }) => previousUpdate?.node !== node);
  if (overOtherNode !== undefined) return explainOverwrite(overOtherNode);

  // A node that remembers its sum repairs a loss with its next write, so the last write of a key matters most.
  const lastByKey = new Map(updates.map((update) => [getStorageKey(update), update]));
  for (const last of lastByKey.values()) {
    const overtaking = updates.findLast((update) => hasOvertaken(update, last));
    if (last.type === "write" && overtaking !== undefined) {
      return explainOverwrite({ ...last, previousUpdate: overtaking });
    }
  }
  const write = lossyWrites.find((call) => lastByKey.get(getStorageKey(call)) === call) ?? lossyWrites.at(-1);
  if (write === undefined) return undefined;
  return explainOverwriteAfterRestart(run, write) ?? explainOverwrite(write);
}

/** Whether the node sent `update` after `last`, although the service executed `last` last. */
function hasOvertaken(update: ServiceCall, last: ServiceCall): boolean {
  const isSameTarget = update.node === last.node && getStorageKey(update) === getStorageKey(last);
  return isSameTarget && update.value !== last.value && update.request.id > last.request.id;
}

/** Whether a write replaced a number that its node did not know of, or had forgotten. */
function losesUpdate(run: Run, write: ServiceCall): boolean {
  const { node, previousUpdate, lastRead, request } = write;
  if (previousUpdate === undefined) return false;
  const hadReadReplacedNumber = getStoredNumber(previousUpdate) === getStoredNumber(lastRead);
  if (hadReadReplacedNumber) return false;
  if (previousUpdate.node !== node) return true;
  // A write that was overtaken loses something only if it is the last, which the caller checks.
  if (previousUpdate.request.id > request.id) return false;

  // Two handlers of one node can race, too: this one added to what it had read, and the other wrote meanwhile.
  const sent = Journal.of(run).sendPosition(request);
  const addedToRead = getStoredNumber(write) - getStoredNumber(lastRead);
  const isReadOutdated = lastRead !== undefined && lastRead.previousUpdate !== previousUpdate;
  const isForAdd = (add: Add) =>
    add.arrival < sent && sent < add.acknowledgement && add.delta === addedToRead;
  if (isReadOutdated && listAddsAt(run, node).some(isForAdd)) return true;

  // If no add is negative, a total can fall only because the node forgot a part of it.
  const hasFallen = getStoredNumber(write) < getStoredNumber(previousUpdate);
  return hasFallen && listAdds(run).every(({ delta }) => delta >= 0);
}

/** An update, and by how much it changes its key if it succeeds. */
interface Change {
  readonly call: ServiceCall;
  readonly delta: number;
}

function explainImbalance(run: Run, node: string): Cause | undefined {
  const adds = listAddsAt(run, node).filter(({ delta }) => delta !== 0);
  const changes = listChanges(run, node);
  const applied = changes.filter(({ call }) => call.isOk);
  const addedSum = sumDeltas(adds);
  const storedSum = sumDeltas(applied);
  if (addedSum === storedSum) return undefined;

  const specific =
    explainMishandledAdd(run, adds, changes) ?? explainDroppedCas(changes, addedSum - storedSum);
  if (specific !== undefined) return specific;

  // The books need not balance if an outcome is unknown, or if the node passes adds on to another one.
  const last = applied.at(-1)?.call;
  if (last === undefined || !adds.every(isAcknowledged)) return undefined;
  if (mayPassAddsOn(run) || hasUnansweredRequest(run, node, last.service)) return undefined;
  const imbalance: Claim = { kind: "stored-sum-differs", node, service: last.service, addedSum, storedSum };
  if (adds.some(({ delta }) => delta < 0)) return cause(imbalance);
  if (storedSum > addedSum) return cause(imbalance, phrase("advice-add-stored-twice"));

  const refusal = findAbandonedCas(changes);
  if (refusal === undefined) return cause(imbalance);
  return {
    claims: [imbalance, describeRefusedCas(refusal)],
    advice: phrase("advice-keep-delta-until-stored"),
  };
}

/** Whether some node got an add to store, but never updated the service itself. */
function mayPassAddsOn(run: Run): boolean {
  const storingNodes = new Set(listCounterUpdates(run).map(({ node }) => node));
  return listAdds(run).some(({ node, delta }) => delta !== 0 && !storingNodes.has(node));
}

/** Finds the last failed cas after which the node's next successful update, if any, added less. */
function findAbandonedCas(changes: readonly Change[]): ServiceCall | undefined {
  const abandoned = changes.findLast(({ call, delta }, index) => {
    if (call.type !== "cas" || call.isOk) return false;
    const nextApplied = changes.slice(index + 1).find((later) => later.call.isOk);
    return (nextApplied?.delta ?? 0) < delta;
  });
  return abandoned?.call;
}

function listChanges(run: Run, node: string): readonly Change[] {
  const changes: Change[] = [];
  for (const call of listCounterUpdates(run)) {
    if (call.node !== node) continue;
    const before = call.type === "cas" ? Number(call.from ?? 0) : getStoredNumber(call.previousUpdate);
    changes.push({ call, delta: getStoredNumber(call) - before });
  }
  return changes.sort((a, b) => a.call.request.id - b.call.request.id);
}

function hasUnansweredRequest(run: Run, node: string, service: string): boolean {
  const journal = Journal.of(run);
  return journal.sentOnLink(node, service).some((request) => journal.replyTo(request) === undefined);
}

/** Recognises an acknowledged add whose every cas failed, or whose retry stored an outdated result. */
function explainMishandledAdd(run: Run, adds: readonly Add[], changes: readonly Change[]): Cause | undefined {
  const journal = Journal.of(run);
  for (const add of adds.filter(isAcknowledged)) {
    const attempts = changes.filter(({ call }) => {
      const sent = journal.sendPosition(call.request);
      return add.arrival < sent && sent < add.acknowledgement;
    });
    const last = attempts.at(-1);
    if (last === undefined) continue;
    if (last.delta === add.delta && attempts.every(({ call }) => !call.isOk)) {
      return explainIgnoredFailure(last.call, add.delta, { isAdd: true });
    }

    const { node, service, type, isOk, from, request } = last.call;
    const isWrongRetry = attempts.length > 1 && type === "cas" && isOk && last.delta !== add.delta;
    // With another add in progress, the cas may belong to that one.
    if (!isWrongRetry || adds.some((other) => other !== add && overlap(add, other))) continue;
    const cas = { from: Number(from ?? 0), to: getStoredNumber(last.call) };
    return cause(
      {
        kind: "cas-does-not-match-add",
        node,
        service,
        delta: add.delta,
        cas,
        messages: [add.request.id, request.id],
      },
      phrase("advice-recompute-after-refusal"),
    );
  }
  return undefined;
}

function overlap(a: Add, b: Add): boolean {
  return a.arrival < b.acknowledgement && b.arrival < a.acknowledgement;
}

/** Recognises failed cas requests that would have added exactly what is missing. */
function explainDroppedCas(changes: readonly Change[], missingSum: number): Cause | undefined {
  const failed = changes.filter(({ call, delta }) => call.type === "cas" && !call.isOk && delta !== 0);
  const [first] = failed;
  if (first === undefined || sumDeltas(failed) !== missingSum) return undefined;
  const { node, service, request, reply } = first.call;
  return cause(
    {
      kind: "failed-cas-sum-is-missing",
      node,
      service,
      count: failed.length,
      missingSum,
      messages: [request.id, reply.id],
    },
    phrase("advice-retry-after-refusal"),
  );
}
