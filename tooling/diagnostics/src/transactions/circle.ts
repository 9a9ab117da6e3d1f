/** Transactions of which each comes before the next, and the last before the first, as a story of reads and writes. */

import {
  type CycleEdge,
  type DataEdge,
  elementsOf,
  formatValue,
  groupUpdatesByVersion,
  hasValue,
  isWrite,
  type MicroOperation,
  type MissedWrite,
  RW,
  WR,
  WW,
} from "@gossip-glomers/checkers";
import { type Cause, cause } from "../finding/cause.ts";
import type { Claim } from "../wording/claim.ts";
import { phrase } from "../wording/phrase.ts";
import { whyMissed } from "./missed.ts";
import { ofHalf, ofLater, ofOld, ofOwn, ofWrongOrder, type Plot } from "./plots.ts";
import type { Scene } from "./scene.ts";

const TOGETHER = phrase("advice-validate-reads-at-commit");

export function ofCircle(scene: Scene, links: readonly CycleEdge[]): Plot {
  // What was missed says most, then what was seen.
  const byData = links
    .filter((link): link is DataEdge => link.fromStep !== undefined && link.toStep !== undefined)
    .toSorted((one, other) => [RW, WR, WW].indexOf(one.relation) - [RW, WR, WW].indexOf(other.relation));
  const [first, second] = byData;
  if (first === undefined || links.length > 2) {
    const headline: Claim = { kind: "circle", count: links.length };
    const doAllWrite = links.every(({ from }) => from.steps.some(isWrite));
    const why = second?.relation === RW && doAllWrite ? whyUnchecked(scene) : undefined;
    return { headline, why, advice: phrase("advice-no-order-explains") };
  }
  const { relation, from, fromStep, to, toStep } = first;
  if (links.length === 1) return ofLater(scene, to, relation === RW ? toStep : fromStep);
  // Whoever misses what it shows was shown what another one wrote again, as its own transaction had read it before.
  const again = byData.find((link) => link.relation === RW && hasValue(link.fromStep, link.toStep.value));
  if (again !== undefined) return { ...ofLater(scene, again.to, again.toStep), witness: again.to };
  if (relation !== RW && second !== undefined)
    return {
      headline: { kind: "each-built", client: scene.clientOf(from), other: scene.clientOf(to) },
      advice: phrase("advice-agree-on-order"),
    };
  if (relation === WR)
    return {
      headline: { kind: "shows-early", ...scene.entry(to, fromStep) },
      advice: [],
    };
  if (relation === WW) return ofReversed(scene, first);
  if (second === undefined || scene.mustSee(from, to)) return ofOld(scene, first);
  if (second.relation === WR)
    return second.fromStep.keyIdentity === toStep.keyIdentity && second.fromStep.value === toStep.value
      ? ofOwn(scene, { reader: from, step: second.toStep, conflictingStep: fromStep })
      : ofHalf(scene, first, second.fromStep);
  if (scene.mustSee(to, from))
    return second.relation === WW ? ofReversed(scene, second) : ofOld(scene, second);
  if (second.relation === WW) {
    if (!isListed(scene, second)) return ofMissed(scene, first);
    const { key: otherKey, value: otherValue } = scene.entry(from, second.toStep);
    const order = {
      ...clientsOf(scene, first),
      otherKey,
      otherValue,
      got: formatValue(second.fromStep.value),
    };
    return { ...ofMissed(scene, first), headline: { kind: "wrote-after", ...order } };
  }
  // The one that was answered later had more reason to see the other.
  const whys = byData
    .toSorted((one, other) => other.from.completion.index - one.from.completion.index)
    .map((link) => ({ link, why: whyMissed(scene, link) }));
  const whyBy = (kind: Claim["kind"]) => whys.find(({ why }) => why?.claims[0]?.kind === kind);
  const old = whyBy("first-try");
  // Who read what the other one wrote first, and replaced later, saw half of it.
  const half = byData.find((link) => scene.writeOf(link.fromStep, newestOf(link.fromStep))?.to === link.to);
  if (half !== undefined && old === undefined)
    return ofHalf(scene, half, { ...half.fromStep, value: newestOf(half.fromStep) ?? null });
  const { key: otherKey, value: otherValue } = scene.entry(second.to, second.toStep);
  const write = clientsOf(scene, first);
  const isOneKey = toStep.keyIdentity === second.toStep.keyIdentity;
  // One of them may have read its own write, or a newer value.
  if (isOneKey && `${elementsOf(fromStep.value)}` !== `${elementsOf(second.fromStep.value)}`)
    return ofMissed(scene, old?.link ?? first);
  const headline: Claim = isOneKey
    ? { kind: "both-wrote-over", ...write, got: formatValue(fromStep.value) }
    : { kind: "each-missed", ...write, ...{ otherKey, otherValue } };
  const why = old?.why ?? whyUnchecked(scene) ?? (whyBy("accepted") ?? whys.find((one) => one.why))?.why;
  return { headline, why, advice: TOGETHER, witness: old?.link.from };
}

/** Whether a read has two appends in this order. Elle only infers the order of registers, and of appends that nobody read. */
const isListed = (scene: Scene, { fromStep: early, toStep: late }: DataEdge): boolean =>
  scene.readsOf(late).some(({ fromStep: read }) => {
    const list = elementsOf(read.value);
    return hasValue(read, early.value) && list.indexOf(late.value) > list.indexOf(early.value);
  });

const newestOf = ({ value }: MicroOperation) => elementsOf(value).at(-1);

/** So many updates do not all go well by chance, where others run into each other. */
const ENOUGH = 25;

/** Where what a transaction writes is never lost, only what it merely read is not looked at again. */
function whyUnchecked({ transactions }: Scene): Cause | undefined {
  const updates = groupUpdatesByVersion(transactions);
  return updates.length >= ENOUGH && updates.every(({ length }) => length === 1)
    ? cause({ kind: "only-reads-unchecked", count: updates.length }, phrase("advice-write-skew"))
    : undefined;
}

/** Who missed or saw a write of whom. */
function clientsOf(scene: Scene, { from, to, toStep }: MissedWrite) {
  const { key, value } = scene.entry(to, toStep);
  return { key, value, client: scene.clientOf(from), other: scene.clientOf(to) };
}

function ofMissed(scene: Scene, missed: MissedWrite): Plot {
  const headline: Claim = { kind: "missed", ...clientsOf(scene, missed) };
  return { headline, why: whyMissed(scene, missed), advice: TOGETHER };
}

/** The later of two writes stands before the earlier one, or that is gone. */
function ofReversed(scene: Scene, link: DataEdge): Plot {
  const { from, fromStep, to, toStep } = link;
  // A read of the later one without the earlier one shows that best.
  const isWithout = (read: MicroOperation) => hasValue(read, fromStep.value) && !hasValue(read, toStep.value);
  const reads = scene.readsOf(toStep).filter((one) => one.from !== to && isWithout(one.fromStep));
  const [late, read] = [reads.find((one) => scene.mustSee(one.from, to)), reads[0]];
  if (late) return { ...ofOld(scene, { ...late, to, toStep }), witness: late.from };
  if (read && scene.isList && !isListed(scene, link))
    return { ...ofMissed(scene, { ...read, to, toStep }), witness: read.from };
  return ofWrongOrder(scene.entry(from, fromStep), formatValue(toStep.value));
}
