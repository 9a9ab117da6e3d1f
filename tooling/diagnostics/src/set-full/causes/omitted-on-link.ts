/**
 * Recognises a node that sends values to a peer, but leaves this one out.
 *
 *     c1 → n1   broadcast   message 5
 *     n1 → n0   gossip      values [6]     (and never 5)
 *
 * The sender must have had a chance: it had the value, and afterwards sent values to that peer. Advice needs
 * a pattern that separates the values that it left out from those that it sent.
 */
import { countBefore, getOrAdd, isClient, perRun } from "@gossip-glomers/history";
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
}

/** The time that a value spent in the sender's queue: from its receipt to the next transmission on a link. */
interface Wait {
  readonly receipt: Receipt;
  readonly nextTransmission: Transmission;
}

/** Many missing values share a link. */
const getLinkCache = perRun(() => new Map<string, Link>());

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

function getLink(flow: ValueFlow, from: string, to: string): Link {
  return getOrAdd(getLinkCache(flow.run), `${from} ${to}`, () => {
    const transmissions = flow.transmissionsFrom(from).filter(({ message }) => message.dest === to);
    const sentValues = new Set(transmissions.flatMap(({ newValues }) => newValues));
    return { from, to, transmissions, sentValues };
  });
}

/** Returns undefined if the sender had no reason or no chance to send the value on the link. */
function findWait(flow: ValueFlow, link: Link, value: WrittenValue): Wait | undefined {
  const receipt = flow.firstReceiptsAt(link.from).get(value);
  if (receipt === undefined) return undefined;
  // A node need not send a value back to where it came from.
  if (receipt.message.src === link.to) return undefined;
  const { transmissions } = link;
  const nextTransmission =
    transmissions[countBefore(transmissions, ({ position }) => position, receipt.position)];
  return nextTransmission && { receipt, nextTransmission };
}

/** Whether the sender got every value on the link from a client, and none from a peer. */
function sendsOnlyOwnValues(flow: ValueFlow, { from, sentValues }: Link): boolean {
  const firstReceipts = flow.firstReceiptsAt(from);
  return [...sentValues].every((value) => {
    const receipt = firstReceipts.get(value);
    return receipt !== undefined && isClient(receipt.message.src);
  });
}
