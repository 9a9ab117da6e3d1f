/**
 * Benchmarks the linearizability checker on histories of a correct register, and on the same histories with a
 * wrong last read. The time per operation should not grow with the length of the history.
 */
import { type Operation, runOfHistory } from "@gossip-glomers/trace";
import { checkLinearizableByKey } from "../src/maelstrom/lin-kv.ts";
import { simulateRegister } from "../test/linearizability/simulated-register.ts";
import { measure, sizesUpTo } from "./measure.ts";

const SIMULATION = { seed: 1, values: 5, hasErrorNames: true };

/** Makes the last successful read return a value that nobody wrote. */
function corruptLastRead(history: readonly Operation[]): readonly Operation[] {
  const last = history.findLast(({ type, f }) => type === "ok" && f === "read");
  return history.map((operation) =>
    operation === last ? { ...operation, value: SIMULATION.values } : operation,
  );
}

function measureCheck(name: string, history: readonly Operation[]): void {
  measure(name, history.length / 2, () => checkLinearizableByKey(runOfHistory(history)).valid);
}

export function benchRegisters(maxOperations: number): void {
  for (const infoShare of [0.01, 0.05, 0.2]) {
    const history = simulateRegister({ ...SIMULATION, operations: 10_000, clients: 20, infoShare });
    const name = `register, 20 clients, ${infoShare * 100} % indeterminate`;
    measureCheck(name, history);
    measureCheck(`${name}, last read wrong`, corruptLastRead(history));
  }
  for (const operations of sizesUpTo(maxOperations)) {
    measureCheck(
      "register, 10 clients",
      simulateRegister({ ...SIMULATION, operations, clients: 10, infoShare: 0 }),
    );
  }
}
