/**
 * Measures how fast valid histories of transactions are judged. Run by run.ts. The time per transaction should
 * not grow with the length of the history.
 */
import { runOfHistory } from "@gossip-glomers/trace";
import { checkListAppend, checkRwRegister } from "../src/transactions/check.ts";
import { type Simulation, simulateStore } from "../test/isolation/simulated-stores.ts";
import { measure, sizesUpTo } from "./measure.ts";

interface Benchmark extends Pick<Simulation, "store" | "dataType"> {
  readonly model: string;
}

/** Each store is checked against the strongest model that it provides. */
const BENCHMARKS: readonly Benchmark[] = [
  { dataType: "list", store: "strict", model: "strict-serializable" },
  { dataType: "list", store: "stale-reads", model: "serializable" },
  { dataType: "register", store: "strict", model: "strict-serializable" },
  { dataType: "register", store: "stale-reads", model: "serializable" },
  { dataType: "register", store: "snapshot", model: "strong-snapshot-isolation" },
  { dataType: "register", store: "replicas", model: "causal" },
];

/** Prints the figures for histories of up to `largest` transactions. */
export function benchTransactions(largest: number): void {
  for (const { dataType, store, model } of BENCHMARKS) {
    const check = dataType === "list" ? checkListAppend : checkRwRegister;
    for (const transactionCount of sizesUpTo(largest)) {
      const run = runOfHistory(simulateStore({ store, dataType, transactionCount }));
      const judge = () => check(run, { consistencyModels: [model] }).valid;
      measure(`${dataType}s, ${model}`, transactionCount, judge);
    }
  }
}
