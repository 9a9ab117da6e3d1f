/**
 * Keeps a replica's memory and journal proportional to the live data, and not to the history.
 *
 * Only the state machine knows which entries later ones have superseded, so a compaction asks it about every entry.
 * That takes time in proportion to the log, and is therefore due only once the log has doubled, in entries or in
 * size. The cost per entry stays constant. Counting entries also catches large values that small ones replace.
 *
 * Compaction never waits for a peer. A peer that was down receives the entries that remain, and the version vector
 * covers the dropped ones. `backlog.ts` makes sure that it merges them in one step.
 */
import type { Json, Node } from "../index.ts";
import { assertJson, estimateJsonLength } from "../toolkit/index.ts";
import type { Entry } from "./entries.ts";
import { reportException, type StateMachine, wrapException } from "./state-machine.ts";
import type { VersionVector } from "./version-vector.ts";

/** A small log is not worth compacting until it has grown by this many entries, or by this much JSON. */
const MIN_GROWTH_ENTRIES = 10_000;
const MIN_GROWTH_CHARS = 4_000_000;

/** The approximate size of an entry's record in the journal, apart from its value. */
const ENTRY_OVERHEAD_CHARS = 50;

/** Rewriting the journal copies all live data, so it waits until the garbage is this fraction of that data. */
const MIN_GARBAGE_RATIO = 1 / 4;

export class Compactor<T extends Json> {
  readonly #node: Node;
  readonly #stateMachine: StateMachine<T>;
  #entriesUntilDue = MIN_GROWTH_ENTRIES;
  #charsUntilDue = MIN_GROWTH_CHARS;
  /** The size of the entries in memory. */
  #storedChars = 0;
  /** The size of everything else in the journal: dropped entries, and outdated version vectors. */
  #garbageChars = 0;

  constructor(node: Node, stateMachine: StateMachine<T>) {
    this.#node = node;
    this.#stateMachine = stateMachine;
  }

  get isDue(): boolean {
    return this.#entriesUntilDue <= 0 || this.#charsUntilDue <= 0;
  }

  get isJournalWorthRewriting(): boolean {
    return this.#garbageChars >= this.#storedChars * MIN_GARBAGE_RATIO;
  }

  recordEntry(entry: Entry<T>): void {
    const chars = measureEntry(entry);
    this.#storedChars += chars;
    this.#charsUntilDue -= chars;
    this.#entriesUntilDue -= 1;
  }

  /** Records a version vector in the journal. Even a merge without entries saves one. */
  recordVector(version: VersionVector): void {
    const chars = estimateJsonLength(version);
    this.#garbageChars += chars;
    this.#charsUntilDue -= chars;
  }

  recordJournalRewritten(): void {
    this.#garbageChars = 0;
  }

  /** Replaces each writer's entries with the part of them that the state machine still needs. */
  compact(entriesByWriter: Map<string, Entry<T>[]>): void {
    let keptCount = 0;
    for (const [writer, entries] of entriesByWriter) {
      const keptEntries: Entry<T>[] = [];
      for (const entry of entries) {
        const kept = this.#findNeededPart(entry);
        if (kept !== undefined) keptEntries.push(kept);
        if (kept !== entry) this.#recordDropped(entry, kept);
      }
      entriesByWriter.set(writer, keptEntries);
      keptCount += keptEntries.length;
    }
    this.#entriesUntilDue = Math.max(keptCount, MIN_GROWTH_ENTRIES);
    this.#charsUntilDue = Math.max(this.#storedChars, MIN_GROWTH_CHARS);
  }

  /** If the state machine throws, this keeps the whole entry, which is always safe. */
  #findNeededPart(entry: Entry<T>): Entry<T> | undefined {
    const [timestamp, writer, value] = entry;
    const stateMachine = this.#stateMachine;
    try {
      if (stateMachine.isNeeded !== undefined && !stateMachine.isNeeded(value, timestamp, writer))
        return undefined;
      const trimmed = stateMachine.trim?.(value, timestamp, writer);
      if (trimmed === undefined || trimmed === value) return entry;
      assertJson("trim", trimmed);
      return [timestamp, writer, trimmed];
    } catch (cause) {
      reportException(this.#node, wrapException("isNeeded or trim", entry, cause));
      return entry;
    }
  }

  #recordDropped(entry: Entry<T>, kept: Entry<T> | undefined): void {
    const droppedChars = measureEntry(entry) - (kept === undefined ? 0 : measureEntry(kept));
    this.#storedChars -= droppedChars;
    this.#garbageChars += droppedChars;
  }
}

function measureEntry([, , value]: Entry<Json>): number {
  return ENTRY_OVERHEAD_CHARS + estimateJsonLength(value);
}
