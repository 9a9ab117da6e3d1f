/**
 * Why a read lacks what another transaction had written. Somebody had the key: the node that answered, one that it asked, or a service.
 * The value came there too late (here), or it was there and was not shown (not-kept.ts).
 */

import {
  bodyField,
  completedBefore,
  elementsOf,
  formatValue,
  isWrite,
  lastWrite,
  type MicroOperation,
  type MissedWrite,
  type Transaction,
} from "@gossip-glomers/checkers";
import { isClient, printExactJson, type SendEvent } from "@gossip-glomers/history";
import { explainIsolatedNodes } from "../causes/isolated-nodes.ts";
import { explainReadWithoutServiceCall, explainStaleServiceRead } from "../causes/service-reads.ts";
import { explainUnretriedCas } from "../causes/service-updates.ts";
import { findHandling, type Handling, wereHandledConcurrently } from "../evidence/handling.ts";
import { listServiceCalls, mayStoreKey, type ServiceCall } from "../evidence/service-calls.ts";
import { ValueFlow } from "../evidence/value-flow.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { TELL_ALL } from "../kafka/told.ts";
import { phrase } from "../wording/phrase.ts";
import { whyGrown, whyNeverFound } from "./always.ts";
import { triesOf, whyFirstTry } from "./first-try.ts";
import { type Holder, holderOf, locksIn, questionsFor, readsFor } from "./holder.ts";
import { whyNameTaken } from "./name-taken.ts";
import { whyNotKept } from "./not-kept.ts";
import type { Scene } from "./scene.ts";
import { elementsFor, isShared, type Version, versionsAtNode, versionsAtServices } from "./versions.ts";

const AT_ONCE = phrase("advice-one-transaction-at-a-time");
const REDO = phrase("advice-redo-every-step");
const ONE_ORDER = phrase("advice-replicas-need-one-order");
const STORED = phrase("advice-store-before-confirming");
const CHECK = phrase("advice-lock-or-recheck-reads");
const READ_ONLY = [phrase("advice-last-step-is-read"), STORED];
const WAIT = phrase("advice-wait-or-error-0");
const ONE_MESSAGE = phrase("advice-transaction-in-one-message");
const ONE_CAS = phrase("advice-transaction-in-one-cas");
const SAME_LOCK = phrase("advice-share-one-lock");
const ALL_LOCK = phrase("advice-lock-for-every-transaction");

/** @param there what was seen of the same transaction, if it was seen half done */
export function whyMissed(scene: Scene, missed: MissedWrite, there?: MicroOperation): Cause | undefined {
  const { from, fromStep, to, toStep } = missed;
  const { run } = scene;
  const { journal } = ValueFlow.of(run);
  const [read, write] = [from, to].map(({ completion }) => findHandling(run, completion));
  // Nobody could show what was not written yet.
  if (!read || !write || journal.arrivalPosition(write.request) > read.handlerReplyPosition) return undefined;
  const [{ key }, { value }] = [fromStep, toStep];
  const holder = holderOf(run, read, missed);
  const known =
    whyGrown(scene) ??
    whyNeverFound(scene, fromStep) ??
    whyRefused(scene, [...triesOf(run, to.steps, write), ...triesOf(run, from.steps, read)]) ??
    whyNameTaken(run, from.completion.time, fromStep.value) ??
    whyFirstTry(scene, missed, read) ??
    didNotWait(scene, missed, read) ??
    whyStale(scene, from, fromStep) ??
    whyGivenOtherwise(scene, missed, read, holder) ??
    (there || completedBefore(to, from) ? undefined : whyAccepted(scene, missed, read));
  if (known !== undefined) return known;
  const { node, asked, asker, versions, call } = holder;
  const first = versions.find(({ elements }) => elements.includes(value));
  const half =
    there && first && first.at > asked ? whyHalf(scene, holder, first, write, toStep, there) : undefined;
  // Where several nodes write a key, it is not enough that each does one thing at a time.
  if (half !== undefined && isShared(run, key)) return half;
  // What a service had comes of that, too, if half of a transaction was there, or if nobody else stores the key.
  const isAlone = call === undefined ? node === read.node : there || !isShared(run, key);
  const both = { client: scene.clientOf(from), other: scene.clientOf(to) };
  const isRetried = listServiceCalls(run).some(({ type, isOk: isDone }) => type === "cas" && !isDone);
  if (
    isAlone &&
    write.node === read.node &&
    from !== to &&
    wereHandledConcurrently(run, from.completion, to.completion)
  )
    return cause({ kind: "got-both-at-once", node: read.node, ...both }, isRetried ? REDO : AT_ONCE);
  const sent = journal.sentBetween(
    write.node,
    journal.arrivalPosition(write.request),
    write.handlerReplyPosition,
  );
  const didOnlyRead = sent.every((one) => isClient(one.dest) || bodyField(one, "type") === "read");
  if (!first && didOnlyRead && to.status === "ok" && call && versions.some(({ by }) => by === write.node)) {
    const claim = { kind: "not-stored", node: write.node, service: node, client: both.other } as const;
    return cause(claim, to.steps.slice(-1).some(isWrite) ? STORED : READ_ONLY);
  }
  if (first === undefined)
    return explainReadWithoutServiceCall(run, from.completion) ?? explainIsolatedNodes(run, node, TELL_ALL);
  if (first.at <= asked) return whyNotKept(scene, missed, holder, first);
  if (half !== undefined) return half;
  const late = {
    node,
    by: first.by,
    key: formatValue(key),
    value: formatValue(value),
    at: journal.timeAt(first.at),
  };
  const messages = [...(call === undefined ? [] : [call.reply.id]), first.message.id];
  return cause(
    { kind: "had-it-late", ...late, text: call ? "stored" : "got", other: asker, messages },
    completedBefore(to, from) ? (call === undefined ? ONE_ORDER : STORED) : undefined,
  );
}

/** The parts of a transaction came one after the other, and it was looked at in between. */
function whyHalf(
  { run, isList }: Scene,
  { node, asked, asker: other, call }: Holder,
  late: Version,
  write: Handling,
  missed: MicroOperation,
  { key, value }: MicroOperation,
): Cause | undefined {
  const { journal } = ValueFlow.of(run);
  // Who does not wait for an answer only tells a copy of it. Lists need one order at all nodes, so there the copy is the mistake.
  const reply = journal.replyTo(late.message);
  const isCopy = reply === undefined || journal.arrivalPosition(reply) > write.handlerReplyPosition;
  const versions = call === undefined ? versionsAtNode(run, key, node) : versionsAtServices(run, key);
  const early = versions.find(
    ({ at, by, message, elements }) =>
      at < asked && by === late.by && message.dest === late.message.dest && elements.includes(value),
  );
  if (early === undefined || (isCopy && isList)) return undefined;
  const first = { otherKey: formatValue(key), otherValue: formatValue(value) };
  const named = {
    node,
    by: late.by,
    other,
    key: formatValue(missed.key),
    value: formatValue(missed.value),
    ...first,
  };
  const locks = locksIn(run);
  const [held, taken] = [early.call, call].map((use) =>
    locks.findLast((one) => one.node === use?.node && one.reply.id < use.request.id),
  );
  const isApart = taken && held && !locks.some((one) => one.node === other && one.key === held.key);
  const between = [held, isApart ? taken : undefined, call].flatMap((one) => one?.reply.id ?? []);
  return cause(
    { kind: "one-by-one", ...named, messages: [early.message.id, ...between, late.message.id] },
    call === undefined ? ONE_MESSAGE : isApart ? SAME_LOCK : held ? ALL_LOCK : ONE_CAS,
  );
}

/** Nodes that confirm whatever became of their cas. A refusal among these tries says more than the first of the run. */
function whyRefused({ run, transactions }: Scene, tries: readonly ServiceCall[]): Cause | undefined {
  const confirmed = transactions.filter(({ status }) => status === "ok");
  const updates = confirmed.filter(({ steps }) => steps.some(isWrite));
  const { claims: [claim] = [], advice } = explainUnretriedCas(run, updates.length, confirmed.length) ?? {};
  const refused = tries.find(({ isOk: isDone }) => !isDone);
  return claim && cause(refused ? { ...claim, messages: [refused.reply.id] } : claim, advice);
}

/** A transaction's writes went to a node that had what its read had missed, and it succeeded all the same. */
function whyAccepted(scene: Scene, { from, to, toStep }: MissedWrite, handling: Handling): Cause | undefined {
  const knowledge = ValueFlow.of(scene.run);
  const own = knowledge.carriedBy(handling.request);
  const isCommit = (one: SendEvent) => knowledge.carriedBy(one).some((fact) => own.includes(fact));
  const [commit, reply] = questionsFor(scene.run, handling).findLast(([one]) => isCommit(one)) ?? [];
  if (commit === undefined || reply === undefined || from.status !== "ok") return undefined;
  const versions = versionsAtNode(scene.run, toStep.key, commit.dest);
  const first = versions.find(({ elements }) => elements.includes(toStep.value));
  if (first === undefined || first.at >= knowledge.journal.arrivalPosition(commit)) return undefined;
  const named = { ...scene.entry(from, toStep), node: commit.dest, client: scene.clientOf(from) };
  const messages = [first.message.id, commit.id, reply.id];
  return cause({ kind: "accepted", ...named, other: scene.clientOf(to), messages }, CHECK);
}

/** A node that passes a transaction on, and answers it by itself when that takes too long. */
function didNotWait(
  { run, transactions }: Scene,
  { toStep }: MissedWrite,
  handling: Handling,
): Cause | undefined {
  const [knowledge, { node, request, handlerReplyPosition: done }] = [ValueFlow.of(run), handling];
  const asked = printExactJson(bodyField(request, "txn") ?? null);
  const questions = questionsFor(run, handling).filter(([one]) => printExactJson(one.body).includes(asked));
  const [question] = questions[0] ?? [];
  if (!question || !isClient(request.src) || questions.some(([, reply]) => reply)) return undefined;
  const [late, other] = [knowledge.journal.replyTo(question), question.dest];
  // Who tells a backup of it sends much the same, and need not wait. But a backup knows no better, and answers for nobody.
  const facts = late ? knowledge.mentionedIn(late) : [];
  const isNeeded =
    facts.some(({ key, value }) => key === `${toStep.key}` && value === toStep.value) ||
    transactions.some((one) => findHandling(run, one.completion)?.forwards[0]?.request.dest === other);
  const way = { node, other, client: request.src, time: knowledge.journal.timeAt(done) - question.at };
  const messages = [question.id, ...(late ? [late.id] : [])];
  const why = cause({ kind: "answered-unheard", ...way, messages }, WAIT);
  return isNeeded ? { ...why, isInternal: true } : undefined;
}

/** A service that answered from an old state: without the list that was asked for, or with what the client then got. */
export function whyStale(
  { run }: Scene,
  { completion, steps }: Transaction,
  { key, value: got }: MicroOperation,
): Cause | undefined {
  const handling = findHandling(run, completion);
  const isEmpty = steps.some((step) => step.key === key && elementsOf(step.value).length === 0);
  const old = (handling === null ? [] : readsFor(run, handling)).findLast((call) => {
    if (call.previousUpdate === undefined || !mayStoreKey(call.key, key)) return false;
    const [found, newer] = [call, call.previousUpdate].map((one) => `${elementsFor(one, key)}`);
    return call.value === undefined ? isEmpty : found === `${elementsOf(got)}` && found !== newer;
  });
  return old && explainStaleServiceRead(old, String(key));
}

/** A service gave a node another value than it answered with, so nothing that came between is to blame. */
function whyGivenOtherwise(
  scene: Scene,
  { from: { steps }, fromStep }: MissedWrite,
  handling: Handling,
  { call }: Holder,
): Cause | undefined {
  const { key, value: got } = fromStep;
  const found = (call && elementsFor(call, key)) ?? [];
  const hasOwn = lastWrite(steps.slice(0, steps.indexOf(fromStep)), fromStep) !== undefined;
  const isFound = readsFor(scene.run, handling).every(({ value }) => value !== undefined);
  if (!call || hasOwn || !isFound || `${found}` === `${elementsOf(got)}`) return undefined;
  // What no client wrote to the key may be a pointer to it, or a version.
  if (!found.every((element) => scene.writeOf(fromStep, element))) return undefined;
  const { node, service, reply: answer } = call;
  const value = formatValue(scene.isList ? [...found] : (found[0] ?? null));
  const named = { node, service, key: formatValue(key), value, got: formatValue(got), messages: [answer.id] };
  return {
    claims: [{ kind: "given-otherwise", ...named }],
    advice: phrase("advice-key-lookup-or-earlier-try", { key: String(key) }),
    isInternal: true,
  };
}
