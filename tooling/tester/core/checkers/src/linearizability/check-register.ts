/** Checks one compare-and-set register against the definition of linearizability. */
import type { SearchBudget, SearchMonitor } from "../search-budget.ts";
import type { ClientRegisterOp, RegisterHistory } from "./client-ops.ts";
import { type SearchResult, searchLinearization } from "./strategy.ts";

/** The default budget of a key is this many steps, plus `DEFAULT_STEPS_PER_OP` for each operation. */
const DEFAULT_STEPS = 3_000_000;
const DEFAULT_STEPS_PER_OP = 10;

export interface LinearizabilityOptions {
  /** The budget of each key, in steps. */
  readonly configurations?: number;
  readonly monitor?: SearchMonitor;
}

export interface RegisterResult extends RegisterHistory, SearchResult<ClientRegisterOp> {}

export function checkRegister(
  { key, ops }: RegisterHistory,
  options: LinearizabilityOptions,
): RegisterResult {
  const { configurations = DEFAULT_STEPS + DEFAULT_STEPS_PER_OP * ops.length, monitor } = options;
  const budget: SearchBudget = { configurations, ...monitor };
  return { key, ops, ...searchLinearization(ops, budget) };
}
