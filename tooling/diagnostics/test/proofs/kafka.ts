/** Checks of what is claimed of logs. */

import { readEdn } from "@gossip-glomers/history";
import type { KAFKA_CLAIMS } from "../../src/kafka/claims.ts";
import type { Operand } from "../../src/wording/phrase.ts";
import { abbreviateJson } from "../../src/wording/values.ts";
import { logsOf, type RawPoll, type RawSend } from "./log-trace.ts";

import type { ProofsOf } from "./proof.ts";
import { containsNumber, isClient, isNode, type RawMessage, type RawTrace } from "./raw-trace.ts";

import { pair } from "./transaction-messages.ts";

/** What a claim is about, though its words do not say it. */
const about = (claim: object): It => Object(claim);

interface It {
  readonly key: string;
  readonly value: number | Operand;
}

/** A message as `String` prints it from the raw trace. */
const textOf = (value: It["value"]): string => String(typeof value === "object" ? readEdn(value.edn) : value);

const END = Number.POSITIVE_INFINITY;
const sendOf = (raw: RawTrace, { key, value }: It): RawSend | undefined =>
  logsOf(raw).sends.find((one) => one.key === key && one.value === textOf(value));
const pollsOf = (raw: RawTrace, key: string): readonly RawPoll[] =>
  logsOf(raw).polls.filter((one) => one.key === key);
/** What its sender was told, or polls show. */
const offsetOf = (raw: RawTrace, it: It): number =>
  sendOf(raw, it)?.offset ??
  pollsOf(raw, it.key).flatMap(
    ({ shown }) => shown.find(([, value]) => String(value) === textOf(it.value))?.[0] ?? [],
  )[0] ??
  -1;
const shows = ({ shown }: RawPoll, value: It["value"], offset?: number): boolean =>
  shown.some(([at, one]) => String(one) === textOf(value) && at === (offset ?? at));
/** When a node was sent a message, by its client or by another node, whatever that calls its fields. */
const arrivalsAt = (raw: RawTrace, node: string, send: RawSend | undefined): readonly number[] =>
  raw.messages.flatMap(({ dest, body, sent, arrived }) =>
    dest === node &&
    send &&
    sent >= send.request.sent &&
    containsNumber(body, send.key) &&
    containsNumber(body, send.value)
      ? arrived
      : [],
  );
/** Who may have given a message its offset: the node that was sent it, or one that this told of it before it answered. */
const mayOwn = (raw: RawTrace, node: string, send: RawSend): boolean =>
  arrivalsAt(raw, node, send).some((arrived) => arrived < (send.reply?.sent ?? END));
const readers = (raw: RawTrace, node: string) => logsOf(raw).polls.filter(({ reply }) => reply.src === node);

export const KAFKA_PROOFS: ProofsOf<typeof KAFKA_CLAIMS> = {
  odd: ({ oddity }, raw) => {
    const { sends, polls } = logsOf(raw);
    const polled = polls.flatMap((poll) =>
      sends.flatMap((send) => (send.key === poll.key && shows(poll, send.value) ? { poll, send } : [])),
    );
    if (oddity === "empty-transaction-graph") return polled.length === 0;
    if (oddity === "nothing-polled")
      return polls.every(({ reply }) => Object.keys(reply.body.msgs).length === 0);
    if (oddity === "circle") return polled.some(({ poll, send }) => poll.reply.sent < send.request.sent);
    if (oddity !== "nonmonotonic-send") return false;
    return sends.some(({ key, request, offset = END }, place) =>
      sends
        .slice(0, place)
        .some((one) => one.key === key && one.request.src === request.src && (one.offset ?? -1) >= offset),
    );
  },
  "poll-skipped": ({ client, ...it }, raw) =>
    pollsOf(raw, it.key).some(
      (poll) =>
        poll.request.src === client &&
        poll.from <= offsetOf(raw, it) &&
        !shows(poll, it.value) &&
        poll.shown.some(([at]) => at > offsetOf(raw, it)),
    ),
  "never-polled": (it, raw) =>
    sendOf(raw, it)?.offset !== undefined && pollsOf(raw, it.key).every((poll) => !shows(poll, it.value)),
  "given-to-several": ({ nodes, key, offset, count }, raw) => {
    const sent = logsOf(raw).sends.filter((one) => one.key === key && one.offset === offset);
    const shown = pollsOf(raw, key).flatMap((poll) =>
      poll.shown.flatMap(([at, value]) => (at === offset ? String(value) : [])),
    );
    return (
      new Set([...sent.map(({ value }) => value), ...shown]).size === count &&
      nodes.every((node) => sent.some((one) => mayOwn(raw, node, one)))
    );
  },
  "in-the-log-again": ({ times, ...it }, raw) => {
    const shown = pollsOf(raw, it.key).flatMap((poll) =>
      poll.shown.flatMap(([at, value]) => (String(value) === String(it.value) ? at : [])),
    );
    return new Set([...shown, ...[sendOf(raw, it)?.offset ?? []].flat()]).size === times;
  },
  "shown-elsewhere": ({ other, offset, than, ...it }, raw) =>
    sendOf(raw, it)?.offset === than &&
    readers(raw, other).some((poll) => poll.key === it.key && shows(poll, it.value, offset)),
  "got-after": ({ client, other, ...it }, raw) => {
    const got = pollsOf(raw, it.key).flatMap((poll) =>
      poll.request.src === client ? poll.shown.map(([, value]) => String(value)) : [],
    );
    return (
      got.some((value, place) => value === String(it.value) && got.slice(0, place).includes(other)) &&
      offsetOf(raw, { ...it, value: other }) > offsetOf(raw, it)
    );
  },
  "got-twice": ({ client, ...it }, raw) =>
    (!("other" in it) || it.other === textOf(it.value)) &&
    pollsOf(raw, it.key)
      .flatMap((poll) => (poll.request.src === client ? poll.shown.map(([, value]) => String(value)) : []))
      .some((value, place, all) => value === String(it.value) && all[place + 1] === value),
  "sent-by-nobody": ({ node, ...it }, raw) =>
    sendOf(raw, it) === undefined &&
    readers(raw, node).some((poll) => poll.key === it.key && shows(poll, it.value)),
  "has-offset": ({ offset, ...it }, raw) =>
    sendOf(raw, it)?.offset === offset || pollsOf(raw, it.key).some((poll) => shows(poll, it.value, offset)),
  "always-empty": ({ key }, raw) =>
    pollsOf(raw, key).some(({ reply }) => reply.body.msgs[key]?.length === 0) &&
    pollsOf(raw, key).every(({ shown }) => shown.length === 0),

  "answered-before": (claim, raw) => {
    const { node, than, offset, other, text: deed } = claim;
    const message = raw.message(claim, 0);
    const asked = raw.message(claim, -1);
    const polls = logsOf(raw).polls.filter(
      ({ from, shown, request, reply }) =>
        request.arrived <= asked.arrived &&
        asked.arrived < reply.sent &&
        from <= offset &&
        shown.some(([at]) => at === than) &&
        shown.every(([at]) => at !== offset),
    );
    const since = deed === "received" ? message.arrived : (raw.replyTo(message)?.sent ?? END);
    return (
      raw.nodes.includes(node) &&
      (message.dest === other || (!raw.nodes.includes(other) && raw.to(other).length > 0)) &&
      /^(received|acknowledged)$/.test(deed) &&
      asked.dest === node &&
      asked.arrived < since &&
      polls.length > 0
    );
  },
  "left-out": ({ node, time, ...claim }, raw) => {
    const it = about(claim);
    const known = arrivalsAt(raw, node, sendOf(raw, it)).map((arrived) => raw.timeAt(arrived) + time);
    return pollsOf(raw, it.key).some(
      (poll) =>
        !shows(poll, it.value) &&
        raw.messages.some(
          (asked) =>
            asked.dest === node &&
            asked.arrived >= poll.request.arrived &&
            asked.arrived < poll.reply.sent &&
            known.includes(raw.timeAt(asked.arrived)) &&
            (isClient(asked.src) || !raw.replyTo(asked)?.values.includes(pair(it.key, it.value))),
        ),
    );
  },
  "shows-refused-send": ({ node, ...it }, raw) =>
    logsOf(raw).sends.some(
      (one) => one.key === it.key && one.value === textOf(it.value) && one.reply?.body.type === "error",
    ) && pollsOf(raw, it.key).some((poll) => poll.reply.src === node && shows(poll, it.value)),
  "was-at-work": ({ node, other, ...claim }, raw) => {
    const it = about(claim);
    const [one, next] = [sendOf(raw, it), sendOf(raw, { ...it, value: other })];
    const until = one?.reply?.sent ?? END;
    // Another message may have the same numbers in it.
    return arrivalsAt(raw, node, one).some((began) =>
      arrivalsAt(raw, node, next).some((came) => began < came && came < until),
    );
  },
  "offset-refused": (claim, raw) => {
    const answer = raw.message(claim, 0);
    const { src, dest, body } = raw.messages.find((one) => raw.replyTo(one) === answer) ?? answer;
    return (
      [src, dest, body.type, answer.body.type].join() ===
        [claim.node, claim.service, "cas", "error"].join() &&
      `${abbreviateJson(body.from ?? null)} ${abbreviateJson(body.to ?? null)}` ===
        `${claim.before} ${claim.text}`
    );
  },
  "stored-later": (claim, raw) => {
    const [change, reply] = [raw.message(claim, 0), sendOf(raw, about(claim))?.reply];
    const isStored = raw.replyTo(change)?.body.type === `${change.body.type}_ok`;
    return (
      [change.src, change.dest, reply?.src].join() === [claim.node, claim.service, claim.node].join() &&
      isStored &&
      containsNumber(change.body, Number(claim.value)) &&
      (reply?.sent ?? END) < change.sent
    );
  },
  "told-and-lost": ({ from, to, times, key, value }, raw) => {
    const tries = told(raw, from, to, pair(key, value));
    return tries.length === times && tries.every(({ arrived }) => arrived === END);
  },
  "told-others": ({ from, to, key, value }, raw) =>
    raw.nodes.includes(to) &&
    told(raw, from, null, pair(key, value)).length > 0 &&
    told(raw, from, to, pair(key, value)).length === 0,
  "told-no-node": ({ from, key, value, ...rest }, raw) =>
    raw.nodes.includes(from) &&
    (!("to" in rest) || raw.nodes.includes(String(rest.to))) &&
    told(raw, from, null, pair(key, value)).length === 0 &&
    raw.messages.some(
      ({ src, dest, body }) =>
        isClient(src) &&
        dest === from &&
        containsNumber(body.txn ?? [body.key, body.msg], value) &&
        containsNumber(body, key),
    ),
  "each-count": ({ nodes, key }, raw) =>
    nodes.every((node) =>
      logsOf(raw).sends.some(
        ({ request, reply, ...one }) =>
          one.key === key &&
          reply?.src === node &&
          !raw.messages.some(
            ({ src, dest, body, arrived }) =>
              dest === node &&
              !isClient(src) &&
              body.in_reply_to !== undefined &&
              arrived > request.arrived &&
              arrived < reply.sent,
          ),
      ),
    ),
  "both-own": ({ nodes, key }, raw) =>
    nodes.every((node) => logsOf(raw).sends.some((one) => one.key === key && mayOwn(raw, node, one))),
  "begins-late": ({ count }, raw) => {
    const some = logsOf(raw).polls.filter(({ shown }) => shown.length > 0);
    return some.length === count && some.every(({ from, shown: [first] }) => Number(first?.[0]) > from);
  },
  "begins-elsewhere": ({ offset, than, ...claim }, raw) =>
    pollsOf(raw, about(claim).key).some(({ from, shown }) => from === than && shown[0]?.[0] === offset),
  "in-the-wrong-order": (claim, raw) => isDisordered(raw, claim, false),
  "sorted-as-text": (claim, raw) => isDisordered(raw, claim, true),
};

function isDisordered(
  raw: RawTrace,
  { node, offset, than }: { readonly node: string; readonly offset: number; readonly than: number },
  isText: boolean,
): boolean {
  return readers(raw, node).some(({ shown }) => {
    const offsets = shown.map(([at]) => at);
    const isSorted = [...offsets].sort().join() === offsets.join();
    const isThere = offsets.some((at, place) => at === offset && offsets[place + 1] === than);
    return isThere && offset > than && isSorted === isText;
  });
}

const told = (raw: RawTrace, from: string, to: string | null, value: number): readonly RawMessage[] =>
  raw.messages.filter(
    ({ src, dest, values }) =>
      src === from && isNode(dest) && dest === (to ?? dest) && values.includes(value),
  );
