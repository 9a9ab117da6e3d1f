/**
 * Decides whether a history satisfies consistency models, by checking each model's necessary and sufficient
 * guarantees (models.ts).
 */
import type { SearchBudget } from "../search-budget.ts";
import { checkGuarantee, type IsolationResult, type Undecided } from "./isolation/check.ts";
import { type Guarantee, implies, isAtLeast } from "./isolation/guarantee.ts";
import type { ReadsFrom, TransactionHistory } from "./isolation/reads-from.ts";
import type { Violation } from "./isolation/violation.ts";
import { boundsOf, type ModelBounds, modelName } from "./models.ts";

export interface ViolatedModel {
  /** The name as it was requested. */
  readonly model: string;
  /** The guarantee that `violation` violates. */
  readonly guarantee: Guarantee;
  readonly violation: Violation;
}

export interface UndecidedModel {
  /** The name as it was requested. */
  readonly model: string;
  readonly cause: Undecided | NoCompleteCheck;
  /** A weaker model that the history was shown to satisfy. */
  readonly weakerModel: string | null;
}

/**
 * We have no exact check for the requested model, only a check for `strongerModel`. The history failed that
 * stronger check, so the result is unknown.
 */
interface NoCompleteCheck {
  readonly reason: "no-complete-check";
  readonly strongerModel: string;
}

export type Decision =
  /** There is one entry in `executions` for each check that was made. */
  | { readonly valid: true; readonly executions: readonly ReadsFrom[] }
  | { readonly valid: false; readonly violated: ViolatedModel }
  | { readonly valid: "unknown"; readonly undecided: readonly UndecidedModel[] };

type Check = (guarantee: Guarantee) => IsolationResult;

/**
 * @param models names that models.ts knows; the history must satisfy all of them
 * @param budget applies to each guarantee that is checked
 */
export function decideModels(
  history: TransactionHistory,
  models: readonly string[],
  budget: SearchBudget,
): Decision {
  const checked: { readonly guarantee: Guarantee; readonly result: IsolationResult }[] = [];
  const check: Check = (guarantee) => {
    // Skip the check if this guarantee was already checked, or if a stronger guarantee is known to hold.
    const known = checked.find(
      (entry) =>
        implies(entry.guarantee, guarantee) &&
        (entry.result.valid === true || implies(guarantee, entry.guarantee)),
    );
    if (known !== undefined) return known.result;
    const result = checkGuarantee(history, guarantee, budget);
    checked.push({ guarantee, result });
    return result;
  };

  const undecided: UndecidedModel[] = [];
  for (const model of models) {
    const bounds = boundsOf(model);
    if (bounds === undefined) throw new Error(`Unknown consistency model: ${model}`);
    const outcome = decideModel(model, bounds, check);
    if (outcome === null) continue;
    if ("violation" in outcome) return { valid: false, violated: outcome };
    undecided.push(outcome);
  }
  if (undecided.length > 0) return { valid: "unknown", undecided };
  return {
    valid: true,
    executions: checked.flatMap(({ result }) => (result.valid === true ? result.readsFrom : [])),
  };
}

/** @returns null if the model holds */
function decideModel(
  model: string,
  bounds: ModelBounds,
  check: Check,
): ViolatedModel | UndecidedModel | null {
  const { necessary, sufficient } = bounds;
  const upper = check(sufficient);
  if (upper.valid === true) return null;
  // A garbage read (of a value that was never written) violates every model, however weak.
  if (upper.valid === false && (necessary === sufficient || upper.violation.kind === "garbage-read")) {
    return { model, guarantee: sufficient, violation: upper.violation };
  }

  const cause: UndecidedModel["cause"] =
    upper.valid === false ? { reason: "no-complete-check", strongerModel: modelName(sufficient) } : upper;
  const weaker = cause.reason === "aborted" ? null : weakerGuarantee(bounds, cause);
  if (weaker === null) return { model, cause, weakerModel: null };
  const lower = check(weaker);
  if (lower.valid === false) return { model, guarantee: weaker, violation: lower.violation };
  return { model, cause, weakerModel: lower.valid === true ? modelName(weaker) : null };
}

/**
 * Picks a weaker guarantee to check when the first check was inconclusive. A history that violates the weaker
 * guarantee also violates the model.
 */
function weakerGuarantee(
  { necessary, sufficient }: ModelBounds,
  cause: UndecidedModel["cause"],
): Guarantee | null {
  if (necessary !== sufficient) return necessary;
  // Causal consistency is the strongest level that needs no search.
  const wasSearch = cause.reason === "budget-exhausted" && isAtLeast(sufficient.level, "snapshot-isolation");
  return wasSearch ? { level: "causal", order: sufficient.order } : null;
}
