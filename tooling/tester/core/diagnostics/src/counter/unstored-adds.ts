/**
 * Recognises a node whose successful updates of a stored counter do not add up to what its clients added.
 * Usually it does not retry a failed cas:
 *
 *     c1 → n0       add   delta 3
 *     n0 → seq-kv   cas   from 75 to 78   (answered with error 22)
 *     n0 → c1       add_ok
 *
 * For each node, we compare the sum of its clients' adds with the sum that it stored. This works even if the
 * node batches adds in the background. The outcome of every add and update must be known, and each node must
 * store its own adds. If the total is too low, only a node that stored too little is blamed, and vice versa.
 */
import { bodyField, countBefore, MessageIndex, type Run } from "@gossip-glomers/trace";
import { describeRefusedCas } from "../causes/service-updates.ts";
import { listHandlerExchanges } from "../evidence/handler-exchanges.ts";
import { listReactionToReply } from "../evidence/request-trail.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause, joinCauses } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import {
  type Add,
  hasDecrements,
  isAcknowledged,
  listAdds,
  listAddsAt,
  listCounterNodes,
  sumDeltas,
} from "./adds.ts";
import { listPeerMessages } from "./peer-messages.ts";
import { getStoredNumber, isNoOpCas, listCounterUpdates } from "./stored-numbers.ts";
import { measureShortfall, type WrongRead } from "./wrong-read.ts";

/** A write or cas. `delta` is the amount that it tries to add to the stored value. */
interface Change {
  readonly call: ServiceCall;
  readonly delta: number;
}

/** Compares how much a node's clients added with how much the node stored. */
interface Balance {
  readonly node: string;
  readonly service: string;
  readonly changes: readonly Change[];
  readonly addedSum: number;
  readonly storedSum: number;
  /** Negative if the node stored more than its clients added. */
  readonly shortfall: number;
}

export function explainUnstoredAdds(run: Run, read: WrongRead): Cause | undefined {
  const balances = listCounterNodes(run).flatMap((node) => computeBalance(run, node) ?? []);
  if (mayPassAddsOn(run, balances)) return undefined;
  const direction = Math.sign(measureShortfall(run, read));
  const culprit = balances.find(({ shortfall }) => shortfall !== 0 && Math.sign(shortfall) === direction);
  return culprit && explainImbalance(run, culprit);
}

/** Returns undefined if the node tried no update, or if the outcome of an add or an update is unknown. */
function computeBalance(run: Run, node: string): Balance | undefined {
  const adds = listAddsAt(run, node).filter(({ delta }) => delta !== 0);
  const changes = listChanges(run, node);
  const service = changes.at(-1)?.call.service;
  if (service === undefined) return undefined;
  const areOutcomesKnown = adds.every(isAcknowledged) && !hasUnansweredRequest(run, node, service);
  if (!areOutcomesKnown) return undefined;

  const addedSum = sumDeltas(adds);
  const storedSum = sumDeltas(changes.filter(({ call }) => call.isOk));
  return { node, service, changes, addedSum, storedSum, shortfall: addedSum - storedSum };
}

/**
 * Whether nodes appear to forward adds to a peer that stores them. If so, a correct node's `addedSum` and
 * `storedSum` can differ.
 */
function mayPassAddsOn(run: Run, balances: readonly Balance[]): boolean {
  if (listPeerMessages(run).length === 0) return false;
  const realUpdates = listCounterUpdates(run).filter((update) => !isNoOpCas(update));
  const storingNodes = new Set(realUpdates.map(({ node }) => node));
  const hasNodeThatNeverStores = listAdds(run).some(
    ({ node, delta }) => delta !== 0 && !storingNodes.has(node),
  );
  const hasSurplus = balances.some(({ shortfall }) => shortfall < 0);
  const hasDeficit = balances.some(({ shortfall }) => shortfall > 0);
  return hasNodeThatNeverStores || (hasSurplus && hasDeficit);
}

function explainImbalance(run: Run, balance: Balance): Cause {
  const { node, service, changes, addedSum, storedSum, shortfall } = balance;
  const imbalance = phrase("stored-sum-differs", { node, service, addedSum, storedSum });
  const refusedSum = sumDeltas(changes.filter(isFailedCas));
  // Check whether failed cas calls can account for the shortfall. If there are decrements, require an exact
  // match, because a lost add can then shift the sum either way.
  const mayBeRefused = hasDecrements(listAddsAt(run, node))
    ? shortfall === refusedSum
    : shortfall > 0 && shortfall <= refusedSum;
  const abandoned = mayBeRefused ? findAbandonedCas(changes) : undefined;
  if (abandoned === undefined) return { ...cause(imbalance), ...citeMisstoredAdd(run, balance) };
  const withReaction = { ...cause(imbalance), cited: listReactionToReply(run, abandoned.reply) };
  return joinCauses(withReaction, describeRefusedCas(abandoned));
}

/**
 * Cites the first add that the node did not store in full, starting from the last time that `addedSum` and
 * `storedSum` agreed. Blames the last update that the add's handler sent. If the handler sent none, a
 * background task stores the adds, and no message is blamed.
 */
function citeMisstoredAdd(run: Run, { node, changes }: Balance): Pick<Cause, "cited" | "isInternal"> {
  const adds = listAddsAt(run, node).filter(({ delta }) => delta !== 0);
  const stored = changes.filter(({ call }) => call.isOk);
  const changesByRequest = Map.groupBy(changes, ({ call }) => call.request);
  for (const add of adds.slice(findLastBalancedIndex(run, adds, stored))) {
    const exchanges = listHandlerExchanges(run, add.operation);
    const handlerChanges = exchanges.flatMap(({ request }) => changesByRequest.get(request) ?? []);
    handlerChanges.sort((a, b) => a.call.request.id - b.call.request.id);
    if (sumDeltas(handlerChanges.filter(({ call }) => call.isOk)) === add.delta) continue;
    const shownChanges = handlerChanges.filter(
      (change) => change.call.isOk || change === handlerChanges.at(-1),
    );
    const updates = shownChanges.map(({ call }) => call.request);
    return { cited: [add.request, ...updates], isInternal: updates.length === 0 };
  }
  return { cited: stored.slice(-1).map(({ call }) => call.request), isInternal: true };
}

/** Finds the last add at whose arrival the node had stored exactly the earlier adds. Returns 0 if there is none. */
function findLastBalancedIndex(run: Run, adds: readonly Add[], stored: readonly Change[]): number {
  const messageIndex = MessageIndex.of(run);
  let balancedIndex = 0;
  let shortfall = 0;
  let storedCount = 0;
  for (const [index, { arrival, delta }] of adds.entries()) {
    const sentCount = countBefore(stored, ({ call }) => messageIndex.sendPosition(call.request), arrival);
    shortfall -= sumDeltas(stored.slice(storedCount, sentCount));
    storedCount = sentCount;
    if (shortfall === 0) balancedIndex = index;
    shortfall += delta;
  }
  return balancedIndex;
}

/** Lists the node's counter updates in the order it sent them. */
function listChanges(run: Run, node: string): readonly Change[] {
  const changes: Change[] = [];
  for (const call of listCounterUpdates(run)) {
    if (call.node !== node) continue;
    changes.push({ call, delta: getStoredNumber(call) - findReplacedNumber(call) });
  }
  return changes.sort((a, b) => a.call.request.id - b.call.request.id);
}

/**
 * Returns the number that an update replaces. That is 0 for a cas that creates its key, because `from` is
 * then ignored.
 *
 * To create a key, nodes may send a fractional `from` that cannot match any existing total. We therefore
 * treat a failed cas with a fractional `from` as an attempted creation.
 */
function findReplacedNumber(call: ServiceCall): number {
  if (call.type !== "cas") return getStoredNumber(call.previousUpdate);
  const mayCreate = bodyField(call.request, "create_if_not_exists") === true;
  const isCreation = call.isOk ? call.previousUpdate === undefined : !Number.isInteger(call.from);
  return mayCreate && isCreation ? 0 : Number(call.from ?? 0);
}

function hasUnansweredRequest(run: Run, node: string, service: string): boolean {
  const messageIndex = MessageIndex.of(run);
  return messageIndex
    .sentOnLink(node, service)
    .some((request) => messageIndex.replyTo(request) === undefined);
}

function isFailedCas({ call }: Change): boolean {
  return call.type === "cas" && !call.isOk;
}

/**
 * Finds the last failed cas that the node did not retry. A cas counts as retried if the next successful
 * update moved the number at least as far in the same direction.
 */
function findAbandonedCas(changes: readonly Change[]): ServiceCall | undefined {
  let nextAppliedDelta = 0;
  for (const change of changes.toReversed()) {
    if (change.call.isOk) nextAppliedDelta = change.delta;
    else if (isFailedCas(change) && fallsShort(nextAppliedDelta, change.delta)) return change.call;
  }
  return undefined;
}

function fallsShort(applied: number, attempted: number): boolean {
  // A cas that changes nothing needs no retry.
  if (attempted === 0) return false;
  return attempted < 0 ? applied > attempted : applied < attempted;
}
