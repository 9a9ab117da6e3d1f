/** Proofs that a write never reached the node whose read lacks it. */
import type { WriteName } from "../../src/wording/phrases/causes.ts";
import { exempting, type Proofs } from "./proof.ts";
import {
  containsNumber,
  isClient,
  isNode,
  listCompletions,
  type RawMessage,
  type RawTrace,
  toJson,
  wasDelivered,
} from "./raw-trace.ts";
import { pair, pairsIn } from "./transaction-messages.ts";

type Ends = WriteName & { readonly to: string; readonly origin?: string };

export const LOST_WRITE_PROOFS: Proofs = {
  "no-messages-between-nodes": ({ node }, raw) =>
    raw.nodes.includes(node) && raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)),

  "value-arrived-without-message": ({ reader, key, value }, raw) => {
    const isWrite = ({ body }: RawMessage): boolean =>
      body.txn?.some(([f, k, v]: unknown[]) => f !== "r" && String(k) === key && v === value) ??
      (String(body.key ?? null) === String(key) &&
        [body.value, body.to, body.message, body.msg, body.element].includes(value));
    const writes = raw.messages.filter((message) => isClient(message.src) && isWrite(message));
    const isFromOtherNode = ({ sendPosition }: RawMessage): boolean => {
      const earlier = writes.filter((write) => write.sendPosition < sendPosition);
      return earlier.length > 0 && earlier.every(({ dest }) => dest !== reader);
    };
    return (
      raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)) &&
      raw.messages.some(
        (reply) => reply.src === reader && containsNumber(reply.body, value) && isFromOtherNode(reply),
      )
    );
  },

  "other-value-sent": ({ node, to }, _raw, shown) =>
    shown.some(({ src, dest, values }) => src === node && dest === to && values.length === 1),

  "write-never-sent": exempting(
    { isPassedOn: "Without it, the fact only says less." },
    (fact, raw, shown) => {
      const read = findRead(fact.to, raw, shown);
      return listWrites(fact, shown).some((write) => {
        const sentInTime = raw
          .to(fact.to)
          .filter(({ src, sendPosition }) => isNode(src) && sendPosition < (read?.arrivalPosition ?? 0))
          .filter(({ sendPosition }) => sendPosition > write.arrivalPosition);
        const reachedPeer = (message: RawMessage) =>
          isNode(message.src) &&
          message.dest !== write.dest &&
          wasDelivered(message) &&
          surelyCarries(raw, message, write, fact);
        if (fact.isPassedOn && !raw.messages.some(reachedPeer)) return false;
        return read !== undefined && !sentInTime.some((message) => surelyCarries(raw, message, write, fact));
      });
    },
  ),

  "write-lost": exempting({ isFinal: "Without it, the fact only says less." }, (fact, raw, shown) =>
    listWrites(fact, shown).some((write) => {
      const carriers = raw.to(fact.to).filter((message) => surelyCarries(raw, message, write, fact));
      if (fact.isFinal && !carriers.every((message) => wasLost(raw, message, null))) return false;
      const onLink = carriers.filter(({ src }) => src === fact.from);
      const attempts = fact.isFinal ? onLink : onLink.slice(0, fact.attemptCount);
      const wereAllLost = attempts.every((message) => wasLost(raw, message, fact.reason));
      return attempts.length === fact.attemptCount && wereAllLost;
    }),
  ),

  "write-also-lost": (fact, raw, shown) =>
    listWrites(fact, shown).some((write) => {
      const lost = raw
        .to(fact.to)
        .filter((message) => surelyCarries(raw, message, write, fact) && wasLost(raw, message, null));
      return fact.senders.every((sender) => lost.some(({ src }) => src === sender));
    }),
};

/** Falls back to the whole trace, because a story about a set shows the last reads of only two nodes. */
function findRead(node: string, raw: RawTrace, shown: readonly RawMessage[]): RawMessage | undefined {
  const isRead = ({ dest, body }: RawMessage) => dest === node && /^(read|cas|poll|txn)$/.test(body.type);
  return shown.findLast(isRead) ?? raw.messages.findLast(isRead);
}

/** Lists the story's requests for this write that were sent to `fact.origin`. */
function listWrites(fact: Ends, shown: readonly RawMessage[]): readonly RawMessage[] {
  return shown.filter((write) => {
    const hasName = mentionsName(write, fact) && (fact.isDelta === true) === (write.body.delta !== undefined);
    return hasName && write.dest === (fact.origin ?? write.dest);
  });
}

/** The decoders know the messages of sets, logs and transactions, but not those of counters and registers. */
function surelyCarries(raw: RawTrace, message: RawMessage, write: RawMessage, name: WriteName): boolean {
  const { key, value, isDelta } = name;
  if (isDelta) return message.src === write.dest;
  if (key === undefined) return message.values.includes(Number(value));
  const isRegister = listCompletions(raw).some(({ op }) => op.f === "write" || op.f === "cas");
  if (!isRegister) return [...message.values, ...pairsIn(message)].includes(pair(key, value));
  // If key and value are equal, one occurrence of the number would be taken for both.
  return key !== value && message.src === write.dest && mentionsName(message, name);
}

function mentionsName(message: RawMessage, { key, value }: WriteName): boolean {
  return mentionsNumber(message, value) && (key === undefined || mentionsNumber(message, key));
}

function mentionsNumber({ body }: RawMessage, number: string): boolean {
  const { type: _type, msg_id: _msgId, in_reply_to: _inReplyTo, ...content } = body;
  // A name such as "reg-3" has the number 3, not -3.
  return containsNumber(toJson(content).replace(/(?<=\w)-/g, " "), number);
}

function wasLost(raw: RawTrace, message: RawMessage, reason: string | null): boolean {
  const drops = raw.events.flatMap((event) =>
    event.kind === "drop" && event.id === message.id ? event : [],
  );
  return !wasDelivered(message) && drops.some((drop) => reason === null || drop.reason === reason);
}
