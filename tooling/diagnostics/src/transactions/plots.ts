/** What may be wrong with one read: it lacks something, shows it too early or only in part, or contradicts its own transaction. */

import {
  completedBefore,
  elementsOf,
  formatValue,
  hasValue,
  isWrite,
  lastWrite,
  type MicroOperation,
  type MissedWrite,
  readsOfKey,
  type Transaction,
  type Witness,
  type WitnessOfKind,
} from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";
import { findHandling, wereHandledConcurrently } from "../evidence/handling.ts";
import { Journal } from "../evidence/journal.ts";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { type Advice, phrase } from "../wording/phrase.ts";
import { showsOwn, whyGrown, whyNeverFound, whyNeverOwn } from "./always.ts";
import { timesIn, whyAddedAgain } from "./first-try.ts";
import { whyMissed } from "./missed.ts";
import { whyNameTaken } from "./name-taken.ts";
import type { Entry, Scene, Write } from "./scene.ts";
import { isShared, type Version, versionsAtNode, versionsAtServices } from "./versions.ts";

/** An anomaly, as far as it differs from others. */
export interface Plot {
  readonly headline: Claim;
  readonly why?: Cause | undefined;
  /** What may help where no cause is found. */
  readonly advice: Advice;
  /** Whose read shows it, if that is not one of the anomaly. */
  readonly witness?: Transaction | undefined;
}

const ONE_ORDER = phrase("advice-same-append-order");
const BETWEEN = phrase("advice-lock-until-end");
const KEEP = phrase("advice-append-at-end");
const SHARED = phrase("advice-keys-share-object");
const IN_ORDER = phrase("advice-steps-in-order");
const IN_PLACE = phrase("advice-changes-before-commit");
const TWICE = phrase("advice-append-applied-twice");

/** Of one read; circles are told in circle.ts. */
export function ofRead(scene: Scene, anomaly: Exclude<Witness, { readonly kind: "cycle" }>): Plot {
  const { reader, step } = anomaly;
  if (anomaly.kind === "internal") return ofOwn(scene, anomaly);
  if (anomaly.kind === "incompatible-order") return ofOrder(scene, anomaly);
  const named = { ...scene.entry(reader, step), value: formatValue(anomaly.value) };
  const taken = () => whyNameTaken(scene.run, reader.completion.time, step.value);
  if (anomaly.kind === "duplicate-element") {
    const times = timesIn(elementsOf(step.value), anomaly.value);
    const kind = scene.writeOf(step, anomaly.value) ? "shows-twice" : "shows-nobodys";
    const why = taken() ?? whyAddedAgain(scene, { ...step, value: anomaly.value });
    return { headline: { kind, ...named, times }, why, advice: TWICE };
  }
  const { writer, value } = anomaly;
  if (writer.status === "fail") {
    const isEarly = reader.completion.index < writer.completion.index;
    const isLast = lastWrite(writer.requestedSteps, step)?.value === value;
    const advice = isEarly
      ? phrase("advice-hide-uncommitted-writes")
      : [phrase("advice-refusal-has-no-effect"), isLast ? IN_PLACE : phrase("advice-undo-all-writes")];
    return { headline: { kind: "shows-refused", ...named }, why: whyKept(scene, anomaly) ?? taken(), advice };
  }
  const toStep = lastWrite(writer.requestedSteps, step) ?? step;
  if (hasValue(step, toStep.value)) return ofWrongOrder(scene.entry(reader, toStep), formatValue(value));
  return ofHalf(scene, { from: reader, fromStep: step, to: writer, toStep }, { ...step, value });
}

/** A model without a client order allows a read to miss an earlier write, so there is no rule to cite. */
const ADVICE_ON_MISSED_WRITE: Readonly<Record<Scene["order"], Advice>> = {
  none: [],
  process: phrase("advice-session-sees-own-writes"),
  realtime: phrase("advice-later-reads-see-write"),
};

/** A read without a write that was over before it began. */
export function ofOld(scene: Scene, missed: MissedWrite): Plot {
  const { from, fromStep, to, toStep } = missed;
  const got = formatValue(fromStep.value);
  const { node: by, ...write } = scene.entry(to, toStep);
  const isEmpty = elementsOf(fromStep.value).length === 0;
  const kind = isEmpty ? "found-nothing" : scene.isList ? "read-without" : "read-replaced";
  return {
    headline: { kind, ...write, node: scene.who(from), by, got },
    why: whyMissed(scene, missed),
    advice: ADVICE_ON_MISSED_WRITE[scene.order],
  };
}

/** A read in which an append comes before one that was there first. */
export const ofWrongOrder = (late: Entry, otherValue: string): Plot => ({
  headline: { kind: "wrong-order", ...late, otherValue },
  advice: KEEP,
});

/** @param there what was seen of the transaction that wrote what was missed */
export function ofHalf(scene: Scene, missed: MissedWrite, there: MicroOperation): Plot {
  const { key: otherKey, value: otherValue, node } = scene.entry(missed.from, there);
  return {
    headline: { kind: "half", ...scene.entry(missed.to, missed.toStep), node, otherKey, otherValue },
    why: whyMissed(scene, missed, there),
    advice:
      missed.toStep.keyIdentity === there.keyIdentity && !scene.isList
        ? phrase("advice-show-only-last-write")
        : phrase("advice-one-node-per-transaction"),
  };
}

/** A read of what its own transaction wrote only later. */
export function ofLater(scene: Scene, reader: Transaction, write: MicroOperation): Plot {
  const isTwice = scene
    .readsOf(write)
    .some(({ fromStep }) => timesIn(elementsOf(fromStep.value), write.value) > 1);
  return {
    headline: { kind: "shows-later", ...scene.entry(reader, write) },
    why: whyNameTaken(scene.run, reader.completion.time) ?? whyGrown(scene) ?? whyAddedAgain(scene, write),
    advice: isTwice ? TWICE : phrase("advice-writes-done-first"),
  };
}

/** A read that another step of its transaction contradicts. */
export function ofOwn(
  scene: Scene,
  { reader, step, conflictingStep }: Omit<WitnessOfKind<"internal">, "kind">,
): Plot {
  const at = reader.steps.indexOf(step);
  const isOwn = (write: MicroOperation) => isWrite(write) && write.keyIdentity === step.keyIdentity;
  const isEarly = (write: MicroOperation, place: number) =>
    isOwn(write) &&
    readsOfKey(reader.steps.slice(0, place), step).some((read) => hasValue(read, write.value));
  const later = reader.steps.find(isEarly);
  if (later !== undefined) return ofLater(scene, reader, later);
  const { value: got, ...named } = scene.entry(reader, step);
  const earlier = reader.steps.slice(0, at).filter(isOwn);
  const lost = earlier.findLast((write) => !hasValue(step, write.value));
  const old = addedBetween(scene, reader, conflictingStep, step);
  const last = reader.steps.slice(0, at).findLast(isWrite);
  const isOfOtherKey = last && !isOwn(last) && last.value === elementsOf(step.value).at(-1);
  const isPartly = scene.isList && earlier.some((write) => hasValue(step, write.value));
  if (lost !== undefined)
    return {
      headline: { kind: "own-write-unseen", ...named, value: formatValue(lost.value), got },
      why:
        whyNeverFound(scene, step) ?? whyNeverOwn(scene) ?? whyChanged(scene, reader, conflictingStep, old),
      advice: isPartly ? KEEP : isOfOtherKey ? SHARED : IN_ORDER,
    };
  const placeOf = ({ value }: MicroOperation) => elementsOf(step.value).indexOf(value);
  if (
    isWrite(conflictingStep) &&
    old &&
    completedBefore(old.to, reader) &&
    placeOf(old.toStep) > placeOf(conflictingStep)
  )
    return ofWrongOrder(scene.entry(reader, conflictingStep), formatValue(old.toStep.value));
  const before = readsOfKey(reader.steps.slice(0, at), step).at(-1);
  const since = reader.steps.slice(before && reader.steps.indexOf(before), at).filter(isOwn);
  const appended = since.map(({ value }) => formatValue(value));
  const read = before === undefined ? null : formatValue(before.value);
  return {
    headline: isWrite(conflictingStep)
      ? { kind: "came-between", ...named, read, appended, got }
      : { kind: "two-states", ...named, value: formatValue(conflictingStep.value), got },
    why: whyGrown(scene) ?? whyChanged(scene, reader, conflictingStep, old),
    advice:
      old && scene.isList && !wereHandledConcurrently(scene.run, reader.completion, old.to.completion)
        ? KEEP
        : BETWEEN,
  };
}

/** The write of the last value that was not there at an earlier step of the same transaction. */
function addedBetween(scene: Scene, reader: Transaction, before: MicroOperation, read: MicroOperation) {
  const earlier = reader.steps.slice(0, reader.steps.indexOf(read));
  const isKnown = (element: Datum) =>
    earlier.some((step) => step.keyIdentity === read.keyIdentity && hasValue(step, element));
  const added = elementsOf(read.value).findLast((element) => !hasValue(before, element) && !isKnown(element));
  return scene.writeOf(read, added);
}

/** Another transaction wrote what this one read the second time. */
function whyChanged(scene: Scene, reader: Transaction, before: MicroOperation, added?: Write) {
  const { to, toStep } = added ?? {};
  if (
    to?.status !== "ok" ||
    toStep === undefined ||
    !wereHandledConcurrently(scene.run, reader.completion, to.completion)
  )
    return undefined;
  // Where reads never look at writes of their own, it may have been there all the time.
  if (isWrite(before) && !showsOwn(scene).includes(true)) return undefined;
  const isOneNode = scene.who(to) === scene.who(reader) && !isShared(scene.run, toStep.key);
  return cause(
    { kind: "wrote-meanwhile", ...scene.entry(to, toStep), client: scene.clientOf(to) },
    isOneNode ? phrase("advice-finish-transaction-first") : BETWEEN,
  );
}

/** Two reads of a list of which neither begins the other. */
function ofOrder(
  scene: Scene,
  { reader, step, other, otherStep }: WitnessOfKind<"incompatible-order">,
): Plot {
  const lost = elementsOf(otherStep.value).find((element) => !hasValue(step, element));
  const write = scene.writeOf(step, lost);
  if (write?.to.status === "ok" && completedBefore(write.to, reader))
    return { ...ofOld(scene, { from: reader, fromStep: step, ...write }), advice: ONE_ORDER };
  const { value: got, ...named } = scene.entry(reader, step);
  const { node: by, value } = scene.entry(other, otherStep);
  return {
    headline: { kind: "two-orders", ...named, by, value, got },
    advice: ONE_ORDER,
  };
}

/** Where the write of a refused transaction went. */
function whyKept(
  scene: Scene,
  { reader, step, writer, value }: WitnessOfKind<"aborted-read" | "intermediate-read">,
): Cause | undefined {
  const { run } = scene;
  const by = scene.who(writer);
  const last = lastWrite(writer.requestedSteps, step);
  const versions = [
    ...versionsAtServices(run, step.key),
    ...versionsAtNode(run, step.key, scene.who(reader)),
  ];
  const handling = findHandling(run, writer.completion);
  // What left the node after the refusal was kept there first.
  const isInTime = ({ message }: Version) =>
    Journal.of(run).sendPosition(message) < (handling?.clientReplyPosition ?? 0);
  const withValue = (sought: Datum | undefined) =>
    versions.find(
      (one) =>
        one.by === by &&
        one.message.dest !== by &&
        isInTime(one) &&
        one.elements.some((element) => element === sought),
    );
  const given = withValue(value);
  const it = { key: formatValue(step.key), value: formatValue(value) };
  // What never came there need not be undone.
  const isWhole = given === undefined || withValue(last?.value) !== undefined;
  if (last !== undefined && isWhole && isHalfUndone(scene, writer, { ...step, value }))
    return cause(
      { kind: "half-undone", client: scene.clientOf(writer), ...it, got: formatValue(last.value) },
      scene.isList ? phrase("advice-undo-appends-in-reverse") : phrase("advice-undo-writes-in-reverse"),
    );
  if (given === undefined) return undefined;
  const { dest, id } = given.message;
  // A value that is replaced and then stored again may have been put back by a rollback.
  const later = scene.isList
    ? []
    : versions.filter((one) => one.by === by && one.at > given.at && isInTime(one));
  const since = later.slice(0, later.findLastIndex(({ elements }) => elements.includes(value)) + 1).slice(-3);
  return cause(
    { kind: "given-away", node: dest, by, ...it, messages: [id, ...since.map((one) => one.message.id)] },
    since.length > 1 ? phrase("advice-rollback-order") : phrase("advice-write-at-end-or-roll-back"),
  );
}

/**
 * Whether what a transaction wrote stayed when it was refused, though last writes to a key never do. Whoever undoes the first write first
 * puts back what that had written when it undoes the next; who undoes nothing leaves last writes, too.
 */
function isHalfUndone(scene: Scene, writer: Transaction, write: MicroOperation): boolean {
  const isShown = (failed: Transaction, one: MicroOperation) =>
    scene
      .readsOf(one)
      .some(
        ({ from, fromStep }) =>
          from.status === "ok" && completedBefore(failed, from) && hasValue(fromStep, one.value),
      );
  const isLast = (step: MicroOperation, _: number, steps: readonly MicroOperation[]) =>
    isWrite(step) && lastWrite(steps, step) === step;
  return (
    isShown(writer, write) &&
    !scene.transactions.some(
      (one) => one.status === "fail" && one.requestedSteps.filter(isLast).some((step) => isShown(one, step)),
    )
  );
}
