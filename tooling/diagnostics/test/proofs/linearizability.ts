/** Checks of what is claimed of registers. A claim names the requests of the operations that it is about. */
import type { OperationEvent } from "@gossip-glomers/history";
import type { Done, REGISTER_CLAIMS } from "../../src/linearizability/claims.ts";
import type { ClaimOf } from "../../src/wording/claim.ts";
import type { Operand } from "../../src/wording/phrase.ts";
import type { ProofsOf } from "./proof.ts";
import { exempting } from "./proof.ts";
import {
  type Body,
  containsNumber,
  isClient,
  isNode,
  type RawMessage,
  type RawTrace,
  toJson,
} from "./raw-trace.ts";

type Claimed = { readonly messages?: readonly number[] };

/** The operations that a claim is about, by the requests that it names; the last event of each tells how it ended. */
function operations({ messages = [] }: Claimed, raw: RawTrace): readonly OperationEvent[] {
  return messages.flatMap((id) => {
    const last = raw.events.findLast((event) => event.kind === "op" && event.request === id);
    return last?.kind === "op" ? [last] : [];
  });
}

/** What an operation found, and what it put there or wanted to. */
function effectOf({ op }: OperationEvent): readonly [found: string | null, made: string | null] {
  const [, value] = Array.isArray(op.value) ? op.value : [];
  if (op.f === "read") return [said(value), null];
  return op.f === "write" ? [null, said(value)] : [said(value[0]), said(value[1])];
}

const said = (value: unknown): string => (value === null || value === undefined ? "nothing" : toJson(value));
const keyOf = ({ op }: OperationEvent): string => (Array.isArray(op.value) ? said(op.value[0]) : "");

/** Whether a node dealt with an operation: it was asked itself, or by the one that was. */
function dealtWith(raw: RawTrace, event: OperationEvent, node: string): boolean {
  const [from, to] = window(raw, event);
  if (event.node === node) return true;
  return raw.messages.some(({ dest, arrived }) => dest === node && arrived > from && arrived < to);
}

/** From when to when the node that was asked was at work on it. */
function window(raw: RawTrace, { request, reply }: OperationEvent): readonly [from: number, to: number] {
  const [asked, answer] = [request, reply].map((id) => raw.messages.find((one) => one.id === id));
  return [asked?.arrived ?? 0, answer?.sent ?? Number.POSITIVE_INFINITY];
}

function isDone(raw: RawTrace, event: OperationEvent | undefined, done: Done): boolean {
  return (
    event !== undefined &&
    event.op.f === done.f &&
    effectOf(event).join() === [done.found, done.made].join() &&
    dealtWith(raw, event, done.node)
  );
}

/** Whether somebody who had begun before a place in the trace gave a key a value, and was answered in such a way. */
function wasWritten(raw: RawTrace, key: string, value: string | null, until: number, type: RegExp): boolean {
  const end = raw.events[until]?.at ?? 0;
  return raw.events.some((event) => {
    if (event.kind !== "op" || event.op.f === "read" || !type.test(event.op.type) || keyOf(event) !== key)
      return false;
    const [found, made] = effectOf(event);
    const asked = raw.messages.find(({ id }) => id === event.request);
    return (
      made === value && (found !== value || event.op.type === "fail") && raw.timeAt(asked?.sent ?? 0) < end
    );
  });
}

/** Where in the trace a client began an operation. */
const begun = (raw: RawTrace, event: OperationEvent): number =>
  raw.events.findLastIndex(
    (one, place) =>
      one.kind === "op" &&
      one.op.type === "invoke" &&
      one.op.process === event.op.process &&
      place < raw.events.indexOf(event),
  );

/** Whether a change to a value was confirmed after the first of two operations had begun, and before the second was over. */
function wasWrittenBetween(claim: Claimed & { readonly content: string }, raw: RawTrace): boolean {
  const told = operations(claim, raw);
  const [other, wrong] = told;
  const from = other === undefined ? 0 : begun(raw, other);
  const until = wrong === undefined ? 0 : raw.events.indexOf(wrong);
  return raw.events.some(
    (event, place) =>
      event.kind === "op" &&
      event.op.type === "ok" &&
      place > from &&
      place < until &&
      told.every((one) => keyOf(one) === keyOf(event)) &&
      effectOf(event)[1] === claim.content,
  );
}

/** What a node heard from others while it was at work on an operation, after it had sent them anything. */
function heardFor(raw: RawTrace, event: OperationEvent, node: string): readonly string[] {
  const [from, to] = window(raw, event);
  return raw.messages
    .filter(({ src, dest, arrived }) => dest === node && !isClient(src) && arrived > from && arrived < to)
    .filter((back) =>
      raw.messages.some(
        (one) => one.src === node && one.dest === back.src && one.sent > from && one.arrived < back.sent,
      ),
    )
    .map(({ src }) => src);
}

function isAlone(raw: RawTrace, event: OperationEvent | undefined, node: string, f: string): boolean {
  return event?.op.f === f && dealtWith(raw, event, node) && heardFor(raw, event, node).length === 0;
}

const isLost = (raw: RawTrace, { id, arrived }: RawMessage): boolean =>
  arrived === Number.POSITIVE_INFINITY &&
  raw.events.some((event) => event.kind === "drop" && event.id === id);

/** What a message says, without its type and the numbers by which it is answered. */
const contentOf = ({ body: { type: _, msg_id: __, in_reply_to: ___, ...content } }: RawMessage): Body =>
  content;
const between = (raw: RawTrace, from: string, to: string): readonly RawMessage[] =>
  raw.messages.filter(({ src, dest }) => src === from && dest === to);

/** What a service has for a key, which may be in a value for all. */
const at = (value: unknown, key: string): string =>
  said(value !== null && typeof value === "object" && !Array.isArray(value) ? Object(value)[key] : value);
const stored = ({ body }: RawMessage): unknown => (body.type === "cas" ? body.to : body.value);

/** Whether another client had asked the same node for the same change by then, and had no answer when the first one asked. */
const isAskedTwice = (raw: RawTrace, asked: RawMessage, until: number): boolean =>
  raw.messages.some(
    (one) =>
      one !== asked &&
      isClient(one.src) &&
      one.dest === asked.dest &&
      toJson([one.body.key, stored(one)]) === toJson([asked.body.key, stored(asked)]) &&
      one.arrived < until &&
      (raw.replyTo(one)?.sent ?? Number.POSITIVE_INFINITY) > asked.arrived,
  );

export const REGISTER_PROOFS: ProofsOf<typeof REGISTER_CLAIMS> = {
  "no-order": (claim, raw) => {
    const [other, wrong] = operations(claim, raw);
    if (other === undefined || wrong === undefined) return false;
    const areAlike =
      [other, wrong].every(({ op }) => op.f === "cas") && effectOf(other)[0] === effectOf(wrong)[0];
    const isOver = areAlike || raw.events.indexOf(other) < begun(raw, wrong);
    return (
      isDone(raw, other, claim.other) &&
      isDone(raw, wrong, claim.wrong) &&
      keyOf(wrong) === claim.key &&
      isOver
    );
  },
  "never-written": (claim, raw) => {
    const [wrong] = operations(claim, raw);
    if (wrong === undefined || !isDone(raw, wrong, claim.wrong) || keyOf(wrong) !== claim.key) return false;
    const until = raw.events.indexOf(wrong);
    return (
      !wasWritten(raw, claim.key, claim.wrong.found, until, /^ok$/) &&
      wasWritten(raw, claim.key, claim.wrong.found, until, /^fail$/) === claim.isRefused
    );
  },
  "no-order-at-all": (claim, raw) => {
    const [wrong] = operations(claim, raw);
    return wrong !== undefined && isDone(raw, wrong, claim.wrong) && keyOf(wrong) === claim.key;
  },
  "no-order-of-several": (claim, raw) => {
    const told = operations(claim, raw);
    return told.length === claim.count && told.every((event) => keyOf(event) === claim.key);
  },
  "did-in-turn": (claim, raw) =>
    claim.deeds.every((done, place) => isDone(raw, operations(claim, raw)[place], done)),
  "nobody-wrote-it-again": (claim, raw) => {
    const [, wrong] = operations(claim, raw);
    return wrong !== undefined && effectOf(wrong)[0] === claim.content && !wasWrittenBetween(claim, raw);
  },
  "asked-before": (claim, raw) => {
    const [event] = operations(claim, raw);
    const [request, answer] = [raw.message(claim, 1), raw.message(claim, -1)];
    if (event === undefined) return false;
    const [from, to] = window(raw, event);
    // Behind a forwarder, the read arrives as a message of that node.
    const isAskedLater = raw
      .to(claim.node)
      .some(
        ({ src, arrived }) => src === event.node && arrived > Math.max(from, request.sent) && arrived < to,
      );
    return (
      [request.src, request.dest, request.body.type].join() === [claim.node, claim.service, "read"].join() &&
      raw.replyTo(request) === answer &&
      at(answer.body.value, keyOf(event)) === claim.content &&
      answer.arrived < to &&
      (event.node === claim.node ? request.sent < from : isAskedLater)
    );
  },
  "never-refused": ({ count, scope }, raw) => {
    const isOne = ([found, made]: readonly [found: string | null, made: string | null]) =>
      scope === "all" ||
      (scope === "from-zero" && found === "0") ||
      (scope === "to-itself" && found === made);
    const all = raw.events.flatMap((event) => (event.kind === "op" && event.op.f === "cas" ? event : []));
    const alike = all.filter((event) => isOne(effectOf(event)));
    const isRefused = ({ op }: OperationEvent) => /precondition-failed/.test(toJson(op.error));
    return !alike.some(isRefused) && alike.filter(({ op }) => op.type === "ok").length === count;
  },
  "sent-it-again": (claim, raw) => {
    const [asked, late] = [raw.message(claim, 0), raw.message(claim, -1)];
    const copies = between(raw, claim.node, claim.other).filter(
      (one) => one.sent > asked.arrived && toJson(contentOf(one)) === toJson(contentOf(late)),
    );
    return (
      asked.src === claim.client &&
      said(stored(asked)) === claim.content &&
      copies.length > 1 &&
      !isAskedTwice(raw, asked, late.sent)
    );
  },
  "read-back": (claim, raw) => {
    const [event] = operations(claim, raw);
    const [own, later, read] = [1, 2, 3].map((place) =>
      raw.messages.find((one) => raw.replyTo(one) === raw.message(claim, place)),
    );
    if (event === undefined || own === undefined || later === undefined || read === undefined) return false;
    return (
      [own.src, later.src, read.src].join() === [claim.node, claim.by, claim.node].join() &&
      [own, later, read].every(({ body }) => toJson(body.key) === claim.name) &&
      [own, later].every((one) => /^(write|cas)_ok$/.test(raw.replyTo(one)?.body.type)) &&
      read.body.type === "read" &&
      own.arrived < later.arrived &&
      later.arrived < read.arrived &&
      raw.message(claim, 1).arrived < read.sent &&
      raw.message(claim, 3).arrived < window(raw, event)[1]
    );
  },
  "confirmed-meanwhile": (claim, raw) => {
    const [other, cas] = operations(claim, raw);
    if (other === undefined || cas === undefined) return false;
    const done = window(raw, other)[1];
    const [from, to] = window(raw, cas);
    return (
      effectOf(other)[1] === claim.content &&
      effectOf(cas)[0] === claim.before &&
      cas.op.type === "ok" &&
      done > from &&
      (done < to || claim.other !== other.node) &&
      dealtWith(raw, cas, claim.node) &&
      dealtWith(raw, other, claim.other)
    );
  },
  "answered-alone": (claim, raw) => isAlone(raw, operations(claim, raw)[0], claim.node, claim.text),
  "sent-nothing-since": (claim, raw) => {
    const [newer, old] = operations(claim, raw);
    if (newer === undefined || old === undefined) return false;
    // Answers count, too: one that says "the value is 3" is a message with 3 in it.
    const sent = between(raw, claim.from, claim.to).filter(
      (one) => one.sent > window(raw, newer)[1] && one.arrived < window(raw, old)[0],
    );
    return (
      dealtWith(raw, newer, claim.from) &&
      dealtWith(raw, old, claim.to) &&
      effectOf(newer).includes(claim.content) &&
      keyOf(old) === claim.key &&
      !sent.some(
        (message) =>
          containsNumber(contentOf(message), claim.content) &&
          containsNumber(contentOf(message), claim.key) &&
          claim.key !== claim.content,
      )
    );
  },
  "told-too-late-for-it": (claim, raw) => {
    const message = raw.message(claim, -1);
    const [newer, old] = operations(claim, raw);
    if (newer === undefined || old === undefined) return false;
    const { type, key = keyOf(newer) } = message.body;
    return (
      [message.src, message.dest].join() === [claim.from, claim.to].join() &&
      type === claim.name &&
      String(key) === keyOf(newer) &&
      message.arrived > window(raw, old)[0] &&
      // Nor had it heard of it in another way.
      !raw.messages.some(
        ({ src, dest, sent, arrived, body }) =>
          isNode(src) &&
          dest === message.dest &&
          sent > window(raw, newer)[0] &&
          arrived < window(raw, old)[0] &&
          String(body.key) === keyOf(newer) &&
          [body.value, body.to].some((value) => said(value) === effectOf(newer)[1]),
      ) &&
      !isLost(raw, message)
    );
  },
  "lost-on-its-way-to-it": (claim, raw) => {
    const message = raw.message(claim, -1);
    return (
      [message.src, message.dest, message.body.type].join() === [claim.from, claim.to, claim.name].join() &&
      isLost(raw, message)
    );
  },
  "two-owners": (claim, raw) =>
    operations(claim, raw).every(
      (event, place) =>
        keyOf(event) === claim.key &&
        event.op.f !== "read" &&
        event.op.type === "ok" &&
        dealtWith(raw, event, claim.nodes[place] ?? "") &&
        (event.node !== claim.nodes[place] || heardFor(raw, event, event.node ?? "").length === 0),
    ),
  "refused-yet-done": exempting(
    { isSeen: "A value that appeared was also accepted.", "wish.params.isThirdPerson": "It is grammar." },
    (claim: ClaimOf<"refused-yet-done">, raw) => {
      const [event] = operations(claim, raw);
      if (event?.op.type !== "fail" || event.node !== claim.node) return false;
      const { id, params } = claim.wish;
      const isRequested = (...operands: readonly (Operand | null)[]) =>
        operands.map((operand) => (typeof operand === "object" ? operand?.edn : operand)).join() ===
        [keyOf(event), ...effectOf(event)].join();
      if (id === "request-write") return isRequested(params.key, null, params.value);
      return id === "request-cas" && isRequested(params.key, params.from, params.to);
    },
  ),
  "another-did-it": (claim, raw) => {
    const [asked, request, reply] = [0, 1, 2].map((place) => raw.message(claim, place));
    const refusal = asked && raw.replyTo(asked);
    if (asked === undefined || request === undefined || reply === undefined) return false;
    const { key } = asked.body;
    const isMeant =
      isNode(request.dest) ||
      (containsNumber([request.body.key, stored(request)], key) &&
        at(stored(request), key) === said(stored(asked)));
    const isAnswer = reply.src === request.dest && reply.dest === request.src && reply.sent > request.arrived;
    return (
      [request.src, request.dest].join() === [claim.node, claim.other].join() &&
      isAnswer &&
      reply.body.type !== "error" &&
      refusal?.body.code === claim.number &&
      isMeant &&
      !isAskedTwice(raw, asked, request.sent) &&
      request.sent < refusal.sent
    );
  },
  "did-it-once": (claim, raw) => {
    const asked = (claim.messages ?? []).map((_, place) => raw.message(claim, place));
    // Nodes may number what they ask in a field of their own.
    const repeats = (one: RawMessage, back: RawMessage) =>
      back.body.in_reply_to === undefined
        ? Object.entries(back.body).some(
            ([name, part]) => typeof part === "number" && one.body[name] === part,
          )
        : back.body.in_reply_to === one.body.msg_id;
    const isRefused = asked.flatMap((one) =>
      between(raw, claim.other, claim.node)
        // What was sent again with the same number was answered as often.
        .filter((reply) => reply.sent > one.arrived && repeats(one, reply))
        .map(({ body }) => /error/.test(toJson(body))),
    );
    return (
      asked.every(({ src, dest }) => src === claim.node && dest === claim.other) &&
      new Set(asked).size > 1 &&
      isRefused.includes(true) &&
      isRefused.includes(false)
    );
  },
};
