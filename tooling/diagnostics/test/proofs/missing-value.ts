/** Checks of what may be claimed in any workload. */

import type { MISSING_VALUE_CLAIMS } from "../../src/causes/claims.ts";
import type { ProofsOf } from "./proofs.ts";
import {
  carriersFrom,
  carriersTo,
  containsNumber,
  hadValue,
  isClient,
  isNode,
  isQuotationOf,
  lastRead,
  type RawMessage,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";
import { doesKeep } from "./rules.ts";

const END = Number.POSITIVE_INFINITY;

/** All messages by which one told another one of a value. */
const tries = (raw: RawTrace, from: string, to: string, value: number): readonly RawMessage[] =>
  carriersFrom(raw, from, to).filter(({ values }) => values.includes(value));
const isLost = ({ arrived }: RawMessage): boolean => arrived === END;
const lastSent = (messages: readonly RawMessage[]): number => messages.at(-1)?.sent ?? END;
/** Who gave it to the node, or told it: the raw trace has one client or node that did, and of others the story need not speak. */
const didBring = (raw: RawTrace, node: string, from: string | null, value: number): boolean =>
  carriersTo(raw, node, END).some(
    ({ src, values }) => values.includes(value) && (from === null ? isClient(src) : src === from),
  );
const isShown = (raw: RawTrace, node: string, value: number): boolean =>
  lastRead(raw, node)?.values.includes(value) === true;
/** Whether an answer repeats a number of a message that told a value: `{"type":"ok","number":3}` is for number 3. */
const doesAnswer = (raw: RawTrace, answer: RawMessage, value: number): boolean =>
  raw.messages.some(
    ({ src, dest, arrived, values, body }) =>
      [src, dest].join() === [answer.dest, answer.src].join() &&
      arrived < answer.sent &&
      values.includes(value) &&
      Object.entries(answer.body).some(
        ([name, mark]) => name !== "type" && toJson(body[name]) === toJson(mark),
      ),
  );
/** Whether a message that came after the last try was sent again before a moment, but the value was not. */
const wasLeftOut = (raw: RawTrace, last: RawMessage | undefined, until: number): boolean => {
  const words = raw.messages.flatMap(({ src, dest, sent, body }) =>
    src === last?.src &&
    dest === last.dest &&
    sent > last.sent &&
    sent < until &&
    body.type === last.body.type
      ? toJson({ ...body, msg_id: null })
      : [],
  );
  return words.some((one, place) => words.indexOf(one) < place);
};
const dropsOf = (raw: RawTrace, { id }: RawMessage): readonly string[] =>
  raw.events.flatMap((event) => (event.kind === "drop" && event.id === id ? event.reason : []));

export const MISSING_VALUE_PROOFS: ProofsOf<typeof MISSING_VALUE_CLAIMS> = {
  "value-missing": ({ nodes, of, value, fate, isAcknowledged }, raw) => {
    const readsOf = (node: string) => raw.reads.filter((read) => read.node === node);
    const hasIt = ({ values }: { readonly values: readonly unknown[] }) =>
      values.some((one) => String(one) === value);
    const everShown = nodes.filter((node) => readsOf(node).some(hasIt));
    const isOk = raw.events.some(
      (event) =>
        event.kind === "op" &&
        event.op.type === "ok" &&
        /^(add|broadcast)$/.test(event.op.f) &&
        String(event.op.value) === value,
    );
    const isNowhere = nodes.length === of && of > 1;
    return (
      nodes.every((node) => readsOf(node).length > 0 && !hasIt(readsOf(node).at(-1) ?? { values: [] })) &&
      new Set(raw.reads.map(({ node }) => node)).size === of &&
      isOk === isAcknowledged &&
      {
        forgot: everShown.length === nodes.length,
        "do not show": isNowhere ? raw.reads.some(hasIt) : true,
        "never showed": everShown.length === 0,
        "never heard of":
          everShown.length === 0 &&
          nodes.every((node) => !hadValue(raw, node, Number(value), lastRead(raw, node)?.asked ?? END)),
      }[fate]
    );
  },

  "value-dropped-by-rule": ({ node, to, from, value, rule, terms }, raw) =>
    didBring(raw, node, from, value) &&
    (to === null ? !isShown(raw, node, value) : tries(raw, node, to, value).length === 0) &&
    doesKeep(raw, node, to, rule, terms),

  "value-replaced-by-list": (claim, raw) => {
    const { node, from, value, by, hasMore, isRead } = claim;
    const list = raw.message(claim, 1);
    const words = isRead
      ? raw.reads.filter((read) => read.node === node && read.answered > list.arrived)
      : [raw.message(claim, 2)].filter(({ src, sent }) => src === node && sent > list.arrived);
    const came = raw.messages.filter((one) => one.dest === node && one.arrived < END);
    /** Whether a node that puts a list in the place of its own would say just that. */
    const doesExplain = (one: RawMessage, values: readonly unknown[]) => {
      const given = came.filter(({ src, arrived }) => isClient(src) && arrived > one.arrived);
      return (
        one.values.every((item) => values.includes(item)) &&
        values.every((item) => [one, ...given].some((other) => other.values.includes(Number(item))))
      );
    };
    const ownWords = [
      ...raw.reads.flatMap((read) => (read.node === node ? [{ at: read.asked, values: read.values }] : [])),
      ...raw.messages.flatMap(({ src, sent, values, body }) =>
        src === node && body.type === list.body.type ? [{ at: sent, values }] : [],
      ),
      ...came.map(({ arrived, values }) => ({ at: arrived, values })),
    ];
    const lastWith = ownWords.filter(
      ({ at, values }) => at < list.arrived && (values as readonly unknown[]).includes(value),
    );
    const since = Math.max(...lastWith.map(({ at }) => at));
    return (
      didBring(raw, node, from, value) &&
      [list.src, list.dest].join() === [by, node].join() &&
      words
        .map((word): readonly unknown[] => word.values)
        .some(
          (values) =>
            !values.includes(value) &&
            hasMore === values.length > list.values.length &&
            doesExplain(list, values) &&
            // An earlier one had taken the value away already.
            came.every(
              (one) =>
                one.arrived <= since ||
                one.arrived >= list.arrived ||
                one.body.type !== list.body.type ||
                !doesExplain(one, values),
            ),
        )
    );
  },

  "value-not-in-next-read": ({ node, from, value }, raw) => {
    const came = carriersTo(raw, node, END).find(({ values }) => values.includes(value))?.arrived ?? END;
    const next = raw.reads.find((read) => read.node === node && read.asked > came);
    return didBring(raw, node, from, value) && next?.values.includes(value) === false;
  },

  "value-read-then-lost": ({ node, value, at: time }, raw) => {
    const reads = raw.reads.filter((read) => read.node === node);
    const place = reads.findLastIndex(({ values }) => values.includes(value));
    const isAt = raw.events.some(
      (event) => event.kind === "op" && event.op.time === time && event.node === node,
    );
    return isAt && place >= 0 && reads[place + 1]?.values.includes(value) === false;
  },

  "value-messages-lost": (claim, raw) => {
    const { from, to, value, isSure, times, reason } = claim;
    const last = raw.message(claim, -1);
    const all = isSure ? tries(raw, from, to, value) : [last];
    return (
      [last.src, last.dest].join() === [from, to].join() &&
      (isSure ? all.length === times : containsNumber(last.body, value)) &&
      all.every(isLost) &&
      (reason === null || all.every((one) => dropsOf(raw, one).includes(reason)))
    );
  },

  "stopped-sending-to-peer": (claim, raw) => {
    const last = raw.message(claim, 0);
    const later = raw.messages.filter(({ src, sent }) => src === claim.from && sent > last.sent);
    return (
      [last.src, last.dest].join() === [claim.from, claim.to].join() &&
      later.some(({ dest }) => raw.nodes.includes(dest)) &&
      later.every(({ dest }) => dest !== claim.to)
    );
  },
  "stopped-sending-after-ack": (claim, raw) => {
    const { by, text: type, from, to, value } = claim;
    const answer = raw.message(claim, 0);
    const asked = raw.messages.filter((one) => one.src === from && one.dest === by);
    const { type: _, ...marks } = answer.body;
    const request =
      marks.in_reply_to === undefined
        ? // Some nodes number what they ask in a field of their own.
          asked.findLast(
            ({ body, arrived, values }) =>
              arrived < answer.sent &&
              values.length > 0 &&
              Object.entries(marks).some(([name, mark]) => toJson(body[name]) === toJson(mark)),
          )
        : asked.find(({ body }) => body.msg_id === marks.in_reply_to);
    return (
      [answer.src, answer.dest, answer.body.type].join() === [by, from, type].join() &&
      (request === undefined
        ? containsNumber(answer.body, value) || doesAnswer(raw, answer, value)
        : request.values.includes(value)) &&
      lastSent(tries(raw, from, to, value)) < answer.arrived &&
      !wasLeftOut(raw, tries(raw, from, to, value).at(-1), answer.arrived)
    );
  },

  "no-messages-between-nodes": ({ node }, raw) =>
    raw.nodes.includes(node) && raw.messages.every(({ src, dest }) => isClient(src) || isClient(dest)),

  "field-always-empty": (claim, raw) => {
    const all = raw.messages.filter(
      ({ src, dest, body }) => isNode(src) && isNode(dest) && body.type === claim.type,
    );
    return all.length === claim.count && all.every(({ body }) => toJson(body[claim.name]) === claim.text);
  },

  "value-sent-to-no-node": ({ node, value }, raw) =>
    hadValue(raw, node, value, END) && carriersFrom(raw, node).every(({ values }) => !values.includes(value)),

  "node-logged": ({ node, text: line }, raw) =>
    raw.events.some(
      (event) => event.kind === "log" && event.node === node && isQuotationOf(line, event.line),
    ),

  "reads-only-own-values": ({ node }, raw) => {
    const own = raw.messages.flatMap(({ src, dest, values }) =>
      isClient(src) && dest === node ? values : [],
    );
    return lastRead(raw, node)?.values.every((value) => own.includes(Number(value))) === true;
  },

  "read-lacks-range": ({ node, earlier, number }, raw) => {
    const given = raw.messages.flatMap(({ src, values }) => (isClient(src) ? values : []));
    const shown = lastRead(raw, node)?.values;
    const lacking = given.filter((value) => shown?.includes(value) === false);
    return Math.min(...lacking) === earlier && Math.max(...lacking) === number;
  },

  "all-nodes-stopped-sending": ({ at }, raw) =>
    raw.timeAt(raw.messages.findLast(({ src, dest }) => isNode(src) && isNode(dest))?.sent ?? END) === at,

  "silent-without-input": ({ node, time }, raw) => {
    const activity = raw.messages
      .flatMap(({ src, dest, sent, arrivals }) => [
        ...(src === node ? [sent] : []),
        ...(dest === node ? arrivals : []),
      ])
      .map(raw.timeAt)
      .sort((a, b) => a - b);
    return activity.some((at, index) => at - (activity[index - 1] ?? at) === time);
  },

  "sends-only-on-input": ({ node }, raw) => {
    const arrivals = raw.to(node).flatMap((message) => message.arrivals);
    const gossip = raw.messages.filter(({ src, dest }) => src === node && isNode(dest));
    const followsArrival = (sent: number) =>
      arrivals.some((arrival) => arrival < sent && raw.timeAt(sent) - raw.timeAt(arrival) <= 1e8);
    return gossip.length > 0 && gossip.every(({ sent }) => followsArrival(sent));
  },

  "message-overtaken": (claim, raw) => {
    const [first, later] = [raw.message(claim, 0), raw.message(claim, 1)];
    const isSameWay = first.src === claim.from && later.src === claim.from && first.dest === later.dest;
    return isSameWay && first.sent < later.sent && later.arrived < first.arrived;
  },

  "value-not-sent-to-peer": ({ from, to, value }, raw) =>
    hadValue(raw, from, value, END) &&
    tries(raw, from, to, value).length === 0 &&
    carriersFrom(raw, from, to).length > 0 &&
    // It had the chance to, be it in a message that has no value at all.
    raw.messages.some(
      ({ src, dest, sent }) => src === from && dest === to && hadValue(raw, from, value, sent),
    ),

  "value-not-in-peer-reply": (claim, raw) => {
    const { from, to, value } = claim;
    const [question, answer] = [raw.message(claim, 0), raw.message(claim, 1)];
    return (
      [question.src, question.dest].join() === [from, to].join() &&
      claim.text.startsWith(`"${question.body.type}"`) &&
      [answer.src, answer.dest].join() === [to, from].join() &&
      question.arrived < answer.sent &&
      [undefined, question.body.msg_id].includes(answer.body.in_reply_to) &&
      !answer.values.includes(value) &&
      hadValue(raw, to, value, question.arrived)
    );
  },

  "value-not-sent-by-holders": ({ holders, lacking, value }, raw) =>
    lacking.every((node) => !holders.includes(node) && raw.nodes.includes(node)) &&
    holders.length > 0 &&
    holders.every(
      (from) =>
        hadValue(raw, from, value, END) && lacking.every((to) => tries(raw, from, to, value).length === 0),
    ),
};
