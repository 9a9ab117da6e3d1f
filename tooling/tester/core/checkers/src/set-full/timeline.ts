/**
 * Computes Jepsen's `known`, `last-present` and `last-absent` for each element of a set.
 *
 * Jepsen updates every element at every read, which costs elements × reads. Here the cost is the total size
 * of the reads: they are visited in reverse order of invocation, and each touches only the elements that it
 * contains. `ElementTracker` infers the absences from the gaps.
 */
import { type Call, type Datum, EdnList, isVector, type Operation } from "@gossip-glomers/trace";
import { compareData } from "../datum/compare.ts";
import { MalformedOperationError } from "../run/malformed-operation.ts";
import { ElementMap } from "./element-map.ts";

/** A successful read. */
export interface SetRead {
  readonly invocation: Operation;
  readonly completion: Operation;
  readonly values: readonly Datum[];
}

export interface ElementTimeline {
  readonly element: Datum;
  readonly add: Call;
  /** The completion of the add or of the first read that contains the element, whichever came first. */
  readonly known: Operation | null;
  /**
   * Among the reads that contain the element, the one invoked last. Ignores reads that completed before the
   * add was invoked.
   */
  readonly lastPresent: SetRead | null;
  /** Like `lastPresent`, but for reads that lack the element. */
  readonly lastAbsent: SetRead | null;
}

export interface ElementOutcome {
  readonly timeline: ElementTimeline;
  readonly outcome: "stable" | "lost" | "never-read";
  /**
   * Milliseconds from `known` to `lastAbsent` for a stable element, or to `lastPresent` for a lost element.
   */
  readonly latency: number | null;
}

export interface SetHistory {
  /** In the order of their completions. */
  readonly reads: readonly SetRead[];
  /** In the natural order of the elements. */
  readonly elements: readonly ElementTimeline[];
}

/** The functions that add an element in broadcast and in g-set. */
const ADD_FUNCTIONS: ReadonlySet<string> = new Set(["broadcast", "add"]);

export function isAdd({ invocation }: Call): boolean {
  return ADD_FUNCTIONS.has(invocation.f);
}

/** @throws {MalformedOperationError} if a read's value is not a list */
export function buildSetHistory(calls: readonly Call[]): SetHistory {
  const reads = calls.flatMap((call) => parseRead(call) ?? []);
  const latestFirst = reads.toSorted((a, b) => b.invocation.index - a.invocation.index);

  const trackers = new ElementMap<ElementTracker>();
  for (const call of calls) {
    // As in Jepsen, adding an element again restarts its timeline.
    if (isAdd(call)) trackers.set(call.invocation.value, new ElementTracker(call, latestFirst));
  }

  for (const [rank, read] of latestFirst.entries()) markElementsPresent(trackers, read, rank);

  const lastCompletions = lastCompletionFromRank(latestFirst);
  const elements = [...trackers.values()].map((tracker) => tracker.finish(lastCompletions));
  return {
    reads: reads.sort((a, b) => a.completion.index - b.completion.index),
    elements: elements.sort((a, b) => compareData(a.element, b.element) ?? 0),
  };
}

function markElementsPresent(trackers: ElementMap<ElementTracker>, read: SetRead, rank: number): void {
  for (const value of read.values) trackers.get(value)?.markPresent(read, rank);
}

/** Returns null unless the call is a successful read. */
function parseRead({ invocation, completion }: Call): SetRead | null {
  if (invocation.f !== "read" || completion?.type !== "ok") return null;
  // Reject reads by key, such as `[0 nil]`. Treating all keys as one set would report other keys' elements as
  // lost.
  if (isVector(invocation.value) && invocation.value.length === 2 && invocation.value[1] === null) {
    throw new MalformedOperationError(
      invocation,
      "nil: sets by key are not supported, so judge one key and leave it out of the values",
    );
  }
  return { invocation, completion, values: parseElements(completion) };
}

/** Returns the elements that a successful read found. */
export function parseElements(completion: Operation): readonly Datum[] {
  const { value } = completion;
  // Treat `"messages": null` as an empty list, as Maelstrom does.
  if (value === null) return [];
  if (isVector(value)) return value;
  if (value instanceof EdnList) return value.items;
  if (value instanceof Set) return [...value];
  throw new MalformedOperationError(completion, "a list");
}

/**
 * Builds one element's timeline from the reads that contain it.
 *
 * A read's *rank* is its position in reverse order of invocation. In a correct run, the element is in the
 * reads of ranks 0, 1, 2, … back to its add. The first missing rank is `lastAbsent`.
 */
class ElementTracker {
  readonly #add: Call;
  readonly #latestFirst: readonly SetRead[];
  /** The lowest rank that has not been classified as present or absent. */
  #nextRank = 0;
  #known: Operation | null;
  #lastPresent: SetRead | null = null;
  #lastAbsent: SetRead | null = null;

  constructor(add: Call, latestFirst: readonly SetRead[]) {
    this.#add = add;
    this.#latestFirst = latestFirst;
    this.#known = add.completion?.type === "ok" ? add.completion : null;
  }

  /** Records that a read contains the element. Calls must come in ascending order of rank. */
  markPresent(read: SetRead, rank: number): void {
    if (rank < this.#nextRank) return;
    while (this.#nextRank < rank && this.#lastAbsent === null) this.#markNextAbsent();
    this.#nextRank = rank + 1;
    const { completion } = read;
    if (completion.index <= this.#add.invocation.index) return;
    this.#lastPresent ??= read;
    if (this.#known === null || completion.index < this.#known.index) this.#known = completion;
  }

  /**
   * Treats all remaining reads as lacking the element, and returns the timeline.
   *
   * @param lastCompletions the result of `lastCompletionFromRank`, used to skip reads that completed before
   * the add began
   */
  finish(lastCompletions: readonly number[]): ElementTimeline {
    const { invocation } = this.#add;
    while (this.#lastAbsent === null && (lastCompletions[this.#nextRank] ?? -1) > invocation.index) {
      this.#markNextAbsent();
    }
    return {
      element: invocation.value,
      add: this.#add,
      known: this.#known,
      lastPresent: this.#lastPresent,
      lastAbsent: this.#lastAbsent,
    };
  }

  /** Records that the next read lacks the element, unless that read completed before the add was invoked. */
  #markNextAbsent(): void {
    const read = this.#latestFirst[this.#nextRank];
    this.#nextRank++;
    if (read !== undefined && read.completion.index > this.#add.invocation.index) this.#lastAbsent = read;
  }
}

/**
 * Returns suffix maxima: entry `i` is the greatest completion index among the reads of rank `i` or higher.
 */
function lastCompletionFromRank(latestFirst: readonly SetRead[]): readonly number[] {
  const maxima: number[] = [];
  for (const { completion } of latestFirst.toReversed()) {
    maxima.push(Math.max(maxima.at(-1) ?? -1, completion.index));
  }
  return maxima.reverse();
}
