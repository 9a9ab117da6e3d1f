/**
 * One key's entries, as a sorted run for each writer, which a read merges.
 *
 * A writer's entries arrive in order, but after a partition they belong between those of the others. Inserting
 * each into one array would move that array's tail every time, and healing would take quadratic time.
 */
import type { KafkaEntry } from "@gossip-glomers/protocol";

export class KeyLog {
  readonly #runsByWriter = new Map<string, KafkaEntry[]>();

  /** Returns the writer's highest offset, or -1 if it has no entry. */
  findLastOffset(writer: string): number {
    return this.#runsByWriter.get(writer)?.at(-1)?.[0] ?? -1;
  }

  /** Adds an entry, whose offset must exceed the writer's earlier ones. */
  append(writer: string, entry: KafkaEntry): void {
    const run = this.#runsByWriter.get(writer) ?? [];
    run.push(entry);
    this.#runsByWriter.set(writer, run);
  }

  /** Returns the first `limit` entries from `minOffset` to `maxOffset`, in ascending order of offset. */
  read(minOffset: number, maxOffset: number, limit: number): KafkaEntry[] {
    const candidates = [...this.#runsByWriter.values()].flatMap((run) => {
      const start = countBelow(run, minOffset);
      const end = countBelow(run, maxOffset + 1);
      return run.slice(start, Math.min(end, start + limit));
    });
    candidates.sort(([a], [b]) => a - b);
    return candidates.slice(0, limit);
  }
}

/** Counts the entries below `offset`, by binary search. */
function countBelow(run: readonly KafkaEntry[], offset: number): number {
  let low = 0;
  let high = run.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    const entry = run[middle];
    if (entry !== undefined && entry[0] < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}
