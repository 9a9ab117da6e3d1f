/**
 * Recognises a node that merges its peers' counts by the wrong rule. A G-counter keeps one count per node,
 * and takes the maximum of each (Shapiro et al. 2011). If n0 added 3 and n1 added 4, n0 must answer 7:
 *
 *     n1 → n0                                  the mistake                    n0 answers
 *     count 4, and later count 4 again         it adds what it receives       11
 *     counts {n0: 0, n1: 4}                    it overwrites newer counts     4
 *     total 4                                  it keeps the greater total     4
 *
 * The trace does not show a node's state. So the node's adds and messages are replayed through a small model
 * of each rule. The model must return the wrong total, and most of the node's earlier totals.
 */
import { exchangeOf, type Run, typeOf } from "@gossip-glomers/checkers";
import { isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { hasDecrements, listAdds, listAddsAt } from "./adds.ts";
import { listPeerFields, listPeerMessages, type PeerField, readPeerField } from "./peer-fields.ts";
import { mayLackAdds, type WrongRead } from "./wrong-read.ts";

/** How a received number changes the number that the node has. */
export type MergeRule = "add" | "maximum" | "replace";

/** Which of the node's numbers a message changes. */
export type MergeTarget =
  /** The field is a number, and the node keeps a single total. */
  | "total"
  /** The field is a number, and the node keeps one count for each sender. */
  | "sender"
  /** The field maps nodes to counts, and the node merges all of them. */
  | "entries"
  /** Like `entries`, but the node skips the count under its own name. */
  | "peer-entries";

export interface MergeModel extends PeerField {
  readonly target: MergeTarget;
  readonly rule: MergeRule;
}

const APPLY_RULE: Readonly<Record<MergeRule, (own: number, received: number) => number>> = {
  add: (own, received) => own + received,
  maximum: Math.max,
  replace: (_, received) => received,
};

/** Correct designs come first, because a node gets the benefit of the doubt if several models fit. */
const MERGES: readonly Pick<MergeModel, "target" | "rule">[] = [
  { target: "total", rule: "add" },
  { target: "sender", rule: "maximum" },
  { target: "entries", rule: "maximum" },
  { target: "sender", rule: "replace" },
  { target: "entries", rule: "replace" },
  { target: "peer-entries", rule: "replace" },
  { target: "entries", rule: "add" },
  { target: "peer-entries", rule: "add" },
  { target: "total", rule: "maximum" },
  { target: "total", rule: "replace" },
];

/** A read that overlaps an add or a message may see it or not, so a model need not predict every read. */
const MIN_SHARE_OF_READS = 0.8;

type Input = { readonly position: TracePosition } & (
  | { readonly kind: "add"; readonly delta: number }
  | { readonly kind: "message"; readonly message: SendEvent }
  | { readonly kind: "read"; readonly total: number }
);

export function explainWrongMerge(run: Run, read: WrongRead): Cause | undefined {
  const model = findModel(run, read);
  const advice = model && chooseAdvice(run, read, model);
  if (model === undefined || advice === undefined) return undefined;
  return cause({ kind: "total-matches-merge", node: read.node, total: read.total, ...model }, advice);
}

/** Returns undefined if the rule cannot account for the error. The mistake is then in what was sent. */
function chooseAdvice(run: Run, read: WrongRead, model: MergeModel): Phrase | undefined {
  const { rule, target } = model;
  const canCountsFall = hasDecrements(listAdds(run));
  if (rule === "add") {
    // Adding is right for deltas. If counts can fall, the direction of the error does not speak against it.
    const mayCountTwice =
      !mayLackAdds(run, read) || (canCountsFall && hasMoreNumbersThanAdds(run, read, model));
    if (!mayCountTwice) return undefined;
    return target === "total" ? phrase("advice-count-each-add-once") : phrase("advice-do-not-add-counts");
  }

  // The other rules discard numbers, which can only lose adds.
  if (!mayLackAdds(run, read)) return undefined;
  if (target === "total") return phrase("advice-keep-count-per-node");
  // The maximum is right for counts that only grow, and counts that can fall must be replaced.
  if (rule === "maximum") return canCountsFall ? phrase("advice-count-decrements-separately") : undefined;
  return canCountsFall ? undefined : phrase("advice-keep-greater-count");
}

/** Whether the node received more numbers than its peers got adds. Some must then repeat an add. */
function hasMoreNumbersThanAdds(run: Run, { node }: WrongRead, model: MergeModel): boolean {
  const deliveries = Journal.of(run).deliveriesTo(node);
  const received = deliveries
    .filter(({ message }) => isBetweenNodes(message))
    .flatMap(({ message }) => [...readCounts(model, message).values()]);
  const peerAdds = listAdds(run).filter((add) => add.node !== node && add.delta !== 0);
  return received.filter((count) => count !== 0).length > peerAdds.length;
}

function findModel(run: Run, read: WrongRead): MergeModel | undefined {
  const inputs = listInputs(run, read);
  const fields = listPeerFields(run).filter(({ type }) => isSentBySeveralNodes(run, type));
  for (const merge of MERGES) {
    for (const field of fields) {
      const model = { ...field, ...merge };
      if (predictsReads(model, inputs, read)) return model;
    }
  }
  return undefined;
}

/** A follower that copies its leader's total merges nothing. */
function isSentBySeveralNodes(run: Run, type: string): boolean {
  const messages = listPeerMessages(run).filter((message) => typeOf(message) === type);
  return new Set(messages.map(({ src }) => src)).size > 1;
}

/** Lists all that reached the node before its wrong reply, in order. */
function listInputs(run: Run, { node, handlerReplyPosition }: WrongRead): readonly Input[] {
  const journal = Journal.of(run);
  const inputs: Input[] = [];
  for (const { arrival, delta } of listAddsAt(run, node)) {
    inputs.push({ kind: "add", position: arrival, delta });
  }
  for (const { message, position } of journal.deliveriesTo(node)) {
    if (isBetweenNodes(message)) inputs.push({ kind: "message", position, message });
  }
  for (const { f, type, index, value } of run.history) {
    if (f !== "read" || type !== "ok") continue;
    const { request } = exchangeOf(run, index);
    if (request?.dest !== node) continue;
    inputs.push({ kind: "read", position: journal.arrivalPosition(request), total: Number(value) });
  }
  return inputs
    .filter(({ position }) => position < handlerReplyPosition)
    .sort((a, b) => a.position - b.position);
}

function predictsReads(model: MergeModel, inputs: readonly Input[], { node, total }: WrongRead): boolean {
  // A model with a single total keeps it under the node's own name.
  const counts = new Map<string, number>();
  const sumCounts = (): number => [...counts.values()].reduce((sum, count) => sum + count, 0);
  let ownSum = 0;
  let readCount = 0;
  let predictedCount = 0;
  for (const input of inputs) {
    if (input.kind === "add") {
      ownSum += input.delta;
      counts.set(node, (counts.get(node) ?? 0) + input.delta);
    } else if (input.kind === "message") {
      for (const [owner, received] of readCounts(model, input.message)) {
        counts.set(owner, APPLY_RULE[model.rule](counts.get(owner) ?? 0, received));
      }
    } else {
      readCount += 1;
      if (input.total === sumCounts()) predictedCount += 1;
    }
  }
  // A field that had no effect in the end says nothing about how the node merges.
  if (total === ownSum) return false;
  return total === sumCounts() && predictedCount >= MIN_SHARE_OF_READS * readCount;
}

/** Returns the numbers that the model takes from a message, by the node under whose name it keeps them. */
function readCounts(model: MergeModel, message: SendEvent): ReadonlyMap<string, number> {
  const value = readPeerField(model, message);
  const counts = new Map<string, number>();
  if (model.target === "total" || model.target === "sender") {
    if (typeof value === "number") counts.set(model.target === "sender" ? message.src : message.dest, value);
    return counts;
  }
  for (const [owner, count] of Object.entries(isExactRecord(value) ? value : {})) {
    if (typeof count === "number") counts.set(owner, count);
  }
  if (model.target === "peer-entries") counts.delete(message.dest);
  return counts;
}
