/**
 * Recognises a node that sends values to a peer, but leaves this one out.
 *
 *     c1 → n1   broadcast   message 5
 *     n1 → n0   gossip      values [6]     (and never 5)
 *
 * The sender must have had a chance: it had the value, and afterwards sent values to that peer. Advice needs
 * a pattern that separates the values that it left out from those that it sent. Two are known: it forwards
 * only its own clients' values, or an acknowledgement clears values from its queue that it has not sent yet.
 */
import { countBefore, getOrAdd, perRun, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import type { Receipt, Transmission, ValueFlow } from "../../evidence/value-flow.ts";
import type { WrittenValue } from "../../evidence/written-values.ts";
import { type Cause, cause } from "../../finding/cause.ts";
import type { Claim } from "../../wording/claim.ts";
import { phrase } from "../../wording/phrase.ts";
import { listHolders, type MissingValue } from "../missing-value.ts";
import { explainKill } from "./killed.ts";
import type { MissingValueCause } from "./missing-value-cause.ts";

/** The traffic from one node to a peer. */
interface Link {
  readonly from: string;
  readonly to: string;
  readonly transmissions: readonly Transmission[];
  readonly sentValues: ReadonlySet<WrittenValue>;
  /** The peer's acknowledgements, as `from` received them. */
  readonly acks: readonly Receipt[];
}

/** The time that a value spent in the sender's queue: from its receipt to the next transmission on a link. */
interface Wait {
  readonly receipt: Receipt;
  readonly nextTransmission: Transmission;
  /** The first acknowledgement that arrived meanwhile. It can only be for earlier values. */
  readonly ack: Receipt | undefined;
}

/**
 * Acknowledgements are blamed if one came during the wait of this share of the omitted values. It is below 1
 * because a node with threads may handle messages in another order than that of their arrival.
 */
const MIN_OMITTED_SHARE_WITH_ACK = 0.8;

/**
 * The values that were sent are the control group. If most of them waited through an acknowledgement too,
 * then acknowledgements are merely frequent.
 */
const MAX_SENT_SHARE_WITH_ACK = 0.5;

// Many missing values share a link, so these two results are cached.
const getLinkCache = perRun(() => new Map<string, Link>());
const getAckPatternCache = perRun(() => new Map<Link, boolean>());

/** Blames the node that had the value first, among those that had a chance to send it. */
export function explainOmittedOnLink(missing: MissingValue): MissingValueCause | undefined {
  for (const from of listHolders(missing)) {
    for (const to of missing.lackingNodes) {
      const link = getLink(missing.flow, from, to);
      const wait = findWait(missing.flow, link, missing.spread.writtenValue);
      if (wait === undefined || link.sentValues.size === 0) continue;

      const cause = explainOmission(missing, link, wait);
      if (cause !== undefined) return cause;
    }
  }
  return undefined;
}

/** Returns undefined if the omission is by design. */
function explainOmission(missing: MissingValue, link: Link, wait: Wait): MissingValueCause | undefined {
  const { flow, spread, value, origin, missingSpreads } = missing;
  const { from, to } = link;
  const site = { kind: "sender", from, to } as const;

  if (from !== origin && sendsOnlyOwnValues(flow, link)) {
    // If the origin talks to that peer directly, no other node needs to forward its values.
    const isForwardingNeeded = getLink(flow, origin, to).sentValues.size === 0;
    return isForwardingNeeded ? { site, ...explainMissingForward(value, link, wait) } : undefined;
  }

  const omitted: Claim = { kind: "value-not-sent-to-peer", from, to, value };
  const kill = explainKill(flow, from, wait.receipt.position, wait.nextTransmission.position);
  if (kill !== undefined) return { ...kill, site, claims: [omitted, ...kill.claims] };

  const clearedQueue = explainClearedQueue(missing, link, wait);
  if (clearedQueue !== undefined) return { site, ...clearedQueue };

  const isOnlyZeroMissing = missingSpreads.length === 1 && value === 0;
  // A check that filters out 0 would keep it from the node's other peers, too.
  const mayFilterZero = isOnlyZeroMissing && !spread.messages.some(({ src }) => src === from);
  return { site, claims: [omitted], advice: mayFilterZero ? phrase("advice-zero-is-falsy") : undefined };
}

function explainMissingForward(value: number, { from: node, to }: Link, { receipt }: Wait): Cause {
  const { src, id } = receipt.message;
  const claim: Claim = { kind: "forwards-only-own-values", node, from: src, to, value, messages: [id] };
  return cause(claim, phrase("advice-ignores-values-from-peers"));
}

/**
 * Recognises a sender that empties its whole queue when an acknowledgement arrives.
 *
 *     n1 → n0   gossip      values [4]
 *     c1 → n1   broadcast   message 5     (queued)
 *     n0 → n1   gossip_ok                 (clears 4 and 5)
 *     n1 → n0   gossip      values [6]
 */
function explainClearedQueue({ flow, value }: MissingValue, link: Link, wait: Wait): Cause | undefined {
  const ack = wait.ack?.message;
  if (ack === undefined) return undefined;
  const isPattern = getOrAdd(getAckPatternCache(flow.run), link, () =>
    doOmissionsCoincideWithAcks(flow, link),
  );
  if (!isPattern) return undefined;

  const claim: Claim = {
    kind: "ack-before-value-was-sent",
    node: link.from,
    to: link.to,
    value,
    ackType: typeOf(ack),
    messages: [wait.receipt.message.id, ack.id],
  };
  return cause(claim, phrase("advice-remove-only-acknowledged"));
}

function getLink(flow: ValueFlow, from: string, to: string): Link {
  return getOrAdd(getLinkCache(flow.run), `${from} ${to}`, () => {
    const transmissions = flow.transmissionsFrom(from).filter(({ message }) => message.dest === to);
    const sentValues = new Set(transmissions.flatMap(({ newValues }) => newValues));
    const acks = flow.receiptsAt(from).filter(({ message }) => message.src === to && mayBeAck(flow, message));
    return { from, to, transmissions, sentValues, acks };
  });
}

/** An acknowledgement carries no values, and gets no reply. A message that gets one is a request. */
function mayBeAck(flow: ValueFlow, message: SendEvent): boolean {
  return !flow.hasCarrierType(message) && flow.journal.replyTo(message) === undefined;
}

/** Returns undefined if the sender had no reason or no chance to send the value on the link. */
function findWait(flow: ValueFlow, link: Link, value: WrittenValue): Wait | undefined {
  const receipt = flow.firstReceiptsAt(link.from).get(value);
  if (receipt === undefined) return undefined;
  // A node need not send a value back to where it came from.
  if (receipt.message.src === link.to) return undefined;
  const nextTransmission = findFirstAfter(link.transmissions, receipt);
  if (nextTransmission === undefined) return undefined;
  const nextAck = findFirstAfter(link.acks, receipt);
  const ack = nextAck !== undefined && nextAck.position < nextTransmission.position ? nextAck : undefined;
  return { receipt, nextTransmission, ack };
}

function findFirstAfter<Item extends Receipt | Transmission>(items: readonly Item[], receipt: Receipt) {
  return items[countBefore(items, ({ position }) => position, receipt.position)];
}

/** Whether the sender got every value on the link from a client, and none from a peer. */
function sendsOnlyOwnValues(flow: ValueFlow, { from, sentValues }: Link): boolean {
  const firstReceipts = flow.firstReceiptsAt(from);
  return [...sentValues].every((value) => {
    const receipt = firstReceipts.get(value);
    return receipt !== undefined && isClient(receipt.message.src);
  });
}

/** Whether the omitted values waited through an acknowledgement, and the sent values did not. */
function doOmissionsCoincideWithAcks(flow: ValueFlow, link: Link): boolean {
  const forwardsPeerValues = !sendsOnlyOwnValues(flow, link);
  const sent: Wait[] = [];
  const omitted: Wait[] = [];
  for (const value of flow.firstReceiptsAt(link.from).keys()) {
    const wait = findWait(flow, link, value);
    if (wait === undefined) continue;
    const shouldBeSent = forwardsPeerValues || isClient(wait.receipt.message.src);
    if (link.sentValues.has(value)) sent.push(wait);
    else if (shouldBeSent) omitted.push(wait);
  }
  if (sent.length === 0) return false;

  const countWithAck = (waits: readonly Wait[]) => waits.filter(({ ack }) => ack !== undefined).length;
  const isUsualAmongOmitted = countWithAck(omitted) >= MIN_OMITTED_SHARE_WITH_ACK * omitted.length;
  const isRareAmongSent = countWithAck(sent) <= MAX_SENT_SHARE_WITH_ACK * sent.length;
  return isUsualAmongOmitted && isRareAmongSent;
}
