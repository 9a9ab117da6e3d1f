/**
 * Searches for a linearization of one object under any model.
 *
 * The search extends an order one operation at a time and backtracks, as in Wing and Gong, "Testing and
 * verifying concurrent objects" (1993). It caches the configurations that it has visited, and tries the
 * operation that completes next first, as in Lowe, "Testing for linearizability" (2017). Three reductions
 * hold for every model:
 *
 * 1. A read-only operation is linearized as soon as it is legal. It can be moved to the front of any order.
 * 2. Equal indeterminate operations are used in the order of their invocations. They can swap.
 * 3. A configuration is skipped if a visited one differs only in having more indeterminate operations left.
 *
 * A model's `leadsTo` allows a fourth: states that no read can observe are equal. Otherwise k concurrent
 * appends have k! results.
 *
 * The order of the search affects only its speed. It is depth-first, except that `#computePriority` postpones
 * two kinds of paths on which backtracking would spend too long.
 *
 * ../linearizability/search.ts is the same search with further reductions that only hold for a register.
 */
import type { ResumableSearch, SearchStatus } from "../linearizability/search-runner.ts";
import { type Usage, UsageCounts } from "../linearizability/usage-counts.ts";
import { guard } from "./model-error.ts";
import type { ModelEntry } from "./partitions.ts";
import type { InternedState, StateMachine } from "./state-machine.ts";
import { printCanonically } from "./values.ts";

/**
 * A path's priority rises by 1 per completed operation, and drops by this much per indeterminate operation.
 * Indeterminate operations can take effect almost anywhere, so a plain depth-first search would try all their
 * permutations before correcting one early mistake.
 */
const INDETERMINATE_PENALTY = 16;

/**
 * Penalises revisiting the same set of linearized operations. The priority drops by this much whenever the
 * visit count doubles.
 *
 * Non-commuting updates, such as appends, give a different state in each order. If an early choice makes a
 * read illegal, an unpenalised search would try every order of the latest updates before undoing that choice.
 */
const REVISIT_PENALTY = 8;

/**
 * `REVISIT_PENALTY` ignores this many doublings of the visit count, because it is normal to try a few orders
 * of the same operations.
 */
const FREE_DOUBLINGS = 2;

/** Charge one step per this many cache comparisons, so that the step budget bounds time. */
const COMPARISONS_PER_STEP = 16;

/** Charge one extra step per this many pending operations, so that the step budget also bounds memory. */
const OPS_PER_STEP = 8;

/** The size limit of `ModelSearch.furthest`, which holds one configuration per state. */
const MAX_FURTHEST_STATES = 100;

/**
 * The `stateKey` shared by all states that no read can observe. State ids are never negative, so it cannot
 * collide with them.
 */
const UNOBSERVABLE = -1;

/** A sequence of linearized operations, newest first. Paths with a common prefix share a tail. */
export interface Path {
  readonly entry: ModelEntry;
  /** The state after the operation. */
  readonly state: InternedState;
  readonly previous: Path | null;
}

/**
 * A search state: the object's state, and which operations are linearized. It stores the operations that
 * remain, rather than those that are done.
 *
 * Invariant: `invoked` is the number of operations with a known outcome that began before `pending[0]` ended.
 *
 * Invariant: every read-only operation in `pending` is illegal in `state`.
 */
export interface Configuration {
  readonly state: InternedState;
  /** Identifies the state in the cache: its id, or `UNOBSERVABLE`. */
  readonly stateKey: number;
  readonly invoked: number;
  /** The invoked operations that must still be linearized, in the order of their completions. */
  readonly pending: readonly ModelEntry[];
  /** The indeterminate operations that are linearized. */
  readonly usage: Usage | null;
  readonly path: Path | null;
  /** The next visited configuration with the same hash. */
  nextInCache: Configuration | undefined;
}

/** The moves from a configuration that have not been tried yet. */
interface Branch {
  readonly from: Configuration;
  /**
   * If true, `nextMove` indexes the groups of indeterminate operations. If false, it indexes `from.pending`.
   */
  readonly isIndeterminate: boolean;
  nextMove: number;
}

/** Whether `entry` may only be linearized after `other`. */
type Precedence = (entry: ModelEntry, other: ModelEntry) => boolean;

export class ModelSearch implements ResumableSearch {
  /**
   * The configurations that got furthest through the history. For each state, keeps the one with the most
   * linearized operations.
   */
  readonly furthest: Map<InternedState, Configuration> = new Map();
  #hasDroppedStates = false;
  #hasMergedStates = false;
  #furthestDeadline = Number.NEGATIVE_INFINITY;
  /** The step count, excluding the extra steps that `#machine` charges for large states. */
  #ownSteps = 0;

  readonly #machine: StateMachine;
  readonly #goal: number;
  readonly #mustFollow: Precedence | undefined;
  /** The operations with a known outcome, in the order of invocation. */
  readonly #completed: readonly ModelEntry[];
  /** For each index in `#completed`, the index of the first read at or after it. Only `leadsTo` needs it. */
  readonly #nextReads: Int32Array;
  /** The indeterminate operations, grouped by content. Groups and members are in the order of invocation. */
  readonly #groups: readonly (readonly ModelEntry[])[];
  readonly #usageCounts: UsageCounts;
  /** The visited configurations by hash. Those with equal hashes are chained through `nextInCache`. */
  readonly #cache = new Map<number, Configuration>();
  /**
   * The visit count for each set of linearized operations, keyed by hash. A hash collision affects only the
   * search order.
   */
  readonly #visitCounts = new Map<number, number>();
  /** A priority queue: a stack of branches for each priority. */
  readonly #branches = new Map<number, Branch[]>();
  /** No branch has a higher priority than this. */
  #topPriority = 0;
  #branchCount = 0;

  /**
   * @param entries in the order of their invocations
   * @param goal the search succeeds when it has linearized all operations that completed before this position
   * @param mustFollow restricts the orders to try. If it is set, an exhausted search does not prove the
   * history unlinearizable.
   */
  constructor(
    machine: StateMachine,
    entries: readonly ModelEntry[],
    goal: number = Number.POSITIVE_INFINITY,
    mustFollow?: Precedence,
  ) {
    this.#mustFollow = mustFollow;
    this.#machine = machine;
    this.#goal = goal;
    this.#completed = entries.filter(({ completedAt }) => Number.isFinite(completedAt));
    this.#nextReads = indexNextReads(machine.hasLookahead ? this.#completed : []);
    const indeterminate = entries.filter(({ completedAt }) => !Number.isFinite(completedAt));
    const byContent = Map.groupBy(indeterminate, ({ op, call }) =>
      guard("parse", call.invocation, () => printCanonically(op)),
    );
    this.#groups = [...byContent.values()];
    this.#usageCounts = new UsageCounts(this.#groups.length);
    this.#visit(machine.initial, 0, [], null, null);
  }

  get steps(): number {
    return this.#ownSteps + this.#machine.steps;
  }

  /** Whether `furthest` may be incomplete, because states were dropped or merged. */
  get hasMoreStates(): boolean {
    return this.#hasDroppedStates || this.#hasMergedStates;
  }

  /** The operation where the search is stuck: no order so far gets past its completion. */
  get blocked(): ModelEntry | null {
    const [configuration] = this.furthest.values();
    return configuration?.pending[0] ?? null;
  }

  run(maxSteps: number): SearchStatus {
    while (this.#furthestDeadline < this.#goal) {
      if (this.#branchCount === 0) return "exhausted";
      if (this.steps >= maxSteps) return "paused";
      this.#tryNextMove();
    }
    return "reached-goal";
  }

  #tryNextMove(): void {
    const stack = this.#branches.get(this.#topPriority);
    const branch = stack?.at(-1);
    if (stack === undefined || branch === undefined) {
      this.#topPriority--;
      return;
    }
    const move = branch.nextMove++;
    if (!this.#hasMoveLeft(branch)) {
      stack.pop();
      this.#branchCount--;
    }
    if (branch.isIndeterminate) this.#linearizeIndeterminate(branch.from, move);
    else this.#linearizePending(branch.from, move);
  }

  #hasMoveLeft({ from, isIndeterminate, nextMove }: Branch): boolean {
    if (isIndeterminate) return isInvokedBefore(this.#groups[nextMove]?.[0], deadline(from));
    return nextMove < from.pending.length;
  }

  #linearizePending(from: Configuration, position: number): void {
    const entry = from.pending[position];
    // Skip pending reads: `#visit` has already linearized those that are legal in this state.
    if (entry === undefined || entry.isReadOnly) return;
    this.#ownSteps++;
    const mustFollow = this.#mustFollow;
    if (mustFollow !== undefined && from.pending.some((other) => mustFollow(entry, other))) return;
    // Try omitting an optional operation only when it is the next to complete. Omitting it earlier finds no
    // new orders.
    if (entry.isOptional && position === 0) {
      this.#visit(from.state, from.invoked, from.pending.slice(1), from.usage, from.path);
    }
    for (const state of this.#machine.successors(from.state, entry)) {
      const path = { entry, state, previous: from.path };
      this.#visit(state, from.invoked, from.pending.toSpliced(position, 1), from.usage, path);
    }
  }

  #linearizeIndeterminate(from: Configuration, group: number): void {
    this.#ownSteps++;
    this.#usageCounts.select(from.usage);
    const entry = this.#groups[group]?.[this.#usageCounts.countOf(group)];
    if (entry === undefined || !isInvokedBefore(entry, deadline(from))) return;
    const usage = this.#usageCounts.plusOne(group);
    for (const state of this.#machine.successors(from.state, entry)) {
      // An indeterminate operation is only worth linearizing if it changes the state.
      if (state === from.state) continue;
      const path = { entry, state, previous: from.path };
      this.#visit(state, from.invoked, from.pending.slice(), usage, path);
    }
  }

  /**
   * Builds the configuration after a move, and queues its own moves if it is new.
   *
   * @param pending is changed in place and then kept, so the caller must pass a copy
   */
  #visit(
    state: InternedState,
    invokedBefore: number,
    pending: ModelEntry[],
    usage: Usage | null,
    pathBefore: Path | null,
  ): void {
    // Linearize the pending reads that this state makes legal.
    let path = pathBefore;
    let kept = 0;
    for (const entry of pending) {
      if (this.#isLegalRead(state, entry)) path = { entry, state, previous: path };
      else pending[kept++] = entry;
    }
    if (kept < pending.length) pending.length = kept;

    // Admit the operations that were invoked before the new deadline.
    let invoked = invokedBefore;
    for (let entry = this.#completed[invoked]; entry !== undefined; entry = this.#completed[++invoked]) {
      if (entry.invokedAt > (pending[0]?.completedAt ?? Number.POSITIVE_INFINITY)) break;
      if (this.#isLegalRead(state, entry)) path = { entry, state, previous: path };
      else insertByCompletion(pending, entry);
    }
    this.#ownSteps += Math.floor((pending.length + invoked - invokedBefore) / OPS_PER_STEP);

    const stateKey = this.#isObservable(state, invoked, pending) ? state.id : UNOBSERVABLE;
    const configuration = { state, stateKey, invoked, pending, usage, path, nextInCache: undefined };
    const setHash = hashLinearizedSet(invoked, pending);
    if (!this.#addToCache(configuration, setHash)) {
      // This configuration was merged into a cached one, whose actual state may differ.
      if (stateKey === UNOBSERVABLE) this.#hasMergedStates = true;
      return;
    }
    this.#recordProgress(configuration);
    if (pending.length > 0) this.#queueMoves(configuration, this.#computePriority(configuration, setHash));
  }

  #queueMoves(from: Configuration, priority: number): void {
    if (isInvokedBefore(this.#groups[0]?.[0], deadline(from))) {
      this.#push(priority - INDETERMINATE_PENALTY, { from, isIndeterminate: true, nextMove: 0 });
    }
    this.#push(priority, { from, isIndeterminate: false, nextMove: 0 });
  }

  /**
   * Counts a visit to a new configuration, and returns its priority. Higher priorities are searched first.
   */
  #computePriority(configuration: Configuration, setHash: number): number {
    const indeterminateCount = configuration.usage?.length ?? 0;
    const key = extendHash(setHash, indeterminateCount);
    const visitCount = (this.#visitCounts.get(key) ?? 0) + 1;
    this.#visitCounts.set(key, visitCount);
    const doublings = Math.max(Math.floor(Math.log2(visitCount)) - FREE_DOUBLINGS, 0);
    const penalty = INDETERMINATE_PENALTY * indeterminateCount + REVISIT_PENALTY * doublings;
    return countLinearized(configuration) - penalty;
  }

  #isLegalRead(state: InternedState, entry: ModelEntry): boolean {
    return entry.isReadOnly && this.#machine.successors(state, entry).length > 0;
  }

  /**
   * Whether this state can lead to the result of an upcoming read. Considers only the reads that could be
   * linearized next.
   */
  #isObservable(state: InternedState, invoked: number, pending: readonly ModelEntry[]): boolean {
    if (!this.#machine.hasLookahead) return true;
    // A read cannot be linearized next if it was invoked after another remaining read completed.
    let firstReadCompletion = Number.POSITIVE_INFINITY;
    for (const entry of pending) {
      if (!entry.isReadOnly) continue;
      if (this.#machine.leadsTo(state, entry)) return true;
      firstReadCompletion = Math.min(firstReadCompletion, entry.completedAt);
    }
    for (let index = invoked; ; index++) {
      index = this.#nextReads[index] ?? index;
      const read = this.#completed[index];
      if (read === undefined || read.invokedAt > firstReadCompletion) return false;
      if (this.#machine.leadsTo(state, read)) return true;
      firstReadCompletion = Math.min(firstReadCompletion, read.completedAt);
    }
  }

  #push(priority: number, branch: Branch): void {
    const stack = this.#branches.get(priority);
    if (stack === undefined) this.#branches.set(priority, [branch]);
    else stack.push(branch);
    this.#branchCount++;
    if (priority > this.#topPriority) this.#topPriority = priority;
  }

  /** Adds the configuration to `furthest`, unless the search has already got further through the history. */
  #recordProgress(configuration: Configuration): void {
    const reached = deadline(configuration);
    if (reached < this.#furthestDeadline) return;
    if (reached > this.#furthestDeadline) {
      this.#furthestDeadline = reached;
      this.furthest.clear();
      this.#hasDroppedStates = false;
    }
    const known = this.furthest.get(configuration.state);
    if (known === undefined && this.furthest.size >= MAX_FURTHEST_STATES) {
      this.#hasDroppedStates = true;
    } else if (known === undefined || countLinearized(configuration) > countLinearized(known)) {
      this.furthest.set(configuration.state, configuration);
    }
  }

  /** Returns false, and adds nothing, if a cached configuration dominates this one. */
  #addToCache(configuration: Configuration, setHash: number): boolean {
    this.#usageCounts.select(configuration.usage);
    const key = extendHash(setHash, configuration.stateKey);
    const first = this.#cache.get(key);
    let comparisons = 0;
    for (let visited = first; visited !== undefined; visited = visited.nextInCache) {
      if (++comparisons % COMPARISONS_PER_STEP === 0) this.#ownSteps++;
      const dominates =
        this.#usageCounts.includes(visited.usage) && isSameExceptUsage(visited, configuration);
      if (dominates) return false;
    }
    configuration.nextInCache = first;
    this.#cache.set(key, configuration);
    return true;
  }
}

/** The number of completed operations that are linearized. */
export function countLinearized({ invoked, pending }: Configuration): number {
  return invoked - pending.length;
}

/** Returns, for each index, the index of the first read at or after it, or the length if there is none. */
function indexNextReads(entries: readonly ModelEntry[]): Int32Array {
  const nextReads = new Int32Array(entries.length);
  let nextRead = entries.length;
  for (let index = entries.length - 1; index >= 0; index--) {
    if (entries[index]?.isReadOnly) nextRead = index;
    nextReads[index] = nextRead;
  }
  return nextReads;
}

/** Returns the position of the next completion. Operations invoked after it cannot be linearized yet. */
function deadline({ pending }: Configuration): number {
  return pending[0]?.completedAt ?? Number.POSITIVE_INFINITY;
}

function isInvokedBefore(entry: ModelEntry | undefined, position: number): boolean {
  return entry !== undefined && entry.invokedAt < position;
}

function insertByCompletion(pending: ModelEntry[], entry: ModelEntry): void {
  let position = pending.length;
  for (; position > 0; position--) {
    const previous = pending[position - 1];
    if (previous === undefined || previous.completedAt < entry.completedAt) break;
    pending[position] = previous;
  }
  pending[position] = entry;
}

function isSameExceptUsage(a: Configuration, b: Configuration): boolean {
  return (
    a.stateKey === b.stateKey &&
    a.invoked === b.invoked &&
    a.pending.length === b.pending.length &&
    a.pending.every((entry, position) => entry === b.pending[position])
  );
}

const FNV_OFFSET_BASIS = 0x811c9dc5;
const FNV_PRIME = 0x01000193;
/** Keeps hashes within 30 bits, so that V8 does not box them. */
const HASH_MASK = 2 ** 30 - 1;

/** Hashes the set of completed operations that are linearized. */
function hashLinearizedSet(invoked: number, pending: readonly ModelEntry[]): number {
  let hash = extendHash(FNV_OFFSET_BASIS & HASH_MASK, invoked);
  for (const entry of pending) hash = extendHash(hash, entry.invokedAt);
  return hash;
}

/** One round of FNV-1a. */
function extendHash(hash: number, integer: number): number {
  return Math.imul(hash ^ integer, FNV_PRIME) & HASH_MASK;
}
