/**
 * Recognises a node that received the value, but does not return it.
 *
 *     n0 → n1   gossip    values [5]
 *     c2 → n1   read
 *     n1 → c2   read_ok   messages [1, 2]
 *
 * The node must certainly have had the value: a client gave it, an earlier read returned it, or it arrived in
 * a field that is known to carry values. Advice needs more: a kill, or a pattern in what the node drops.
 */
import { isClient, type Nanoseconds } from "@gossip-glomers/history";
import type { TracePosition } from "../../evidence/journal.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import { findFirstReadWithout, findLastReadWith, type MissingValue } from "../missing-value.ts";
import { explainOnlyOwnValues } from "./ignored-peers.ts";
import { explainKill } from "./killed.ts";
import { listFailedLinks } from "./lost-messages.ts";
import type { CauseWithoutSite, MissingValueCause } from "./missing-value-cause.ts";

/** Fewer reads may all be empty because they came early. */
const MIN_EMPTY_READS = 3;

export function explainDroppedByNode(missing: MissingValue): MissingValueCause | undefined {
  const node = findNodeThatForgot(missing) ?? findFirstReceiver(missing);
  if (node === undefined) return undefined;
  const site = { kind: "node", node } as const;
  const symptom = describeDrop(missing, node);

  const kill = explainKillBeforeDrop(missing, node);
  if (kill !== undefined) return { ...kill, site, claims: [symptom, ...kill.claims] };

  if (dropsOnlyZero(missing, node) && !isAcceptedElsewhere(missing, node)) {
    const claims: Claim[] = [symptom, { kind: "returns-all-but-zero", node }];
    return { site, claims, advice: phrase("advice-zero-is-falsy") };
  }
  if (mayBeWaitingForLeader(missing, node)) return undefined;

  const pattern = explainEmptyReads(missing) ?? explainOnlyOwnValues(missing, node);
  if (pattern === undefined) return { site, claims: [symptom] };
  return { site, claims: [symptom, ...pattern.claims], advice: pattern.advice };
}

/** Of the lacking nodes that once returned the value, finds the one that kept it longest. */
function findNodeThatForgot(missing: MissingValue): string | undefined {
  let latest: { readonly node: string; readonly keptUntil: Nanoseconds } | undefined;
  for (const node of missing.lackingNodes) {
    const keptUntil = findLastReadWith(missing, node)?.completion.time;
    if (keptUntil === undefined) continue;
    if (latest === undefined || keptUntil > latest.keptUntil) latest = { node, keptUntil };
  }
  return latest?.node;
}

/**
 * Of the lacking nodes that received the value before their last read, finds the first. It may have kept the
 * value from the others.
 */
function findFirstReceiver(missing: MissingValue): string | undefined {
  const receivedAt = (node: string) => findReceiptPosition(missing, node);
  const lastReadAt = (node: string) => missing.readsAt(node).at(-1)?.requestPosition ?? 0;
  const receivers = missing.lackingNodes.filter((node) => receivedAt(node) < lastReadAt(node));
  return receivers.sort((a, b) => receivedAt(a) - receivedAt(b))[0];
}

/** Returns Infinity unless the node certainly received the value. */
function findReceiptPosition(missing: MissingValue, node: string): TracePosition {
  const { flow, spread, origin, request, arrivals } = missing;
  const message = node === origin ? request : arrivals.get(node);
  const isCertain = node === origin || spread.isCertain;
  return message !== undefined && isCertain
    ? flow.journal.arrivalPosition(message)
    : Number.POSITIVE_INFINITY;
}

function describeDrop(missing: MissingValue, node: string): Claim {
  const { flow, spread, value } = missing;
  const lastReadWith = findLastReadWith(missing, node);
  if (lastReadWith !== undefined)
    return { kind: "value-read-then-lost", node, value, at: lastReadWith.completion.time };

  const carrier = flow.firstReceiptsAt(node).get(spread.value)?.message;
  const from = carrier === undefined || isClient(carrier.src) ? null : carrier.src;
  const messages = carrier === undefined ? [] : [carrier.id];
  return { kind: "value-not-in-next-read", node, from, value, messages };
}

/** A kill explains the drop if the node lacked the value only afterwards, and was never sent it again. */
function explainKillBeforeDrop(missing: MissingValue, node: string): CauseWithoutSite | undefined {
  const { flow, spread } = missing;
  const readWithout = findFirstReadWithout(missing, node);
  if (readWithout === undefined) return undefined;
  const lastReceipt = flow.receiptsAt(node).findLast(({ values }) => values.includes(spread.value));
  const lastHeldAt = Math.max(
    lastReceipt?.position ?? 0,
    findLastReadWith(missing, node)?.replyPosition ?? 0,
  );
  return explainKill(flow, node, lastHeldAt, readWithout.requestPosition);
}

/** Whether the node returns everything that it received, except 0. That is the effect of `if (value) …`. */
function dropsOnlyZero({ flow, value, missingSpreads, readsAt }: MissingValue, node: string): boolean {
  if (value !== 0) return false;
  const lastRead = readsAt(node).at(-1);
  if (lastRead === undefined || lastRead.values.length === 0) return false;
  // If some carriers are unknown, the node may have received any of the other missing values, too.
  if (!flow.isProtocolUnderstood && missingSpreads.length > 1) return false;

  const returned = new Set(lastRead.values);
  for (const [received, { position }] of flow.firstReceiptsAt(node)) {
    const isDropped = position < lastRead.requestPosition && !returned.has(received.value);
    if (isDropped && received.value !== 0) return false;
  }
  return true;
}

/**
 * Whether the node itself once returned the value, or another that also got it from a peer. All nodes run the
 * same code, so that code does not reject the value as such.
 */
function isAcceptedElsewhere(missing: MissingValue, node: string): boolean {
  const { flow, origin } = missing;
  const comparable = node === origin ? [node] : flow.nodes.filter((other) => other !== origin);
  return comparable.some((other) => findLastReadWith(missing, other) !== undefined);
}

/**
 * A follower may return its own client's value only once the leader has sent it back. If the follower's
 * messages were lost, they are the better explanation, which lost-messages.ts gives.
 */
function mayBeWaitingForLeader(missing: MissingValue, node: string): boolean {
  if (node !== missing.origin || findLastReadWith(missing, node) !== undefined) return false;
  return listFailedLinks(missing.flow.run, missing.spread).length > 0;
}

/** Recognises nodes that store nothing at all. */
function explainEmptyReads({ flow, readsAt }: MissingValue): Cause | undefined {
  const reads = flow.nodes.flatMap((node) => readsAt(node));
  if (reads.length < MIN_EMPTY_READS || reads.some(({ values }) => values.length > 0)) return undefined;
  return cause({ kind: "all-reads-empty", count: reads.length }, phrase("advice-store-and-return"));
}
