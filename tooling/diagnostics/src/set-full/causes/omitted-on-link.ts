/**
 * Recognises a node that sends values to a peer but leaves this one out, and compares the values that it left out
 * with those that it sent.
 */
import { countBefore, getOrAdd, perRun, typeOf } from "@gossip-glomers/checkers";
import { isClient, type SendEvent } from "@gossip-glomers/history";
import type { Receipt, Transmission, ValueFlow } from "../../evidence/value-flow.ts";
import type { WrittenValue } from "../../evidence/written-values.ts";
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

/** Acknowledgements are blamed if one came during the wait of this share of the omitted values. */
const MIN_OMITTED_SHARE_WITH_ACK = 0.8;

/** Sent values are the control group. Some have an acknowledgement too, since threads reorder messages. */
const MAX_SENT_SHARE_WITH_ACK = 0.5;

const getLinks = perRun(() => new Map<string, Link>());
const getAckVerdicts = perRun(() => new Map<Link, boolean>());

/** Blames the node that had the value first, among those that had a chance to send it. */
export function explainOmittedOnLink(missing: MissingValue): MissingValueCause | undefined {
  for (const from of listHolders(missing)) {
    for (const to of missing.lackingNodes) {
      const link = getLink(missing.flow, from, to);
      const wait = findWait(missing.flow, link, missing.spread.value);
      if (wait === undefined || link.sentValues.size === 0) continue;

      const cause = explainOmission(missing, link, wait);
      if (cause !== undefined) return cause;
    }
  }
  return undefined;
}

/** Returns undefined if the omission is by design. */
function explainOmission(missing: MissingValue, link: Link, wait: Wait): MissingValueCause | undefined {
  const { flow, value, origin, missingSpreads } = missing;
  const { from, to } = link;
  const site = { kind: "sender", from, to } as const;
  const omitted: Claim = { kind: "value-not-sent-to-peer", from, to, value };

  if (from !== origin && sendsOnlyOwnValues(flow, link)) {
    // If the origin talks to that peer directly, no other node needs to forward its values.
    if (getLink(flow, origin, to).sentValues.size > 0) return undefined;
    const { src, id } = wait.receipt.message;
    const claim: Claim = {
      kind: "forwards-only-own-values",
      node: from,
      from: src,
      to,
      value,
      messages: [id],
    };
    return { site, claims: [claim], advice: phrase("advice-ignores-values-from-peers") };
  }

  const kill = explainKill(flow, from, wait.receipt.position, wait.nextTransmission.position);
  if (kill !== undefined) return { ...kill, site, claims: [omitted, ...kill.claims] };

  const ack = wait.ack?.message;
  if (ack !== undefined && doAcksClearQueue(flow, link)) {
    const messages = [wait.receipt.message.id, ack.id];
    const claim: Claim = {
      kind: "ack-before-value-was-sent",
      node: from,
      to,
      value,
      ackType: typeOf(ack),
      messages,
    };
    return { site, claims: [claim], advice: phrase("advice-remove-only-acknowledged") };
  }

  const isOnlyZeroMissing = missingSpreads.length === 1 && value === 0;
  return { site, claims: [omitted], advice: isOnlyZeroMissing ? phrase("advice-zero-is-falsy") : undefined };
}

function getLink(flow: ValueFlow, from: string, to: string): Link {
  return getOrAdd(getLinks(flow.run), `${from} ${to}`, () => {
    const transmissions = flow.transmissionsFrom(from).filter(({ message }) => message.dest === to);
    const sentValues = new Set(transmissions.flatMap(({ newValues }) => newValues));
    const acks = flow.receiptsAt(from).filter(({ message }) => message.src === to && mayBeAck(flow, message));
    return { from, to, transmissions, sentValues, acks };
  });
}

/** A message that gets a reply is a request, such as a pull. */
function mayBeAck(flow: ValueFlow, message: SendEvent): boolean {
  return !flow.hasCarrierType(message) && flow.journal.replyTo(message) === undefined;
}

/** Returns undefined if the sender had no reason or no chance to send the value on the link. */
function findWait(flow: ValueFlow, link: Link, value: WrittenValue): Wait | undefined {
  const receipt = flow.firstReceiptsAt(link.from).get(value);
  if (receipt === undefined || receipt.message.src === link.to) return undefined;
  const nextTransmission = findFirstAfter(link.transmissions, receipt);
  if (nextTransmission === undefined) return undefined;
  const nextAck = findFirstAfter(link.acks, receipt);
  const ack = nextAck !== undefined && nextAck.position < nextTransmission.position ? nextAck : undefined;
  return { receipt, nextTransmission, ack };
}

function findFirstAfter<Item extends Receipt | Transmission>(items: readonly Item[], receipt: Receipt) {
  return items[countBefore(items, ({ position }) => position, receipt.position)];
}

function sendsOnlyOwnValues(flow: ValueFlow, { from, sentValues }: Link): boolean {
  const firstReceipts = flow.firstReceiptsAt(from);
  return [...sentValues].every((value) => {
    const receipt = firstReceipts.get(value);
    return receipt !== undefined && isClient(receipt.message.src);
  });
}

/** Whether the values that were omitted are those whose wait included an acknowledgement. */
function doAcksClearQueue(flow: ValueFlow, link: Link): boolean {
  return getOrAdd(getAckVerdicts(flow.run), link, () => doOmissionsCoincideWithAcks(flow, link));
}

function doOmissionsCoincideWithAcks(flow: ValueFlow, link: Link): boolean {
  const forwardsPeerValues = !sendsOnlyOwnValues(flow, link);
  const sent: Wait[] = [];
  const omitted: Wait[] = [];
  for (const value of flow.firstReceiptsAt(link.from).keys()) {
    const wait = findWait(flow, link, value);
    if (wait === undefined) continue;
    if (link.sentValues.has(value)) sent.push(wait);
    else if (forwardsPeerValues || isClient(wait.receipt.message.src)) omitted.push(wait);
  }
  const countWithAck = (waits: readonly Wait[]) => waits.filter(({ ack }) => ack !== undefined).length;
  return (
    sent.length > 0 &&
    countWithAck(omitted) >= MIN_OMITTED_SHARE_WITH_ACK * omitted.length &&
    countWithAck(sent) <= MAX_SENT_SHARE_WITH_ACK * sent.length
  );
}
