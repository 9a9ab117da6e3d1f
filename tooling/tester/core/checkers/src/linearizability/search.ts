/**
 * Searches for a linearization of one register (Herlihy and Wing 1990): a point for each operation between
 * its invocation and its completion, such that the operations are legal in the order of those points.
 *
 * The search is depth-first, as in Wing and Gong, "Testing and verifying concurrent objects" (1993), and
 * caches the configurations that it has visited, as in Lowe, "Testing for linearizability" (2017) and in
 * Porcupine. It knows that the object is a register, which allows five reductions. Each discards only orders
 * that can be rearranged into one that is kept.
 *
 * 1. A read-only operation is linearized as soon as it is enabled. It can be moved to the front of any order.
 * 2. Of two available operations with the same effect, the one that completes first goes first. They can
 *    swap.
 * 3. A write makes all other pending writes optional, because they can be hidden just before it.
 * 4. An indeterminate operation, or a write ahead of its deadline, is linearized only if the next operation
 *    observes its value. Otherwise it can be left out, or hidden under rule 3.
 * 5. A configuration is skipped if a visited one dominates it: the two differ only in that the visited one
 *    has more optional writes and indeterminate operations left.
 */
import {
  type Configuration,
  deadline,
  dropOptionalWrite,
  initialConfiguration,
  linearize,
} from "./configuration.ts";
import { type EncodedHistory, type Entry, isBlindWrite, isEnabled, NONE } from "./entries.ts";
import { IndeterminatePool } from "./indeterminate-pool.ts";
import type { ResumableSearch, SearchStatus } from "./search-runner.ts";

/** How many configurations to keep for the result. Knossos also reports ten. */
const MAX_FURTHEST_CONFIGURATIONS = 10;

/** This many cache comparisons count as one search step, so that the step budget limits the running time. */
const COMPARISONS_PER_STEP = 16;

/**
 * Charge one extra step per this many unlinearized operations in a configuration, so that the step budget
 * also bounds memory.
 */
const OPS_PER_STEP = 8;

/**
 * The cache is cleared whenever the search has advanced by this many operations. Backtracking that far is
 * rare, and only costs some repeated work.
 */
const CACHE_WINDOW_OPS = 10_000;

export interface SearchOptions {
  /** The search succeeds when it has linearized all operations that completed before this position. */
  readonly goal: number;
  /**
   * Lets each indeterminate operation take effect any number of times. That removes the main source of
   * exponential growth. Failure still refutes the history, but success proves nothing.
   */
  readonly isRelaxed: boolean;
}

/** An alternative to which the search can backtrack. */
interface Branch<Op> {
  readonly from: Configuration<Op>;
  readonly move: Entry<Op> | "drop-optional-write" | "try-indeterminate";
}

/** A list of the visited configurations that have the same hash. */
interface CacheEntry<Op> {
  readonly configuration: Configuration<Op>;
  readonly next: CacheEntry<Op> | undefined;
}

export class Search<Op> implements ResumableSearch {
  steps = 0;
  /**
   * A sample of the configurations that got furthest through the history. A later `deadline` means more
   * progress.
   */
  furthest: Configuration<Op>[] = [];
  #furthestDeadline = Number.NEGATIVE_INFINITY;

  readonly #completed: readonly Entry<Op>[];
  readonly #firstIndeterminateAt: number;
  readonly #pool: IndeterminatePool<Op>;
  readonly #options: SearchOptions;
  readonly #branches: Branch<Op>[] = [];
  readonly #cache = new Map<number, CacheEntry<Op>>();
  #cacheClearedAt = 0;

  constructor({ completed, indeterminate }: EncodedHistory<Op>, options: SearchOptions) {
    this.#completed = completed;
    this.#firstIndeterminateAt = indeterminate[0]?.invokedAt ?? Number.POSITIVE_INFINITY;
    this.#pool = new IndeterminatePool(indeterminate);
    this.#options = options;
    this.#visit(initialConfiguration(completed));
  }

  run(maxSteps: number): SearchStatus {
    while (this.#furthestDeadline < this.#options.goal) {
      if (this.steps >= maxSteps && this.#branches.length > 0) return "paused";
      const branch = this.#branches.pop();
      if (branch === undefined) return "exhausted";
      this.#follow(branch);
    }
    return "reached-goal";
  }

  /** Returns the operations that have been invoked but not linearized in a configuration. */
  unlinearized(configuration: Configuration<Op>): Entry<Op>[] {
    this.#pool.select(configuration.usage);
    const until = deadline(configuration);
    const indeterminate = this.#pool.unused().filter(({ invokedAt }) => invokedAt < until);
    const entries = [...configuration.pending, ...configuration.optional, ...indeterminate];
    return entries.sort((a, b) => a.invokedAt - b.invokedAt);
  }

  #follow({ from, move }: Branch<Op>): void {
    this.#pool.select(from.usage);
    if (move === "try-indeterminate") {
      this.#branchOnIndeterminate(from);
    } else if (move === "drop-optional-write") {
      this.#visit(dropOptionalWrite(this.#completed, from));
    } else {
      const isCounted = !Number.isFinite(move.completedAt) && !this.#options.isRelaxed;
      const usage = isCounted ? this.#pool.use(move) : from.usage;
      this.#visit(linearize(this.#completed, from, move, usage));
    }
  }

  #visit(configuration: Configuration<Op>): void {
    const size = configuration.pending.length + configuration.optional.length;
    this.steps += 1 + Math.floor(size / OPS_PER_STEP);
    if (!this.#addToCache(configuration)) return;
    const until = deadline(configuration);
    if (until > this.#furthestDeadline) {
      this.#furthestDeadline = until;
      this.furthest = [configuration];
      if (configuration.invoked >= this.#cacheClearedAt + CACHE_WINDOW_OPS) {
        this.#cacheClearedAt = configuration.invoked;
        this.#cache.clear();
      }
    } else if (until === this.#furthestDeadline && this.furthest.length < MAX_FURTHEST_CONFIGURATIONS) {
      this.furthest.push(configuration);
    }

    // The branch that is pushed last is tried first. Indeterminate operations are the last resort.
    if (this.#firstIndeterminateAt < until)
      this.#branches.push({ from: configuration, move: "try-indeterminate" });
    this.#pushMoves(configuration, this.#completedMoves(configuration));
    if (!configuration.needsObserver && configuration.optional[0]?.completedAt === until) {
      this.#branches.push({ from: configuration, move: "drop-optional-write" });
    }
  }

  /** Returns the completed operations that are worth linearizing next, in the order of their completions. */
  #completedMoves(from: Configuration<Op>): Entry<Op>[] {
    const { pending, optional, value, needsObserver } = from;
    const until = deadline(from);
    const candidates =
      optional.length === 0
        ? pending
        : [...pending, ...optional].sort((a, b) => a.completedAt - b.completedAt);
    const moves: Entry<Op>[] = [];
    for (const entry of candidates) {
      if (entry.written === NONE || !isEnabled(entry, value)) continue;
      if (moves.some((earlier) => hasSameEffect(earlier, entry))) continue;
      if (isBlindWrite(entry)) {
        if (needsObserver) continue;
        if (entry.completedAt > until && !this.#isObservable(from, entry.written)) continue;
      }
      moves.push(entry);
    }
    return moves;
  }

  #branchOnIndeterminate(from: Configuration<Op>): void {
    const { pending, optional, value, needsObserver } = from;
    const until = deadline(from);
    // Try cas operations first. A write applies to any value, so it is more useful to save for later.
    const candidates = this.#pool.available(value, until);
    if (!needsObserver) {
      for (const write of this.#pool.available(NONE, until)) candidates.push(write);
    }
    this.steps += Math.floor(candidates.length / COMPARISONS_PER_STEP);
    const moves = candidates.filter((entry) => {
      // Skip a write of the current value, unless it can make a pending write optional (rule 3).
      if (entry.written === value && !pending.some(isBlindWrite)) return false;
      if (!this.#isObservable(from, entry.written)) return false;
      const isTwin = (other: Entry<Op>): boolean => hasSameEffect(other, entry);
      return !pending.some(isTwin) && !optional.some(isTwin);
    });
    this.#pushMoves(from, moves);
  }

  /**
   * Schedules the moves to be tried in the given order. If the most urgent operation is blocked, moves that
   * unblock it are tried first.
   */
  #pushMoves(from: Configuration<Op>, moves: Entry<Op>[]): void {
    const urgent = from.pending[0];
    const isBlocked = urgent !== undefined && !isEnabled(urgent, from.value);
    moves.reverse();
    for (const move of moves) {
      if (!isBlocked || !isEnabled(urgent, move.written)) this.#branches.push({ from, move });
    }
    for (const move of moves) {
      if (isBlocked && isEnabled(urgent, move.written)) this.#branches.push({ from, move });
    }
  }

  /** Whether an operation that is available now could observe the value. */
  #isObservable({ pending }: Configuration<Op>, value: number): boolean {
    return (
      pending.some((entry) => !isBlindWrite(entry) && isEnabled(entry, value)) || this.#pool.hasCasFrom(value)
    );
  }

  /** Returns false, and adds nothing, if a cached configuration dominates this one. */
  #addToCache(configuration: Configuration<Op>): boolean {
    this.#pool.select(configuration.usage);
    const key = hash(configuration);
    const first = this.#cache.get(key);
    let comparisons = 0;
    for (let cached = first; cached !== undefined; cached = cached.next) {
      if (++comparisons % COMPARISONS_PER_STEP === 0) this.steps++;
      const visited = cached.configuration;
      if (this.#pool.includes(visited.usage) && coversCompletedOps(visited, configuration)) return false;
    }
    this.#cache.set(key, { configuration, next: first });
    return true;
  }
}

function hasSameEffect(a: Entry<unknown>, b: Entry<unknown>): boolean {
  return a.expected === b.expected && a.written === b.written;
}

/**
 * Whether every order possible from `other` is also possible from `visited`. Ignores indeterminate
 * operations.
 */
function coversCompletedOps<Op>(visited: Configuration<Op>, other: Configuration<Op>): boolean {
  return (
    visited.value === other.value &&
    visited.invoked === other.invoked &&
    // The deadlines must be equal. Dropping an optional write creates a child configuration. Without this
    // check, the parent would dominate that child, and the search would skip the child.
    deadline(visited) === deadline(other) &&
    (other.needsObserver || !visited.needsObserver) &&
    visited.pending.length === other.pending.length &&
    other.optional.every((entry) => visited.optional.includes(entry)) &&
    visited.pending.every((entry, position) => entry === other.pending[position])
  );
}

/**
 * Computes an FNV-1a hash of the fields that must match for one configuration to dominate another. Keeps only
 * 30 bits, so that V8 does not box the result.
 */
function hash({ value, invoked, pending }: Configuration<unknown>): number {
  const prime = 0x01000193;
  let result = Math.imul(Math.imul(0x811c9dc5 ^ invoked, prime) ^ value, prime);
  for (const { invokedAt } of pending) result = Math.imul(result ^ invokedAt, prime);
  return result & 0x3fffffff;
}
