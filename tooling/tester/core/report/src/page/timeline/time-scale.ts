/**
 * Maps times to positions on the timeline. Idle or repetitive periods are collapsed into narrow "folds".
 * Otherwise a ten-second recovery period could squeeze all the traffic into a fifth of the width.
 */
import type { Nanoseconds } from "@gossip-glomers/trace";
import { sum } from "d3-array";
import type { Span } from "./span.ts";

/** A time span that is drawn to scale, except for its collapsed periods (folds). */
export interface TimeScale extends Span {
  /** In ascending order, and within the span. */
  readonly folds?: readonly Span[];
}

/** Idle time is folded if it would take more than this fraction of the width. */
const MIN_IDLE_FRACTION = 0.12;

/** Each fold takes this fraction of the width. They always fit, because a span has at most eight folds. */
const FOLD_FRACTION = 0.07;

/** @param moments - the times at which anything new happens, in ascending order */
export function foldIdleTime({ from, to }: Span, moments: readonly Nanoseconds[]): TimeScale {
  const folds: Span[] = [];
  for (const [index, start] of moments.entries()) {
    const end = moments[index + 1] ?? start;
    if (from <= start && end <= to && end - start > (to - from) * MIN_IDLE_FRACTION)
      folds.push({ from: start, to: end });
  }
  // Do not fold if the folds would cover the entire span.
  return sum(folds, measure) < to - from ? { from, to, folds } : { from, to };
}

/** Returns the parts between the folds. */
export function listUnfoldedSpans({ from, to, folds = [] }: TimeScale): readonly Span[] {
  const starts = [from, ...folds.map((fold) => fold.to)];
  return starts.map((start, index) => ({ from: start, to: folds[index]?.from ?? to }));
}

/** Whether an interval lies entirely inside a fold. Such items are repeats, which the lanes omit. */
export function isFolded({ folds = [] }: TimeScale, { from, to }: Span): boolean {
  return folds.some((fold) => fold.from < from && to < fold.to);
}

/** Returns 0 for the start of the span, and 1 for its end. */
export function timeToFraction(scale: TimeScale, at: Nanoseconds): number {
  const { from, folds = [] } = scale;
  const perNanosecond = computeFractionPerNanosecond(scale);
  let fraction = (at - from) * perNanosecond;
  for (const fold of folds) {
    const elapsed = Math.min(at, fold.to) - fold.from;
    if (elapsed > 0) fraction += (elapsed / measure(fold)) * FOLD_FRACTION - elapsed * perNanosecond;
  }
  return fraction;
}

export function fractionToTime(scale: TimeScale, fraction: number): Nanoseconds {
  const fold = scale.folds?.findLast(({ from }) => timeToFraction(scale, from) <= fraction);
  const perNanosecond = computeFractionPerNanosecond(scale);
  if (fold === undefined) return scale.from + fraction / perNanosecond;
  const beyondStart = fraction - timeToFraction(scale, fold.from);
  if (beyondStart < FOLD_FRACTION) return fold.from + (beyondStart / FOLD_FRACTION) * measure(fold);
  return fold.to + (beyondStart - FOLD_FRACTION) / perNanosecond;
}

/**
 * Returns the span that takes `factor` of the width, around the position of `pivot`. An end that falls into a
 * fold moves past it, because a partial fold would be drawn to scale, and fill the width with idle time.
 */
export function magnify(scale: TimeScale, factor: number, pivot: Nanoseconds): Span {
  const start = timeToFraction(scale, pivot) * (1 - factor);
  const from = fractionToTime(scale, start);
  const to = fractionToTime(scale, start + factor);
  const findFold = (at: Nanoseconds) => scale.folds?.find((fold) => fold.from < at && at < fold.to);
  const trimmed = { from: findFold(from)?.to ?? from, to: findFold(to)?.from ?? to };
  return trimmed.from < trimmed.to ? trimmed : { from, to };
}

function computeFractionPerNanosecond({ from, to, folds = [] }: TimeScale): number {
  return (1 - folds.length * FOLD_FRACTION) / (to - from - sum(folds, measure));
}

function measure({ from, to }: Span): Nanoseconds {
  return to - from;
}
