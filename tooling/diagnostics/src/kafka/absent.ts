/**
 * Why a node answered a poll without a message: the first broken link. It was never told, or too late; or it had the message and left it out.
 */

import { perRun } from "@gossip-glomers/checkers";
import type { Operation } from "@gossip-glomers/history";
import { explainStaleServiceRead } from "../causes/service-reads.ts";
import { listHandlerReads } from "../evidence/handler-activity.ts";
import { callContains, listServiceCalls, namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { offsetIn } from "./exchanges.ts";
import { type Entry, type Logs, named, UNKNOWN } from "./logs.ts";
import { shown } from "./shown.ts";
import { whyUntold } from "./told.ts";

/** @param than an offset behind the message's that the poll showed; undefined if it showed none */
export function whyAbsent(logs: Logs, entry: Entry, poll: Operation, than: number | undefined): Cause {
  const { journal, knowledge } = logs;
  const [given, asked] = [logs.handling(entry.send, entry), logs.handling(poll, entry)];
  const fact = logs.factOf(entry);
  if (fact === undefined || given === null || asked === null) return UNKNOWN;
  const { node } = asked;
  const began = journal.arrivalPosition(asked.request);
  const early = (other: string, text: "received" | "acknowledged", ...ids: readonly number[]): Cause => {
    if (than === undefined) return UNKNOWN;
    const messages = [...ids, asked.request.id];
    const before = { node, than, offset: entry.offset, other, text, messages };
    const advice = phrase("advice-hold-back-later-messages");
    return { claims: [{ kind: "answered-before", ...before }], advice, isInternal: true };
  };
  const put = putBy(logs, entry);
  const read = listHandlerReads(logs.run, asked).findLast(({ key }) => key === put?.key);
  if (put !== undefined)
    return journal.arrivalPosition(put.request) > began
      ? early(put.service, "received", put.request.id, put.reply.id)
      : ((read && !callContains(read, fact.value) ? explainStaleServiceRead(read) : undefined) ??
          whyLeftOut(logs, entry, poll));
  if (given.node === node && given.handlerReplyPosition > asked.handlerReplyPosition)
    return early(node, "acknowledged", given.request.id);
  const hearing = knowledge.firstReceiptsAt(node).get(fact);
  if (hearing === undefined)
    return whyUntold(logs.run, fact, given.node, node) ?? whyLeftOut(logs, entry, poll);
  const { message, position: at } = hearing;
  if (at >= began) return early(node, "received", message.id);
  // The node that passed the poll on may be the one that dropped it.
  const reply = journal.replyTo(asked.request);
  if (reply && knowledge.mentionedIn(reply).includes(fact)) return whyLeftOut(logs, entry, poll);
  const time = journal.timeAt(began) - journal.timeAt(at);
  const known: Claim = { kind: "left-out", ...named(entry), node, time };
  const { claims, advice } = whyLeftOut(logs, entry, poll);
  const isTextOrder = than !== undefined && `${than}` < `${entry.offset}`;
  const hint = isTextOrder ? phrase("advice-offsets-sorted-as-strings") : undefined;
  return { claims: [known, ...claims], advice: advice ?? hint };
}

/** An answer that begins behind the offset for which a client had asked. */
function whyLeftOut(logs: Logs, { key, offset }: Entry, poll: Operation): Cause {
  const { offset: from, shown: [first] = [] } = logs.answerOf(poll, key) ?? {};
  const count = logs.beginLate();
  if (from === offset && count > 0)
    return cause({ kind: "begins-late", count }, phrase("advice-poll-includes-offset"));
  if (typeof from !== "number" || first === undefined || !(offsetIn(first) > offset)) return UNKNOWN;
  const named = { key: shown(key), offset: offsetIn(first), than: from };
  return cause({ kind: "begins-elsewhere", ...named }, phrase("advice-poll-skips-gap"));
}

/** A node that told a client the offset of a message, and only then asked a service to store it. */
export function storedLater(logs: Logs, entry: Entry): Cause | undefined {
  const [put, reply] = [putBy(logs, entry), logs.run.operationEvents.get(entry.send.index)?.reply];
  if (put === undefined || reply === undefined || put.request.id < reply) return undefined;
  const { node, service, request } = put;
  const claim = { kind: "stored-later", node, service, ...named(entry), messages: [request.id] } as const;
  return cause(claim, phrase("advice-store-before-answering"));
}

/** Changes after which something else came to the same place. */
const changedLater = perRun(
  (run) =>
    new Set(
      listServiceCalls(run).flatMap(({ type, previousUpdate: previous }) =>
        type === "read" ? [] : (previous ?? []),
      ),
    ),
);

/**
 * The call by which a node put a message into a service. A number by itself is a message only if nothing else was ever there: the next
 * offset changes with each message.
 */
function putBy({ run }: Logs, { key, value, send }: Entry): ServiceCall | undefined {
  const { node, request = 0 } = run.operationEvents.get(send.index) ?? {};
  if (typeof value !== "number") return undefined;
  return listServiceCalls(run).find(
    (call) =>
      call.node === node &&
      call.request.id > request &&
      call.isOk &&
      call.type !== "read" &&
      namesKey(`${key}`, call.key) &&
      callContains(call, value) &&
      !callContains(call.previousUpdate, value) &&
      (typeof call.value === "object" || !(call.previousUpdate || changedLater(run).has(call))),
  );
}
