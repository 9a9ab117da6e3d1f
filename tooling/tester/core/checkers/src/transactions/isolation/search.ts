/**
 * Decides serializability and snapshot isolation, which is NP-complete (Papadimitriou 1979; Biswas and Enea
 * 2019).
 *
 * For any two versions A and B of a key, either A comes first, and then A's writer and all readers of A
 * precede B's writer, or the other way round. The history is valid exactly if one choice for every pair
 * leaves the graph acyclic. As in Cobra (Tan et al., OSDI 2020) and PolySI (Huang et al., VLDB 2023), choices
 * are first pruned: if one order would close a cycle, the other holds.
 *
 * The rest are guessed. When both orders of a pair close a cycle, the latest guess that those cycles rest on
 * is reversed, and all unrelated guesses stay (dynamic backtracking, Ginsberg 1993). So a conflict in one
 * part of a long history costs nothing in the others.
 */
import type { Read, Version, Write } from "./accesses.ts";
import type { CandidateOrder, CycleRefutation, Refutation, VersionConstraint } from "./candidate-order.ts";

/** An order of two writes that the search chose freely, and may later reverse. */
interface Guess {
  /** Later guesses have higher numbers. */
  readonly number: number;
  readonly earlier: Write;
  readonly later: Write;
  /** The guessed constraint, and all constraints inferred from it. Reversing the guess retracts them. */
  readonly consequences: VersionConstraint[];
}

/** A refutation that is valid only while all of `guesses` remain in place. */
interface Nogood {
  readonly refutation: Refutation;
  readonly guesses: readonly Guess[];
}

/** @returns a refutation, or null if the guarantee holds. In that case, `candidate` is a valid execution. */
export function searchVersionOrder(candidate: CandidateOrder): Refutation | null {
  const search = new VersionOrderSearch(candidate);
  const pruned = candidate.sweep((version) => search.repair(version, "prune"));
  if (pruned !== null || !search.hasOpenChoices) return pruned;
  return candidate.sweep((version) => search.repair(version, "guess"));
}

class VersionOrderSearch {
  /** Whether `repair` skipped a pair of versions because ordering them required a guess. */
  hasOpenChoices = false;
  readonly #candidate: CandidateOrder;
  /** Maps each constraint to the guesses that it depends on. A constraint without guesses has no entry. */
  readonly #guessesBehind = new Map<VersionConstraint, readonly Guess[]>();
  #guessCount = 0;

  constructor(candidate: CandidateOrder) {
    this.#candidate = candidate;
  }

  /**
   * Orders `version` and the version after it, if the candidate order contradicts their reads.
   *
   *     keeping their order   swapping them    action
   *     closes a cycle        closes a cycle   backtrack
   *     closes a cycle        is possible      swap them
   *     is possible           closes a cycle   keep their order
   *     is possible           is possible      guess that it stays, or leave it for the second sweep
   *
   * The initial version cannot be swapped.
   */
  repair(version: Version, phase: "prune" | "guess"): Refutation | null {
    const next = this.#candidate.versionAfter(version);
    if (next === undefined || this.#isSatisfied(version, next)) return null;

    const againstKeeping = this.#refute(version, next);
    if (version.kind === "initial") {
      if (againstKeeping !== null) return this.#backtrack(againstKeeping, version);
      this.#constrain({ earlier: version, later: next, reason: null }, []);
      return null;
    }
    const againstSwapping = this.#refute(next, version);
    if (againstKeeping !== null && againstSwapping !== null) {
      return this.#backtrack(combine(againstKeeping, againstSwapping), version);
    }
    if (againstKeeping !== null) this.#infer(next, version, againstKeeping);
    else if (againstSwapping !== null) this.#infer(version, next, againstSwapping);
    else if (phase === "guess") this.#guess(version, next);
    else this.hasOpenChoices = true;
    return null;
  }

  #isSatisfied(earlier: Version, later: Write): boolean {
    // The graph has this pair's edges from the start (dependency-graph.ts). That covers most pairs of a list.
    if (earlier.successor === later) return true;
    const candidate = this.#candidate;
    const writer = later.transaction;
    if (earlier.kind === "write") {
      if (candidate.commitPosition(earlier.transaction) > candidate.startPosition(writer)) return false;
    }
    const overwrittenAt = candidate.commitPosition(writer);
    for (const read of earlier.readers ?? []) {
      if (candidate.startPosition(read.transaction) > overwrittenAt) return false;
    }
    return true;
  }

  /** Finds the cycle that putting `earlier` before `later` would close. */
  #refute(earlier: Version, later: Write): Nogood | null {
    const { dependencies, graph } = this.#candidate;
    const writer = later.transaction;
    let read: Read | null = null;
    let path =
      earlier.kind === "write"
        ? graph.findPath(dependencies.startNode(writer), [dependencies.commitNode(earlier.transaction)])
        : null;
    if (path === null) {
      path = graph.findPath(dependencies.commitNode(writer), this.#readerNodes(earlier, later));
      if (path === null) return null;
      const end = path.nodes.at(-1);
      read = earlier.readers?.find(({ transaction }) => dependencies.startNode(transaction) === end) ?? null;
    }
    const refutation: CycleRefutation = { kind: "cycle", earlier, later, read, path, isVisibility: false };
    const guesses = new Set(path.labels.flatMap((label) => this.#guessesBehind.get(label) ?? []));
    return { refutation, guesses: [...guesses] };
  }

  /**
   * Returns the graph nodes of `earlier`'s readers. Ordering `earlier` before `later` adds an rw edge from
   * each.
   */
  #readerNodes(earlier: Version, later: Write): number[] {
    const nodes: number[] = [];
    for (const { transaction } of earlier.readers ?? []) {
      if (transaction !== later.transaction) nodes.push(this.#candidate.dependencies.startNode(transaction));
    }
    return nodes;
  }

  #infer(earlier: Write, later: Write, againstOpposite: Nogood): void {
    this.#constrain({ earlier, later, reason: againstOpposite.refutation }, againstOpposite.guesses);
  }

  #guess(earlier: Write, later: Write): void {
    const guess: Guess = { number: this.#guessCount++, earlier, later, consequences: [] };
    this.#constrain({ earlier, later, reason: null }, [guess]);
  }

  #constrain(constraint: VersionConstraint, guesses: readonly Guess[]): void {
    const candidate = this.#candidate;
    const { dependencies } = candidate;
    const { earlier, later } = constraint;
    if (guesses.length > 0) this.#guessesBehind.set(constraint, guesses);
    for (const guess of guesses) guess.consequences.push(constraint);
    if (earlier.kind === "write") {
      const writerNode = dependencies.commitNode(earlier.transaction);
      candidate.addEdges([writerNode], dependencies.startNode(later.transaction), constraint);
    }
    candidate.addEdges(
      this.#readerNodes(earlier, later),
      dependencies.commitNode(later.transaction),
      constraint,
    );
  }

  /**
   * Resolves a conflict at `version` by reversing the latest guess that contributed to it.
   *
   * @returns a refutation of the whole history if there is no such guess to reverse
   */
  #backtrack(firstConflict: Nogood, version: Version): Refutation | null {
    this.#candidate.revisit(version);
    let conflict = firstConflict;
    while (conflict.guesses.length > 0) {
      const culprit = conflict.guesses.reduce((a, b) => (a.number > b.number ? a : b));
      for (const constraint of culprit.consequences) this.#retract(constraint);
      const againstCulprit: Nogood = {
        refutation: { kind: "cases", cases: [conflict.refutation] },
        guesses: conflict.guesses.filter((guess) => guess !== culprit),
      };
      const againstReversal = this.#refute(culprit.later, culprit.earlier);
      if (againstReversal === null) {
        this.#infer(culprit.later, culprit.earlier, againstCulprit);
        return null;
      }
      conflict = combine(againstCulprit, againstReversal);
    }
    return conflict.refutation;
  }

  #retract(constraint: VersionConstraint): void {
    // A constraint can depend on several guesses, so reversing another guess may already have retracted it.
    if (!this.#guessesBehind.delete(constraint)) return;
    const { dependencies, graph } = this.#candidate;
    graph.removeEdges(dependencies.startNode(constraint.later.transaction), constraint);
    graph.removeEdges(dependencies.commitNode(constraint.later.transaction), constraint);
  }
}

function combine(a: Nogood, b: Nogood): Nogood {
  return {
    refutation: { kind: "cases", cases: [a.refutation, b.refutation] },
    guesses: [...new Set([...a.guesses, ...b.guesses])],
  };
}
