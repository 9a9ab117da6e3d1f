/**
 * Folds the repeats among the events of a run, so that a timer's hundred messages take one step.
 *
 * Consecutive equal events of a series are always folded together. Gossip with a round number or a clock
 * never repeats exactly, because that field *drifts*: it has a new value in every message. If there are too
 * many steps, we also fold messages that differ only in drifting fields. We fold messages with other
 * differences only if the run still does not fit.
 *
 * Invariant: each event is either drawn or counted, by exactly one step of its series.
 */
import { flattenFields, type Nanoseconds, type SendEvent } from "@gossip-glomers/trace";
import type { Step } from "../finding/story.ts";

/** A message, a request with its immediate reply, or a fault. */
export interface Foldable {
  readonly at: Nanoseconds;
  /** Events fold only within a series, such as one message type on one link. Null means never fold. */
  readonly series: string | null;
  readonly content: string;
  /** The event's messages. `content` is derived from their fields. */
  readonly messages?: readonly Pick<SendEvent, "body">[];
  /** The client that sent or received the message. One series may involve several clients. */
  readonly client?: string | undefined;
  /**
   * Whether the event comes from outside the nodes, such as an operation or a fault. Folding never hides an
   * input's content.
   */
  readonly isInput: boolean;
  /** Whether this input is read-only. Messages can be folded across a read, because it changes no data. */
  readonly isRead?: boolean;
  /** Lazy, because most events are folded and never drawn. */
  readonly draw: () => Step;
}

/** An event that gets a step, and the later events folded into it. */
export interface Fold {
  readonly first: Foldable;
  readonly repeats: readonly Foldable[];
  /**
   * The number of inputs drawn so far, excluding reads. Messages with different content can be folded
   * together only within one epoch.
   */
  readonly epoch: number;
}

/** Consecutive steps from one series. They can be merged to save space. */
interface Stretch {
  readonly folds: readonly Fold[];
  /**
   * Whether the messages repeat the same nonempty payload, and only one field drifts, such as a round number.
   * If so, even the last message can be folded.
   */
  readonly isSteady: boolean;
}

/**
 * The maximum number of steps to keep per `Stretch`. We try each limit in order until the total fits in
 * `maxSteps`.
 */
const STEP_LIMITS = [Number.POSITIVE_INFINITY, 3, 2, 1];

/**
 * Returns all events, folded no more than necessary, or null if they cannot fit.
 *
 * @param events in the order of the trace
 */
export function foldRepeats(events: readonly Foldable[], maxSteps: number): readonly Fold[] | null {
  const distinct = foldEqualEvents(events);
  const messages = distinct.filter(({ first }) => first.series !== null && !first.isInput);
  const groups = [...Map.groupBy(messages, ({ epoch, first }) => `${epoch} ${first.series}`).values()];
  const unsplit = groups.map((folds) => ({ folds, isSteady: false }));
  // First fold only within runs of equal payloads. If that is not enough, fold across payload changes too.
  for (const stretches of [groups.flatMap(splitAtChanges), unsplit]) {
    for (const limit of STEP_LIMITS) {
      const folds = foldStretches(distinct, stretches, limit);
      if (folds.length <= maxSteps) return folds;
    }
  }
  return null;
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

/**
 * Splits a series of messages wherever the payload changes. Ignores drifting fields, such as a round number.
 */
function splitAtChanges(folds: readonly Fold[]): readonly Stretch[] {
  // We need at least three messages to detect a drifting field. An exact repeat proves that no field drifts.
  if (folds.length <= 2 || folds.some(({ repeats }) => repeats.length > 0)) return [];
  const rows = folds.map((fold) => ({ fold, fields: flattenFields(fold.first.messages ?? []) }));
  const hasDrift = (path: string): boolean =>
    new Set(rows.map(({ fields }) => fields.get(path))).size === rows.length;
  const drifting = new Set([...(rows[0]?.fields.keys() ?? [])].filter(hasDrift));

  const stretches: { folds: Fold[]; isSteady: boolean; payload: string }[] = [];
  for (const { fold, fields } of rows) {
    const payload = [...fields].filter(([path]) => !drifting.has(path)).join("\n");
    const current = stretches.at(-1);
    if (current?.payload === payload) current.folds.push(fold);
    else stretches.push({ folds: [fold], isSteady: drifting.size === 1 && payload !== "", payload });
  }
  return stretches;
}

function foldStretches(
  folds: readonly Fold[],
  stretches: readonly Stretch[],
  limit: number,
): readonly Fold[] {
  // Maps each changed fold to the folds that replace it: one if it absorbed others, and none if it is hidden.
  const replacements = new Map<Fold, readonly Fold[]>();
  for (const { folds: stretch, isSteady } of stretches) {
    // If `isSteady`, fold all the messages into one step. Otherwise the last message keeps a separate step,
    // and the preceding step counts the hidden messages. Those two steps count towards the limit.
    const foldsAll = Number.isFinite(limit) && isSteady;
    const [kept, ...hidden] = foldsAll ? stretch : stretch.slice(Math.max(limit - 2, 0), -1);
    if (kept === undefined) continue;
    const absorbed = hidden.flatMap(({ first, repeats }) => [first, ...repeats]);
    replacements.set(kept, [{ ...kept, repeats: [...kept.repeats, ...absorbed] }]);
    for (const fold of hidden) replacements.set(fold, []);
  }
  return folds.flatMap((fold) => replacements.get(fold) ?? [fold]);
}
