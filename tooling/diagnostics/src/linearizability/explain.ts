/** Why a register is not linearizable: the few operations that contradict each other, and what led to that. */

import { formatValue, isSameDatum, type Run } from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import { isService, Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { type Phrase, phrase } from "../wording/phrase.ts";
import { whyAtService, whyReadBack, whyRefusalIgnored } from "./at-service.ts";
import type { CasScope } from "./claims.ts";
import { consultedFor, whyOld } from "./copies.ts";
import { type Deed, deedsIn, idsOf, refusalOf } from "./deeds.ts";
import { admitsOrder, fewestWithoutOrder } from "./order.ts";
import { refusedYetDone } from "./refused.ts";
import { cameBetween, doneAgain } from "./repeated.ts";
import { doneBy, type Explained, story, tellRefused } from "./tell.ts";

/** So many of the last changes are looked at which may have put the values there that operations found. */
const MOST_MAKERS = 5;

/** @param stuck the index of the first operation that no order explains */
export function explainRegister(run: Run, key: Datum, firstUnlinearizable: number): Explained {
  const ofKey = deedsIn(run).filter((deed) => isSameDatum(deed.key, key));
  const all = ofKey.filter(({ outcome }) => outcome !== "fail");
  const wrong = all.find(({ end }) => end.index === firstUnlinearizable);
  if (wrong === undefined)
    return { advice: undefined, headline: phrase("key-not-linearizable", { key: formatValue(key) }) };
  const told = fewestWithoutOrder(all, wrong) ?? [wrong];
  const refused = whyRefused(run, ofKey, all, told);
  if (refused !== null) return refused;
  const [ignored] = told.flatMap((deed) => whyRefusalIgnored(run, deed) ?? []);
  if (ignored !== undefined) return story(run, ofKey, told, wrong, ignored);
  // The mistake may have been made by whoever put the values there.
  const isMaker = ({ wish, invokedAt }: Deed) =>
    told.some(
      (deed) =>
        deed.expected !== undefined && invokedAt < deed.completedAt && isSameDatum(wish, deed.expected),
    );
  const makers = all.filter(isMaker).slice(-MOST_MAKERS);
  for (const deed of new Set([...told, ...makers].toReversed())) {
    const reason = whyAtService(run, deed);
    if (reason !== null) return story(run, ofKey, told, wrong, reason);
  }
  const again = doneAgain(run, ofKey, told);
  if (again !== null) return story(run, ofKey, told, wrong, again);
  for (const old of told.toReversed()) {
    const proof = replacing(all, old);
    const change = makerOf(all, proof);
    const why = change && whyOld(run, old, change);
    if (proof && why) return story(run, ofKey, [proof, old], old, why);
  }
  const unseen = neverRefused(run, wrong);
  if (unseen !== null) {
    const others = told.slice(0, -1);
    const since = Math.max(...others.map(({ completedAt }) => completedAt));
    // Of several such changes, the first that cannot be right.
    const [first = wrong] = unseen.alike
      .filter((deed) => all.includes(deed) && deed.invokedAt > since && !admitsOrder(all, [...others, deed]))
      .sort((one, other) => one.done - other.done);
    return story(run, ofKey, [...others, first], first, unseen.why);
  }
  // A cas may also have put the old value back that somebody then found.
  const putBack = makers.filter(({ node, outcome }) => outcome === "ok" && node === wrong.node);
  const late = meanwhile(run, told, told) ?? meanwhile(run, putBack, told);
  if (late !== null) return story(run, ofKey, told, told.includes(late.cas) ? late.cas : wrong, late.why);
  // Of two answers, either may be the old one. Where the contradiction takes too many, the last confirmed change stands for them.
  const last = all.findLast(
    ({ outcome, f, completedAt }) => outcome === "ok" && f !== "read" && completedAt < wrong.invokedAt,
  );
  const isStale =
    told.length === 1 && makers.length > 0 && last && !isSameDatum(last.written, wrong.expected);
  const pair = isStale ? [last, wrong] : told;
  for (const old of pair.length === 2 ? pair.toReversed() : []) {
    const change = makerOf(all, old === wrong ? pair[0] : wrong);
    const why = change && change.done < old.asked ? whyOld(run, old, change) : null;
    if (why !== null) return story(run, ofKey, pair, old, why);
  }
  return story(run, ofKey, told, wrong, whyReadBack(run, wrong) ?? plainly(run, ofKey, told));
}

/**
 * Where one node makes all changes of a key, its answers tell their order. Then a read at another node is surely old if what it found had
 * been replaced before the read began. Returns what shows that: the change, or a read there that found its value before it was confirmed.
 */
function replacing(all: readonly Deed[], old: Deed): Deed | undefined {
  const changes = all.filter(({ written }) => written !== undefined);
  const [last] = changes
    .filter(({ completedAt }) => completedAt < old.invokedAt)
    .sort((one, other) => other.done - one.done);
  const isOneNode = changes.every(({ node, outcome }) => outcome !== "ok" || node === last?.node);
  if (last === undefined || !isOneNode || old.f !== "read" || old.node === last.node) return undefined;
  const seen = all.findLast(
    ({ f, completedAt, node }) => f === "read" && completedAt < old.invokedAt && node === last.node,
  );
  return [last, seen].find((proof) => {
    const { done = Number.POSITIVE_INFINITY } = makerOf(all, proof) ?? {};
    const isThere = (one: Deed) =>
      isSameDatum(one.written, old.expected) && one.done >= done && one.invokedAt < old.completedAt;
    return done >= last.done && done < old.asked && !changes.some(isThere);
  });
}

/** A change itself, or the last one that may have put the value there which an operation found. */
function makerOf(all: readonly Deed[], deed: Deed | undefined): Deed | undefined {
  if (deed === undefined || deed.written !== undefined) return deed;
  const { expected, completedAt } = deed;
  return all.findLast(
    ({ written, invokedAt }) =>
      invokedAt < completedAt && written !== undefined && isSameDatum(written, expected),
  );
}

/** So often a change of one kind must have been confirmed. */
const OFTEN = 5;

export const ZERO_IS_FALSE: Phrase = phrase("advice-zero-treated-as-missing");

/** Changes that a node may confirm without a look at what is there. One that asks `if (from && from !== value)` never refuses a 0. */
const UNSEEN: readonly (readonly [scope: CasScope, isOne: (deed: Deed) => boolean, advice: Phrase])[] = [
  ["from-zero", ({ expected }) => expected === 0, ZERO_IS_FALSE],
  ["to-itself", ({ expected, wish }) => isSameDatum(expected, wish), phrase("advice-cas-to-same-value")],
  ["all", () => true, phrase("advice-cas-never-compares")],
];

/** All changes of a kind that was never refused, though most others were, if there are any. */
function neverRefused(run: Run, wrong: Deed) {
  const isRefused = (deed: Deed) => refusalOf(deed) === "precondition-failed";
  const compared = deedsIn(run).filter(
    (deed) => deed.f === "cas" && (deed.outcome === "ok" || isRefused(deed)),
  );
  for (const [scope, isOne, advice] of wrong.f === "cas" ? UNSEEN : []) {
    const alike = compared.filter(isOne);
    const others = compared.filter((deed) => !isOne(deed));
    const areCompared = 2 * others.filter(isRefused).length >= others.length;
    if (isOne(wrong) && areCompared && alike.length >= OFTEN && !alike.some(isRefused))
      return { alike, why: cause({ kind: "never-refused", count: alike.length, scope }, advice) };
  }
  return null;
}

/** A change was confirmed while a node, by itself or with others, was at work on a cas that compared with what was there before. */
function meanwhile(run: Run, deeds: readonly Deed[], told: readonly Deed[]) {
  const pairs = deeds.flatMap((cas) => {
    const others = cas.f === "cas" && cas.handling !== null ? consultedFor(run, cas) : null;
    return told.flatMap((change) =>
      others !== null &&
      !others.some(isService) &&
      change.written !== undefined &&
      !isSameDatum(change.written, cas.expected) &&
      change.done > cas.asked &&
      change.done < cas.done &&
      (change.node === cas.node ||
        others.includes(change.node) ||
        consultedFor(run, change).includes(cas.node))
        ? [{ cas, change }]
        : [],
    );
  });
  const [only, ...more] = pairs;
  if (only === undefined || more.length > 0) return null;
  const { cas, change } = only;
  const values = { content: formatValue(change.wish), before: formatValue(cas.expected ?? null) };
  const messages = [...idsOf(change, cas).messages, cas.reply?.id ?? []].flat();
  const named = { node: cas.node, other: change.node, ...values, messages };
  const advice = phrase("advice-compare-and-set-atomically");
  return { cas, why: cause({ kind: "confirmed-meanwhile", ...named }, advice) };
}

/** What is certain where nothing is known of the nodes. */
function plainly(run: Run, ofKey: readonly Deed[], told: readonly Deed[]): Cause {
  const [wrong, other, ...more] = told.toReversed();
  const isExpected = ofKey.some(
    (one) => one.outcome === "fail" && isSameDatum(one.expected, wrong?.expected),
  );
  const hint = wrong?.f === "read" && isExpected ? phrase("advice-refused-cas-changes-key") : undefined;
  if (!wrong || !other) return { claims: [], advice: wrong?.expected === 0 ? (hint ?? ZERO_IS_FALSE) : hint };
  // That two changes began with the same value says enough.
  if (more.length === 0 && other.f === "cas" && isSameDatum(wrong.expected, other.expected))
    return { claims: [] };
  if (more.length > 0 || other.completedAt > wrong.invokedAt)
    return cause({ kind: "did-in-turn", deeds: told.map(doneBy), ...idsOf(...told) });
  const { expected = null } = wrong;
  const isAgain = ({ end, wish, invokedAt, completedAt, outcome }: Deed) =>
    outcome === "ok" &&
    end !== wrong.end &&
    isSameDatum(wish, expected) &&
    invokedAt < wrong.completedAt &&
    completedAt > other.invokedAt;
  if (ofKey.some(isAgain)) return { claims: [] };
  const content = formatValue(expected);
  const never: Claim = { kind: "nobody-wrote-it-again", content, ...idsOf(other, wrong) };
  const isOwn = wrong.f === "read" && other.f !== "read" && wrong.node === other.node;
  const isAlone = isOwn && wrong.handling !== null && consultedFor(run, wrong).length === 0;
  return isAlone && !cameBetween(run, other, wrong)
    ? {
        claims: [never, { kind: "answered-alone", text: "read", node: wrong.node, ...idsOf(wrong) }],
        advice: phrase("advice-reads-use-same-copy"),
      }
    : { claims: [never] };
}

/** Whether the contradiction is gone if a change was made that had been refused. */
function whyRefused(run: Run, ofKey: readonly Deed[], all: readonly Deed[], told: readonly Deed[]) {
  if (admitsOrder(all, told)) return null;
  for (const deed of ofKey.filter(({ outcome }) => outcome === "fail").reverse()) {
    const seen = told.filter(
      ({ expected, completedAt }) => deed.invokedAt < completedAt && isSameDatum(expected, deed.wish),
    );
    const refused = seen.length > 0 ? refusedYetDone(run, deed) : null;
    if (refused === null) continue;
    const invokedAt = Journal.of(run).arrivalPosition(refused.done.request);
    const made = {
      invokedAt,
      completedAt: Number.POSITIVE_INFINITY,
      expected: undefined,
      written: deed.wish,
    };
    if (admitsOrder([...all, made], told)) return tellRefused(run, refused, seen.slice(-1));
  }
  return null;
}
