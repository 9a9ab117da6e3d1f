/**
 * Why a read lacks what another transaction had written. Somebody had the key: the node that answered, one that it asked, or a service.
 * The value came there too late (here), or it was there and was not shown (not-kept.ts).
 */

import { printExactJson } from "@gossip-glomers/history";
import { type Cause, cause } from "../causes/cause.ts";
import { neverTalk } from "../causes/never-talk.ts";
import { neverRetried, oldAnswer } from "../causes/service.ts";
import { type Handling, handlingOf, overlap } from "../evidence/handling.ts";
import { Knowledge } from "../evidence/knowledge.ts";
import { mayHold, storeCalls } from "../evidence/store-calls.ts";
import { shown } from "../finding/words.ts";
import { bodyField } from "../run/run.ts";
import { whyGrown, whyNeverFound } from "./always.ts";
import { whyFirstTry } from "./first-try.ts";
import { type Holder, holderOf, readsFor } from "./holder.ts";
import { whyNameTaken } from "./name-taken.ts";
import { whyNotKept } from "./not-kept.ts";
import type { Missed } from "./offence.ts";
import type { Scene } from "./scene.ts";
import { askedInVain, TELL_ALL } from "./told.ts";
import {
  isBefore,
  isWrite,
  lastWrite,
  listOf,
  type MicroOperation,
  type Transaction,
} from "./transaction.ts";
import { elementsFor, isShared, type Version, versionsAtNode, versionsAtServices } from "./versions.ts";

const AT_ONCE = "Each must see what the one before it wrote: finish that first, or lock what it uses.";
const REDO =
  "After a refused cas, does it redo every step, including the reads? Or finish one transaction first.";
const ONE_ORDER = "Nodes with copies must agree on one order, or ask one of them.";
const STORED = "Store it before it is confirmed.";

/** @param there what was seen of the same transaction, if it was seen half done */
export function whyMissed(scene: Scene, missed: Missed, there?: MicroOperation): Cause | undefined {
  const { from, fromStep, to, toStep } = missed;
  const { run } = scene;
  const { journal } = Knowledge.of(run);
  const [read, write] = [from, to].map(({ completion }) => handlingOf(run, completion));
  // Nobody could show what was not written yet.
  if (!read || !write || journal.arrived(write.request) > read.done) return undefined;
  const [{ key }, { value }] = [fromStep, toStep];
  const holder = holderOf(run, read, fromStep);
  const confirmed = scene.transactions.filter(({ status }) => status === "ok");
  const known =
    whyGrown(scene) ??
    whyNeverFound(scene, fromStep) ??
    neverRetried(run, confirmed.filter(({ steps }) => steps.some(isWrite)).length, confirmed.length) ??
    whyNameTaken(run, from.completion.time, fromStep.value) ??
    whyFirstTry(scene, missed, read) ??
    didNotWait(scene, from) ??
    whyStale(scene, from, fromStep) ??
    whyGivenOtherwise(scene, missed, read, holder);
  if (known !== undefined) return known;
  const { node, asked, asker, versions, call } = holder;
  const first = versions.find(({ elements }) => elements.includes(value));
  const half =
    there && first && first.at > asked ? whyHalf(scene, holder, first, write, toStep, there) : undefined;
  // Where several nodes write a key, it is not enough that each does one thing at a time.
  if (half !== undefined && isShared(run, key)) return half;
  // What a service had comes of that, too, if half of a transaction was there, or if nobody else stores the key.
  const worker = call === undefined ? node : there || !isShared(run, key) ? read.node : undefined;
  const both = { client: scene.clientOf(from), other: scene.clientOf(to) };
  const isRetried = storeCalls(run).some(({ type, isDone }) => type === "cas" && !isDone);
  if (write.node === worker && from !== to && overlap(run, from.completion, to.completion))
    return cause({ kind: "got both at once", node: worker, ...both }, isRetried ? REDO : AT_ONCE);
  if (first === undefined) return neverTalk(run, node, TELL_ALL);
  if (first.at <= asked) return whyNotKept(scene, missed, holder, first);
  if (half !== undefined) return half;
  const isOver = isBefore(to, from);
  const late = { node, by: first.by, key: shown(key), value: shown(value), at: journal.timeOf(first.at) };
  const messages = [...(call === undefined ? [] : [call.answer.id]), first.message.id];
  return cause(
    { kind: "had it late", ...late, text: call ? "stored" : "got", other: asker, messages },
    isOver ? (call === undefined ? ONE_ORDER : STORED) : "",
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
  const { journal } = Knowledge.of(run);
  // Who does not wait for an answer only tells a copy of it. Lists need one order at all nodes, so there the copy is the mistake.
  const reply = journal.replyTo(late.message);
  const isCopy = reply === undefined || journal.arrived(reply) > write.done;
  const versions = call === undefined ? versionsAtNode(run, key, node) : versionsAtServices(run, key);
  const early = versions.find(
    ({ at, by, message, elements }) =>
      at < asked && by === late.by && message.dest === late.message.dest && elements.includes(value),
  );
  if (early === undefined || (isCopy && isList)) return undefined;
  const messages = [early.message.id, late.message.id];
  const first = { otherKey: shown(key), otherValue: shown(value) };
  const named = { node, by: late.by, other, key: shown(missed.key), value: shown(missed.value), ...first };
  return cause(
    { kind: "one by one", ...named, messages },
    call === undefined
      ? "Send each transaction in one message, and apply it all at once."
      : "Store the whole transaction with one cas, or lock its keys until the end.",
  );
}

/** A node that passes a transaction on, and answers it by itself when that takes too long. */
function didNotWait(scene: Scene, transaction: Transaction): Cause | undefined {
  const { run } = scene;
  const handling = handlingOf(run, transaction.completion);
  if (handling === null || handling.done === Number.POSITIVE_INFINITY) return undefined;
  const asked = printExactJson(bodyField(handling.request, "txn") ?? null);
  const way = askedInVain(run, handling, ({ body }) => printExactJson(body).includes(asked));
  // Who tells a backup of it sends much the same, and need not wait.
  const doesPassOn = scene.transactions.some((one) =>
    handlingOf(run, one.completion)?.forwards.some(
      ({ request: { src, dest } }) => src === way?.node && dest === way.other,
    ),
  );
  return way === undefined || !doesPassOn
    ? undefined
    : cause(
        { kind: "answered unheard", ...way, client: scene.clientOf(transaction) },
        "Without an answer, reply with an error.",
      );
}

/** A service that answered from an old state: without the list that was asked for, or with what the client then got. */
export function whyStale(
  { run }: Scene,
  { completion, steps }: Transaction,
  { key, value: got }: MicroOperation,
): Cause | undefined {
  const handling = handlingOf(run, completion);
  const isEmpty = steps.some((step) => step.key === key && listOf(step.value).length === 0);
  const old = (handling === null ? [] : readsFor(run, handling)).findLast((call) => {
    if (call.previous === undefined || !mayHold(call.key, key)) return false;
    const [found, newer] = [call, call.previous].map((one) => `${elementsFor(one, key)}`);
    return call.value === undefined ? isEmpty : found === `${listOf(got)}` && found !== newer;
  });
  return old && oldAnswer(old, String(key));
}

/** A service gave a node another value than it answered with, so nothing that came between is to blame. */
function whyGivenOtherwise(
  scene: Scene,
  { from: { steps }, fromStep }: Missed,
  handling: Handling,
  { call }: Holder,
): Cause | undefined {
  const { key, value: got } = fromStep;
  const found = (call && elementsFor(call, key)) ?? [];
  const hasOwn = lastWrite(steps.slice(0, steps.indexOf(fromStep)), fromStep) !== undefined;
  const isFound = readsFor(scene.run, handling).every(({ value }) => value !== undefined);
  if (!call || hasOwn || !isFound || `${found}` === `${listOf(got)}`) return undefined;
  // What no client wrote to the key may be a pointer to it, or a version.
  if (!found.every((element) => scene.writeOf(fromStep, element))) return undefined;
  const { node, service, answer } = call;
  const value = shown(scene.isList ? [...found] : (found[0] ?? null));
  const named = { node, service, key: shown(key), value, got: shown(got), messages: [answer.id] };
  return {
    claims: [{ kind: "given otherwise", ...named }],
    advice: `Does it look for ${key} instead of "${key}", or keep something from an earlier try?`,
    isInside: true,
  };
}
