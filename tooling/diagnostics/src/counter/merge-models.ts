/**
 * Finds out how a node merges what its peers send, by replaying its inputs through small models.
 *
 * The trace does not show a node's state. But if a model gets the same adds and messages, and returns the same
 * totals to the same reads, the node very likely works like it. Field names do not matter: each field of the
 * peers' messages is tried.
 */
import { exchangeOf, groupBy, type Run, typeOf } from "@gossip-glomers/checkers";
import { type ExactJson, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { isBetweenNodes, Journal, type TracePosition } from "../evidence/journal.ts";
import { listAddsAt } from "./adds.ts";
import type { WrongRead } from "./wrong-read.ts";

/** How a received number changes the number that the node has. */
export type MergeRule = "add" | "maximum" | "replace";

const MERGE: Readonly<Record<MergeRule, (own: number, received: number) => number>> = {
  add: (own, received) => own + received,
  maximum: Math.max,
  replace: (_, received) => received,
};

/**
 * Where a received number goes: into the node's one `total`, into its count for the `sender`, or, if the field
 * maps nodes to numbers as in a G-counter, into its count for each of these `entries`.
 */
export type MergeTarget = "total" | "sender" | "entries";

type Merge = Pick<MergeModel, "target" | "rule">;

/** Correct designs come first, because a node gets the benefit of the doubt if several models fit. */
const MERGES: readonly Merge[] = [
  { target: "total", rule: "add" },
  { target: "sender", rule: "maximum" },
  { target: "entries", rule: "maximum" },
  { target: "sender", rule: "replace" },
  { target: "entries", rule: "replace" },
  { target: "entries", rule: "add" },
  { target: "total", rule: "maximum" },
  { target: "total", rule: "replace" },
];

export interface MergeModel {
  readonly messageType: string;
  readonly field: string;
  readonly target: MergeTarget;
  readonly rule: MergeRule;
}

/** Fields that never hold a count. */
const ENVELOPE_FIELDS = new Set(["type", "msg_id", "in_reply_to"]);

/** Limits the work if a node puts ids into its field names. */
const MAX_FIELDS = 16;

/** A read that overlaps an add or a message may see it or not, so a model need not predict every read. */
const MIN_SHARE_OF_READS = 0.8;

/** Returns a model that predicts the wrong read, and most of the node's earlier reads. */
export function findMergeModel(run: Run, read: WrongRead): MergeModel | undefined {
  const inputs = listInputs(run, read);
  const fields = listGossipFields(run);
  for (const merge of MERGES) {
    for (const field of fields) {
      const model = { ...field, ...merge };
      if (predictsReads(model, inputs, read)) return model;
    }
  }
  return undefined;
}

/** Returns the number that a message has in the model's field, if it is a single one. */
export function readCarriedNumber(model: MergeModel, message: SendEvent): number | undefined {
  const value = readField(model, message);
  return typeof value === "number" ? value : undefined;
}

type Input = { readonly position: TracePosition } & (
  | { readonly kind: "add"; readonly delta: number }
  | { readonly kind: "message"; readonly message: SendEvent }
  | { readonly kind: "read"; readonly total: number }
);

/** Lists all that happened at the node before its wrong reply, in order. */
function listInputs(run: Run, { node, replyPosition }: WrongRead): readonly Input[] {
  const journal = Journal.of(run);
  const inputs: Input[] = listAddsAt(run, node).map(({ arrival, delta }) => ({
    kind: "add",
    position: arrival,
    delta,
  }));
  for (const { message, position } of journal.deliveriesTo(node)) {
    if (isBetweenNodes(message)) inputs.push({ kind: "message", position, message });
  }
  for (const { f, type, index, value } of run.history) {
    if (f !== "read" || type !== "ok") continue;
    const { request } = exchangeOf(run, index);
    if (request?.dest !== node) continue;
    inputs.push({ kind: "read", position: journal.arrivalPosition(request), total: Number(value) });
  }
  return inputs.filter(({ position }) => position < replyPosition).sort((a, b) => a.position - b.position);
}

type GossipField = Pick<MergeModel, "messageType" | "field">;

/** Lists the fields that several nodes send. A follower that copies a leader's total merges nothing. */
function listGossipFields(run: Run): readonly GossipField[] {
  const byType = groupBy([...run.messages.values()].filter(isBetweenNodes), typeOf);
  const fields: GossipField[] = [];
  for (const [messageType, messages] of byType) {
    if (new Set(messages.map(({ src }) => src)).size < 2) continue;
    const names = new Set(messages.flatMap(({ body }) => (isExactRecord(body) ? Object.keys(body) : [])));
    for (const field of names) if (!ENVELOPE_FIELDS.has(field)) fields.push({ messageType, field });
  }
  return fields.slice(0, MAX_FIELDS);
}

function predictsReads(model: MergeModel, inputs: readonly Input[], { node, total }: WrongRead): boolean {
  // A model with one total keeps it under the node's own name.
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
      for (const [owner, received] of listEntries(model, input.message, node)) {
        counts.set(owner, MERGE[model.rule](counts.get(owner) ?? 0, received));
      }
    } else {
      readCount += 1;
      if (input.total === sumCounts()) predictedCount += 1;
    }
  }
  // A field that had no effect in the end says nothing about how the node merges.
  if (total === ownSum) return false;
  const predictsWrongRead = total === sumCounts();
  const predictsEarlierReads = predictedCount >= MIN_SHARE_OF_READS * readCount;
  return predictsWrongRead && predictsEarlierReads;
}

function listEntries(model: MergeModel, message: SendEvent, receiver: string): ReadonlyMap<string, number> {
  const value = readField(model, message);
  const entries = new Map<string, number>();
  if (model.target !== "entries" && typeof value === "number") {
    entries.set(model.target === "sender" ? message.src : receiver, value);
  }
  if (model.target === "entries" && isExactRecord(value)) {
    for (const [owner, count] of Object.entries(value))
      if (typeof count === "number") entries.set(owner, count);
  }
  return entries;
}

function readField({ messageType, field }: MergeModel, message: SendEvent): ExactJson | undefined {
  return typeOf(message) === messageType && isExactRecord(message.body) ? message.body[field] : undefined;
}
