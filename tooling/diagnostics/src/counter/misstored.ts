/** Why a service holds a wrong sum: a change was written over, refused and given up, never asked for, or done twice. */

import {
  explainIgnoredFailure,
  explainOverwrite,
  explainOverwriteAfterRestart,
} from "../causes/service-updates.ts";
import type { ServiceCall } from "../evidence/service-calls.ts";
import { type Cause, cause } from "../finding/cause.ts";
import { phrase } from "../wording/phrase.ts";
import { type Add, madeBy, type Sums, sumOf } from "./heard.ts";

export const keyOf = ({ service, key }: ServiceCall): string => `${service} ${key}`;
export const numberIn = (call: ServiceCall | undefined): number => Number(call?.value ?? 0);

/** A request to add so much to what a service holds. */
type Update = ServiceCall & { readonly amount: number };

export function whyMisstored(sums: Sums, all: readonly ServiceCall[]): Cause | undefined {
  const lossy = all.filter((call) => call.type === "write" && call.isOk && isLossy(sums, call));
  const overOthers = lossy.find(({ node, previousUpdate: previous }) => previous?.node !== node);
  if (overOthers !== undefined) return explainOverwrite(overOthers);
  // A node that remembers its sum stores it again, so what stayed in the end matters most.
  const changes = all.filter(({ type, isOk: isDone }) => type !== "read" && isDone);
  const newest = new Map(changes.map((call) => [keyOf(call), call]));
  // There, the last that was done may not be the last that was asked for.
  for (const call of newest.values()) {
    const isLater = ({ node, value, request }: ServiceCall) =>
      node === call.node && value !== call.value && request.id > call.request.id;
    const later = changes.findLast((one) => keyOf(one) === keyOf(call) && isLater(one));
    if (call.type === "write" && later !== undefined)
      return explainOverwrite({ ...call, previousUpdate: later });
  }
  const last = lossy.find((call) => newest.get(keyOf(call)) === call) ?? lossy.at(-1);
  if (last !== undefined) return explainOverwriteAfterRestart(sums.run, last) ?? explainOverwrite(last);
  const causes = [...sums.items.keys()].flatMap((node) => ofNode(sums, all, node) ?? []);
  const firstOf = ({ claims }: Cause): number => claims[0]?.messages?.[0] ?? 0;
  return causes.toSorted((one, other) => firstOf(one) - firstOf(other))[0] ?? lastStored(sums, changes);
}

/** Where each node has a key of its own, one that does not end as the sum of its node's adds. */
function lastStored({ adds, items }: Sums, changes: readonly ServiceCall[]): Cause | undefined {
  const newest = [...new Map(changes.map((call) => [`${call.node} ${keyOf(call)}`, call])).values()];
  const sumAt = (node: string) => madeBy(adds.filter((add) => add.node === node));
  const wrong = newest.find((call) => numberIn(call) !== sumAt(call.node));
  if (!wrong || newest.length !== items.size || new Set(newest.map(keyOf)).size !== items.size)
    return undefined;
  const { node, service, request } = wrong;
  const named = { node, service, number: numberIn(wrong), sum: sumAt(node), messages: [request.id] };
  return cause({ kind: "last-stored", ...named });
}

/** A write over something that its node did not know of, or had forgotten. */
function isLossy(
  sums: Sums,
  { node, previousUpdate: previous, lastRead: seen, value, request }: ServiceCall,
): boolean {
  if (previous === undefined || numberIn(previous) === numberIn(seen)) return false;
  if (previous.node !== node) return true;
  // What was overtaken on its way is older, but the next change may put that right.
  if (previous.request.id > request.id) return false;
  // Another handler of the node stored something after this one had read.
  const isBuiltOnRead = ({ delta, at, done, ...add }: Add) =>
    add.node === node && at < sent && sent < done && Number(value) === numberIn(seen) + delta;
  const sent = sums.journal.sendPosition(request);
  if (seen !== undefined && seen.previousUpdate !== previous && sums.adds.some(isBuiltOnRead)) return true;
  // Its own sum can only fall if somebody subtracts.
  return Number(value) < numberIn(previous) && sums.adds.every(({ delta }) => delta >= 0);
}

/** What a node asked to add. It alone may write to a key, and then it knows what it wrote there. */
function updatesBy(all: readonly ServiceCall[], node: string): readonly Update[] {
  const written = new Map<string, ServiceCall>();
  return all
    .filter((call) => call.node === node && call.type !== "read")
    .toSorted((one, other) => one.request.id - other.request.id)
    .map((call) => {
      const { type, key, lastRead: seen, from, isOk: isDone } = call;
      const own = written.get(key);
      if (isDone) written.set(key, call);
      const isOwnNewer = own !== undefined && own.request.id > (seen?.request.id ?? -1);
      const before = type === "cas" ? Number(from ?? 0) : numberIn(isOwnNewer ? own : seen);
      return { ...call, amount: numberIn(call) - before };
    });
}

function ofNode(sums: Sums, all: readonly ServiceCall[], node: string): Cause | undefined {
  const given = sums.adds.filter((add) => add.node === node && add.delta !== 0);
  const updates = updatesBy(all, node);
  const stored = sumOf(updates.map(({ isOk: isDone, amount }) => (isDone ? amount : 0)));
  if (stored === madeBy(given)) return undefined;
  return (
    storedWrongly(sums, updates, given) ??
    refusedTheRest(updates, madeBy(given) - stored) ??
    storedMore(sums, updates, given) ??
    leftOut(sums, updates, given)
  );
}

function refusedTheRest(updates: readonly Update[], number: number): Cause | undefined {
  const refused = updates.filter(({ type, isOk: isDone }) => type === "cas" && !isDone);
  if (refused[0] === undefined || sumOf(refused.map(({ amount }) => amount)) !== number) return undefined;
  const { node, service, request, reply: answer } = refused[0];
  const named = { node, service, number, count: refused.length, messages: [request.id, answer.id] };
  return cause({ kind: "refused-the-rest", ...named }, phrase("advice-retry-after-refusal"));
}

/** An add that was not added to what the service had: something else was stored, or each request had been refused. */
function storedWrongly(
  { journal }: Sums,
  updates: readonly Update[],
  given: readonly Add[],
): Cause | undefined {
  for (const add of given) {
    const { delta, at, done } = add;
    const tries = updates.filter(
      ({ request }) => journal.sendPosition(request) > at && journal.sendPosition(request) < done,
    );
    const last = tries.at(-1);
    const isAlone = given.every((one) => one === add || one.done < at || one.at > done);
    if (last === undefined || !Number.isFinite(done)) continue;
    if (tries.every(({ isOk: isDone }) => !isDone) && last.amount === delta)
      return explainIgnoredFailure(last, delta, true);
    const { node, service, type, from, amount, request, isOk: isDone } = last;
    if (!isAlone || !isDone || type !== "cas" || amount === delta || tries.length < 2) continue;
    const messages = [add.request.id, request.id];
    const named = { node, service, number: delta, earlier: Number(from ?? 0), sum: numberIn(last), messages };
    return cause({ kind: "stored-otherwise", ...named }, phrase("advice-recompute-after-refusal"));
  }
  return undefined;
}

/** A node that has stored more than its clients had given it by then. Where some subtract, nobody knows. */
function storedMore({ journal }: Sums, updates: readonly Update[], given: readonly Add[]): Cause | undefined {
  if (given.some(({ delta }) => delta < 0)) return undefined;
  let number = 0;
  const messages: number[] = [];
  for (const { node, service, amount, request, reply: answer } of updates.filter(
    ({ isOk: isDone }) => isDone,
  )) {
    // By then it was done, however long the request took.
    const sum = madeBy(given.filter(({ at }) => at < journal.sendPosition(answer)));
    number += amount;
    messages.push(request.id);
    if (number > sum)
      return cause(
        { kind: "stored-more", node, service, sum, number, at: answer.at, messages: messages.slice(-2) },
        phrase("advice-stores-add-twice"),
      );
  }
  return undefined;
}

/** The first add that came while a change was under way, if the next change has only what came after that. */
function leftOut({ journal }: Sums, updates: readonly Update[], given: readonly Add[]): Cause | undefined {
  const done = updates.filter(({ isOk: isDone }) => isDone);
  // What was put off may have been stored in the end.
  const missing = madeBy(given) - sumOf(done.map(({ amount }) => amount));
  for (const [place, { node, service, request, reply: answer }] of done.entries()) {
    const next = done[place + 1];
    const [from, to] = [journal.sendPosition(request), journal.arrivalPosition(answer)];
    const meanwhile = given.filter(({ at }) => at > from && at < to);
    const later = given.filter(
      ({ at }) => next !== undefined && at > to && at < journal.sendPosition(next.request),
    );
    const [first] = meanwhile;
    const number = madeBy(meanwhile);
    const isMissing = number !== 0 && missing / number >= 1;
    if (first === undefined || next === undefined || !isMissing) continue;
    // What became of a change without an answer is not known.
    const between = journal.sentBetween(node, to, journal.sendPosition(next.request) - 1);
    if (between.some((one) => one.dest === service && journal.replyTo(one) === undefined)) continue;
    // If both make the same, nobody knows which of them it is.
    if (next.amount === 0 || next.amount === number || next.amount !== madeBy(later)) continue;
    const numbers = { earlier: numberIn(done[place]), number, sum: next.amount };
    const messages = [request.id, first.request.id, answer.id, next.request.id];
    return cause(
      { kind: "forgot-meanwhile", node, service, ...numbers, messages },
      phrase("advice-subtract-confirmed-change"),
    );
  }
  return undefined;
}
