/**
 * Folds the repeats among the events of a run, so that a timer's hundred messages take one step.
 *
 * An event that equals the previous one of its series is always folded into that. Gossip whose values drift never
 * repeats itself, so if that is not enough, only the first few and the last of the values between two writes or faults keep
 * their steps.
 *
 * Invariant: each event is either drawn or counted, by exactly one step of its series.
 */
import { groupBy, type Nanoseconds } from "@gossip-glomers/history";
import type { Step } from "../finding/story.ts";

/** A message, a request with its immediate reply, or a fault. */
export interface Foldable {
  readonly at: Nanoseconds;
  /** Events may be folded only within a series, such as one type of message on one link. Null never folds. */
  readonly series: string | null;
  readonly content: string;
  /** The client that sent or received it. A series may span several. */
  readonly client?: string | undefined;
  /** Whether it comes from outside the nodes, as an operation or a fault does. Its content is never left out. */
  readonly isInput: boolean;
  /** Marks an input that changes no data, so that the messages before and after it may be folded together. */
  readonly isRead?: boolean;
  /** Most events are folded, so they are worded on demand. */
  readonly draw: () => Step;
}

/** An event that gets a step, and the later ones that it stands for. */
export interface Fold {
  readonly first: Foldable;
  readonly repeats: readonly Foldable[];
  /** The number of inputs, other than reads, with a step of their own so far. */
  readonly epoch: number;
}

/**
 * The numbers of values that a series may show between two writes or faults, in order of preference. A series always
 * shows its last value.
 */
const VALUE_LIMITS = [Number.POSITIVE_INFINITY, 3, 2];

/**
 * Returns all events, folded no more than necessary, or null if they cannot fit.
 *
 * @param events in the order of the trace
 * @param preferredSteps is exceeded only if the events cannot be folded any further
 */
export function foldRepeats(
  events: readonly Foldable[],
  maxSteps: number,
  preferredSteps: number = maxSteps,
): readonly Fold[] | null {
  let folds: readonly Fold[] = [];
  const distinct = foldEqualEvents(events);
  for (const limit of VALUE_LIMITS) {
    folds = foldDriftingValues(distinct, limit);
    if (folds.length <= Math.min(preferredSteps, maxSteps)) return folds;
  }
  return folds.length <= maxSteps ? folds : null;
}

function foldEqualEvents(events: readonly Foldable[]): readonly Fold[] {
  const folds: Fold[] = [];
  const lastBySeries = new Map<string, { readonly first: Foldable; readonly repeats: Foldable[] }>();
  let epoch = 0;
  for (const event of events) {
    const { series, content, isInput, isRead = false } = event;
    const previous = series === null ? undefined : lastBySeries.get(series);
    if (previous?.first.content === content) {
      previous.repeats.push(event);
      continue;
    }
    if (isInput && !isRead) epoch += 1;
    const fold = { first: event, repeats: [], epoch };
    if (series !== null) lastBySeries.set(series, fold);
    folds.push(fold);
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
    // The last value has a step of its own. The step before it counts all values that are hidden.
    const [kept, ...hidden] = stretch.slice(limit - 2, -1);
    if (kept === undefined) continue;
    const absorbed = hidden.flatMap(({ first, repeats }) => [first, ...repeats]);
    replacements.set(kept, { ...kept, repeats: [...kept.repeats, ...absorbed] });
    for (const fold of hidden) replacements.set(fold, null);
  }
  return folds.flatMap((fold) => (replacements.has(fold) ? (replacements.get(fold) ?? []) : fold));
}
