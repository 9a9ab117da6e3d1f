/**
 * The definition of an eventually consistent grow-only set (Shapiro et al. 2011):
 *
 * - Safety: any read returns a subset of the adds that were invoked before it completed, and did not fail.
 * - Convergence: each final read contains every element that was known to be in the set when it began. An
 *   element is known once its add was acknowledged, or a read returned it.
 * - Agreement: an element that one final read returns is in all of them, unless its add was still under way.
 *
 * An add of unknown outcome may take effect at any time between its invocation and the final reads, or never.
 */
import type { Call, Datum, Operation } from "@gossip-glomers/trace";
import { type Identity, identityOf, isSameDatum } from "../datum/identity.ts";
import type { Validity } from "../verdict.ts";
import { ElementMap } from "./element-map.ts";
import { isAdd, type SetRead } from "./timeline.ts";

/** A value that a read should not have returned, and the first such read. */
export interface UnexpectedValue {
  readonly kind: "value-nobody-sent" | "read-before-sent" | "failed-but-read" | "duplicate-in-read";
  readonly value: Datum;
  readonly read: SetRead;
  readonly add: Call | undefined;
}

/** The evidence that a final read is missing an element. */
export interface Absence {
  readonly add: Call;
  /** The first acknowledged add or read that proves the element is in the set. */
  readonly known: Operation;
  /** The last final read that lacks the element. */
  readonly lastAbsent: SetRead;
}

export interface Convergence {
  /** Becomes "unknown" instead of true if none of the final reads returned an element. */
  readonly valid: Validity;
  /** Includes unsuccessful reads. */
  readonly finalReads: readonly Call[];
  readonly missing: ReadonlyMap<Identity, Absence>;
  /** The violations of safety, one for each value. */
  readonly impossible: readonly UnexpectedValue[];
  /** Elements that appear twice in one read. Duplicates do not make the read invalid. */
  readonly duplicates: readonly UnexpectedValue[];
}

/** The adds and reads of one element. A script may add it several times. */
interface Element {
  /** The first add that did not fail, or the last add if all failed. */
  add: Call;
  /** The history index at which this element's last add completed. Infinity if any add never completed. */
  lastAddEnd: number;
  known: Operation | null;
  /** The latest read, among those visited, that contains the element. */
  lastRead: SetRead | null;
}

/** @param reads the successful reads, in the order of their completions */
export function checkConvergence(
  calls: readonly Call[],
  reads: readonly SetRead[],
  finalReads: readonly Call[],
): Convergence {
  const elements = collectElements(calls);
  const finalInvocations = new Set(finalReads.map(({ invocation }) => invocation));
  const missing = new Map<Identity, Absence>();
  const impossible = new Map<Identity, UnexpectedValue>();
  const duplicates = new Map<Identity, UnexpectedValue>();
  let isAnyConfirmed = false;

  const visitValues = (read: SetRead): void => {
    for (const value of read.values) {
      const element = elements.get(value);
      const add = element?.add;
      const kind = findViolation(read, add);
      if (kind !== undefined) keepFirst(impossible, { kind, value, read, add });
      if (element === undefined) continue;
      if (element.lastRead === read) keepFirst(duplicates, { kind: "duplicate-in-read", value, read, add });
      element.lastRead = read;
      if (kind === undefined) markKnown(element, read.completion);
    }
  };

  for (const read of reads) {
    visitValues(read);
    const { invocation } = read;
    if (!finalInvocations.has(invocation)) continue;
    if (read.values.length > 0) isAnyConfirmed = true;
    for (const { add, known, lastRead } of elements.values()) {
      const isDue = known !== null && known.index < invocation.index;
      if (!isDue || lastRead === read) continue;
      missing.set(identityOf(add.invocation.value), { add, known, lastAbsent: read });
    }
  }

  for (const absence of findDisagreements(elements, reads, finalInvocations)) {
    const identity = identityOf(absence.add.invocation.value);
    if (!missing.has(identity)) missing.set(identity, absence);
  }

  let valid: Validity = missing.size === 0 && impossible.size === 0;
  if (valid && !isAnyConfirmed) valid = "unknown";
  return {
    valid,
    finalReads,
    missing,
    impossible: [...impossible.values()],
    duplicates: [...duplicates.values()],
  };
}

/**
 * Finds elements that some final reads contain and others lack. Skips elements that were already known to be
 * in the set when the final reads began.
 */
function findDisagreements(
  elements: ElementMap<Element>,
  reads: readonly SetRead[],
  finalInvocations: ReadonlySet<Operation>,
): readonly Absence[] {
  const finalReads = reads.filter(({ invocation }) => finalInvocations.has(invocation));
  const deadline = Math.min(...finalReads.map(({ invocation }) => invocation.index));
  const absences: Absence[] = [];
  for (const { add, known, lastAddEnd } of elements.values()) {
    if (known === null || known.index < deadline || lastAddEnd > deadline) continue;
    const hasElement = ({ values }: SetRead) =>
      values.some((value) => isSameDatum(value, add.invocation.value));
    const lastAbsent = finalReads.findLast((read) => !hasElement(read));
    if (lastAbsent !== undefined && finalReads.some(hasElement)) absences.push({ add, known, lastAbsent });
  }
  return absences;
}

function collectElements(calls: readonly Call[]): ElementMap<Element> {
  const elements = new ElementMap<Element>();
  for (const add of calls.filter(isAdd)) {
    const { value } = add.invocation;
    const element = elements.get(value) ?? { add, lastAddEnd: 0, known: null, lastRead: null };
    elements.set(value, element);
    element.lastAddEnd = Math.max(element.lastAddEnd, add.completion?.index ?? Number.POSITIVE_INFINITY);
    if (hasFailed(element.add)) element.add = add;
    if (add.completion?.type === "ok") markKnown(element, add.completion);
  }
  return elements;
}

function keepFirst(byIdentity: Map<Identity, UnexpectedValue>, unexpected: UnexpectedValue): void {
  const identity = identityOf(unexpected.value);
  if (!byIdentity.has(identity)) byIdentity.set(identity, unexpected);
}

function markKnown(element: Element, completion: Operation): void {
  if (element.known === null || completion.index < element.known.index) element.known = completion;
}

/** Returns why the read must not contain the added value, or undefined if the value is allowed. */
function findViolation(read: SetRead, add: Call | undefined): UnexpectedValue["kind"] | undefined {
  if (add === undefined) return "value-nobody-sent";
  if (read.completion.index < add.invocation.index) return "read-before-sent";
  return hasFailed(add) ? "failed-but-read" : undefined;
}

function hasFailed({ completion }: Call): boolean {
  return completion?.type === "fail";
}
