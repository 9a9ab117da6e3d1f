/**
 * Decides whether one register's history is linearizable. The problem is NP-complete, so the cheapest methods
 * come first:
 *
 * 1. refutation.ts looks for a value that nobody wrote or that was surely overwritten.
 * 2. A short search (search.ts) decides almost all histories.
 * 3. A relaxed search refutes most of the invalid histories that have many indeterminate operations.
 * 4. The first search continues with the rest of the budget.
 *
 * After a refutation, a short search still checks the operations before the refuted one, in order to report
 * the earliest violation.
 */
import type { Datum } from "@gossip-glomers/trace";
import type { SearchBudget } from "../search-budget.ts";
import type { Validity } from "../verdict.ts";
import { deadline } from "./configuration.ts";
import { type EncodedHistory, type Entry, encodeHistory } from "./entries.ts";
import { findRefutedOp } from "./refutation.ts";
import type { RegisterOp } from "./register-op.ts";
import { Search } from "./search.ts";
import { SearchRunner } from "./search-runner.ts";

/** A short search gets this many steps, plus `SHORT_SEARCH_STEPS_PER_OP` for each operation. */
const SHORT_SEARCH_STEPS = 100_000;
const SHORT_SEARCH_STEPS_PER_OP = 4;

/** The relaxed search gets at most this share of the budget. */
const RELAXED_SEARCH_SHARE = 1 / 4;

export interface SearchResult<Op> {
  readonly valid: Validity;
  /**
   * Depends on the verdict:
   *
   * - Valid: null.
   * - Unknown: the first operation that the search could not get past.
   * - Invalid: the first operation whose completion makes the history non-linearizable. If the search was cut
   *   short, an earlier violation may exist, and `reached` is empty.
   */
  readonly firstUnlinearizable: Op | null;
  /** The total number of search steps taken. */
  readonly configurations: number;
  /** Some of the configurations in which the search ended. */
  readonly reached: readonly ReachedConfiguration<Op>[];
}

export interface ReachedConfiguration<Op> {
  readonly value: Datum;
  /** The operation that was linearized last, if any. */
  readonly last: Op | null;
  /** The operations that were invoked but not linearized. */
  readonly pending: readonly Op[];
}

export function searchLinearization<Op extends RegisterOp>(
  ops: readonly Op[],
  budget: SearchBudget,
): SearchResult<Op> {
  const history = encodeHistory(ops);
  const runner = new SearchRunner(budget);
  const shortSteps = SHORT_SEARCH_STEPS + SHORT_SEARCH_STEPS_PER_OP * ops.length;

  // First try to find an unlinearizable operation without searching. If that succeeds, the search only looks
  // for an earlier violation.
  let refuted = findRefutedOp(history);
  const goal = refuted?.completedAt ?? Number.POSITIVE_INFINITY;
  const search = new Search(history, { goal, isRelaxed: false });
  let status = runner.run(search, shortSteps);
  if (status === "paused" && refuted === null) {
    refuted = refuteByRelaxedSearch(history, runner, budget.configurations * RELAXED_SEARCH_SHARE);
    if (refuted === null) status = runner.run(search, budget.configurations);
  }

  const configurations = runner.steps;
  const blocked = blockedOp(search);
  if (status === "exhausted" || refuted === null) {
    // The search decides the verdict. `blocked` is null if the search reached its goal.
    const valid = status === "paused" ? "unknown" : status === "reached-goal";
    const reached = describeFurthest(history, search);
    return { valid, firstUnlinearizable: blocked?.op ?? null, configurations, reached };
  }
  // Report the search's configurations only if it got as far as the refuted operation.
  const hasReachedRefuted = status === "reached-goal" || blocked === refuted;
  const reached = hasReachedRefuted ? describeFurthest(history, search) : [];
  return { valid: false, firstUnlinearizable: refuted.op, configurations, reached };
}

/**
 * Runs a relaxed search, in which an indeterminate operation may take effect more than once. Returns an
 * operation that still cannot be linearized, or null.
 */
function refuteByRelaxedSearch<Op>(
  history: EncodedHistory<Op>,
  runner: SearchRunner,
  allowance: number,
): Entry<Op> | null {
  if (history.indeterminate.length === 0) return null;
  const search = new Search(history, { goal: Number.POSITIVE_INFINITY, isRelaxed: true });
  return runner.run(search, allowance) === "exhausted" ? blockedOp(search) : null;
}

/** Returns the operation at which the search got stuck: it completed before it could be linearized. */
function blockedOp<Op>(search: Search<Op>): Entry<Op> | null {
  const [furthest] = search.furthest;
  if (furthest === undefined) return null;
  const until = deadline(furthest);
  return [...furthest.pending, ...furthest.optional].find(({ completedAt }) => completedAt === until) ?? null;
}

function describeFurthest<Op>(
  { values }: EncodedHistory<Op>,
  search: Search<Op>,
): ReachedConfiguration<Op>[] {
  return search.furthest.map((configuration) => ({
    value: values[configuration.value] ?? null,
    last: configuration.last?.op ?? null,
    pending: search.unlinearized(configuration).map(({ op }) => op),
  }));
}
