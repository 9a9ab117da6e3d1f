/**
 * Recognises a node whose successful updates of a stored counter do not add up to what its clients added.
 * Usually it does not retry a failed cas:
 *
 *     c1 → n0       add   delta 3
 *     n0 → seq-kv   cas   from 75 to 78   (answered with error 22)
 *     n0 → c1       add_ok
 *
 * Comparing two sums per node works whether the node stores each add at once, or batches them in the
 * background. It needs the outcome of every add and every update, and each node must store its own adds.
 */
import type { Run } from "@gossip-glomers/checkers";
import { describeRefusedCas } from "../causes/service-updates.ts";
import { Journal } from "../evidence/journal.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { hasDecrements, isAcknowledged, listAdds, listAddsAt, listCounterNodes, sumDeltas } from "./adds.ts";
import { getStoredNumber, listCounterUpdates } from "./stored-numbers.ts";

/** An update, and by how much it changes its key if it succeeds. */
interface Change {
  readonly call: ServiceCall;
  readonly delta: number;
}

export function explainUnstoredAdds(run: Run): Cause | undefined {
  if (mayPassAddsOn(run)) return undefined;
  for (const node of listCounterNodes(run)) {
    const imbalance = explainImbalance(run, node);
    if (imbalance !== undefined) return imbalance;
  }
  return undefined;
}

/** Whether some node got an add to store, but never tried to. It may have left that to a leader. */
function mayPassAddsOn(run: Run): boolean {
  const storingNodes = new Set(listCounterUpdates(run).map(({ node }) => node));
  return listAdds(run).some(({ node, delta }) => delta !== 0 && !storingNodes.has(node));
}

function explainImbalance(run: Run, node: string): Cause | undefined {
  const adds = listAddsAt(run, node).filter(({ delta }) => delta !== 0);
  const changes = listChanges(run, node);
  const service = changes.at(-1)?.call.service;
  if (service === undefined) return undefined;
  const areOutcomesKnown = adds.every(isAcknowledged) && !hasUnansweredRequest(run, node, service);
  if (!areOutcomesKnown) return undefined;

  const addedSum = sumDeltas(adds);
  const storedSum = sumDeltas(changes.filter(({ call }) => call.isOk));
  if (addedSum === storedSum) return undefined;
  const imbalance: Claim = { kind: "stored-sum-differs", node, service, addedSum, storedSum };

  const isExplainedByFailures = addedSum - storedSum === sumDeltas(changes.filter(isFailedCas));
  // With negative deltas, a lost add can make the sum too high, so its direction alone points to nothing.
  if (hasDecrements(adds) && !isExplainedByFailures) return cause(imbalance);
  if (storedSum > addedSum && !isExplainedByFailures)
    return cause(imbalance, phrase("advice-add-stored-twice"));

  const abandoned = findAbandonedCas(changes);
  if (abandoned === undefined) return cause(imbalance);
  return {
    claims: [imbalance, describeRefusedCas(abandoned)],
    advice: phrase("advice-keep-delta-until-stored"),
  };
}

/** In the order of sending. */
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

function isFailedCas({ call }: Change): boolean {
  return call.type === "cas" && !call.isOk;
}

/** Finds the last failed cas that was not made up for: the next successful update, if any, added less. */
function findAbandonedCas(changes: readonly Change[]): ServiceCall | undefined {
  let nextAppliedDelta = 0;
  for (const change of changes.toReversed()) {
    if (change.call.isOk) nextAppliedDelta = change.delta;
    else if (isFailedCas(change) && nextAppliedDelta < change.delta) return change.call;
  }
  return undefined;
}
