import type { SET_CAUSE_CLAIMS } from "../../src/set-full/claims.ts";
import type { ProofsOf } from "./proof.ts";
import {
  carriersFrom,
  carriersTo,
  containsNumber,
  hadValue,
  hasType,
  isClient,
  isNode,
  isOnLink,
  isQuotationOf,
  lastRead,
  listCompletions,
  type RawMessage,
  type RawTrace,
  toJson,
  wasDelivered,
} from "./raw-trace.ts";

/** A message counts as sent "right after" a delivery if it follows within this time. */
const MAX_REACTION_TIME_NS = 1e8;

export const SET_CAUSE_PROOFS: ProofsOf<typeof SET_CAUSE_CLAIMS> = {
  "value-read-then-lost": ({ node, value, at }, raw) => {
    const reads = listCompletions(raw).filter(
      (event) => event.node === node && event.op.f === "read" && event.op.type === "ok",
    );
    const lastWithValue = reads.findLast(({ op }) => Array.isArray(op.value) && op.value.includes(value));
    return lastWithValue?.op.time === at && lastWithValue !== reads.at(-1);
  },

  "number-delivered": (claim, raw) => {
    const { message } = raw.cited(claim, "message");
    return (
      isOnLink(message, claim.from, claim.node) &&
      hasType(message, claim.type) &&
      wasDelivered(message) &&
      containsNumber(message.body, claim.value)
    );
  },

  "returns-all-but-zero": ({ node }, raw) => {
    const read = lastRead(raw, node);
    if (read === undefined || read.values.includes(0)) return false;
    const received = carriersTo(raw, node)
      .filter(({ arrivalPosition }) => arrivalPosition < read.requestPosition)
      .flatMap(({ values }) => values);
    return received.includes(0) && received.every((value) => value === 0 || read.values.includes(value));
  },

  "all-reads-empty": ({ count }, raw) =>
    raw.reads.length === count && raw.reads.every(({ values }) => values.length === 0),

  "returns-only-own-values": ({ node }, raw) => {
    const ownValues = listClientValues(raw.to(node));
    return lastRead(raw, node)?.values.every((value) => ownValues.includes(Number(value))) === true;
  },

  "value-not-sent-to-peer": ({ from, to, value }, raw) => isOmittedOnLink(raw, from, to, value),

  "forwards-only-own-values": ({ node, from, to, value }, raw) => {
    const ownValues = listClientValues(raw.to(node));
    const sentValues = carriersFrom(raw, node, to).flatMap(({ values }) => values);
    return (
      wasReceivedFrom(raw, node, from, value) &&
      isOmittedOnLink(raw, node, to, value) &&
      sentValues.every((sentValue) => ownValues.includes(sentValue))
    );
  },

  "topology-named-neighbours": ({ node, neighbours }, raw) =>
    raw
      .to(node)
      .some(({ body }) => body.type === "topology" && toJson(body.topology[node]) === toJson(neighbours)),

  "node-logged": ({ node, text }, raw) =>
    raw.events.some(
      (event) => event.kind === "log" && event.node === node && isQuotationOf(text, event.line),
    ),

  // Two consecutive events of the node must lie exactly that far apart.
  "silent-without-input": ({ node, duration }, raw) => {
    const sends = raw.messages.filter(({ src }) => src === node).map(({ sendPosition }) => sendPosition);
    const deliveries = raw.to(node).flatMap(({ arrivalPositions }) => arrivalPositions);
    const times = [...sends, ...deliveries].map(raw.timeAt).sort((a, b) => a - b);
    return times.some((time, index) => time - (times[index - 1] ?? time) === duration);
  },

  "sends-only-on-input": ({ node }, raw) => {
    const deliveries = raw.to(node).flatMap(({ arrivalPositions }) => arrivalPositions);
    const toPeers = raw.messages.filter(({ src, dest }) => src === node && isNode(dest));
    const followsDelivery = ({ sendPosition }: RawMessage) =>
      deliveries.some(
        (delivery) =>
          delivery < sendPosition && raw.timeAt(sendPosition) - raw.timeAt(delivery) <= MAX_REACTION_TIME_NS,
      );
    return toPeers.length > 0 && toPeers.every(followsDelivery);
  },
};

/**
 * Whether a node sent a peer other values, and wrote to it while it had this value, but never sent this one.
 */
function isOmittedOnLink(raw: RawTrace, from: string, to: string, value: number): boolean {
  const hadChance = raw
    .to(to)
    .some(({ src, sendPosition }) => src === from && hadValue(raw, from, value, sendPosition));
  const sentOtherValues = carriersFrom(raw, from, to).length > 0;
  return hadChance && sentOtherValues && listAttempts(raw, from, to, value).length === 0;
}

/** The messages on a link that carried a value, lost ones included. */
function listAttempts(raw: RawTrace, from: string, to: string, value: number): readonly RawMessage[] {
  return carriersFrom(raw, from, to).filter(({ values }) => values.includes(value));
}

/** @param from null for any client */
function wasReceivedFrom(raw: RawTrace, node: string, from: string | null, value: number): boolean {
  return carriersTo(raw, node).some(
    ({ src, values }) => values.includes(value) && (from === null ? isClient(src) : src === from),
  );
}

function listClientValues(messages: readonly RawMessage[]): readonly number[] {
  return messages.flatMap(({ src, values }) => (isClient(src) ? values : []));
}
