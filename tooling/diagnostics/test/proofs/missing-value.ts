/** Proofs of the claims in src/causes/claims.ts. */
import type { MISSING_VALUE_CLAIMS } from "../../src/causes/claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import { exempting, type ProofsOf } from "./proof.ts";
import {
  carriersFrom,
  carriersTo,
  containsNumber,
  hadValue,
  isClient,
  isNode,
  isOnLink,
  isQuotationOf,
  lastRead,
  listCompletions,
  NEVER,
  type RawMessage,
  type RawRead,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";
import { doesKeep } from "./rules.ts";

const MAX_REACTION_TIME_NS = 1e8;

export const MISSING_VALUE_PROOFS: ProofsOf<typeof MISSING_VALUE_CLAIMS> = {
  "value-missing": proveValueMissing,

  "value-dropped-by-rule": ({ node, to, from, value, rule, terms }, raw) => {
    const isDropped =
      to === null
        ? lastRead(raw, node)?.values.includes(value) !== true
        : raw.nodes.includes(to) && listAttempts(raw, node, to, value).length === 0;
    const isTypeInTrace =
      terms.type === undefined || raw.to(node).some(({ body }) => body.type === terms.type);
    return (
      wasDelivered(raw, node, from, value) &&
      isDropped &&
      isTypeInTrace &&
      doesKeep(raw, node, to, rule, terms)
    );
  },

  "value-replaced-by-list": proveValueReplaced,

  "value-not-in-next-read": ({ node, from, value }, raw) => {
    const first = carriersTo(raw, node, NEVER).find(({ values }) => values.includes(value));
    const nextRead = listReads(raw, node).find(({ asked }) => asked > (first?.arrived ?? NEVER));
    return wasDelivered(raw, node, from, value) && nextRead?.values.includes(value) === false;
  },

  "value-read-then-lost": ({ node, value, at }, raw) => {
    const reads = listReads(raw, node);
    const lastWithValue = reads.findLastIndex(({ values }) => values.includes(value));
    const hasOperationThen = raw.events.some(
      (event) => event.kind === "op" && event.op.time === at && event.node === node,
    );
    return hasOperationThen && lastWithValue >= 0 && lastWithValue < reads.length - 1;
  },

  "message-overtaken": (claim, raw) => {
    const first = raw.message(claim, 0);
    const second = raw.message(claim, 1);
    const isSameLink = first.src === claim.from && isOnLink(second, first.src, first.dest);
    return isSameLink && first.sent < second.sent && second.arrived < first.arrived;
  },

  "reads-only-own-values": ({ node }, raw) => {
    const ownValues = listClientValues(raw.to(node));
    return lastRead(raw, node)?.values.every((value) => ownValues.includes(Number(value))) === true;
  },

  "read-lacks-range": ({ node, min, max }, raw) => {
    const read = lastRead(raw, node);
    const lacking = listClientValues(raw.messages).filter((value) => read?.values.includes(value) === false);
    return Math.min(...lacking) === min && Math.max(...lacking) === max;
  },

  "value-messages-lost": exempting(
    {
      isCertain: "Without it, the claim only says less.",
      isFinal: "`times` counts all attempts, so the claim implies that there were no more.",
    },
    proveMessagesLost,
  ),

  "stopped-sending-after-ack": (claim, raw) => {
    const { from, to, by, ackType, value } = claim;
    const ack = raw.message(claim, 0);
    const lastAttempt = listAttempts(raw, from, to, value).at(-1);
    return (
      isOnLink(ack, by, from) &&
      ack.body.type === ackType &&
      acknowledgesValue(raw, ack, value) &&
      lastAttempt !== undefined &&
      lastAttempt.sent < ack.arrived &&
      !retransmittedLaterMessage(raw, lastAttempt, ack.arrived)
    );
  },

  "stopped-sending-to-peer": (claim, raw) => {
    const last = raw.message(claim, 0);
    const later = raw.messages.filter(({ src, sent }) => src === claim.from && sent > last.sent);
    return (
      isOnLink(last, claim.from, claim.to) &&
      later.some(({ dest }) => raw.nodes.includes(dest)) &&
      later.every(({ dest }) => dest !== claim.to)
    );
  },

  "no-messages-between-nodes": ({ node }, raw) =>
    raw.nodes.includes(node) && raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)),

  "field-always-empty": ({ type, field, json, count }, raw) => {
    const ofType = raw.messages.filter((message) => isBetweenNodes(message) && message.body.type === type);
    return ofType.length === count && ofType.every(({ body }) => toJson(body[field]) === json);
  },

  "value-sent-to-no-node": ({ node, value }, raw) =>
    hadValue(raw, node, value, NEVER) &&
    !carriersFrom(raw, node).some(({ values }) => values.includes(value)),

  "value-not-sent-to-peer": ({ from, to, value }, raw) => {
    // Any message counts as a chance to send the value, even one without values.
    const hadChance = raw.to(to).some(({ src, sent }) => src === from && hadValue(raw, from, value, sent));
    const sentOtherValues = carriersFrom(raw, from, to).length > 0;
    return hadChance && sentOtherValues && listAttempts(raw, from, to, value).length === 0;
  },

  "value-not-sent-by-holders": ({ holders, lacking, value }, raw) => {
    const withheldIt = (holder: string) =>
      hadValue(raw, holder, value, NEVER) &&
      lacking.every((node) => listAttempts(raw, holder, node, value).length === 0);
    const areOtherNodes = lacking.every((node) => raw.nodes.includes(node) && !holders.includes(node));
    return areOtherNodes && holders.length > 0 && holders.every(withheldIt);
  },

  "value-not-in-peer-reply": (claim, raw) => {
    const { from, to, value } = claim;
    const request = raw.message(claim, 0);
    const reply = raw.message(claim, 1);
    const isQuoted =
      request.body.type === claim.request.type &&
      claim.request.fields.every(({ name, json }) => toJson(request.body[name]) === json);
    const isReply =
      isOnLink(reply, to, from) &&
      request.arrived < reply.sent &&
      [undefined, request.body.msg_id].includes(reply.body.in_reply_to);
    return (
      isOnLink(request, from, to) &&
      isQuoted &&
      isReply &&
      !reply.values.includes(value) &&
      hadValue(raw, to, value, request.arrived)
    );
  },

  "node-logged": ({ node, text }, raw) =>
    raw.events.some(
      (event) => event.kind === "log" && event.node === node && isQuotationOf(text, event.line),
    ),

  "all-nodes-stopped-sending": ({ at }, raw) =>
    raw.timeAt(raw.messages.findLast(isBetweenNodes)?.sent ?? NEVER) === at,

  "silent-without-input": ({ node, duration }, raw) => {
    const sends = raw.messages.filter(({ src }) => src === node).map(({ sent }) => sent);
    const deliveries = raw.to(node).flatMap(({ arrivals }) => arrivals);
    const times = [...sends, ...deliveries].map(raw.timeAt).sort((a, b) => a - b);
    return times.some((time, index) => time - (times[index - 1] ?? time) === duration);
  },

  "sends-only-on-input": ({ node }, raw) => {
    const deliveries = raw.to(node).flatMap(({ arrivals }) => arrivals);
    const toPeers = raw.messages.filter(({ src, dest }) => src === node && isNode(dest));
    const followsDelivery = ({ sent }: RawMessage) =>
      deliveries.some(
        (delivery) => delivery < sent && raw.timeAt(sent) - raw.timeAt(delivery) <= MAX_REACTION_TIME_NS,
      );
    return toPeers.length > 0 && toPeers.every(followsDelivery);
  },
};

function proveValueMissing(claim: ClaimOf<"value-missing">, raw: RawTrace): boolean {
  const { nodes, nodeCount, value, absence } = claim;
  const hasValue = ({ values }: RawRead) => values.some((element) => String(element) === value);
  const lacksItInTheEnd = (node: string) => {
    const read = lastRead(raw, node);
    return read !== undefined && !hasValue(read);
  };
  const isAcknowledged = listCompletions(raw).some(
    ({ op }) => op.type === "ok" && /^(add|broadcast)$/.test(op.f) && String(op.value) === value,
  );
  const readerCount = nodes.filter((node) => listReads(raw, node).some(hasValue)).length;
  const neverReceivedIt = (node: string) =>
    !hadValue(raw, node, Number(value), lastRead(raw, node)?.asked ?? NEVER);
  const holdsByAbsence = {
    "never-received": readerCount === 0 && nodes.every(neverReceivedIt),
    "never-read": readerCount === 0,
    forgotten: readerCount === nodes.length,
    "partly-forgotten": readerCount > 0,
  };
  return (
    nodes.every(lacksItInTheEnd) &&
    new Set(raw.reads.map(({ node }) => node)).size === nodeCount &&
    isAcknowledged === claim.isAcknowledged &&
    holdsByAbsence[absence]
  );
}

/** The claim cites the message that brought the value, the list, and the resulting message if there is one. */
function proveValueReplaced(claim: ClaimOf<"value-replaced-by-list">, raw: RawTrace): boolean {
  const { node, from, value, by, hasNewerValues, isSeenInRead } = claim;
  if (isSeenInRead !== (claim.messages?.length === 2)) return false;
  const list = raw.message(claim, 1);
  const delivered = raw.to(node).filter(({ arrived }) => arrived < NEVER);

  /** Whether a node that replaces its state by this message's values would end up with `state`. */
  const wouldProduce = (message: RawMessage, state: readonly unknown[]) => {
    const newer = listClientValues(delivered.filter(({ arrived }) => arrived > message.arrived));
    return (
      message.values.every((element) => state.includes(element)) &&
      state.every((element) => message.values.includes(Number(element)) || newer.includes(Number(element)))
    );
  };

  const outputs: readonly Pick<RawRead, "values">[] = isSeenInRead
    ? listReads(raw, node).filter(({ answered }) => answered > list.arrived)
    : [raw.message(claim, 2)].filter(({ src, sent }) => src === node && sent > list.arrived);
  const result = outputs.find(({ values }) => !values.includes(value) && wouldProduce(list, values));
  if (result === undefined) return false;

  // The list is not the cause if an earlier one had already removed the value.
  const lastHeld = findLastHeld(raw, node, value, list);
  const earlierLists = delivered.filter(
    ({ arrived, body }) => arrived > lastHeld && arrived < list.arrived && body.type === list.body.type,
  );
  return (
    wasDelivered(raw, node, from, value) &&
    isOnLink(list, by, node) &&
    hasNewerValues === result.values.length > list.values.length &&
    !earlierLists.some((earlier) => wouldProduce(earlier, result.values))
  );
}

/** The last position before a list's arrival at which a node returned, sent or received a value. */
function findLastHeld(raw: RawTrace, node: string, value: number, list: RawMessage): number {
  const carriers = raw.messages.filter(({ values }) => values.includes(value));
  const positions = [
    ...listReads(raw, node).flatMap(({ asked, values }) => (values.includes(value) ? asked : [])),
    ...carriers.flatMap(({ src, sent, body }) => (src === node && body.type === list.body.type ? sent : [])),
    ...carriers.flatMap(({ dest, arrived }) => (dest === node ? arrived : [])),
  ];
  return Math.max(...positions.filter((position) => position < list.arrived));
}

function proveMessagesLost(claim: ClaimOf<"value-messages-lost">, raw: RawTrace): boolean {
  const { from, to, value, isCertain, times, reason } = claim;
  const last = raw.message(claim, -1);
  const attempts = isCertain ? listAttempts(raw, from, to, value) : [last];
  // An uncertain claim counts messages that may carry the value, which can only be bounded here.
  const containing = raw.to(to).filter(({ src, body }) => src === from && containsNumber(body, value));
  const isCounted = isCertain
    ? attempts.length === times
    : containing.includes(last) && times >= 1 && times <= containing.length;
  const hasReason = ({ id }: RawMessage) =>
    raw.events.some((event) => event.kind === "drop" && event.id === id && event.reason === reason);
  return (
    isOnLink(last, from, to) &&
    isCounted &&
    attempts.every(({ arrived }) => arrived === NEVER) &&
    (reason === null || attempts.every(hasReason))
  );
}

/** Whether a message acknowledges one that carried a value: by `in_reply_to`, by a shared field, or by the value. */
function acknowledgesValue(raw: RawTrace, ack: RawMessage, value: number): boolean {
  const requests = raw.to(ack.src).filter(({ src }) => src === ack.dest);
  const sharesField = ({ body, arrived }: RawMessage) =>
    arrived < ack.sent &&
    Object.entries(ack.body).some(([name, field]) => name !== "type" && toJson(body[name]) === toJson(field));
  const request =
    ack.body.in_reply_to === undefined
      ? requests.findLast((message) => message.values.length > 0 && sharesField(message))
      : requests.find(({ body }) => body.msg_id === ack.body.in_reply_to);
  if (request !== undefined) return request.values.includes(value);
  return (
    containsNumber(ack.body, value) ||
    requests.some((message) => message.values.includes(value) && sharesField(message))
  );
}

/** If a later message was retransmitted but this one was not, the node had given it up before `until`. */
function retransmittedLaterMessage(raw: RawTrace, message: RawMessage, until: number): boolean {
  const laterBodies = raw
    .to(message.dest)
    .filter(({ src, body }) => src === message.src && body.type === message.body.type)
    .filter(({ sent }) => sent > message.sent && sent < until)
    .map(({ body }) => toJson({ ...body, msg_id: null }));
  return new Set(laterBodies).size < laterBodies.length;
}

/** The messages on a link that carried a value, lost ones included. */
function listAttempts(raw: RawTrace, from: string, to: string, value: number): readonly RawMessage[] {
  return carriersFrom(raw, from, to).filter(({ values }) => values.includes(value));
}

/** @param from null for any client */
function wasDelivered(raw: RawTrace, node: string, from: string | null, value: number): boolean {
  return carriersTo(raw, node, NEVER).some(
    ({ src, values }) => values.includes(value) && (from === null ? isClient(src) : src === from),
  );
}

function listReads(raw: RawTrace, node: string): readonly RawRead[] {
  return raw.reads.filter((read) => read.node === node);
}

function listClientValues(messages: readonly RawMessage[]): readonly number[] {
  return messages.flatMap(({ src, values }) => (isClient(src) ? values : []));
}

function isBetweenNodes({ src, dest }: RawMessage): boolean {
  return isNode(src) && isNode(dest);
}
