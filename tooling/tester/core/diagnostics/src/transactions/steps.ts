/** Chooses the steps of a story about transactions. */
import type { Identity, Transaction } from "@gossip-glomers/checkers";
import type { Step } from "../finding/story.ts";
import { addClause } from "../steps/annotate.ts";
import type { WitnessOperation } from "../steps/witness-operation.ts";
import { numberTransaction } from "./dependencies.ts";

export function describeTransaction(
  { completion }: Transaction,
  keys: ReadonlySet<Identity>,
  { isWrong = false }: { isWrong?: boolean } = {},
): WitnessOperation {
  return { operation: completion, focus: { on: "keys", keys }, reply: { isWrong } };
}

/** Labels each transaction's request step with a name such as `T7`, to match the list of dependencies. */
export function labelRequests(steps: readonly Step[], transactions: readonly Transaction[]): readonly Step[] {
  return steps.map((step) => {
    const txn = transactions.find(({ invocation }) => invocation.index === step.operation);
    if (txn === undefined || step.role !== "request") return step;
    return addClause(step, "step-txn-labelled", { transaction: numberTransaction(txn) });
  });
}
