/**
 * Decides whether a history of transactions satisfies a guarantee, by the guarantee's definition.
 *
 * Elle only looks for cycles among the dependencies that it can infer. It therefore misses violations that
 * depend on the order of blind writes. Our checks are complete: a history is valid only if we find a legal
 * execution. The cheapest checks run first:
 *
 * 1. reads-from.ts links each read to its write, and finds reads that are impossible in any order.
 * 2. dependency-graph.ts collects the dependencies that are certain. A cycle among them is a violation, and
 *    for read uncommitted and read committed there is no other.
 * 3. saturation.ts (read atomic, causal) or search.ts (snapshot isolation, serializability) orders the
 *    remaining versions.
 */
import type { SearchBudget } from "../../search-budget.ts";
import { CandidateOrder, type VersionConstraint } from "./candidate-order.ts";
import { DependencyGraph } from "./dependency-graph.ts";
import { type Guarantee, isAtLeast } from "./guarantee.ts";
import { OrderedGraph, sortTopologically } from "./ordered-graph.ts";
import { ReadsFrom, type TransactionHistory } from "./reads-from.ts";
import { saturate } from "./saturation.ts";
import { searchVersionOrder } from "./search.ts";
import type { Access, Violation } from "./violation.ts";
import { witnessOfKnownCycle, witnessOfRefutation } from "./witness.ts";
import { SearchStopped, WorkMeter } from "./work-meter.ts";

export type IsolationResult = Satisfied | Violated | Undecided;

export interface Satisfied {
  readonly valid: true;
  /** The reads-from relation of the execution that was found. */
  readonly readsFrom: ReadsFrom;
}

export interface Violated {
  readonly valid: false;
  readonly violation: Violation;
}

export type Undecided = SearchUnfinished | RepeatedValues;

/**
 * The search stopped before it found an order for the blind writes. The earlier checks passed: every read is
 * possible, and the known dependencies are acyclic.
 */
export interface SearchUnfinished {
  readonly valid: "unknown";
  readonly reason: SearchStopped["reason"];
  readonly steps: number;
}

/**
 * The source of `read` is ambiguous, because several transactions wrote the value it returned. The other
 * reads show no violation.
 */
export interface RepeatedValues {
  readonly valid: "unknown";
  readonly reason: "repeated-values";
  readonly read: Access;
}

export function checkGuarantee(
  history: TransactionHistory,
  guarantee: Guarantee,
  budget: SearchBudget,
): IsolationResult {
  const meter = new WorkMeter(budget);
  try {
    const readsFrom = new ReadsFrom(history, guarantee.level, "ignore");
    const violation = holdsInRealTime(readsFrom, guarantee, meter)
      ? null
      : findViolation(readsFrom, guarantee, meter);
    if (violation !== null) return { valid: false, violation };
    const { ambiguousRead } = readsFrom;
    if (ambiguousRead === null) return { valid: true, readsFrom };

    const guessed = new ReadsFrom(history, guarantee.level, "guess");
    if (findViolation(guessed, guarantee, meter) === null) return { valid: true, readsFrom: guessed };
    return { valid: "unknown", reason: "repeated-values", read: ambiguousRead };
  } catch (error) {
    if (!(error instanceof SearchStopped)) throw error;
    return { valid: "unknown", reason: error.reason, steps: meter.steps };
  }
}

/**
 * Tries the stricter real-time variant of the guarantee first, using half the budget. If that variant holds,
 * the requested guarantee holds too. This often saves time, because many stores respect real-time order, and
 * there are far fewer orders to search. Applies only to guarantees that need a search.
 */
function holdsInRealTime(readsFrom: ReadsFrom, { level, order }: Guarantee, meter: WorkMeter): boolean {
  if (order === "realtime" || !isAtLeast(level, "snapshot-isolation")) return false;
  try {
    return meter.withHalfBudget(() => findViolation(readsFrom, { level, order: "realtime" }, meter)) === null;
  } catch (error) {
    if (error instanceof SearchStopped && error.reason === "budget-exhausted") return false;
    throw error;
  }
}

function findViolation(readsFrom: ReadsFrom, guarantee: Guarantee, meter: WorkMeter): Violation | null {
  if (readsFrom.violation !== null) return readsFrom.violation;

  const dependencies = new DependencyGraph(readsFrom, guarantee);
  const known = dependencies.build(dependencies.knownDependencies);
  const completionOrder = dependencies.completed.map((transaction) => dependencies.commitNode(transaction));
  const sorted = sortTopologically(known, completionOrder);
  if (sorted.kind === "cycle") return witnessOfKnownCycle(dependencies, sorted.nodes);
  if (!isAtLeast(guarantee.level, "read-atomic")) return null;

  const graph = new OrderedGraph<VersionConstraint>(known, sorted.order, meter);
  const candidate = new CandidateOrder(dependencies, graph, meter);
  const needsSearch = isAtLeast(guarantee.level, "snapshot-isolation");
  const refutation = needsSearch ? searchVersionOrder(candidate) : saturate(candidate, meter);
  return refutation === null ? null : witnessOfRefutation(dependencies, refutation);
}
