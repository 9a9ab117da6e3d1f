/**
 * Nodes that keep registers at a service. What a service held is known at any moment, so what it did for a client can be held against
 * what the client was told.
 */

import { bodyField, formatValue, isSameDatum, type Run } from "@gossip-glomers/checkers";
import { type Datum, isExactRecord, type SendEvent } from "@gossip-glomers/history";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../causes/service-reads.ts";
import { describeOverwrite, explainIgnoredFailure } from "../causes/service-updates.ts";
import { Journal } from "../evidence/journal.ts";
import { listServiceCalls, namesKey, type ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { type Deed, held, idsOf } from "./deeds.ts";

/** What a node asked services about the key while it was at work on an operation. */
function callsFor(run: Run, { node, key, asked, done }: Deed): readonly ServiceCall[] {
  const journal = Journal.of(run);
  const isWithin = (call: ServiceCall) =>
    journal.sendPosition(call.request) > asked && journal.arrivalPosition(call.reply) < done;
  const calls = listServiceCalls(run).filter((call) => call.node === node && isWithin(call));
  return about(key, calls);
}

/** A service may have a key for each register, or one for all. */
function about(key: Datum, calls: readonly ServiceCall[]): readonly ServiceCall[] {
  const ofKey = calls.filter((call) => namesKey(key, call.key));
  const isForAll = ({ value, previousUpdate: previous }: ServiceCall) =>
    isExactRecord(value) || isExactRecord(previous?.value);
  return ofKey.length > 0 ? ofKey : calls.filter(isForAll);
}

/** What went wrong at a service; null if nothing did, or if none was asked. */
export function whyAtService(run: Run, deed: Deed): Cause | null {
  if (deed.outcome !== "ok" || deed.handling === null) return null;
  const { f, key, expected } = deed;
  const calls = callsFor(run, deed);
  if (f === "cas") {
    const last = calls.findLast((call) => call.isOk && isPut(call, deed));
    const { type, previousUpdate: previous, lastRead: seen } = last ?? {};
    if (last && !previous && bodyField(last.request, "create_if_not_exists") === true)
      return { claims: [], advice: phrase("advice-cas-of-missing-key-fails") };
    // What it had read already is no news, but was not compared.
    const isNews =
      previous !== undefined &&
      (seen === undefined || (previous.reply.id > seen.reply.id && !isSameDatum(previous.value, seen.value)));
    const isOver = type === "write" && isNews && !isSameDatum(held(previous.value, key), expected);
    const claim = last && isOver ? describeOverwrite(last) : undefined;
    return claim
      ? cause(claim, phrase("advice-ask-service-for-cas", { service: String(last?.service) }))
      : null;
  }
  const read = calls.findLast(({ type }) => type === "read");
  const isOld =
    isSameDatum(held(read?.value, key), expected) &&
    !isSameDatum(held(read?.previousUpdate?.value, key), expected);
  if (read !== undefined) return (isOld ? explainStaleServiceRead(read, String(key)) : null) ?? null;
  return f === "read" ? whyRemembered(run, deed, deed.handling.request) : null;
}

/** A node answered a read without one of its own, with a value that the service no longer had when the request arrived. */
function whyRemembered(run: Run, deed: Deed, request: SendEvent): Cause | null {
  const { node, key, expected = null, asked } = deed;
  const has = (call: ServiceCall | undefined, value: Datum) => isSameDatum(held(call?.value, key), value);
  const earlier = about(key, listServiceCalls(run)).filter(
    ({ reply: answer }) => Journal.of(run).sendPosition(answer) < asked,
  );
  const put = earlier.findLast(
    (call) => call.type !== "read" && call.isOk && !has(call.previousUpdate, held(call.value, key)),
  );
  if (put === undefined || has(put, expected)) return null;
  const read = callsFor(run, { ...deed, asked: 0 }).findLast(
    (one) => one.type === "read" && has(one, expected),
  );
  const unasked = explainReadWithoutServiceCall(run, deed.end, put.request, request);
  if (unasked !== undefined || read === undefined || read.reply.id > put.reply.id) return unasked ?? null;
  const messages = [...idsOf(deed).messages, read.request.id, put.reply.id, read.reply.id];
  const named = { node, service: read.service, content: formatValue(expected), messages };
  return cause({ kind: "asked-before", ...named }, phrase("advice-cached-reply"));
}

/** A node that reads a key back after it has changed it may find a later change, and answer for that one. */
export function whyReadBack(run: Run, deed: Deed): Cause | null {
  const calls = deed.f === "cas" && deed.handling !== null ? callsFor(run, deed) : [];
  const [own, read] = [calls.findLast(({ type, isOk: isDone }) => type !== "read" && isDone), calls.at(-1)];
  const later = read?.type === "read" && read.key === own?.key ? read.previousUpdate : undefined;
  if (!own || !read || !later || later === own || own.receivedAt > read.request.at) return null;
  const messages = [...idsOf(deed).messages, own.reply.id, later.reply.id, read.reply.id];
  return cause(
    { kind: "read-back", node: deed.node, name: read.key, by: later.node, messages },
    phrase("advice-answer-from-own-change"),
  );
}

/** A change that a service refused each time, and that was confirmed all the same. */
export function whyRefusalIgnored(run: Run, deed: Deed): Cause | null {
  const { f, outcome, wish } = deed;
  if (f === "read" || outcome !== "ok" || deed.handling === null || typeof wish !== "number") return null;
  const tries = callsFor(run, deed).filter((call) => isPut(call, deed));
  const last = tries.at(-1);
  if (last === undefined || tries.some(({ isOk: isDone }) => isDone)) return null;
  const advice =
    f === "cas" ? phrase("advice-answer-with-error-22") : phrase("advice-retry-before-confirming");
  return { ...explainIgnoredFailure(last, wish, false), advice };
}

/** Whether a call was to store what an operation puts there. */
function isPut({ type, value }: ServiceCall, { key, wish }: Deed): boolean {
  return type !== "read" && isSameDatum(held(value, key), wish);
}
