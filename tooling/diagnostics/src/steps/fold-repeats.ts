/**
 * Folds the repeats among the events of a run, so that a timer's hundred messages take one step.
 *
 * An event that equals the previous one of its series is always folded into that. Gossip whose values drift never
 * repeats itself, so if that is not enough, only the first few and the last of the values between two writes or faults keep
 * their steps.
 */
import { groupBy, type Nanoseconds } from "@gossip-glomers/history";
import type { Step } from "../story.ts";

/** A message between servers, an operation or a fault. */
export interface Foldable {
  readonly at: Nanoseconds;
  /** Events may be folded only within a series, such as one type of message on one link. Null never folds. */
  readonly series: string | null;
  readonly content: string;
  /** Whether it comes from outside the nodes, as an operation or a fault does. Its content is never left out. */
  readonly isInput: boolean;
  /** Marks an input that changes no data, so that the messages before and after it may be folded together. */
  readonly isRead?: boolean;
  /** Most events are folded, so they are worded on demand. The last step gets the count. */
  readonly draw: () => readonly Step[];
}

/** An event that gets a step, and the later ones that it stands for. */
interface Fold {
  readonly first: Foldable;
  /** The number of inputs, other than reads, with a step of their own so far. */
  readonly epoch: number;
  readonly repeatCount: number;
  readonly until: Nanoseconds;
  readonly hasOtherValues: boolean;
}

export type FoldedStep = Step & {
  readonly repeats?: {
    readonly count: number;
    readonly until: Nanoseconds;
    readonly hasOtherValues: boolean;
  };
};

/** The numbers of values that a series may show between two inputs, in order of preference. The last is always shown. */
const VALUE_LIMITS = [Number.POSITIVE_INFINITY, 3, 2];

/**
 * Returns the steps of all events, folded no more than necessary, or null if they cannot fit.
 *
 * @param events in the order of the trace
 * @param preferredSteps is exceeded only if the events cannot be folded any further
 */
export function foldRepeats(
  events: readonly Foldable[],
  maxSteps: number,
  preferredSteps: number = maxSteps,
): readonly FoldedStep[] | null {
  const distinct = foldEqualEvents(events);
  let shortest: readonly FoldedStep[] | null = null;
  for (const limit of VALUE_LIMITS) {
    const folds = foldDriftingValues(distinct, limit);
    if (folds.length > maxSteps) continue;
    const steps = folds.flatMap(drawFold);
    if (steps.length > maxSteps) continue;
    if (steps.length <= preferredSteps) return steps;
    shortest = steps;
  }
  return shortest;
}

function foldEqualEvents(events: readonly Foldable[]): readonly Fold[] {
  const folds: Fold[] = [];
  const lastIndexBySeries = new Map<string, number>();
  let epoch = 0;
  for (const event of events) {
    const { at, series, content, isInput, isRead = false } = event;
    const index = series === null ? -1 : (lastIndexBySeries.get(series) ?? -1);
    const previous = folds[index];
    if (previous?.first.content === content) {
      folds[index] = { ...previous, repeatCount: previous.repeatCount + 1, until: at };
      continue;
    }
    if (isInput && !isRead) epoch += 1;
    if (series !== null) lastIndexBySeries.set(series, folds.length);
    folds.push({ first: event, epoch, repeatCount: 0, until: at, hasOtherValues: false });
  }
  return folds;
}

function foldDriftingValues(folds: readonly Fold[], limit: number): readonly Fold[] {
  const stretches = groupBy(folds, (fold) => {
    const { series, isInput } = fold.first;
    return series === null || isInput ? fold : `${fold.epoch} ${series}`;
  });
  const replacements = new Map<Fold, Fold | null>();
  for (const stretch of stretches.values()) {
    if (stretch.length <= limit) continue;
    const [kept, ...hidden] = stretch.slice(limit - 2, -1);
    if (kept === undefined) continue;
    replacements.set(kept, hidden.reduce(absorb, kept));
    for (const fold of hidden) replacements.set(fold, null);
  }
  return folds.flatMap((fold) => (replacements.has(fold) ? (replacements.get(fold) ?? []) : fold));
}

function absorb(kept: Fold, hidden: Fold): Fold {
  const repeatCount = kept.repeatCount + 1 + hidden.repeatCount;
  return { ...kept, repeatCount, until: hidden.until, hasOtherValues: true };
}

function drawFold({ first, repeatCount: count, until, hasOtherValues }: Fold): readonly FoldedStep[] {
  const steps = first.draw();
  const last = steps.at(-1);
  if (count === 0 || last === undefined) return steps;
  return [...steps.slice(0, -1), { ...last, repeats: { count, until, hasOtherValues } }];
}
