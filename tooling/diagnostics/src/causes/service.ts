/**
 * Facts that nodes keep at a service, and lose there: a change was refused, or written over by a node that did not know of it.
 *
 * A node that loses an update has read a value, and by the time it writes there is another one. What it had read, and what became of
 * that, tells why.
 */

import { exchangeOf, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { isClient, type Operation, type SendEvent } from "@gossip-glomers/history";
import { isService, Journal } from "../evidence/journal.ts";
import { mentions } from "../evidence/message-body.ts";
import { listServiceCalls, type ServiceCall } from "../evidence/service-calls.ts";
import type { WrittenValue } from "../evidence/written-values.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { allFaultSteps } from "../steps/fault-steps.ts";
import type { Claim } from "../wording/claim.ts";
import { bodyValue, type Phrase, phrase } from "../wording/phrase.ts";
import type { Explanation, Missing } from "./missing.ts";

export function whyLostAtService(missing: Missing): Explanation | undefined {
  const { flow: knowledge, fact, lacking } = missing;
  const calls = listServiceCalls(knowledge.run);
  const last = calls.findLast(({ type, node }) => type === "read" && lacking.includes(node));
  const old = last && has(last.previousUpdate, fact) && !has(last, fact) ? oldAnswer(last) : undefined;
  const stale = old && last && blaming(last.reply, last, missing, old);
  return takenAway(calls, missing) ?? refused(calls, missing) ?? stale;
}

function blaming({ id }: SendEvent, { service }: ServiceCall, { origin }: Missing, why: Cause): Explanation {
  return { link: { kind: "untold", from: origin, to: service }, guilty: id, ...why };
}

/** Whether a call read a fact, or was to store it. */
export function has(call: ServiceCall | undefined, fact: Pick<WrittenValue, "value">): boolean {
  return call?.value !== undefined && mentions({ body: call.value }, fact.value);
}

/** The last change that took the fact away. */
function takenAway(calls: readonly ServiceCall[], lost: Missing): Explanation | undefined {
  const over = calls.findLast(
    (call) =>
      call.type !== "read" && call.isOk && has(call.previousUpdate, lost.fact) && !has(call, lost.fact),
  );
  const why = over && writtenOver(over);
  return why && blaming(over.request, over, lost, why);
}

/** A call that stored something over what another one had put there. */
export function overwriting(call: ServiceCall): Claim | undefined {
  const { node, service, value = null, previousUpdate: previous, lastRead: seen, request } = call;
  if (previous === undefined) return undefined;
  const over = { node, service, value: bodyValue(value), lost: bodyValue(previous.value), by: previous.node };
  // What was asked for later may be done sooner.
  if (previous.request.id > request.id)
    return { kind: "writes-reordered", ...over, messages: [previous.request.id, request.id] };
  const isBlind = seen === undefined;
  const messages = [previous.request.id, ...(isBlind ? [] : [seen.reply.id]), request.id];
  // If nothing had changed since it read, it knew what it wrote over.
  if (isBlind || seen.previousUpdate === previous)
    return { kind: "overwrote-value", ...over, isBlind, messages };
  return { kind: "overwrote-newer-value", ...over, read: bodyValue(seen.value), messages };
}

/** A change that was built on something else than what was there. */
export function writtenOver(call: ServiceCall): Cause | undefined {
  const claim = overwriting(call);
  if (claim === undefined) return undefined;
  const isOwn = call.previousUpdate?.node === call.node;
  if (claim.kind === "writes-reordered" && isOwn)
    return cause(claim, phrase("advice-wait-before-storing-again"));
  if (isOwn && call.previousUpdate?.value !== call.lastRead?.value)
    return cause(claim, phrase("advice-finish-one-change-first"));
  if (call.lastRead === undefined && call.value === 0)
    return cause(claim, phrase("advice-store-zero-only-if-missing"));
  if (call.lastRead === undefined) return cause(claim, phrase("advice-read-first-and-cas"));
  const old = oldAnswer(call.lastRead)?.claims ?? [];
  if (claim.kind === "overwrote-value" && old.length === 0)
    return cause(claim, phrase("advice-adds-to-last-read"));
  return {
    claims: claim.kind === "overwrote-value" ? [...old, claim] : [claim],
    advice: phrase("advice-cas-would-notice"),
  };
}

/** Every attempt to store it was refused, and a client was told that all was well. */
function refused(calls: readonly ServiceCall[], lost: Missing): Explanation | undefined {
  const tries = calls.filter((call) => call.type !== "read" && has(call, lost.fact));
  const last = tries.at(-1);
  if (last === undefined || tries.some(({ isOk: isDone }) => isDone)) return undefined;
  return blaming(last.reply, last, lost, ignoredRefusal(last, lost.fact.value, false));
}

/** @param clientValue what a client had given, and whether it is to be added to a sum */
export function ignoredRefusal(call: ServiceCall, clientValue: number, isAdd: boolean): Cause {
  const {
    node,
    service,
    type,
    value = null,
    from = null,
    request,
    reply: answer,
    previousUpdate: previous,
  } = call;
  const change = {
    node,
    service,
    type,
    value: bodyValue(value),
    from: bodyValue(from),
    found: bodyValue(previous?.value),
    clientValue,
    isAdd,
  };
  return cause(
    { kind: "acknowledged-failed-update", ...change, messages: [request.id, answer.id] },
    phrase("advice-retry-cas-before-confirming"),
  );
}

/** About one cas per update, or per request, and so many refusals that they cannot have been retried. */
export function neverRetried(run: Run, number: number, requests: number = number): Cause | undefined {
  const tries = listServiceCalls(run).filter(({ type }) => type === "cas");
  const refused = tries.filter(({ isOk: isDone }) => !isDone);
  const [first, count, size] = [refused[0], refused.length, tries.length];
  // Nodes that also send a cas for a mere read store what is there already.
  const asked = tries.some(({ from, value }) => isSameDatum(from, value)) ? [number, requests] : [number];
  if (first === undefined || !asked.some((one) => count > 3 * Math.abs(size - one))) return undefined;
  return cause(
    {
      kind: "failed-cas-not-retried",
      service: first.service,
      failedCount: count,
      casCount: size,
      acknowledgedCount: number,
      messages: [first.reply.id],
    },
    phrase("advice-confirm-after-cas"),
  );
}

/** A read that a service answered from an old state. */
export function oldAnswer(call: ServiceCall, key?: string): Cause | undefined {
  const { type, node, service, value = null, previousUpdate: previous, reply: answer } = call;
  if (type !== "read" || previous === undefined || isSameDatum(value, previous.value)) return undefined;
  const newer = { by: previous.node, lost: bodyValue(previous.value), time: answer.at - previous.reply.at };
  const remedy = service === "seq-kv" ? phrase("advice-refresh-seq-kv") : phrase("advice-ask-service-again");
  return cause(
    {
      kind: "stale-service-read",
      node,
      service,
      ...(key === undefined ? {} : { key }),
      value: bodyValue(value),
      ...newer,
      messages: [previous.request.id, answer.id],
    },
    [phrase("advice-service-may-be-stale", { service }), remedy],
  );
}

/** Explains a stale read that the node went on to check with a cas of the same value, which seq-kv accepted. */
export function explainNoOpCas(read: ServiceCall, calls: readonly ServiceCall[]): Cause | undefined {
  const stale = oldAnswer(read);
  const cas = calls.find(
    ({ type, lastRead: seen, isOk: isDone, from, value }) =>
      type === "cas" && isDone && seen === read && isSameDatum(from, read.value) && isSameDatum(value, from),
  );
  if (stale === undefined || cas === undefined) return undefined;
  const { node, service, value, request, reply: answer } = cas;
  const messages = [request.id, answer.id];
  return {
    claims: [
      ...stale.claims,
      { kind: "no-op-cas-succeeded", node, service, value: bodyValue(value), messages },
    ],
    advice: phrase("advice-no-op-cas-proves-nothing"),
  };
}

export const REUSED: Phrase = phrase("advice-cached-reply");

/** A node that uses a service, but sent it nothing between a read and its answer. */
export function didNotAsk(run: Run, read: Operation, ...missed: SendEvent[]): Cause | undefined {
  const journal = Journal.of(run);
  const { request: asked, reply: answered } = exchangeOf(run, read.index);
  if (asked === undefined || answered === undefined) return undefined;
  const [node, until] = [asked.dest, journal.sendPosition(answered)];
  const last = journal
    .deliveriesTo(node)
    .findLast(({ message, position: at }) => at < until && isService(message.src));
  // It may have passed the read on, or asked in vain and answered what it remembered.
  const sent = journal.sentBetween(node, journal.arrivalPosition(asked), until);
  if (last === undefined || sent.some(({ dest }) => !isClient(dest))) return undefined;
  const messages = [last.message, ...missed].map(({ id }) => id);
  const named = { node, service: last.message.src, at: journal.timeAt(last.position), messages };
  return cause({ kind: "read-without-service-call", ...named }, REUSED);
}

/** A change by which a node replaced what it had stored before it was killed. */
export function afterRestart(run: Run, call: ServiceCall): Cause | undefined {
  const { node, service, value = null, previousUpdate: previous, request, isOk: isDone, type } = call;
  if (type === "read" || !isDone || previous?.node !== node) return undefined;
  const kill = allFaultSteps(run).find(
    (step) =>
      step.role === "killed" && step.node === node && step.at > previous.request.at && step.at < request.at,
  );
  if (kill === undefined || isSameDatum(value, previous.value)) return undefined;
  const over = {
    node,
    service,
    value: bodyValue(value),
    by: node,
    lost: bodyValue(previous.value),
    at: kill.at,
  };
  return cause(
    { kind: "overwrote-after-restart", ...over, messages: [previous.request.id, request.id] },
    phrase("advice-load-before-writing"),
  );
}
