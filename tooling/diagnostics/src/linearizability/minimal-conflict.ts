/**
 * Finds a few operations on a register that contradict each other: 3 was written, then 5, and then 3 was
 * read.
 *
 * The checker proves that the whole history has no linearization, but its proof would fill pages. A
 * *conflict* is a small set of operations that has no linearization even if any other operation may *supply*
 * a value that one of them found. The search tries all small sets of recent operations, smallest first.
 *
 * That test is generous: it lets a cas supply its value whatever the register held. A timed-out cas stays a
 * supplier for ever, so `findUnreachablePair` adds a test for pairs that respects each cas's precondition.
 */
import { getOrAdd, type Identity, identityOf, isSameDatum, type RegisterOp } from "@gossip-glomers/checkers";
import type { Datum } from "@gossip-glomers/history";

/**
 * At index n, the number of recent operations from which n are chosen to join the unlinearizable one. The
 * windows shrink to bound the combinations. A conflict of more than five operations is too hard to follow.
 */
const WINDOW_SIZES: readonly number[] = [0, 60, 40, 14, 10];

/** A conflict has at most this many operations, so it cannot use more suppliers of one value. */
const MAX_CONFLICT_SIZE = WINDOW_SIZES.length;

/** The operations that may have written each value. */
type Suppliers = ReadonlyMap<Identity, readonly RegisterOp[]>;

/**
 * Returns the conflict in the order of completion, `unlinearizable` last, or null if there is no small one.
 *
 * @param ops the operations on one register, without those that definitely failed
 * @param unlinearizable the first operation that the checker could not linearize
 */
export function findMinimalConflict<Op extends RegisterOp>(
  ops: readonly Op[],
  unlinearizable: Op,
): readonly Op[] | null {
  const earlier = ops.filter((op) => op !== unlinearizable && op.invokedAt < unlinearizable.completedAt);
  // An operation of unknown outcome contradicts nothing. It can only be a supplier.
  const recent = takeMostRecent(earlier.filter(({ completedAt }) => Number.isFinite(completedAt)));
  const suppliers = indexSuppliers(
    [...earlier, unlinearizable],
    findFirstInvocation([...recent, unlinearizable]),
  );

  for (const [count, windowSize] of WINDOW_SIZES.entries()) {
    const candidates = recent.slice(0, windowSize);
    // Several single partners may conflict with the operation, so the clearest is tried first.
    if (count === 1)
      candidates.sort((a, b) => rankPartner(a, unlinearizable) - rankPartner(b, unlinearizable));
    for (const partners of combinations(candidates, count)) {
      const conflict = [...partners.toSorted((a, b) => a.completedAt - b.completedAt), unlinearizable];
      if (!canLinearize(conflict, suppliers)) return conflict;
    }
  }
  return null;
}

/**
 * Returns an earlier operation and `unlinearizable`, if no chain of updates leads from the value that the
 * first left behind to the one that the second found. It takes the same arguments as `findMinimalConflict`.
 */
export function findUnreachablePair<Op extends RegisterOp>(
  ops: readonly Op[],
  unlinearizable: Op,
): readonly Op[] | null {
  if (unlinearizable.expected === undefined) return null;
  const target = identityOf(unlinearizable.expected);
  const others = ops.filter((op) => op !== unlinearizable && op.invokedAt < unlinearizable.completedAt);
  const candidates = takeMostRecent(
    others.filter(({ completedAt }) => completedAt < unlinearizable.invokedAt),
  );
  candidates.sort((a, b) => rankPartner(a, unlinearizable) - rankPartner(b, unlinearizable));
  for (const partner of candidates) {
    const valueLeft = partner.written === undefined ? partner.expected : partner.written;
    if (valueLeft === undefined) continue;
    const possiblyLater = others.filter((op) => op !== partner && op.completedAt > partner.invokedAt);
    if (!findReachableValues(valueLeft, possiblyLater).has(target)) return [partner, unlinearizable];
  }
  return null;
}

/** Returns the operations of the widest window, the latest first. */
function takeMostRecent<Op extends RegisterOp>(ops: readonly Op[]): Op[] {
  return ops.toSorted((a, b) => b.invokedAt - a.invokedAt).slice(0, Math.max(...WINDOW_SIZES));
}

/** The values to which `ops`, in any order, can take a register that holds `start`. */
function findReachableValues(start: Datum, ops: readonly RegisterOp[]): ReadonlySet<Identity> {
  const reachable = new Set([identityOf(start)]);
  // Breadth-first search: the loop also reaches the values that it adds.
  for (const value of reachable) {
    for (const { expected, written } of ops) {
      const isEnabled = expected === undefined || identityOf(expected) === value;
      if (isEnabled && written !== undefined) reachable.add(identityOf(written));
    }
  }
  return reachable;
}

/** Whether `subset` has a linearization if any of `ops` may supply the values that it found. */
export function hasLinearization(subset: readonly RegisterOp[], ops: readonly RegisterOp[]): boolean {
  return canLinearize(subset, indexSuppliers(ops, findFirstInvocation(subset)));
}

/** Lower is clearer. The clearest partner completed before `unlinearizable` began, and is an update. */
function rankPartner({ completedAt, written }: RegisterOp, unlinearizable: RegisterOp): number {
  const overlapPenalty = completedAt > unlinearizable.invokedAt ? 2 : 0;
  const readPenalty = written === undefined ? 1 : 0;
  return overlapPenalty + readPenalty;
}

function findFirstInvocation(ops: readonly RegisterOp[]): number {
  return Math.min(...ops.map(({ invokedAt }) => invokedAt));
}

/** Yields the subsets of a size in lexicographic order. */
function* combinations<Item>(items: readonly Item[], size: number): Generator<readonly Item[]> {
  if (size === 0) {
    yield [];
    return;
  }
  for (const [index, item] of items.entries()) {
    for (const rest of combinations(items.slice(index + 1), size - 1)) yield [item, ...rest];
  }
}

/** @param since suppliers that completed before this position are interchangeable, so only a few are kept */
function indexSuppliers(ops: readonly RegisterOp[], since: number): Suppliers {
  const writtenValues = new Set(ops.map(({ written }) => identityOf(written ?? null)));
  const suppliers = new Map<Identity, RegisterOp[]>();
  for (const op of ops) {
    // A cas from a value that nobody wrote cannot have succeeded, even if its outcome is unknown.
    const isPossible = op.expected === undefined || writtenValues.has(identityOf(op.expected));
    if (op.written !== undefined && isPossible)
      getOrAdd(suppliers, identityOf(op.written), () => []).push(op);
  }
  for (const [value, ofValue] of suppliers) {
    const old = ofValue.filter(({ completedAt }) => completedAt < since);
    const current = ofValue.filter(({ completedAt }) => completedAt >= since);
    suppliers.set(value, [...old.slice(-MAX_CONFLICT_SIZE), ...current]);
  }
  return suppliers;
}

/** A prefix of a linearization. */
interface SearchState {
  readonly remaining: readonly RegisterOp[];
  /** The register's value. Undefined before the first operation. */
  readonly value: Datum | undefined;
  /** The position of the latest linearization point. */
  readonly position: number;
  /**
   * The operations that cannot serve as a supplier, because they are in the subset or have served already.
   */
  readonly used: readonly RegisterOp[];
}

/** Tries every order by depth-first search, and linearizes each operation as early as possible. */
function canLinearize(subset: readonly RegisterOp[], suppliers: Suppliers): boolean {
  function canComplete(state: SearchState): boolean {
    if (state.remaining.length === 0) return true;
    for (const op of state.remaining) {
      for (const before of listStatesBefore(op, state, suppliers)) {
        const after = linearize(op, before);
        if (after !== null && canComplete(after)) return true;
      }
    }
    return false;
  }
  return canComplete({ remaining: subset, value: undefined, position: 0, used: subset });
}

/** The states in which `op` finds what it expects: the current one, or one after each possible supplier. */
function listStatesBefore({ expected }: RegisterOp, state: SearchState, suppliers: Suppliers): SearchState[] {
  if (expected === undefined) return [state];
  if (state.value !== undefined && isSameDatum(expected, state.value)) return [state];
  const states: SearchState[] = [];
  for (const supplier of suppliers.get(identityOf(expected)) ?? []) {
    if (state.used.includes(supplier)) continue;
    const after = linearize(supplier, state);
    if (after !== null) states.push({ ...after, used: [...state.used, supplier] });
  }
  return states;
}

/** Returns null if `op` completed before the latest linearization point. */
function linearize(op: RegisterOp, state: SearchState): SearchState | null {
  const position = Math.max(state.position, op.invokedAt);
  if (position >= op.completedAt) return null;
  return {
    remaining: state.remaining.filter((other) => other !== op),
    value: op.written ?? op.expected ?? state.value,
    position,
    used: state.used,
  };
}
