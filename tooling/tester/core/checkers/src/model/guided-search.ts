/**
 * Guesses a linearization from the values that replies return.
 *
 * Concurrent updates of a queue or a log give a different state in each order, and only a much later reply
 * shows which order was right. Backtracking is exponential in the number of updates in between. But if each
 * update carries a unique value, replies suggest the order: if 1 was dequeued before 2, this search only
 * tries enqueuing 1 before 2.
 *
 * This is the ordinary `ModelSearch`, restricted to fewer moves. The model still checks every move, so any
 * order found is a valid linearization, whatever the model. Finding no order proves nothing.
 */
import type { AnyModel, ModelEntry } from "./partitions.ts";
import { ModelSearch } from "./search.ts";
import { StateMachine } from "./state-machine.ts";

type Scalar = string | number;

/** The first reply that contains an update's value. */
interface Sighting {
  readonly invokedAt: number;
  readonly completedAt: number;
  /** The index of the value within the reply. */
  readonly position: number;
}

/** Returns null if no reply contains an update's value, which leaves nothing to guess from. */
export function createGuidedSearch(model: AnyModel, entries: readonly ModelEntry[]): ModelSearch | null {
  const producers = findProducers(entries);
  const seen = findSightings(entries, producers);
  if (seen.size === 0) return null;

  // Some updates have a value that appears in no reply. A lost reply may have contained that value, so assume
  // that the first lost reply did.
  const updates = new Set(producers.values());
  const firstLostReply = entries.find((entry) => !isCompleted(entry) && !updates.has(entry));
  const unseen: Sighting = {
    invokedAt: firstLostReply?.invokedAt ?? Number.POSITIVE_INFINITY,
    completedAt: Number.POSITIVE_INFINITY,
    position: 0,
  };

  const guided: ModelEntry[] = [];
  const sightings = new Map<ModelEntry, Sighting>();
  for (const entry of entries) {
    const sighting = seen.get(entry);
    if (!updates.has(entry)) {
      guided.push(entry);
    } else if (isCompleted(entry) || sighting !== undefined) {
      // An indeterminate update may or may not have taken effect. If a reply contains its value, assume that
      // it took effect before that reply. Otherwise, omit the update.
      const update = isCompleted(entry)
        ? entry
        : { ...entry, completedAt: sighting?.completedAt ?? entry.completedAt };
      guided.push(update);
      sightings.set(update, sighting ?? unseen);
    }
  }
  const mustFollow = (entry: ModelEntry, other: ModelEntry) =>
    isEarlier(sightings.get(other), sightings.get(entry));
  return new ModelSearch(new StateMachine(model), guided, Number.POSITIVE_INFINITY, mustFollow);
}

/** Maps each argument value to the update that supplied it. Omits values that occur in several updates. */
function findProducers(entries: readonly ModelEntry[]): ReadonlyMap<Scalar, ModelEntry> {
  const producers = new Map<Scalar, ModelEntry>();
  const shared = new Set<Scalar>();
  for (const entry of entries) {
    if (entry.isReadOnly) continue;
    for (const value of listScalars(entry.op.input)) {
      if ((producers.get(value) ?? entry) !== entry) shared.add(value);
      producers.set(value, entry);
    }
  }
  for (const value of shared) producers.delete(value);
  return producers;
}

function findSightings(
  entries: readonly ModelEntry[],
  producers: ReadonlyMap<Scalar, ModelEntry>,
): ReadonlyMap<ModelEntry, Sighting> {
  const sightings = new Map<ModelEntry, Sighting>();
  const inOrderOfReplies = entries.filter(isCompleted).sort((a, b) => a.completedAt - b.completedAt);
  for (const reader of inOrderOfReplies) {
    const { op, invokedAt, completedAt } = reader;
    for (const [position, value] of listScalars(op.output).entries()) {
      const producer = producers.get(value);
      if (producer === undefined || producer === reader || sightings.has(producer)) continue;
      // Ignore a reply that arrived before the update began, since the match is a coincidence.
      if (producer.invokedAt < completedAt) sightings.set(producer, { invokedAt, completedAt, position });
    }
  }
  return sightings;
}

function isEarlier(a: Sighting | undefined, b: Sighting | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return a.completedAt < b.invokedAt || (a.completedAt === b.completedAt && a.position < b.position);
}

function isCompleted({ completedAt }: ModelEntry): boolean {
  return Number.isFinite(completedAt);
}

function listScalars(value: unknown): readonly Scalar[] {
  if (typeof value === "string" || typeof value === "number") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(listScalars) : [];
}
